/** The decisions for one request: which node to use, how long to wait, and whether to retry. */

import { now } from "../common/clock";
import { SimpulError } from "../common/errors";
import { type AttemptPlan, type Failure, INTERRUPTED, TIMED_OUT, WAIT_LOST } from "./attempt";
import type { Response } from "./connection";
import { allowForEarlierAttempt, withoutNoEffectClaim } from "./earlier-attempts";
import { ID_MARGIN_MS } from "./headers";
import type { Nodes } from "./nodes";
import { refusalOf } from "./refusals";

/** How long a node may be silent, in addition to the time that the request asks it to wait. */
export const INACTIVITY_MS = 3_000;
const BACKOFF_MS = 50;
const BACKOFF_MS_MAX = 500;
/** In an outage, a call that fails fast tries no further node after this time. So it waits for one silent node. */
const FAIL_FAST_MS = 500;
/** Refusals that concern only one node. Another one is tried at once. */
const NODE_SPECIFIC = new Set([
  "buffers_full",
  "connections_full",
  "consumers_full",
  "lock_waiters_full",
  "no_delegation",
  "node_moved",
  "node_removed",
  "node_stopping",
  "script_absent",
  "store_too_few_replicas",
  "store_unavailable",
]);

export interface RetryLimits {
  /** How long the request asks the node to wait. */
  waitMs: number;
  /** The total limit for all attempts, in addition to `waitMs`. */
  timeoutMs: number;
  /** Try each node once, and do not back off. */
  failFast: boolean;
}

/** It does no I/O. `refused` and `failed` return the delay before the next attempt, or throw the caller's error. */
export class RetryPolicy {
  private readonly beganAt = now();
  deadline: number;
  private node = "";
  /** The nodes that were tried since the last backoff, and whether one of them responded. */
  private tried: string[] = [];
  private wasRefused = false;
  private backoffs = 0;
  private lastError: SimpulError | undefined;
  private previousStatus = 0;
  private hasReconnected = false;
  /** Whether a node may have received the request and executed it. */
  private mayBeExecuted = false;
  private readonly reasons: Record<string, string> = {};

  constructor(
    private readonly nodes: Nodes,
    private readonly path: string,
    private readonly limits: RetryLimits,
    private readonly advice: string,
  ) {
    this.deadline = this.beganAt + limits.waitMs + limits.timeoutMs;
  }

  /** Before the first attempt, the timeout runs only from the last response in the lane. Returns the new deadline. */
  deadlineInQueue(respondedAt: number): number {
    if (!this.node) this.deadline = Math.max(this.deadline, respondedAt + this.limits.timeoutMs);
    return this.deadline;
  }

  /** `wasQueued`: the request had to wait for a connection. Like a retry, it then gets only the rest of its wait. */
  nextAttempt(wasQueued: boolean): AttemptPlan & { waitMs: number } {
    // After a blocked event loop or a suspended machine. The node may have forgotten the request id by now.
    if (this.mayBeExecuted && now() >= this.deadline + ID_MARGIN_MS / 2) {
      throw noResponse(`${this.path} timed out while this program was blocked.`, true, "");
    }
    let { waitMs } = this.limits;
    if (waitMs > 0 && (this.node || wasQueued)) {
      const marginMs = this.node ? Math.min(INACTIVITY_MS, this.limits.timeoutMs) : this.limits.timeoutMs;
      waitMs = Math.min(waitMs, Math.max(Math.floor(this.deadline - now() - marginMs), 0));
    }
    this.node = this.nodes.choose();
    return { node: this.node, waitMs, inactivityMs: INACTIVITY_MS + waitMs, deadline: this.deadline };
  }

  /** From now on the request asks for the current state only, and fails fast. */
  stopWaiting(): void {
    Object.assign(this.limits, { waitMs: 0, failFast: true });
    this.deadline = Math.min(this.deadline, now() + INACTIVITY_MS);
  }

  succeeded(): void {
    this.nodes.responded();
    this.endOutage();
  }

  /** `bytes` is the size of the request's body. */
  refused({ status, retryAfter, text }: Response, bytes: number): number {
    const sent = { path: this.path, bytes, hasReachedNode: this.nodes.hasResponded };
    const error = refusalOf(status, text, this.node, { ...sent, previousStatus: this.previousStatus });
    this.previousStatus = status;
    error.isRepeat = this.mayBeExecuted;
    if (error.code !== "not_a_node") {
      this.nodes.responded();
      this.wasRefused = true;
      // A held lock shows that Redis works.
      if (status < 500) this.endOutage();
      else this.nodes.lastFault = { detail: withoutNoEffectClaim(error.detail), at: now() };
    }
    this.mayBeExecuted ||= error.retry === "same-id";
    this.reasons[this.node] = withoutNoEffectClaim(error.detail);
    return this.afterRefusal(error, retryAfter);
  }

