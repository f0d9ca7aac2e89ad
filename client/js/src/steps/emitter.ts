/** Buffers what a run emits, and sends it in the background. Nothing here fails the job. */

import { now, waitAtMost } from "../common/clock";
import { Condition } from "../common/condition";
import { errorSummary } from "../common/error-text";
import { SimpulError } from "../common/errors";
import { toJson } from "../common/json";
import type { WorkerRequests } from "../queue/worker-requests";
import type { Message } from "../tasks/message";

/** The first item is sent at once. Then a run sends one request in this time, unless it flushes or fills a batch. */
export const INTERVAL_MS = 100;
const STREAM_BYTES_MAX = 1024 * 1024;
const VALUE_BYTES_MAX = 16 * 1024;
const BATCH_BYTES = 32 * 1024;
/** What an item counts at least. So a batch has fewer than 1000 items. */
const ITEM_BYTES_MIN = 40;
const GAP = '{"kind":"gap"}';
const NEEDS_UPGRADE =
  "emits values that are dropped, because streams need release 0.14.0 on all nodes, with its scripts.";
const NEEDS_KEEP = "emits values that are dropped. A stream needs `keepMs`, or the topic's setting `keep_finished_ms`.";
const DELIVERY_ENDED = [
  "already_acked",
  "receipt_expired",
  "receipt_superseded",
  "subscription_unknown",
  "worker_stopped",
];

/** Null outside of steps. */
type StepName = string | null;

/** One call of a step's function, or the code outside of steps. */
interface Output {
  readonly step: StepName;
  isOpen: boolean;
  hasBegun: boolean;
}

/** One request is in flight at a time. */
export class Emitter {
  private readonly changed = new Condition();
  private readonly outside: Output = { step: null, isOpen: true, hasBegun: false };
  private readonly begun = new Set<StepName>();
  /** The stale steps whose `begin` was emitted before their call. */
  private readonly voided = new Set<StepName>();
  /** Encoded items. One without `json` marks the end of the job's output. */
  private pending: { json: string | undefined; bytes: number }[] = [];
  private pendingBytes = 0;
  private batchNumber = 0;
  /** How many items were added, how many of them are stored or lost, and for how many a flush waits. */
  private added = 0;
  private settled = 0;
  private awaited = 0;
  /** `settled` when a flush last timed out. */
  private stalledAt: number | undefined;
  private isSending = false;
  private hasOverflowed = false;
  private hasLostBatch = false;
  /** Whether a step has emitted after the end of its run. Its result may still be stored. */
  private hasLateValues = false;
  private isComplete = false;
  private hasEnded = false;
  private isOff = false;

  constructor(
    private readonly requests: WorkerRequests,
    private readonly owner: { message: Message; label: string },
  ) {}

  emit(value: unknown, output = this.outside): void {
    if (!output.isOpen || this.isOff) return;
    if (this.isComplete || this.hasEnded) {
      this.hasLateValues ||= output !== this.outside;
      return;
    }
    this.beginOnce(output);
    this.add(this.encode(output.step, value));
    this.startSending();
  }

  /** The function of a step is called, so readers must forget the values of its earlier calls. */
  begin(output: Output): void {
    this.beginOnce(output);
    this.startSending();
  }

  /** The step has failed, so readers must forget its values. */
  void(step: string): void {
    this.addBegin(step.toWellFormed());
    this.startSending();
  }

  /** Voids the values of earlier runs that no longer count, because this run may not call their steps. */
  voidStale(steps: StepName[]): void {
    for (const step of steps) {
      if (this.begun.has(step) || this.voided.has(step)) continue;
      this.voided.add(step);
      this.addBegin(step);
    }
    this.startSending();
  }

  /** The function has returned. If this mark is not stored, the stream of the finished job ends with a gap. */
  complete(): void {
    this.isComplete = true;
    this.add(undefined);
    this.startSending();
  }

  /** The run has ended. What is pending is still sent, until a request fails. */
  end(): void {
    this.hasEnded = true;
    this.changed.notify();
  }

  /**
   * Waits until the items so far are stored, and returns whether they are, or a gap in their place. It does not wait
   * again for a request that has outlasted a flush.
   */
  async flush(timeoutMs: number): Promise<boolean> {
    const target = this.added;
    this.awaited = target;
    this.changed.notify();
    if (this.settled !== this.stalledAt) await this.waitUntil(() => this.settled >= target, timeoutMs);
    if (this.settled >= target) return !this.hasLostBatch && !this.hasLateValues;
    this.stalledAt = this.settled;
    return false;
  }

