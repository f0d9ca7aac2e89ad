/**
 * The paths that the transport treats specially.
 *
 * Made from each `@operation` and tools/generate/path_lists.py by `make generate`; do not edit.
 */

import type { Lane } from "./lanes";

/** The requests that keep or end a lease, and their lanes. */
export const UPKEEP: Record<string, Lane> = {
  "/lock/downgrade": "locks",
  "/lock/release": "locks",
  "/lock/renew": "renewals",
  "/queue/ack": "deliveries",
  "/queue/bury": "deliveries",
  "/queue/children": "deliveries",
  "/queue/extend": "renewals",
  "/queue/fail-step": "deliveries",
  "/queue/heartbeat": "deliveries",
  "/queue/nack": "deliveries",
  "/queue/on-failure": "deliveries",
  "/queue/step": "deliveries",
  "/queue/steps": "deliveries",
  "/queue/suspend": "deliveries",
  "/queue/undeliver": "deliveries",
};

/** What a successful response contains. A gateway's maintenance notice may be JSON with status 200. */
export const SUCCESS_PATTERNS: Record<string, RegExp> = {
  "/lock/acquire": /"(granted|tokens?)"/,
  "/lock/renew": /"(renewed|ttl_ms)"/,
  "/queue/children": /"step"/,
  "/queue/consume": /"receipt"|"messages"|"message"\s*:\s*null|^\{\s*\}/,
  "/queue/fail-step": /"state"/,
  "/queue/heartbeat": /"cancelling"/,
  "/queue/on-failure": /"released"/,
  "/queue/publish": /"ids?"/,
  "/queue/step": /"(state|steps)"/,
  "/queue/steps": /"steps"/,
  "/queue/suspend": /"suspended"/,
};
/** The pattern for upkeep requests that have none of their own. */
export const SETTLED = /"(n?ack(ed)?|buried|downgraded|extended|released|results|state|undelivered|visibility_ms)"/;
/** What a mock of a node may send where the client reads no field. */
export const PLAIN_OK = /^\{\s*\}|"(ok|success)"\s*:\s*true|"status"\s*:\s*"(ok|success)"/;

/** The groups of paths that a proxy may close on purpose. */
export const OPERATOR_PREFIX = /^\/(access|cluster|health|scripts|test)\b/;
/** The other paths that a proxy may close on purpose. */
export const OPERATOR_PATHS: ReadonlySet<string> = new Set([
  "/lock/force-release",
  "/queue/configure-keys",
  "/queue/delete",
  "/queue/import",
  "/queue/kick",
  "/queue/pause",
  "/queue/purge",
  "/queue/settings",
]);
