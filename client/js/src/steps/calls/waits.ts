/** The sleeps of a job, and its waits for signals. */

import { SimpulError } from "../../common/errors";
import { checkOptionsWithTimeout } from "../../common/options";
import type { ReceivedSignal } from "../../tasks/message";
import type { Scope } from "../../common/scope";
import { unwrap } from "../../tasks/transformer";
import { isNamedAfterSignals } from "../replay/call-places";
import { checkName, NAME_BYTES_MAX, sha256 } from "../storage/names";
import { LostReceives } from "../signals/lost-receives";
import { SignalQueues } from "../signals/signal-queues";
import type { Steps } from "../steps";
import type { OpenCall, Step, StepKind } from "../storage/journal";

const SIGNALS_MAX = 100;

interface PendingWait {
  outcome: Promise<Step>;
  /** The step around each of its calls, or undefined for a call outside of steps. */
  callers: Set<Scope | undefined>;
}

export class Waits {
  private readonly signalQueues = new SignalQueues();
  /** The waits that have not returned, by name and signals. A loop of races calls such a wait again. */
  private readonly pendingWaits = new Map<string, PendingWait>();
  private readonly lostReceives: LostReceives;

  constructor(private readonly steps: Steps) {
    this.lostReceives = new LostReceives(steps.run.order);
  }

  async sleep(name: string, ms: number): Promise<void> {
    await this.lostReceives.watch(this.pause({ name, kind: "sleep", duration_ms: durationMs(ms) }));
  }

  async waitFor<Signal>(name: string, options: { timeoutMs?: number } = {}): Promise<Signal> {
    checkOptionsWithTimeout(options, ["timeoutMs"]);
    return (await this.awaitSignal(name, undefined, options.timeoutMs)).data as Signal;
  }

  async waitForAny(names: readonly string[], options: { timeoutMs?: number; name?: string } = {}) {
    checkOptionsWithTimeout(options, ["timeoutMs", "name"]);
    const signals = distinctSignals(names);
    return await this.awaitSignal(options.name ?? nameOfWait(signals), signals, options.timeoutMs);
  }

  async receive<Signal>(name: string, options: { timeoutMs?: number } = {}): Promise<Signal> {
    checkOptionsWithTimeout(options, ["timeoutMs"]);
    const enclosing = this.steps.run.callerScope.path.find(({ kind }) => kind === "step");
    if (enclosing) {
      throw new Error(
        `The job receives "${name}" inside its step "${enclosing.name}". A replay skips that step, so the signal ` +
          "would be received twice. Receive it before the step.",
      );
    }
    if (this.steps.journal.isScoped) this.lostReceives.check(name); // a job that 0.19.0 began must finish
    for (;;) {
      const { step, signal } = this.signalQueues.nextWait(name);
      const received = await this.awaitSignal(step, [signal], options.timeoutMs, name);
      if (this.signalQueues.take(received.name)) return received.data as Signal;
    }
  }

  private async awaitSignal(
    name: string,
    signals: string[] | undefined,
    timeoutMs = Infinity,
    queue?: string,
  ): Promise<ReceivedSignal> {
    const duration_ms = timeoutMs === Infinity ? undefined : durationMs(timeoutMs);
    const wait = this.joinWait({ name, kind: "wait", signals, duration_ms });
    const { state, signal = name } = await this.lostReceives.watch(wait, queue);
    if (state === "received") {
      return this.steps.readOrMisfit(() => ({ name: signal, data: this.readSignal(signal) }));
    }
    const expected = (signals ?? [name]).map((signal) => `"${signal}"`).join(" or ");
    throw new SimpulError("signal_timeout", `The job received no signal ${expected} before its timeout.`, "");
  }

  private joinWait(wait: OpenCall): Promise<Step> {
    const { name, signals } = wait;
    const kind = kindOfPause(wait);
    const caller = this.steps.run.callerScope;
    checkName(name, "step");
    const key = JSON.stringify([this.steps.nameOf(kind, name), signals]);
    const pending = this.pendingWaits.get(key);
    if (pending) {
      pending.callers.add(caller.step);
      return pending.outcome.finally(caller.block());
    }
    const callers = new Set([caller.step]);
    const mark = (outcome: Step) => {
      if (!isNamedAfterSignals(kind, name) || callers.has(undefined)) return outcome;
      for (const step of callers) if (!step!.isClosed) this.steps.waitMarkers.onReturn(name, step!);
      return outcome;
    };
    const returned = this.pause(wait).then(mark);
    const outcome = returned.finally(() => this.pendingWaits.delete(key));
    this.pendingWaits.set(key, { outcome, callers });
    return outcome;
  }

  private pause(pause: OpenCall): Promise<Step> {
    return this.steps.openStep(kindOfPause(pause), pause.name, async (scope) => {
      return (await this.steps.openCalls.awaitOutcome(scope, { ...pause, name: scope.name }))!;
    });
  }

  /** A plain job has a wrapped signal if a plain producer has coalesced into it since that signal was sent. */
  private readSignal(name: string): unknown {
    const stored = this.steps.journal.signalData(name);
    const { topic } = this.steps.run.owner.message;
    const transformer = this.steps.run.settings.transformers.get(topic);
    return transformer ? unwrap(transformer, stored, topic) : this.steps.unwrap(stored);
  }
}

function kindOfPause({ kind, signals }: OpenCall): StepKind {
  return signals ? "wait for any" : kind;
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
  return `any:${fits ? json : sha256(json)}`;
}

/** A time that has passed counts as 0, so that a job may sleep until a moment that it computes. */
function durationMs(ms: number): number {
  if (!Number.isFinite(ms)) throw new TypeError(`${String(ms)} is not a finite number of milliseconds`);
  return Math.max(Math.ceil(ms), 0);
}
