/** `step`, `sleep`, `waitFor` and `waitForAny` of one run: when each may begin, and what it returns. */

import { createHash } from "node:crypto";

import { Reject, SimpulError } from "../errors";
import type { Logger } from "../log";
import { checkOptions } from "../options";
import type { Scope } from "../scope";
import type { WorkerRequests } from "./worker-requests";
import { Journal, type Pause, type Step, type StepKind, type StoredStep } from "./journal";
import type { ReceivedSignal } from "./message";
import type { Run } from "./run";

const NAME_BYTES_MAX = 512;
const SIGNALS_MAX = 100;

export class Steps {
  private readonly journal: Journal;
  private readonly log: Logger;
  /** The sleeps and waits that are not over, in the order of the calls. Only the first may send its request. */
  private readonly pauses: Pause[] = [];
  /** That request. New steps wait for it, because it may end the delivery. It never rejects. */
  private suspending: Promise<unknown> | undefined;
  /** For each signal, the first wait of this run that returned it. */
  private readonly receivedBy = new Map<string, string>();

  constructor(
    requests: WorkerRequests,
    private readonly run: Run,
  ) {
    this.journal = new Journal(requests, run.owner, run.order, run.stepWaitMs);
    this.log = requests.log;
  }

  async step<Result>(name: string, work: () => Result): Promise<Awaited<Result>> {
    if (typeof work !== "function") throw new TypeError('step takes a name and a function: step("a", () => charge())');
    const step = await this.open("step", name, (scope, stored) =>
      stored ? this.journal.replay(stored) : this.execute(scope, work),
    );
    return step.result as Awaited<Result>;
  }

  async sleep(name: string, ms: number): Promise<void> {
    await this.pause({ name, kind: "sleep", duration_ms: durationMs(ms) });
  }

  async waitFor<Signal>(name: string, options: { timeoutMs?: number } = {}): Promise<Signal> {
    checkOptions(options, ["timeoutMs"]);
    return (await this.receive(name, undefined, options.timeoutMs)).data as Signal;
  }

  async waitForAny(names: readonly string[], options: { timeoutMs?: number; name?: string } = {}) {
    checkOptions(options, ["timeoutMs", "name"]);
    const signals = distinctSignals(names);
    return await this.receive(options.name ?? nameOfWait(signals), signals, options.timeoutMs);
  }

  private async execute(scope: Scope, work: () => unknown): Promise<Step> {
    const { run, journal } = this;
    while (this.suspending) await this.suspending;
    if (this.mustPark()) return run.park(scope);
    let result: unknown;
    try {
      result = await work();
    } catch (error) {
      journal.releaseName(scope.name); // it may be tried again in the same run
      run.onStepFailed(scope.name, error);
      throw error;
    }
    // An abandoned step has no caller that could handle the refusal.
    if (run.suspension) return run.park(scope);
    try {
      return await journal.store(scope.name, result);
    } catch (error) {
      if (error instanceof Reject) run.onResultRejected(scope, error);
      if (run.suspension || (run.isOver && !run.owner.interruption)) return run.park(scope);
      throw error;
    }
  }

  private async receive(name: string, signals: string[] | undefined, timeoutMs = Infinity): Promise<ReceivedSignal> {
    const duration_ms = timeoutMs === Infinity ? undefined : durationMs(timeoutMs);
    const { state, signal = name } = await this.pause({ name, kind: "wait", signals, duration_ms });
    if (state === "received") {
      this.warnIfReceivedBefore(name, signal);
      return { name: signal, data: this.journal.signalData(signal) };
    }
    const expected = (signals ?? [name]).map((signal) => `"${signal}"`).join(" or ");
    throw new SimpulError("signal_timeout", `The job received no signal ${expected} before its timeout.`, "");
  }

  private pause(pause: Pause): Promise<Step> {
    return this.open(pause.signals ? "wait for any" : pause.kind, pause.name, async (scope, stored) => {
      if (stored && stored.state !== "sleeping" && stored.state !== "waiting") return this.journal.replay(stored);
      this.warnIfConcurrent(pause);
      this.pauses.push(pause);
      let step: Step | undefined;
      try {
        const unblock = scope.block();
        const untilIdle = () => this.run.waitUntilIdle(scope, () => this.pauses[0] === pause);
        await untilIdle();
        // Progress needs the delivery, which a suspension ends. A step may begin while it is sent.
        await this.run.owner.flushProgress()?.then(untilIdle);
        unblock();
        if (scope.phaseOutcome && !this.run.owner.interruption) this.warnIfNotAwaited(scope, pause.kind, pause.name);
        else if (!this.mustPark()) step = await this.suspend(pause);
      } finally {
        this.pauses.splice(this.pauses.indexOf(pause), 1);
      }
      return step ?? this.run.park(scope);
    });
  }

