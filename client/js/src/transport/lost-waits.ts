/**
 * Detects a wait for a lock that a load balancer has passed to a silent node.
 *
 * A liveness probe cannot, because it may reach another node. So the client reads the lock's state. A request that is
 * not listed there has no queue position to lose, and is repeated with its id. Any other response aborts nothing.
 */

import type { Schemas } from "../common/api";
import type { Failure } from "./attempt";
import type { Response } from "./connection";
import { parseObject } from "./refusals";

export const CHECK_TIMEOUT_MS = 1_000;

/** Whether no node has this acquire request. Undefined if the key may not read locks, or a list is partial. */
export async function isWaitLost(
  body: string,
  get: (path: string) => Promise<Response | Failure>,
): Promise<boolean | undefined> {
  const { owner, resource, resources } = JSON.parse(body) as { owner: string; resource: string; resources?: string[] };
  for (const name of Array.isArray(resources) ? resources : [resource]) {
    // The buffer replaces lone surrogates, which cannot be escaped.
    const outcome = await get(`/lock/${encodeURIComponent(Buffer.from(String(name)).toString())}`);
    if ("reason" in outcome) return false;
    if (outcome.status === 403) return undefined;
    const state = parseObject(outcome.text) as Schemas["LockState"] | undefined;
    if (!Array.isArray(state?.holders) || !Array.isArray(state.waiters)) return false;
    const owners = [...state.holders, ...state.waiters].map((entry) => entry.owner);
    if (owners.length < state.holder_count + state.waiter_count) return undefined;
    if (owners.includes(owner)) return false;
  }
  return true;
}
