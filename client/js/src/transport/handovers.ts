/**
 * Records when another program has last handed something to this process: a lock, a delivery or a job's status.
 *
 * What that program wrote before must be visible afterwards, so reads of the cache accept no older copy. All clients
 * share the time, because a worker and its tasks often use different ones.
 */

import { now } from "../common/clock";
import { shared } from "../common/shared";

const PATHS = new Set([
  "/lock/acquire",
  "/lock/upgrade",
  "/queue/consume",
  "/queue/find",
  "/queue/find-batch",
  "/queue/read-stream",
  // With these, a running job gets its signals and the outcomes of its children.
  "/queue/children",
  "/queue/steps",
  "/queue/suspend",
  "/cache/wait",
]);

/** The time is by `now`. `count` also distinguishes handovers where that clock is coarse. */
export const handovers = shared("handovers", () => ({ latestAt: -Infinity, count: 0 }));

/** Called with each successful response. A consume without a delivery hands nothing over. */
export function recordHandover(path: string, text: string): void {
  if (PATHS.has(path) && (path !== "/queue/consume" || text.includes('"receipt"'))) {
    handovers.latestAt = now();
    handovers.count++;
  }
}

/** The milliseconds since the latest handover, or Infinity. */
export function handoverAgeMs(): number {
  return Math.max(now() - handovers.latestAt, 0);
}
