/**
 * Decides what happens to a job that does not fit this worker's code: its task is unknown, an entry of an earlier run
 * has another form, or the client refuses one of its calls. A cleanup cannot be taken back. So a job whose failure
 * would undo work waits for a worker whose code fits.
 */

import { asSimpulError, Reject } from "../../common/errors";
import type { Logger } from "../../common/log";
import type { Scope } from "../../common/scope";
import type { Journal } from "../storage/journal";
import type { Run } from "../lifecycle/run";

export const MISFIT_DELAY_MS = 10_000;
/** A deploy may have added a task. After this time, its name counts as a mistake. */
const UNKNOWN_TASK_WAIT_MS = 3_600_000;
const WOULD_UNDO = "Its failure would undo work";

/** An earlier run has enqueued some of its children, and this one does not have the calls for the rest. */
export class MissingCalls extends Reject {}

export class Misfits {
  constructor(
    private readonly run: Run,
    private readonly journal: Journal,
    private readonly log: Logger,
  ) {}

  /** Parks the caller, or rejects with the error if that is a failure of the job like any other. */
  onEntryError(caller: Scope, error: Error): Promise<never> {
    return this.postponeIfUndone(error) ? this.run.park(caller) : Promise.reject(error);
  }

  /** Returns whether the job is postponed. The journal must be loaded. */
  postponeIfUndone(error: Error): boolean {
    if (this.journal.wouldBeUndone) this.postpone(error, WOULD_UNDO);
    return this.journal.wouldBeUndone;
  }

  async onUnknownTask(error: Error, enqueuedAtMs: number): Promise<void> {
    const { journal } = this;
    if (await this.mayBeUndone()) return this.postpone(error, WOULD_UNDO);
    const isRecent = journal.loadedAtMs > 0 && journal.loadedAtMs - enqueuedAtMs < UNKNOWN_TASK_WAIT_MS;
    if (isRecent) this.postpone(error, "It was enqueued less than an hour ago", enqueuedAtMs + UNKNOWN_TASK_WAIT_MS);
  }

  /** For an error of `refusalIn`. Returns whether the job is postponed. */
  async onRefusal(error: Error): Promise<boolean> {
    if (this.run.owner.interruption) return false;
    if ((await this.mayBeUndone()) || this.journal.isChildInSaga) this.postpone(error, WOULD_UNDO);
    // The refused call may be the cleanup for a charge.
    else if (this.run.mistake && this.journal.hasResults) this.postpone(error, "It has already done work");
    else return false;
    return true;
  }

  /** In an outage, or if a nearly full Redis does not show the journal, it assumes that the job holds cleanups. */
  private mayBeUndone(): Promise<boolean> {
    return this.journal.load().then(
      (postponeMs) => postponeMs !== undefined || this.journal.wouldBeUndone,
      (refusal) => asSimpulError(refusal).retry !== "no",
    );
  }

  postpone(error: Error, why: string, untilMs?: number): void {
    const { label, message } = this.run.owner;
    this.run.misfit ??= { postponeMs: MISFIT_DELAY_MS, error, codeWait: { untilMs } };
    this.log.warnOnce(
      `${label} does not fit the code of this worker: ${error.message.replace(/\.$/, "")}. ${why}, ` +
        `so it is retried every ${MISFIT_DELAY_MS / 1000} s without using an attempt. ` +
        "Deploy code that fits, or cancel the job.",
      `misfit of ${message.task} in ${message.topic}`,
    );
  }
}
