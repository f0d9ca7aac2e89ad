/**
 * Keeps the winner of a race between a step and something that is not stored, such as a plain timer.
 *
 * A replayed step returns at once, and would win. So an entry records that the step was overtaken by the job's next
 * call, and in a replay the step waits until the job makes that call again. If concurrent branches have made several
 * calls, any of them may follow from the step's own timer, so the step waits for all.
 *
 * The entry is stored at once if the job's function has provably stopped awaiting the step. Otherwise the step is only
 * a suspect, because a delay in each replay would harm jobs without a race. It gets its entry when a replay goes on
 * without that call, and the job then runs again before it does any work.
 *
 * A suspicion travels with the next result that the run stores. If the job is suspended first, a likely one gets an
 * entry. Without stack traces, every suspicion would look likely, so a replay infers it from the journal instead.
 *
 * `left-steps.ts` covers a step whose own branch does not make the next call.
 */

import { nextIteration, now, waitAtMost } from "../../common/clock";
import type { Scope } from "../../common/scope";
import { awaitersUnlessJob, hasAsyncTraces, isAwaitedByJob } from "../lifecycle/awaiters";
import type { EndingEntries } from "../storage/endings";
import { readControlEntry } from "../storage/control-entries";
import { isConcluded, type Journal, kindOf, type Step } from "../storage/journal";
import type { Run } from "../lifecycle/run";
import { LeftSteps } from "./left-steps";
import { SlowReplays } from "./slow-replays";
import type { Overtaking } from "../storage/step-notes";
import type { StepCall } from "../lifecycle/step-calls";

/** One call checks only so many steps, because each check takes a stack trace. A timeout hits the oldest first. */
const SUSPECTS_MAX = 16;
/** A step waits this much longer than the earlier run had lasted. After that, a deploy has removed the race. */
export const REPLAY_MARGIN_MS = 5_000;

/** A step that returns sooner is not checked for a lost race at its end, because it would pay most for the trace. */
const RACE_MS_MIN = 3;

/** The most time that an inferred suspicion allows between the end of a step and the job's next call. */
const INFERRED_GAP_MS_MAX = 25_000;

/** The steps that a call may have overtaken. */
export interface Suspects {
  running: StepCall[];
  returned: Scope[];
  /** The running steps that were pending for long enough to lose against a timer. */
  slow: string[];
}

/** The calls of one event-loop iteration share their stack traces. */
interface Check {
  begun: Promise<unknown>;
  areAwaited: Map<StepCall, Promise<boolean | undefined>>;
  /** How many more calls may take a trace of their own. The others only make suspects. */
  tracesLeft: number;
}

export class LostRaces {
  /** The steps that have run and returned since the last call. */
  private returned: Scope[] = [];
  /** The suspects of earlier runs that have returned in this one, each with the call that has yet to follow. */
  private readonly unconfirmed = new Map<string, Overtaking>();
  /** The suspects that get an entry if the job is suspended before a result has carried their suspicion. */
  private readonly likelyLosers: string[] = [];
  /** For each running step, the latest calls that may have overtaken it. */
  private readonly overtakers = new WeakMap<StepCall, string[]>();
  private nextCheck: Check | undefined;
  private graceEndsAt: number | undefined;
  private heldCount = 0;
  private readonly slowReplays: SlowReplays;
  private readonly leftSteps: LeftSteps;

  constructor(
    private readonly run: Run,
    private readonly journal: Journal,
    private readonly entries: EndingEntries,
  ) {
    this.slowReplays = new SlowReplays(run, journal, entries);
    this.leftSteps = new LeftSteps(run, journal);
  }

  /** Whether this replay has yet to show that it is on the earlier run's branch. */
  get expectsCalls(): boolean {
    return this.unconfirmed.size > 0;
  }

