/** Sends the items of a run in the background, in numbered batches. One request is in flight at a time. */

import { now, waitAtMost } from "../../common/clock";
import { Condition } from "../../common/condition";
import { errorSummary } from "../../common/error-text";
import { SimpulError } from "../../common/errors";
import type { WorkerRequests } from "../../queue/worker-requests";
import { StreamBuffer } from "./stream-buffer";

/** The first item is sent at once. Then a run sends one request in this time, unless it flushes or fills a batch. */
export const INTERVAL_MS = 100;
const NEEDS_KEEP = "emits values that are dropped. A stream needs `keepMs`, or the topic's setting `keep_finished_ms`.";
const OVERFLOWED = "has a gap in its stream, because it emits faster than the worker can send. Emit less.";
const DELIVERY_ENDED = [
  "already_acked",
  "receipt_expired",
  "receipt_superseded",
  "subscription_unknown",
  "worker_stopped",
];

/** Null outside of steps. */
export type StepName = string | null;

interface SenderHooks {
  /** Gets the steps whose values in the stream no longer count. */
  voidStale(steps: StepName[]): void;
  warn(problem: string, detail?: string): void;
}

interface FlushLimits {
  timeoutMs: number;
  /** The shorter timeout that applies once `isHurried`. Call `wake` when that changes. */
  briefMs: number;
  isHurried: () => boolean;
}

export class StreamSender {
  private readonly changed = new Condition();
  private readonly buffer = new StreamBuffer();
  private batchNumber = 0;
  /** How many items are stored or lost. */
  private settledCount = 0;
  /** For how many items the latest flush waits. */
  private awaitedCount = 0;
  /** `settledCount` when a flush last timed out. */
  private stalledCount: number | undefined;
  private isSending = false;
  private isComplete = false;
  private isClosed = false;
  /** Whether items are lost, and no node has stored a gap for them yet. */
  private owesGap = false;

  constructor(
    private readonly requests: WorkerRequests,
    private readonly receipt: string,
    private readonly hooks: SenderHooks,
  ) {}

  /** `start` must follow. */
  add(item: string): void {
    if (!this.isClosed) this.buffer.add(item);
  }

  /** The stream of a done job ends with a gap, unless its last batch was marked complete. */
  setComplete(isComplete: boolean): void {
    if (isComplete === this.isComplete || this.isClosed) return;
    this.isComplete = isComplete;
    this.buffer.add(undefined);
    this.start();
  }

  /** Accepts no further items. The buffered ones are still sent, until a request fails. */
  close(): void {
    this.isClosed = true;
    this.changed.notify();
  }

  /**
   * Waits until the items so far are stored, and returns whether they are, or a gap in their place. It does not wait
   * again for a request that has outlasted a flush.
   */
  async flush({ timeoutMs, briefMs, isHurried }: FlushLimits): Promise<boolean> {
    const target = this.buffer.addedCount;
    this.awaitedCount = target;
    this.changed.notify();
    const isSettled = () => this.settledCount >= target;
    if (!this.isStalled) {
      const endsAt = now() + timeoutMs;
      await this.waitUntil(isSettled, Math.min(briefMs, timeoutMs));
      await this.waitUntil(() => isSettled() || isHurried(), endsAt - now());
    }
    if (isSettled()) return !this.owesGap;
    this.stalledCount = this.settledCount;
    return false;
  }

  /** Whether a flush has timed out, and no request has ended since. */
  get isStalled(): boolean {
    return this.settledCount === this.stalledCount;
  }

  wake(): void {
    this.changed.notify();
  }

  start(): void {
    if (!this.isSending) void this.sendAll();
    else if (this.isUrgent) this.changed.notify();
  }

  private get isUrgent(): boolean {
    return this.awaitedCount > this.settledCount || this.buffer.hasFullBatch || this.isClosed;
  }

  private async sendAll(): Promise<void> {
    this.isSending = true;
    while (this.buffer.length > 0) {
      if (this.buffer.hasOverflowed) this.hooks.warn(OVERFLOWED);
      const items = this.buffer.takeBatch();
      const endCount = this.buffer.addedCount - this.buffer.length;
      const staleSteps = await this.send(items);
      if (staleSteps) {
        this.hooks.voidStale(staleSteps);
        if (this.awaitedCount >= endCount && this.buffer.length > 0) continue; // a flush also waits for these
      }
      this.settledCount = Math.max(this.settledCount, endCount);
      this.changed.notify();
      await this.waitUntil(() => this.isUrgent, INTERVAL_MS);
    }
    this.isSending = false;
  }

  /** Returns the stale steps. A batch that fails is not repeated: the node sees the skipped number, and stores a gap. */
  private async send(items: string[]): Promise<StepName[] | undefined> {
    const receipt = JSON.stringify(this.receipt);
    const hasMore = this.buffer.length > 0 || !this.isComplete;
    const members = `"receipt":${receipt},"number":${++this.batchNumber},"more":${hasMore},"items":[${items.join()}]`;
    try {
      const response = await this.requests.postMembers("/queue/emit", members, { inStep: false });
      this.owesGap = false;
      if (response.dropped) this.hooks.warn("has a gap in its stream, because Redis is nearly full.");
      return response.stale_steps;
    } catch (error) {
      this.onError(error);
      return undefined;
    }
  }

  private onError(error: unknown): void {
    const code = error instanceof SimpulError ? error.code : "";
    this.owesGap = true;
    if (code === "message_not_kept") this.hooks.warn(NEEDS_KEEP);
    else if (!DELIVERY_ENDED.includes(code)) this.hooks.warn("has a gap in its stream: ", errorSummary(error));
    if (code === "message_not_kept" || DELIVERY_ENDED.includes(code) || this.isClosed) this.giveUp();
  }

  private giveUp(): void {
    this.isClosed = true;
    this.buffer.clear();
    this.settledCount = this.buffer.addedCount;
  }

  private async waitUntil(isMet: () => boolean, timeoutMs: number): Promise<void> {
    const endsAt = now() + timeoutMs;
    while (!isMet() && now() < endsAt) await waitAtMost(endsAt - now(), this.changed.wait());
  }
}
