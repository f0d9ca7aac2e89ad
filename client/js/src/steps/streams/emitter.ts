/** Turns what a run emits into the items of its stream, with the marks that let a reader drop what does not count. */

import { errorSummary } from "../../common/error-text";
import { toJson } from "../../common/json";
import type { WorkerRequests } from "../../queue/worker-requests";
import type { Message } from "../../tasks/message";
import { GAP } from "./stream-buffer";
import { type StepName, StreamSender } from "./stream-sender";

const VALUE_BYTES_MAX = 16 * 1024;
const ENDED_CONTEXT =
  "emits values that are dropped, because their async context is that of a step's attempt or a run that has ended. " +
  "If they come from the listener of a reused socket, wrap it in AsyncResource.bind(). Otherwise await or stop " +
  "the code that emits them.";

/** One call of a step's function, or the code outside of steps. */
interface Output {
  readonly step: StepName;
  isOpen: boolean;
  hasBegun: boolean;
}

export class Emitter {
  readonly sender: StreamSender;
  /** Whether a step has emitted after the end of its run. Its result may still be stored, and then needs a gap. */
  hasLateValues = false;
  private hasEnded = false;
  private readonly outside: Output = { step: null, isOpen: true, hasBegun: false };
  private readonly begun = new Set<StepName>();
  /** The stale steps whose `begin` was emitted before their call. */
  private readonly voided = new Set<StepName>();

  constructor(
    private readonly requests: WorkerRequests,
    private readonly owner: { message: Message; label: string },
  ) {
    this.sender = new StreamSender(requests, owner.message.receipt, this);
  }

  emit(value: unknown, output = this.outside): void {
    if (!output.isOpen || this.hasEnded) {
      this.hasLateValues ||= output.isOpen && output !== this.outside;
      this.warn(ENDED_CONTEXT);
      return;
    }
    this.beginOnce(output);
    this.sender.add(this.encode(output.step, value));
    this.sender.start();
  }

  /** The function of a step is called, so readers must forget the values of its earlier calls. */
  begin(output: Output): void {
    this.beginOnce(output);
    this.sender.start();
  }

  /** The step has failed, so readers must forget its values. */
  void(step: string): void {
    this.addBegin(step.toWellFormed());
    this.sender.start();
  }

  /** Voids the values of earlier runs that no longer count, because this run may not call their steps. */
  voidStale(steps: StepName[]): void {
    for (const step of steps) {
      if (this.begun.has(step) || this.voided.has(step)) continue;
      this.voided.add(step);
      this.addBegin(step);
    }
    this.sender.start();
  }

  /** The run has ended. Timers and promises that it leaves behind do not reopen the output. */
  onOutcome(isDone: boolean): void {
    this.hasEnded = true;
    this.sender.setComplete(isDone);
  }

  warnOfStall(waitedMs: number): void {
    const detail = `${(waitedMs / 1000).toFixed(1)} s. Check the latency of the nodes and the network, or emit less.`;
    this.warn("may have a gap in its stream, because its values were not stored within ", detail);
  }

  /** Logs each problem once for a task. */
  warn(problem: string, detail = ""): void {
    const { label, message } = this.owner;
    this.requests.log.warnOnce(`${label} ${problem}${detail}`, `${message.task} in ${message.topic} ${problem}`);
  }

  private encode(step: StepName, value: unknown): string {
    try {
      const subject = `A value that a job of ${this.owner.message.topic} emits`;
      // A reader sees the form of binary data at once.
      const json = toJson(value, this.requests.log, subject);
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
    this.sender.add(JSON.stringify({ kind: "begin", step }));
  }
}