  onReturn(call: StepCall, isReplayed: boolean): void {
    const { name } = call.scope!;
    if (!isReplayed) this.onNewReturn(call);
    const { suspects } = this.journal.notes;
    const isInferred = isReplayed && !suspects.has(name.toWellFormed()) && !hasAsyncTraces();
    const suspicion = isInferred ? this.inferSuspicion(name) : suspects.get(name.toWellFormed());
    if (!suspicion || this.entries.wasCalledAfter(suspicion.next, 0) || this.entries.has("overtaken", name)) return;
    this.unconfirmed.set(name, suspicion);
  }

  /** Undefined if the call has overtaken no step, as when a stored outcome has led to it. */
  onCall(name: string, caller: Scope): Suspects | undefined {
    if (this.heldCount > 0 || this.expectsCalls || this.slowReplays.isChecking) caller.changed.notify();
    for (const [step, { next }] of this.unconfirmed) if (next === name.toWellFormed()) this.unconfirmed.delete(step);
    this.leftSteps.onCall();
    const sinceLastCall = this.returned;
    this.returned = [];
    if (this.run.order.isResuming) return undefined;
    const isBeside = (step: Scope) => step.parent!.step === caller.step;
    const running: StepCall[] = [];
    let checksLeft = SUSPECTS_MAX;
    for (const call of this.run.stepCalls.pending) {
      if (call.scope?.kind !== "step" || !isBeside(call.scope)) continue;
      if (call.isObserved) running.push(call);
      if (--checksLeft === 0) break;
    }
    const returned = sinceLastCall.filter(isBeside);
    if (running.length + returned.length === 0) return undefined;
    const slow = running.filter(({ scope }) => now() - scope!.startedAt >= RACE_MS_MIN);
    for (const call of slow) {
      this.overtakers.set(call, [...this.otherOvertakers(call, name), name.toWellFormed()].slice(-SUSPECTS_MAX));
    }
    return { running, returned, slow: slow.map(({ scope }) => scope!.name) };
  }

  async storeBefore(next: Scope, { running, returned, slow }: Suspects): Promise<void> {
    const { run, journal, entries } = this;
    const checking = this.slowReplays.checkBranch(next, slow);
    if (checking) await checking;
    if (run.suspension) return;
    const overtaking = { next: next.name.toWellFormed(), run_ms: Math.ceil(run.elapsedMs) };
    for (const { name } of returned) journal.notes.addSuspect(name, overtaking);
    if (returned.length > 0 && !hasAsyncTraces() && this.isStep(next)) {
      // The step may suspend the job before it has a result, and then no replay could infer these suspicions.
      this.likelyLosers.push(...returned.map(({ name }) => name));
    }
    if (running.length === 0) return;
    const check = (this.nextCheck ??= this.newCheck());
    for (const call of running) {
      if (!check.areAwaited.has(call))
        check.areAwaited.set(
          call,
          check.begun.then(() => call.isAwaitedByJob()),
        );
    }
    const areAwaited = await Promise.all(running.map((call) => check.areAwaited.get(call)!));
    const left = running.filter((_, index) => !areAwaited[index]);
    // This call has not overtaken the steps that the job still awaits.
    for (const call of running) {
      if (!left.includes(call)) this.overtakers.set(call, this.otherOvertakers(call, next.name));
    }
    const isNextAwaited = left.length > 0 && check.tracesLeft-- > 0 && (await isAwaitedByJob());
    for (const call of left) {
      const { name, isClosed } = call.scope!;
      if (entries.has("overtaken", name)) continue;
      const others = this.otherOvertakers(call, next.name);
      const withOthers = others.length > 0 ? { ...overtaking, others } : overtaking;
      if (isNextAwaited && !isClosed) entries.store(next, "overtaken", name, withOthers);
      else if (isClosed) journal.notes.addSuspect(name, withOthers);
      else journal.notes.addRunningSuspect(name, withOthers);
    }
  }

  /** Before a suspension, no result may be left that could carry the suspicions. Likely ones then get an entry. */
  async storeSuspicions(): Promise<void> {
    const step = this.likelyLosers.find((name) => this.journal.notes.isUnsent(name)) ?? this.leftSteps.unsentLoser;
    if (step === undefined) return;
    const number = this.entries.count("suspected", step) + 1;
    await this.journal.storeEnding(this.entries.nameOf("suspected", step, number), {});
  }

