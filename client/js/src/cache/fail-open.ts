/**
 * Lets the calls of a rate limit pass while the cluster is unavailable. `fail_open.py` has the same rules.
 *
 * A call that fails with the error of an outage begins one. Further calls then pass without a request, and a probe in
 * the background ends the outage when a node responds.
 */

import { inBackground } from "../common/background";
import { now, sleep } from "../common/clock";
import { SimpulError } from "../common/errors";
import { runtime } from "../common/runtime";
import { RetryPolicy } from "../transport/retry-policy";
import type { SendOptions, Transport } from "../transport/transport";

/** A node holds a request for up to a second if its tenant is at its quota. That must not look like an outage. */
export const TIMEOUT_MS = 1_250;
const PROBE_INTERVAL_MS = 250;
/** For how long one failure lets calls pass. So an outage also ends where no probe can run. */
export const CONFIRMED_MS = 3_000;
/** The probe ends after this long without a call. */
const IDLE_MS = 600_000;
/** The statuses below 500 of a proxy that has no node, or is overloaded. */
const PROXY_OUTAGE = [404, 408, 429];
const LACK_OF_MEMORY = ["store_nearly_full", "store_out_of_memory"];

/** Does not retry `quota_exceeded`, because the deadline would cut the retry short, and hide the cause. */
class FailOpenPolicy extends RetryPolicy {
  protected override afterRefusal(error: SimpulError, retryAfter: string | undefined): number {
    if (error.code === "quota_exceeded") throw error;
    return super.afterRefusal(error, retryAfter);
  }
}

/** What one client knows about an outage. */
export class FailOpen {
  /** For the requests of its calls. */
  readonly options: SendOptions;
  private passesUntil = 0;
  /** Numbers the outages, so that the probe of an earlier one ends. */
  private outages = 0;
  private lastKey = "";
  private lastCallAt = 0;

  constructor(private readonly transport: Transport) {
    this.options = { timeoutMs: Math.min(transport.timeoutMs, TIMEOUT_MS), Policy: FailOpenPolicy };
  }

  /** Resolves to undefined if the call passes without being counted. */
  async send<Result>(key: string, request: () => Promise<Result>): Promise<Result | undefined> {
    const { closeCount, log } = this.transport;
    this.lastKey = key;
    this.lastCallAt = now();
    if (this.lastCallAt < this.passesUntil) return undefined;
    try {
      return await request();
    } catch (error) {
      if (!isOutage(error)) throw error;
      if (LACK_OF_MEMORY.includes(error.code)) {
        // Other keys are still counted.
        const text = `Rate limits with failOpen let the calls pass that Redis has no room for: ${error.message}`;
        log.warnOnce(text, "failOpen without memory");
      } else {
        this.beginOutage(error, closeCount);
      }
      return undefined;
    }
  }

  private beginOutage(error: SimpulError, closeCount: number): void {
    if (now() < this.passesUntil) return;
    this.passesUntil = now() + CONFIRMED_MS;
    const outage = ++this.outages;
    this.transport.log.warn(`Rate limits with failOpen let all calls pass until a node responds: ${error.message}`);
    if (runtime.runsInBackground) void inBackground(() => this.probe(outage, closeCount));
  }

  private async probe(outage: number, closeCount: number): Promise<void> {
    while (this.transport.closeCount === closeCount && now() - this.lastCallAt < IDLE_MS) {
      const hasResponded = await this.responds();
      if (outage !== this.outages) return;
      if (hasResponded) break;
      this.passesUntil = now() + CONFIRMED_MS;
      await sleep(PROBE_INTERVAL_MS, undefined, false);
    }
    if (outage === this.outages) this.passesUntil = 0;
  }

  /** Reads a count, which needs the same route, scope and Redis as the calls do. */
  private responds(): Promise<boolean> {
    const request = { key: this.lastKey, limit: 1, per_ms: 1_000, cost: 0 };
    return this.transport.post("/cache/rate-limit", request, { ...this.options, failFast: true }).then(
      () => true,
      (error) => !isOutage(error),
    );
  }
}

/** False for a mistake and for a used-up quota, which would lift a limit while the cluster works. */
function isOutage(error: unknown): error is SimpulError {
  if (!(error instanceof SimpulError)) return false;
  const { code, status, fields } = error;
  if (status >= 400 && status < 500) {
    const isFromNode = code !== "not_a_node" && ("retry" in fields || code === "quota_exceeded");
    return PROXY_OUTAGE.includes(status) && !isFromNode;
  }
  return status >= 500 || code === "no_answer" || code === "not_a_node";
}
