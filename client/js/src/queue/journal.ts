/** The steps of one attempt of a durable job: which are stored, and the requests that store more. */

import type { Schemas } from "../api";
import { errorSummary } from "../error-text";
import { asSimpulError, Reject, SimpulError } from "../errors";
import { toJson } from "../json";
import { newRequestId } from "../names";
import { checkOptions } from "../options";
import type { Channel } from "./channel";
import type { Delivery } from "./delivery";

type Step = Schemas["Step"];
type Kind = "step" | "sleep" | "wait";

const STEPS_MAX = 1_000;
const NAME_BYTES_MAX = 512;
const KIND_OF_STATE: Record<Step["state"], Kind> = {
  done: "step",
  sleeping: "sleep",
  slept: "sleep",
  waiting: "wait",
  received: "wait",
  timed_out: "wait",
};
/** A retry of the job would get these refusals again, after repeating the step. */
const FINAL_REFUSALS = ["journal_full", "payload_too_large", "field_invalid"];

/** What a suspended run awaits. JavaScript has no error that passes `catch`, so the run is abandoned instead. */
const never = () => new Promise<never>(() => {});

/** @internal */
export class Journal {
  private readonly steps = new Map<string, Step>();
  private readonly signals = new Map<string, unknown>();
  private readonly usedNames = new Set<string>();
  private loading: Promise<void> | undefined;
  /**
   * Why a step could not be stored. This run then begins no other: a handler would take the error for a failure of the
   * step, and undo its work while another worker continues the job.
   */
  private failure: SimpulError | undefined;

  constructor(
    private readonly channel: Channel,
    private readonly delivery: Delivery,
  ) {}

  async step<Result>(name: string, run: () => Result): Promise<Awaited<Result>> {
    if (typeof run !== "function") throw new TypeError('step takes a name and a function: step("a", () => charge())');
    const step = (await this.begin(name, "step")) ?? (await this.runAndStore(name, run));
    return step.result as Awaited<Result>;
  }

  async sleep(name: string, ms: number): Promise<void> {
    await this.pause(name, "sleep", durationMs(ms));
  }

  async waitFor<Signal>(name: string, options: { timeoutMs?: number } = {}): Promise<Signal> {
    checkOptions(options, ["timeoutMs"]);
    const { timeoutMs = Infinity } = options;
    const step = await this.pause(name, "wait", timeoutMs === Infinity ? undefined : durationMs(timeoutMs));
    if (step.state === "received") return this.signals.get(name) as Signal;
    throw new SimpulError("signal_timeout", `The job received no signal "${name}" before its timeout.`, "");
  }

  private get receipt(): string {
    return this.delivery.message.receipt;
  }

  /** Reserves a name for this run, and returns its stored step. */
  private async begin(name: string, kind: Kind): Promise<Step | undefined> {
    // A node would refuse the name only after the step has run.
    if (typeof name !== "string" || !/^\P{Cc}+$/u.test(name) || Buffer.byteLength(name) > NAME_BYTES_MAX) {
      throw new TypeError(`The name of a step is a string of 1 to ${NAME_BYTES_MAX} bytes without control characters.`);
    }
    await (this.loading ??= this.load());
    if (this.delivery.isSuspended) return never();
    if (this.delivery.interruption) throw this.delivery.interruption;
    if (this.failure) throw this.failure;
    if (this.usedNames.has(name)) {
      throw new Error(`The step "${name}" is used twice in this job. In a loop, add the item's id to the name.`);
    }
    const step = this.steps.get(name);
    if (!step && this.steps.size >= STEPS_MAX) {
      throw new Reject(`step ${name} did not run: a job can have ${STEPS_MAX} steps. Continue the work in a new job`);
    }
    if (step && KIND_OF_STATE[step.state] !== kind) {
      throw new Error(`"${name}" is stored as a ${KIND_OF_STATE[step.state]}. Give the ${kind} another name.`);
    }
    this.usedNames.add(name);
    return step;
  }

  private async load(): Promise<void> {
    try {
      const { steps, signals } = await this.channel.post("/queue/steps", { receipt: this.receipt });
      for (const step of steps) this.steps.set(step.name, step);
      for (const { name, data } of signals) this.signals.set(name, data);
    } catch (error) {
      this.loading = undefined;
      throw error;
    }
  }

  private async runAndStore(name: string, run: () => unknown): Promise<Step> {
    let result: unknown;
    try {
      result = await run();
    } catch (error) {
      this.usedNames.delete(name); // it may be tried again in the same run
      throw error;
    }
    const problem = `result of step ${name} cannot be stored`;
    let members = `"receipt":${JSON.stringify(this.receipt)},"name":${JSON.stringify(name)},"result":`;
    try {
      members += toJson(result ?? null, this.channel.log, `The result of a step of ${this.delivery.message.task}`);
    } catch (error) {
      throw new Reject(`${problem}: ${errorSummary(error)}`);
    }
    const step = await this.write(this.channel.postMembers("/queue/step", members), problem);
    this.steps.set(name, step);
    return step;
  }

  private async pause(name: string, kind: "sleep" | "wait", duration_ms: number | undefined): Promise<Step> {
    const stored = await this.begin(name, kind);
    if (stored && stored.state !== "sleeping" && stored.state !== "waiting") return stored;
    const request = { receipt: this.receipt, name, kind, duration_ms, request_id: newRequestId() };
    const problem = `${kind} ${name} cannot be stored`;
    const { suspended, step, data } = await this.write(this.channel.post("/queue/suspend", request), problem);
    if (suspended) {
      this.delivery.suspend();
      return never();
    }
    this.steps.set(name, step);
    if (step.state === "received") this.signals.set(name, data);
    return step;
  }

  private async write<Reply>(request: Promise<Reply>, problem: string): Promise<Reply> {
    try {
      return await request;
    } catch (error) {
      if (this.delivery.isSuspended) return never();
      const failure = asSimpulError(error);
      if (FINAL_REFUSALS.includes(failure.code)) throw new Reject(`${problem}: ${errorSummary(error)}`);
      this.failure = failure;
      throw failure;
    }
  }
}

/** A time that has passed counts as 0, so that a job may sleep until a moment that it computes. */
function durationMs(ms: number): number {
  if (!Number.isFinite(ms)) throw new TypeError(`${String(ms)} is not a finite number of milliseconds`);
  return Math.max(Math.ceil(ms), 0);
}