  /** Returns the step if it is over, and otherwise suspends the run. */
  private async suspend(pause: Pause): Promise<Step | undefined> {
    const request = this.journal.suspend(pause).then((step) => step ?? void this.run.suspend({}));
    this.suspending = request.catch(() => {}).then(() => (this.suspending = undefined));
    return request;
  }

  /** Calls `work` in a scope of its own, with the step that is stored under this name. */
  private open(
    kind: StepKind,
    name: string,
    work: (scope: Scope, stored: StoredStep | undefined) => Promise<Step>,
  ): Promise<Step> {
    checkName(name, "step");
    const { run, journal } = this;
    const caller = run.callerScope;
    if ((run.isOver || !caller.admitsSteps) && !run.owner.interruption) {
      this.warnIfNotAwaited(caller, kind, name);
      return run.park(caller);
    }
    if (this.mustPark()) return run.park(caller);
    return caller.child(kind === "wait for any" ? "wait" : kind, name, async (scope) => {
      const postponeMs = await journal.load();
      if (postponeMs && !run.owner.interruption) run.suspend({ postponeMs });
      return await (this.mustPark() ? run.park(scope) : work(scope, journal.reserveName(name, kind)));
    });
  }

  /** Whether the run has stopped. Throws if it was interrupted, or could not store an earlier step. */
  private mustPark(): boolean {
    if (this.run.suspension) return true;
    const error = this.run.owner.interruption ?? this.journal.failure;
    if (error) throw error;
    return this.run.isOver;
  }

  private warnIfNotAwaited(caller: Scope, kind: StepKind, name: string): void {
    if (caller.phaseOutcome !== "returned") return; // the next attempt gets there
    const { label } = this.run.owner;
    this.log.warn(
      `${label}: ${kind} "${name}" did not run, because the job's function had returned. Await every step.`,
    );
  }

  private warnIfReceivedBefore(wait: string, signal: string): void {
    const earlier = this.receivedBy.get(signal);
    if (earlier === undefined) return void this.receivedBy.set(signal, wait);
    const { label, message } = this.run.owner;
    this.log.warnOnce(
      `${label}: the wait "${wait}" returned the signal "${signal}", which the wait "${earlier}" has already returned. ` +
        "A job keeps the first signal of each name. In a loop, put the round into the signal's name.",
      `repeated signal of ${message.task} in ${message.topic}`,
    );
  }

  /** `Promise.all` and `Promise.race` look the same from here, and only the first is correct. */
  private warnIfConcurrent(pause: Pause): void {
    const other = this.pauses.find(({ kind }) => kind === "wait" || pause.kind === "wait");
    if (!other) return;
    const { label, message } = this.run.owner;
    this.log.warnOnce(
      `${label} waits for "${other.name}" and "${pause.name}" concurrently, and wakes only for one at a time. ` +
        "That is correct if it needs all of them. To continue with the first, use waitForAny(), or timeoutMs.",
      `concurrent waits of ${message.task} in ${message.topic}`,
    );
  }
}

/** A node would refuse the name of a step only after the step has run. */
function checkName(name: string, of: "step" | "signal"): void {
  if (typeof name !== "string" || !/^\P{Cc}+$/u.test(name) || Buffer.byteLength(name) > NAME_BYTES_MAX) {
    throw new TypeError(`The name of a ${of} is a string of 1 to ${NAME_BYTES_MAX} bytes without control characters.`);
  }
}

/** In the order of their code points, as in Python. */
function distinctSignals(names: readonly string[]): string[] {
  const signals = typeof names === "object" && names !== null && Symbol.iterator in names ? [...new Set(names)] : [];
  if (signals.length === 0 || signals.length > SIGNALS_MAX) {
    throw new TypeError(`waitForAny takes a list of 1 to ${SIGNALS_MAX} names: waitForAny(["approved", "rejected"])`);
  }
  signals.forEach((signal) => checkName(signal, "signal"));
  return signals.sort((left, right) => Buffer.compare(Buffer.from(left), Buffer.from(right)));
}

function nameOfWait(signals: string[]): string {
  const json = JSON.stringify(signals);
  const fits = Buffer.byteLength(`any:${json}`) <= NAME_BYTES_MAX;
  return `any:${fits ? json : createHash("sha256").update(json).digest("hex")}`;
}

/** A time that has passed counts as 0, so that a job may sleep until a moment that it computes. */
function durationMs(ms: number): number {
  if (!Number.isFinite(ms)) throw new TypeError(`${String(ms)} is not a finite number of milliseconds`);
  return Math.max(Math.ceil(ms), 0);
}
