/**
 * Keeps a job on the branch that it took after a step threw an error.
 *
 * JavaScript does not reveal whether code runs in a `catch`, so this goes by order: the failure is stored before the
 * next new call begins, unless the job's function ends first. A replay throws it again.
 */

import { nextIteration, now, waitAtMost } from "../../common/clock";
import { storedFailureIn } from "../../common/errors";
import type { Scope } from "../../common/scope";
import { isAwaitedByJob } from "../lifecycle/awaiters";
import type { Run } from "../lifecycle/run";
import type { StepCall } from "../lifecycle/step-calls";
import type { Misfits } from "../replay/misfits";
import type { EndingEntries, Endings, Entry } from "../storage/endings";
import type { Journal } from "../storage/journal";
import { copyOf } from "./error-copies";
import { failsOwnInstanceCheck } from "./instance-checks";
import { MissedHandlers } from "./missed-handlers";
import { StoredErrors } from "./stored-errors";

interface Unstored extends Omit<Endings["failure"], "next"> {
  call: StepCall;
  step: Scope;
  /** The step inside which it was called. */
  around: Scope | undefined;
  thrown: unknown;
  /** Whether another call was open, whose branch may go on while the error leaves the function. */
  hadSiblings: boolean;
  /** Its place among the outcomes that this run has returned. */
  returnedCount: number;
  /** False if the step has only passed on the stored failure of a step inside it. */
  mayRecover: boolean;
}

/** The unstored failures to which a call may be a reaction. */
export interface Reaction {
  failures: Unstored[];
  /** Whether the call may instead belong to another branch. */
  mayBeSibling: boolean;
}

export class CaughtFailures {
  private readonly unstored = new Map<string, Unstored>();
  /** For each step, its failed calls since its last entry. */
  private readonly calls = new Map<string, number>();
  private readonly stored: StoredErrors;
  private readonly missedHandlers: MissedHandlers;
  /** For each step whose entry stands for further calls: the call that ends them. */
  private readonly repeating = new Map<string, string>();
  private lastOutcome: string | undefined;
  private graceEndsAt: number | undefined;

  constructor(
    private readonly run: Run,
    private readonly journal: Journal,
    private readonly entries: EndingEntries,
    misfits: Misfits,
  ) {
    this.stored = new StoredErrors(run.owner.message);
    this.missedHandlers = new MissedHandlers(run, journal, entries, misfits);
  }

  /** Whether a step has thrown an error that may still end the job's function. */
  get hasUnstored(): boolean {
    return this.unstored.size > 0;
  }

  onOutcome(name: string): void {
    this.lastOutcome = name;
    this.stored.onOutcome(name);
  }

  /** Resolves when the error may be thrown. Like a result, it gets an event-loop iteration of its own. */
  async onError(call: StepCall, thrown: unknown): Promise<void> {
    const { run, journal } = this;
    if (run.owner.interruption || run.isOver || journal.failure || storedFailureIn(thrown)) return;
    const step = call.scope!;
    const error = copyOf(thrown);
    error.failsOwnInstanceCheck = failsOwnInstanceCheck(thrown, error);
    await journal.inOrder(undefined);
    this.unstored.set(step.name, {
      call,
      step,
      around: step.parent!.step,
      thrown,
      error,
      calls: this.countCall(step.name),
      after: this.lastOutcome,
      hadSiblings: [...step.open].some((other) => !step.path.includes(other)),
      returnedCount: run.order.returnedCount,
      mayRecover: !this.stored.isPassedOnBy(step, thrown),
    });
  }

  /** Undefined if this call cannot be a reaction to a failure. */
  onCall(name: string, isStep: boolean, caller: Scope): Reaction | undefined {
    this.missedHandlers.onCall(name, caller);
    for (const [step, next] of this.repeating) if (next === name && step !== name) this.finishEntry(step);
    if (this.unstored.size === 0) return undefined;
    const failures = [...this.unstored.values()].filter(
      ({ call, step, around }) => call.isObserved && around === caller.step && !step.phaseOutcome,
    );
    if (isStep && failures.every(({ step }) => step.name === name)) {
      this.unstored.delete(name); // the job only tries the step again
      return undefined;
    }
    const { isResuming, returnedCount } = this.run.order;
    const isHandled = (failure: Unstored) => isResuming && failure.returnedCount === returnedCount;
    const mayBeSibling = failures.some((failure) => failure.hadSiblings && !isHandled(failure));
    return failures.length > 0 ? { failures, mayBeSibling } : undefined;
  }

