/** Decides what happens to a job that throws an error after it has got a stored failure, which every retry replays. */

import { causesOf, errorSummary } from "../../common/error-text";
import { Reject, Retry, storedFailureIn } from "../../common/errors";
import type { Scope } from "../../common/scope";
import { recordAdvice } from "../../tasks/failed-step";
import type { Message } from "../../tasks/message";

/** The reason of a dead letter has only 512 bytes. */
const NAMES_MAX = 3;

export interface StoredError {
  thrown: unknown;
  step: Scope;
  entryName: string;
  /** The call to which the job went on. */
  next: string;
}

/** The errors that this run has stored or replayed. */
export class StoredErrors {
  private readonly byThrown = new Map<unknown, StoredError>();
  /** For each step that has not succeeded in a later call, the names of its entries. */
  private readonly finalEntries = new Map<string, Set<string>>();

  constructor(private readonly message: Message) {}

  add(stored: StoredError): void {
    const { thrown, step, entryName } = stored;
    this.byThrown.set(thrown, stored);
    this.finalEntries.set(step.name, (this.finalEntries.get(step.name) ?? new Set<string>()).add(entryName));
  }

  onOutcome(name: string): void {
    this.finalEntries.delete(name);
  }

  /** Whether the step has only passed on the stored failure of a step inside it. */
  isPassedOnBy(step: Scope, thrown: unknown): boolean {
    return causesOf(thrown).some((cause) => this.byThrown.get(cause)?.step.path.includes(step));
  }

  /** The error that ends the run in place of the function's own, if any. With `mayRecover`, a retry has work to do. */
  replacementFor(error: unknown, mayRecover: boolean): Error | undefined {
    if (this.byThrown.size === 0) return undefined;
    const entries = [...this.finalEntries.values()].flatMap((names) => [...names]);
    const isOwnReject = error instanceof Reject && !this.byThrown.has(error);
    const source = isOwnReject || mayRecover ? undefined : this.sourceOf(error);
    if (source) {
      if (entries.length > 1) this.advise(entries);
      return new Reject(reasonFor(source), { cause: error });
    }
    if (error instanceof Retry && !error.countAttempt) return mayRecover ? undefined : this.countedRetry(error);
    // Nothing shows whether the error is due to a stored failure, so the job keeps its retries.
    if (entries.length > 0 && !storedFailureIn(error)) this.advise(entries);
    return undefined;
  }

  private sourceOf(error: unknown): StoredError | undefined {
    return causesOf(error)
      .map((cause) => this.byThrown.get(cause))
      .findLast((stored) => stored !== undefined);
  }

  /** The Retry may come from the handler of a stored failure, which every later run would enter again. */
  private countedRetry({ message, delayMs, pauseKey }: Retry): Retry {
    const last = [...this.byThrown.values()].at(-1)!;
    return new Retry(`${message}. This attempt counts: ${reasonFor(last)}`, { delayMs, pauseKey });
  }

  private advise(entries: string[]): void {
    const listed = entries.slice(0, NAMES_MAX).map((name) => `"${name}"`);
    const more = entries.length > NAMES_MAX ? ` and ${entries.length - NAMES_MAX} more` : "";
    const advice =
      `Every attempt replays the caught failures ${listed.join(", ")}${more}. To retry such steps, use retrying() or ` +
      "children(). A rerun from a failure repeats all later steps.";
    recordAdvice(this.message, advice);
  }
}

function reasonFor({ thrown, step, entryName, next }: StoredError): string {
  return (
    `step ${step.name} is not retried, because the job went on to ${next} after its error. Rerun from "${entryName}" ` +
    "if that has undone nothing; a rerun repeats all later steps. To retry before a handler runs, use retrying(). " +
    errorSummary(thrown)
  );
}
