/** Logs for how long the event loop was blocked, if that took a job past its visibility timeout or time limit. */

import { performance } from "node:perf_hooks";

import { now, setImmediate } from "../common/clock";
import type { Logger } from "../common/log";
import type { Delivery } from "./delivery";
import { EXTEND_AFTER, type Leases } from "./leases";

/** A loop that is merely busy gets to the next check within this time. */
const BUSY_MS_MAX = 500;
/** A job may pass its time limit by this much without a warning. */
const TOLERANCE_MS = 100;
const LABELS_MAX = 5;

export class BlockedLoop {
  private lastActiveMs = activeMs();

  constructor(
    private readonly limits: { visibilityMs: number; timeLimitMs: number },
    /** With the time at which each was started. */
    private readonly running: ReadonlyMap<Delivery, number>,
    private readonly leases: Leases,
    private readonly log: Logger,
  ) {}

  /** Call this whenever the worker regains control: at each tick, at a stall, and before a delivery frees its slot. */
  check(): void {
    const blockedMs = activeMs() - this.lastActiveMs;
    this.lastActiveMs += blockedMs;
    this.checkVisibility(blockedMs);
    this.checkTimeLimit(blockedMs);
  }

  private checkVisibility(blockedMs: number): void {
    const { visibilityMs } = this.limits;
    if (blockedMs < visibilityMs * (1 - EXTEND_AFTER)) return;
    const hasExpired = ({ members }: Delivery) => members.some((member) => this.leases.hasExpired(member));
    const expired = [...this.running.keys()].filter(hasExpired);
    this.warn(blockedMs, expired, `exceeded the visibility timeout of ${visibilityMs} ms, and may run again`);
  }

  private checkTimeLimit(blockedMs: number): void {
    const { timeLimitMs } = this.limits;
    if (blockedMs < Math.min(timeLimitMs, BUSY_MS_MAX)) return;
    const overdue: Delivery[] = [];
    for (const [delivery, startedAt] of this.running) {
      const overdueMs = now() - startedAt - timeLimitMs;
      if (overdueMs > TOLERANCE_MS && overdueMs <= blockedMs) overdue.push(delivery);
    }
    this.warn(blockedMs, overdue, `could not be stopped at the time limit of ${timeLimitMs} ms`);
  }

  private warn(blockedMs: number, deliveries: Delivery[], consequence: string): void {
    if (deliveries.length === 0) return;
    const labels = deliveries.slice(0, LABELS_MAX).map(({ label }) => label);
    const others = deliveries.length > LABELS_MAX ? ` and ${deliveries.length - LABELS_MAX} more` : "";
    const warning =
      `The event loop was blocked for ${Math.round(blockedMs)} ms. ${labels.join(", ")}${others} ${consequence}. ` +
      "Move synchronous work to a worker thread, for example with Piscina.";
    setImmediate(() => this.log.warn(warning)); // the program's logger must not run inside a promise hook
  }
}

/** The real time that this thread has not spent waiting for events. Bun and Deno may not report the waiting. */
function activeMs(): number {
  return performance.now() - (performance.nodeTiming?.idleTime ?? 0);
}