  private encode(step: StepName, value: unknown): string {
    try {
      const json = toJson(value, this.requests.log, `A value that a job of ${this.owner.message.topic} emits`);
      const bytes = Buffer.byteLength(json);
      if (bytes > VALUE_BYTES_MAX) throw new RangeError(`it has ${bytes} bytes, and the limit is ${VALUE_BYTES_MAX}`);
      return `{"step":${JSON.stringify(step)},"value":${json}}`;
    } catch (error) {
      this.warn("has a gap in its stream, because a value cannot be emitted: ", errorSummary(error));
      return GAP;
    }
  }

  private beginOnce(output: Output): void {
    if (output.hasBegun) return;
    output.hasBegun = true;
    this.begun.add(output.step);
    if (!this.voided.delete(output.step)) this.addBegin(output.step);
  }

  private addBegin(step: StepName): void {
    this.add(JSON.stringify({ kind: "begin", step }));
  }

  private add(json: string | undefined): void {
    if (this.isOff || this.hasEnded) return;
    const bytes = Math.max(Buffer.byteLength(json ?? ""), ITEM_BYTES_MIN);
    this.pending.push({ json, bytes });
    this.pendingBytes += bytes;
    this.added++;
    while (this.pendingBytes > STREAM_BYTES_MAX) {
      this.takeBatch(); // the newest stay, as in Redis
      this.hasOverflowed = true;
    }
  }

  /** Removes the oldest items from the buffer. */
  private takeBatch(): string[] {
    let count = 0;
    let bytes = 0;
    while (count < this.pending.length && bytes < BATCH_BYTES) bytes += this.pending[count++]!.bytes;
    this.pendingBytes -= bytes;
    return this.pending.splice(0, count).flatMap(({ json }) => json ?? []);
  }

  private startSending(): void {
    if (!this.isSending) void this.sendAll();
    else if (this.isUrgent) this.changed.notify();
  }

  private get isUrgent(): boolean {
    return this.awaited > this.settled || this.pendingBytes >= BATCH_BYTES || this.hasEnded;
  }

  private async sendAll(): Promise<void> {
    this.isSending = true;
    while (this.pending.length > 0) {
      const items = this.takeBatch();
      if (this.hasOverflowed) items.unshift(GAP);
      this.hasOverflowed = false;
      const reached = this.added - this.pending.length;
      const staleSteps = await this.send(items);
      if (staleSteps) {
        this.voidStale(staleSteps);
        if (this.awaited >= reached && this.pending.length > 0) continue; // a flush also waits for these
      }
      this.settled = Math.max(this.settled, reached);
      this.changed.notify();
      await this.waitUntil(() => this.isUrgent, INTERVAL_MS);
    }
    this.isSending = false;
  }

  /** Returns the stale steps. A batch that fails is not repeated: the node sees the skipped number, and stores a gap. */
  private async send(items: string[]): Promise<StepName[] | undefined> {
    const receipt = JSON.stringify(this.owner.message.receipt);
    const hasMore = this.pending.length > 0 || !this.isComplete;
    const members = `"receipt":${receipt},"number":${++this.batchNumber},"more":${hasMore},"items":[${items.join()}]`;
    try {
      const response = await this.requests.postMembers("/queue/emit", members, { inStep: false });
      this.hasLostBatch = response.reason === "script_absent";
      if (this.hasLostBatch) this.warn(NEEDS_UPGRADE);
      else if (response.dropped) this.warn("has a gap in its stream, because Redis is nearly full.");
      return response.stale_steps;
    } catch (error) {
      this.onError(error);
      return undefined;
    }
  }

  private onError(error: unknown): void {
    const code = error instanceof SimpulError ? error.code : "";
    this.hasLostBatch = true;
    if (code === "message_not_kept") this.warn(NEEDS_KEEP);
    else if (code === "not_found") this.warn(NEEDS_UPGRADE);
    else if (!DELIVERY_ENDED.includes(code)) this.warn("has a gap in its stream: ", errorSummary(error));
    if (code === "message_not_kept" || DELIVERY_ENDED.includes(code) || this.hasEnded) this.turnOff();
  }

  private turnOff(): void {
    this.isOff = true;
    this.pending = [];
    this.pendingBytes = 0;
    this.settled = this.added;
  }

  private async waitUntil(isMet: () => boolean, timeoutMs: number): Promise<void> {
    const endsAt = now() + timeoutMs;
    while (!isMet() && now() < endsAt) await waitAtMost(endsAt - now(), this.changed.wait());
  }

  private warn(problem: string, detail = ""): void {
    const { label, message } = this.owner;
    this.requests.log.warnOnce(`${label} ${problem}${detail}`, `${message.task} in ${message.topic} ${problem}`);
  }
}