  /** For a call without a stored outcome, or a function that has returned. Requeues the job if it has left its branch. */
  async checkBranch(scope: Scope): Promise<void> {
    const { run, entries } = this;
    this.graceEndsAt ??= now() + run.briefWaitMs;
    const isOver = () => !this.expectsCalls || Boolean(run.owner.interruption);
    await waitAtMost(Math.max(this.graceEndsAt - now(), 0), scope.changed.until(isOver));
    if (isOver()) return;
    for (const [step, suspicion] of this.unconfirmed) {
      if (!entries.has("overtaken", step)) entries.store(scope, "overtaken", step, suspicion);
    }
    await entries.writing;
    run.suspend({ postponeMs: 1 });
  }

  /** Before a step runs or is replayed. Returns a promise only if the step must wait, to lose its race again. */
  onBegin(call: StepCall, callNumber: number): Promise<void> | undefined {
    const step = call.scope!;
    const ending = this.entries.earlier("overtaken", step.name)?.result;
    const isWithdrawn = this.journal.notes.suspects.get(step.name.toWellFormed()) === null;
    if (!ending || isWithdrawn) return this.leftSteps.onBegin(call);
    return this.hold(step, callNumber, ending);
  }

  private onNewReturn(call: StepCall): void {
    const step = call.scope!;
    const isSuspect = this.returned.length < SUSPECTS_MAX;
    if (isSuspect) this.returned.push(step);
    const awaiters = now() - step.startedAt >= RACE_MS_MIN ? awaitersUnlessJob() : undefined;
    if (awaiters === undefined) return;
    if (isSuspect) this.likelyLosers.push(step.name);
    if (!this.entries.has("overtaken", step.name)) this.leftSteps.onLeft(call, awaiters);
  }

  private otherOvertakers(call: StepCall, next: string): string[] {
    return this.overtakers.get(call)?.filter((name) => name !== next.toWellFormed()) ?? [];
  }

  /** A slow step may have been overtaken by the sleep, wait or children that the journal has next. */
  private inferSuspicion(name: string): Overtaking | undefined {
    const step = this.journal.earlierStep(name);
    if (step?.run_ms === undefined || step.run_ms < RACE_MS_MIN) return undefined;
    const isUncalled = (other: Step) => !readControlEntry(other) && !this.entries.wasCalledAfter(other.name, 0);
    const next = this.journal.stepsAfter(step).find(isUncalled);
    if (!next || kindOf(next) === "step" || Boolean(next.nested) !== Boolean(step.nested)) return undefined;
    const gapMs = Math.min(Math.max(next.at_ms - step.at_ms, 0), INFERRED_GAP_MS_MAX);
    return { next: next.name, run_ms: step.run_ms + gapMs };
  }

  private isStep(scope: Scope): boolean {
    return scope.kind === "step" && [...this.run.stepCalls.pending].some((call) => call.scope === scope);
  }

  private newCheck(): Check {
    const begun = nextIteration().then(() => (this.nextCheck = undefined));
    return { begun, areAwaited: new Map(), tracesLeft: SUSPECTS_MAX };
  }

  private async hold(step: Scope, callNumber: number, { next, others = [], run_ms }: Overtaking): Promise<void> {
    const isNeedless = () => Boolean(step.phaseOutcome ?? this.run.owner.interruption);
    const isOvertaken = () => this.entries.wasCalledAfter(next, callNumber);
    const areOthersCalled = () => others.every((name) => this.entries.wasCalledAfter(name, 0));
    const isOver = () => isNeedless() || (isOvertaken() && areOthersCalled());
    const stored = this.journal.earlierStep(step.name);
    const release = stored && isConcluded(stored) ? this.run.order.holdFrom(stored.position) : undefined;
    this.heldCount++;
    await waitAtMost(run_ms + REPLAY_MARGIN_MS, step.changed.until(isOver));
    this.heldCount--;
    release?.();
    if (!isNeedless() && !isOvertaken()) this.journal.notes.addSuspect(step.name, null);
    step.startedAt = now();
  }
}
