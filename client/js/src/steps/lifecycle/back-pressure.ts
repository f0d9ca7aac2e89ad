/** Recognizes the errors that postpone a job without an attempt: a nearly full Redis, and a paused or full topic. */

import { causesOf } from "../../common/error-text";
import { isStoreFull, Reject, Retry, SimpulError } from "../../common/errors";
import type { RunOwner } from "./run-owner";

export const BACK_PRESSURE_DELAY_MS = 10_000;

export class BackPressure {
  /** The errors that postpone the job even if it catches them, with the names of their steps. */
  private readonly ofSteps = new WeakMap<object, string>();

  constructor(private readonly run: { readonly owner: RunOwner; readonly hasCleanup: boolean }) {}

  /** The handler of a retried step expects its final failure, so it must not get the refusal of a topic either. */
  onStepFailed(name: string, error: unknown, isRetried: boolean): void {
    for (const cause of causesOf(error)) {
      if (isStoreFull(cause) || (isRetried && this.isClosedTopic(cause))) this.ofSteps.set(cause, name);
    }
  }

  /** Whether the error uses an attempt of its step. The others postpone the job, as in a plain step. */
  countsAsAttempt(error: unknown): boolean {
    if (error instanceof Retry) return error.countAttempt && !error.pauseKey; // only a nack pauses a key
    return error instanceof Reject || !causesOf(error).some((cause) => isStoreFull(cause) || this.isClosedTopic(cause));
  }

  /** Why this error postpones the job, if it does. */
  reasonIn(error: unknown, { endsFunction }: { endsFunction: boolean }): string | undefined {
    if (error instanceof Reject || error instanceof Retry) return undefined; // the program has decided
    for (const cause of causesOf(error)) {
      const step = this.ofSteps.get(cause as object);
      if (step !== undefined && isStoreFull(cause)) {
        return `could not write in step "${step}", because Redis is nearly full`;
      }
      if ((step !== undefined || endsFunction) && this.isClosedTopic(cause)) {
        const state = cause.code === "topic_full" ? "full" : "paused";
        return `could not publish to the topic ${String(cause.fields.topic)}, which is ${state}`;
      }
    }
    return undefined;
  }

  /** Outside a saga, a job may repeat unstored work without end. So may one that waits for room which it takes up. */
  private isClosedTopic(error: unknown): error is SimpulError {
    const { owner, hasCleanup } = this.run;
    if (!(error instanceof SimpulError) || !(hasCleanup || owner.isInSaga)) return false;
    return error.code === "topic_paused" || (error.code === "topic_full" && error.fields.topic !== owner.message.topic);
  }
}