  /** For a call without a stored outcome. It is parked if the error ends the job's function instead. */
  async storeBefore(next: Scope, { failures, mayBeSibling }: Reaction): Promise<void> {
    const { run, entries } = this;
    const isUnstored = (failure: Unstored) => this.unstored.get(failure.step.name) === failure;
    await nextIteration();
    // On its way out of the function, the error may pass a `finally`, or the release of a lock.
    if (mayBeSibling || (await isAwaitedByJob()) === false) await this.grace(next, () => !failures.some(isUnstored));
    if (next.phaseOutcome === "failed" && !next.parent!.step) await run.park(next);
    if (run.owner.interruption) return;
    if (failures.some(({ thrown }) => run.postponeIfStoreIsFull(thrown))) await run.park(next);
    for (const { step, thrown, calls, after, error } of failures.filter(isUnstored)) {
      this.unstored.delete(step.name);
      this.stored.add({ thrown, step, entryName: entries.nameOf("failure", step.name), next: next.name });
      entries.store(next, "failure", step.name, { calls, next: next.name, after, error });
      this.finishEntry(step.name);
    }
  }

  /** Whether the replay has yet to show that it is on the earlier run's branch. */
  get expectsCalls(): boolean {
    return this.missedHandlers.expectsCalls;
  }

  /** For a call without a stored outcome. It is parked, and the job postponed, unless the expected calls follow. */
  async checkBranch(next: Scope): Promise<void> {
    await this.grace(next, () => !this.expectsCalls);
    if (this.missedHandlers.checkBranch()) await this.run.park(next);
  }

  /**
   * For a message that no earlier run has sent. Postpones the job unless the expected calls follow. A mere doubt about
   * the class is not enough, because a message also looks new if it contains the time.
   */
  checkBranchOfSend(caller: Scope): Promise<unknown> | undefined {
    const isOnBranch = () => !this.missedHandlers.expectsCallsAfterMiss;
    if (!this.journal.isScoped || isOnBranch()) return undefined;
    return this.grace(caller, isOnBranch).then(() => isOnBranch() || this.missedHandlers.checkBranch());
  }

  /** For a step whose function has ended. If it returns true, the job is postponed, and the step must be parked. */
  hasLeftBranchIn(step: Scope): boolean {
    return this.missedHandlers.wasMissedInside(step);
  }

  async replay(step: Scope, entry: Entry<"failure">, callNumber: number): Promise<never> {
    const { name } = step;
    const { calls, next, after } = entry.result;
    if (this.countCall(name) >= calls) this.finishEntry(name);
    else this.repeating.set(name, next);
    await this.journal.replayAfter(entry, after);
    const thrown = this.missedHandlers.rebuild(step, entry, callNumber);
    this.stored.add({ thrown, step, entryName: entry.name, next });
    throw thrown;
  }

  /** For a function that has ended, whatever its outcome. Postpones a job that has left the earlier run's branch. */
  finalDivergence(): Error | undefined {
    return this.missedHandlers.checkBranch();
  }

  /** The error that ends the run in place of the function's own. Undefined if a retry may end otherwise. */
  replacementFor(error: unknown): Error | undefined {
    const mayRecover = [...this.unstored.values()].some((failure) => failure.mayRecover && !failure.around);
    return this.stored.replacementFor(error, mayRecover);
  }

  /** Waits briefly for the function to end, or until `isOver`. All calls of a run share one such wait. */
  private async grace(call: Scope, isOver: () => boolean): Promise<void> {
    this.graceEndsAt ??= now() + this.run.briefWaitMs;
    const leftMs = this.graceEndsAt - now();
    const isNeedless = () => Boolean(call.phaseOutcome ?? this.run.owner.interruption) || isOver();
    if (leftMs > 0) await waitAtMost(leftMs, call.changed.until(isNeedless));
  }

  private countCall(name: string): number {
    const calls = (this.calls.get(name) ?? 0) + 1;
    this.calls.set(name, calls);
    return calls;
  }

  private finishEntry(name: string): void {
    this.entries.countFailure(name);
    this.calls.delete(name);
    this.repeating.delete(name);
  }
}
