/**
 * Keeps a job on the branch that it took after a step threw an error.
 *
 * JavaScript does not reveal whether code runs in a `catch`, so this goes by order: the failure is stored before the
 * next new call begins, unless the job's function ends first. A replay throws it again.
 */

import { nextIteration, now, waitAtMost } from "../../common/clock";
import { causesOf, errorSummary } from "../../common/error-text";
import { Reject, Retry, storedFailureIn } from "../../common/errors";
import type { Scope } from "../../common/scope";
import { isAwaitedByJob } from "../lifecycle/awaiters";
import type { EndingEntries, Endings, Entry } from "../storage/endings";
import { copyOf } from "./error-copies";
import type { Journal } from "../storage/journal";
import type { Misfits } from "../replay/misfits";
import { rebuiltError } from "./rebuilt-errors";
import type { Run } from "../lifecycle/run";
import type { StepCall } from "../lifecycle/step-calls";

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
  /** The stored errors, each with its step and the reason for a dead letter. */
  private readonly stored = new Map<unknown, { step: Scope; reason: string }>();
  /** The calls that must follow the replayed errors whose class is lost, each with the name of its step. */
  private readonly expected = new Map<string, string>();
  /** For each step whose entry stands for further calls: the call that ends them. */
  private readonly repeating = new Map<string, string>();
  private lastOutcome: string | undefined;
  private graceEndsAt: number | undefined;
  /** Set if the replay cannot take the branch of the earlier run. */
  private divergence: Reject | undefined;

  constructor(
    private readonly run: Run,
    private readonly journal: Journal,
    private readonly entries: EndingEntries,
    private readonly misfits: Misfits,
  ) {}

  onOutcome(name: string): void {
    this.lastOutcome = name;
  }

  /** Resolves when the error may be thrown. Like a result, it gets an event-loop iteration of its own. */
  async onError(call: StepCall, thrown: unknown): Promise<void> {
    const { run, journal } = this;
    if (run.owner.interruption || run.isOver || journal.failure || storedFailureIn(thrown)) return;
    const step = call.scope!;
    const error = copyOf(thrown);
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
      mayRecover: !causesOf(thrown).some((cause) => this.stored.get(cause)?.step.path.includes(step)),
    });
  }

  /** Undefined if this call cannot be a reaction to a failure. */
  onCall(name: string, isStep: boolean, caller: Scope): Reaction | undefined {
    if (this.divergence) throw this.divergence;
    if (this.expected.delete(name)) caller.changed.notify();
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
      this.noteStored(thrown, step, entries.nameOf("failure", step.name), next.name);
      entries.store(next, "failure", step.name, { calls, next: next.name, after, error });
      this.finishEntry(step.name);
    }
  }

  /** Whether the replay has yet to show that it is on the earlier run's branch. */
  get expectsCalls(): boolean {
    return this.expected.size > 0;
  }

  /** For a call without a stored outcome. Throws unless the expected calls follow. */
  async checkBranch(next: Scope): Promise<void> {
    await this.grace(next, () => !this.expectsCalls);
    if (!this.expectsCalls) return;
    const divergence = this.otherBranch();
    if (this.run.misfit) await this.run.park(next);
    throw divergence;
  }

  async replay(step: Scope, entry: Entry<"failure">, callNumber: number): Promise<never> {
    const { name } = step;
    const { calls, next, after, error: copy } = entry.result;
    if (this.countCall(name) >= calls) this.finishEntry(name);
    else this.repeating.set(name, next);
    await this.journal.replayAfter(entry, after);
    const error = rebuiltError(copy, {
      onProperty: (path) => {
        throw this.diverge(`the error of step ${name} is replayed without ${path}`);
      },
      onClass: () => {
        if (!this.entries.wasCalledAfter(next, callNumber)) this.expected.set(next, name);
      },
    });
    this.noteStored(error, step, entry.name, next);
    throw error;
  }

  /** For a function that has ended, whatever its outcome: the error if it has left the earlier run's branch. */
  finalDivergence(): Reject | undefined {
    return this.divergence ?? (this.expectsCalls ? this.otherBranch() : undefined);
  }

  /** The error that ends the run in place of the function's own. Undefined if a retry may end otherwise. */
  replacementFor(error: unknown): Error | undefined {
    if (this.stored.size === 0 || (error instanceof Reject && !this.stored.has(error))) return undefined;
    if ([...this.unstored.values()].some(({ mayRecover, around }) => mayRecover && !around)) return undefined;
    const cause = causesOf(error).findLast((cause) => this.stored.has(cause));
    if (this.stored.has(cause)) return new Reject(this.stored.get(cause)!.reason, { cause: error });
    if (!(error instanceof Retry) || error.countAttempt) return undefined;
    // It may come from the handler of a stored failure, which every later run would enter again.
    const { reason } = [...this.stored.values()].at(-1)!;
    return new Retry(`${error.message}. This attempt counts: ${reason}`, { delayMs: error.delayMs });
  }

  /** Waits briefly for the function to end, or until `isOver`. All calls of a run share one such wait. */
  private async grace(call: Scope, isOver: () => boolean): Promise<void> {
    this.graceEndsAt ??= now() + this.run.briefWaitMs;
    const leftMs = this.graceEndsAt - now();
    const isNeedless = () => Boolean(call.phaseOutcome ?? this.run.owner.interruption) || isOver();
    if (leftMs > 0) await waitAtMost(leftMs, call.changed.until(isNeedless));
  }

  private otherBranch(): Reject {
    const [next, name] = [...this.expected][0]!;
    const problem = `the error of step ${name} is replayed without its class, and the job did not go on to ${next}`;
    return this.diverge(problem);
  }

  private diverge(problem: string): Reject {
    const advice =
      "Examine the error inside the step's function, and return what the job needs. " +
      "Keep a handler that does not examine it, because this job still gets the stored error.";
    this.divergence ??= new Reject(`${problem}. ${advice}`);
    this.misfits.postponeIfUndone(this.divergence);
    return this.divergence;
  }

  private noteStored(error: unknown, step: Scope, entry: string, next: string): void {
    const reason =
      `step ${step.name} is not retried, because the job went on to ${next} after its error. Rerun from "${entry}" ` +
      `if that has undone nothing. To retry before a handler runs, use retrying(). ${errorSummary(error)}`;
    this.stored.set(error, { step, reason });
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
