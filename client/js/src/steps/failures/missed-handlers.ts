/**
 * Stops a replay whose handler can tell the rebuilt error from the original, and so may take another branch.
 *
 * The use of a field that is not stored is noticed at once. A failed `instanceof` is not, so the job must first repeat
 * the calls that the earlier run has made after the error. Otherwise it waits for a deploy.
 */

import type { Scope } from "../../common/scope";
import type { Run } from "../lifecycle/run";
import type { Misfits } from "../replay/misfits";
import type { EndingEntries, Entry } from "../storage/endings";
import { isConcluded, type Journal } from "../storage/journal";
import { registerStandIn, rebuiltError } from "./rebuilt-errors";

const ADVICE =
  "Test the error's name or code, or examine it inside the step's function and return what the job needs. " +
  "Keep a handler, because this job still gets the stored error.";

export class MissedHandlers {
  /** The calls that must follow the replayed errors whose class is in doubt, each with the failed step. */
  private readonly expected = new Map<string, Scope>();
  /** The steps whose error has lacked a field that the job has read. */
  private readonly incomplete = new Set<Scope>();
  /** The steps whose replayed error is known to fail `instanceof` with its own class. */
  private readonly classless = new Set<Scope>();

  constructor(
    private readonly run: Run,
    private readonly journal: Journal,
    private readonly entries: EndingEntries,
    private readonly misfits: Misfits,
  ) {}

  /** Whether the replay has yet to show that it is on the earlier run's branch. */
  get expectsCalls(): boolean {
    return this.expected.size > 0;
  }

  /** Like `expectsCalls`, but only after an error that a handler for its class has certainly missed. */
  get expectsCallsAfterMiss(): boolean {
    return this.classless.size > 0 && [...this.expected.values()].some((step) => this.classless.has(step));
  }

  /** The error that this call of the step throws. */
  rebuild(step: Scope, entry: Entry<"failure">, callNumber: number): unknown {
    const { next, error: copy } = entry.result;
    const expect = (name: string) => {
      if (!this.entries.wasCalledAfter(name, callNumber)) this.expected.set(name, step);
    };
    if (copy.failsOwnInstanceCheck) [next, ...this.uncalledAfter(step, entry)].forEach(expect);
    if (copy.failsOwnInstanceCheck || copy.hasLostClass) this.classless.add(step);
    return rebuiltError(copy, {
      onLostProperty: (path) => {
        throw this.onLostProperty(step, path);
      },
      onClassInDoubt: () => expect(next),
      onStandIn: (error, classes) => {
        const isHookInstalled = registerStandIn(error, classes);
        const wasNotChecked = copy.failsOwnInstanceCheck === undefined;
        if (!isHookInstalled || wasNotChecked) expect(next);
      },
    });
  }

  onCall(name: string, caller: Scope): void {
    if (this.expected.delete(name)) caller.changed.notify();
  }

  /** Postpones the job if an expected call is missing, and returns the reason. */
  checkBranch(): Error | undefined {
    const [missing] = this.expected;
    return missing && this.onMissingCall(...missing);
  }

  /** For a step whose function has ended. If it returns true, the job is postponed, and the outcome must not be stored. */
  wasMissedInside(outer: Scope): boolean {
    if (this.expected.size + this.incomplete.size === 0 || this.run.owner.interruption) return false;
    const isInside = (step: Scope) => step.parent!.path.includes(outer);
    const missing = [...this.expected].find(([, step]) => isInside(step));
    if (missing) this.onMissingCall(...missing);
    return missing !== undefined || [...this.incomplete].some(isInside);
  }

  /** Both branches may begin with the same call, so a handler that is known to be missed needs all later steps. */
  private uncalledAfter(step: Scope, entry: Entry<"failure">): string[] {
    if (step.parent!.step) return [];
    const later = this.journal.stepsAfter(entry).filter((other) => !other.nested && isConcluded(other));
    return later.map(({ name }) => name).filter((name) => !this.entries.wasCalledAfter(name, 0));
  }

  private onLostProperty(step: Scope, path: string): Error {
    const error = new Error(`the error of step ${step.name} is replayed without ${path}. ${ADVICE}`);
    if (step.phaseOutcome) return error; // a hook reports the job's error
    this.incomplete.add(step);
    return this.postpone(error);
  }

  private onMissingCall(next: string, step: Scope): Error {
    const problem = `the error of step ${step.name} is replayed without its class, and the job did not go on to ${next}`;
    return this.postpone(new Error(`${problem}. ${ADVICE}`));
  }

  private postpone(error: Error): Error {
    this.misfits.postpone(error, "It could take another branch than before");
    return error;
  }
}