  protected afterRefusal(error: SimpulError, retryAfter: string | undefined): number {
    if (NODE_SPECIFIC.has(error.code) || error.retry === "same-id") return this.failOver(error, 0);
    const delayMs = Number(retryAfter ?? 0) >= 0 ? Number(retryAfter ?? 0) * 1000 : 1000; // a proxy may send a date
    if (error.status === 503 && (error.retry === "later" || this.hasUntriedNodes)) return this.failOver(error, delayMs);
    if (error.code === "quota_exceeded" && error.retry === "later") return this.backOff(error, delayMs);
    throw error; // the caller decides what to do if a lock is held or a topic is full
  }

  failed({ reason, wasSent, wasReused }: Failure): number {
    this.mayBeExecuted ||= wasSent;
    if (reason === WAIT_LOST) {
      this.limits.waitMs = Math.max(Math.floor(this.deadline - now() - this.limits.timeoutMs), 0);
    }
    if (reason === INTERRUPTED || reason === WAIT_LOST) return 0;
    if (wasReused && !this.hasReconnected) {
      this.hasReconnected = true;
      return 0;
    }
    if (reason === TIMED_OUT) this.nodes.timedOut(this.node);
    // The deadline may have cut this attempt short. That must not hide an earlier reason.
    if (reason !== TIMED_OUT || !this.reasons[this.node]) this.reasons[this.node] = reason;
    const reasons = Object.entries(this.reasons).map(([node, why]) => `${node}: ${why}`);
    const detail = this.withLastFault(`No node responded to ${this.path} at ${reasons.join("; ")}.`);
    return this.failOver(noResponse(detail, this.mayBeExecuted, this.advice), 0);
  }

  /** The error for a request whose deadline passed while it waited for a connection. */
  timedOutInQueue(): SimpulError {
    if (this.lastError) return this.lastError;
    const advice = `${this.advice} If so, make fewer calls at once, or raise \`timeoutMs\` or \`maxConnections\`.`;
    return noResponse(`${this.path} timed out while all connections were busy.`, this.mayBeExecuted, advice);
  }

  /** The error that has ended a POST, as the caller gets it. */
  final(error: SimpulError): SimpulError {
    return this.mayBeExecuted ? allowForEarlierAttempt(this.path, error) : error;
  }

  /** A load balancer removes nodes that are not ready, so their last error may be the only sign of the cause. */
  private withLastFault(detail: string): string {
    const fault = this.nodes.lastFault;
    if (!fault || detail.includes(fault.detail)) return detail;
    return `${detail} A node last reported, ${Math.round((now() - fault.at) / 1000)} s ago: ${fault.detail}`;
  }

  private endOutage(): void {
    if (this.path === "/cluster/emptied") return; // nodes serve that without Redis
    this.nodes.outageMs = 0;
    this.nodes.lastFault = undefined;
  }

  private get hasUntriedNodes(): boolean {
    return this.nodes.candidates.some((url) => url !== this.node && !this.tried.includes(url));
  }

  private failOver(error: SimpulError, minDelayMs: number): number {
    if (!this.hasUntriedNodes) return this.backOff(error, minDelayMs);
    this.tried.push(this.node);
    this.nodes.failed(this.node);
    return this.withinDeadline(error, 0);
  }

  private backOff(error: SimpulError, minDelayMs: number): number {
    if (!this.wasRefused) {
      this.nodes.allFailed(error.detail, this.beganAt);
      this.nodes.retrySilent();
    }
    if (this.limits.failFast) throw error;
    this.tried = [];
    this.wasRefused = false;
    const backoffMs = Math.min(BACKOFF_MS * 2 ** this.backoffs++, BACKOFF_MS_MAX);
    // Jitter, so that clients that were refused together do not all retry together.
    const jitterMs = (Math.random() * Math.max(minDelayMs, backoffMs)) / 2;
    return this.withinDeadline(error, Math.max(minDelayMs, backoffMs / 2) + jitterMs);
  }

  private withinDeadline(error: SimpulError, delayMs: number): number {
    if (now() + delayMs >= this.deadline) {
      if (error.code !== "quota_exceeded") this.nodes.outageMs = Math.max(this.nodes.outageMs, this.limits.timeoutMs);
      throw error;
    }
    if (this.limits.failFast && this.nodes.outageMs > 0 && now() - this.beganAt >= FAIL_FAST_MS) throw error;
    this.lastError = error;
    return delayMs;
  }
}

export function noResponse(detail: string, mayBeExecuted: boolean, advice: string): SimpulError {
  const [effect, retry] = mayBeExecuted ? ["It may have been executed.", "same-id"] : ["Nothing was sent.", "later"];
  return new SimpulError("no_answer", detail, `${effect} ${advice}`, { retry });
}
