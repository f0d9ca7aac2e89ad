/**
 * The journal's entries for the endings of a step that are no result: `ship (failure 1)` and `ship (overtaken 1)`.
 * Each is stored before a call that may react to it, and has a name of its own, so the job may call the step again.
 */

import type { Scope } from "../../common/scope";
import type { ErrorCopy } from "../failures/error-copies";
import { controlName, readControlEntry } from "./control-entries";
import type { Journal, StoredStep } from "./journal";
import type { Overtaking } from "./step-notes";

export interface Endings {
  failure: {
    /** How many calls of the step have failed in a row. */
    calls: number;
    /** The call to which the job went on. */
    next: string;
    /** The last outcome before the failure. The entry may be stored later than the winner of a race. */
    after?: string;
    error: ErrorCopy;
  };
  /** A call inside the step was refused (`refused-steps.ts`). Python has the same fields. */
  refusal: { reason: string; worker_started_s: number };
  overtaken: Overtaking;
  /** It only carries the notes that no result could (`step-notes.ts`). */
  suspected: object;
  /** It counts a run that was repeated (`slow-replays.ts`). */
  "slow replay": object;
}

export type Entry<Kind extends keyof Endings> = StoredStep & { result: Endings[Kind] };

export class EndingEntries {
  /** For each step, how many of its failures this run has stored or replayed. */
  private readonly failureCounts = new Map<string, number>();
  /** For each name, the number of its last call in this run. */
  private readonly lastCalls = new Map<string, number>();
  private callCount = 0;
  /** The entries that this run has begun to store. The journal learns of one only when its write may start. */
  private readonly begun = new Set<string>();
  /** New calls wait for it. It stays rejected after an error, because no call may react to an unstored ending. */
  writing: Promise<unknown> | undefined;

  constructor(
    private readonly journal: Journal,
    private readonly write: (call: Scope, name: string, ending: object) => Promise<unknown>,
  ) {}

  /** Returns the number of this call. */
  onCall(name: string): number {
    this.lastCalls.set(name.toWellFormed(), ++this.callCount);
    return this.callCount;
  }

  wasCalledAfter(name: string, callNumber: number): boolean {
    return (this.lastCalls.get(name) ?? 0) > callNumber;
  }

  /** The name of the entry for the step's current call, or of that with this number. */
  nameOf(kind: keyof Endings, step: string, number = (this.failureCounts.get(step) ?? 0) + 1): string {
    return controlName({ kind, step, number });
  }

  /** The entry that an earlier run has stored for the step's current call. */
  earlier<Kind extends keyof Endings>(kind: Kind, step: string): Entry<Kind> | undefined {
    if (!this.journal.hasNestedSteps) return undefined;
    const entry = this.journal.earlierStep(this.nameOf(kind, step));
    return entry && readControlEntry(entry)?.kind === kind ? (entry as Entry<Kind>) : undefined;
  }

  /** Whether any run has begun to store the entry for the step's current call. */
  has(kind: keyof Endings, step: string): boolean {
    return this.earlier(kind, step) !== undefined || this.begun.has(this.nameOf(kind, step).toWellFormed());
  }

  /** How many entries of this kind earlier runs have stored for the step. */
  count(kind: keyof Endings, step: string): number {
    let count = 0;
    while (this.journal.earlierStep(this.nameOf(kind, step, count + 1))) count++;
    return count;
  }

  /** The step's later calls get the next number. */
  countFailure(step: string): void {
    this.failureCounts.set(step, (this.failureCounts.get(step) ?? 0) + 1);
  }

  /** Begins to store an ending before `call`. */
  store<Kind extends keyof Endings>(
    call: Scope,
    kind: Kind,
    step: string,
    ending: Endings[Kind],
    number?: number,
  ): void {
    const name = this.nameOf(kind, step, number);
    this.begun.add(name.toWellFormed());
    const writing = Promise.all([this.writing, this.write(call, name, ending)]);
    this.writing = writing;
    const forget = () => {
      if (this.writing === writing) this.writing = undefined;
    };
    writing.then(forget, () => {}); // the calls that await it get the error
  }
}
