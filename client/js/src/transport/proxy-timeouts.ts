/**
 * Warns of a proxy whose timeout is shorter than a long poll. `proxy_timeouts.py` has the same rule.
 *
 * The wait itself is retried, so its caller sees nothing. But nginx counts each timeout as a failure of that node, and
 * refuses all requests once every node has failed.
 */

import type { Logger } from "../common/log";
import type { Response } from "./connection";
import { parseObject } from "./refusals";

/** An earlier 504 rather means that the proxy could not connect to a node. */
export const TIMEOUT_MS_MIN = 8_000;

export function warnIfWaitWasCut(
  log: Logger,
  { node, waitMs }: { node: string; waitMs: number },
  { status, text }: Response,
  elapsedMs: number,
): void {
  if (status !== 504 || Math.min(elapsedMs, waitMs) < TIMEOUT_MS_MIN) return;
  if (parseObject(text)?.retry === "same-id") return; // a node's own 504
  log.warnOnce(
    `A proxy at ${node} ended a long wait with HTTP 504 after ${Math.round(elapsedMs / 1000)} s. It may then treat ` +
      "healthy nodes as failed, so that holders lose their locks. Raise its timeout to 305 s: proxy_read_timeout in " +
      "nginx, or the annotation nginx.ingress.kubernetes.io/proxy-read-timeout of an Ingress.",
    "proxy timeout",
  );
}
