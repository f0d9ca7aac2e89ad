/** Limits one attempt of a step. JavaScript cannot stop a function, so a late one is aborted and left behind. */

import { after, clearTimeout, now } from "../../common/clock";
import { allowManyListeners } from "../../common/listeners";
import type { Scope } from "../../common/scope";
import type { StepAttempt } from "../../tasks/message";
import type { Run } from "../lifecycle/run";

/** A timer is this late only if the event loop was blocked. */
const BLOCKED_MS = 100;

/** Settles like `work`, or throws a TimeoutError. Once the run is interrupted, the run limits the wait instead. */
export async function withTimeout(
  run: Run,
  attempt: Scope,
  timeoutMs: number,
  work: (attempt: StepAttempt) => unknown,
): Promise<unknown> {
  const jobSignal = run.owner.message.signal;
  jobSignal.throwIfAborted();
  const controller = new AbortController();
  const overdueAt = now() + Math.max(timeoutMs, 0) + BLOCKED_MS;
  let timer: NodeJS.Timeout | undefined;
  const onInterrupted = () => {
    clearTimeout(timer);
    controller.abort(jobSignal.reason);
  };
  allowManyListeners(jobSignal); // each concurrent step adds a listener
  jobSignal.addEventListener("abort", onInterrupted);
  run.attemptTimeouts ??= new Map();
  run.attemptTimeouts.set(attempt, timeoutMs);
  try {
    return await new Promise((resolve, reject) => {
      timer = after(timeoutMs, () => {
        const error = new Error(`The attempt did not end within its timeout of ${timeoutMs} ms.`);
        error.name = "TimeoutError";
        run.scopes.onAttemptTimedOut(attempt, error);
        reject(error);
        controller.abort(error);
      });
      const working = new Promise((settle) => settle(attempt.enter(() => work({ signal: controller.signal }))));
      void working.then(resolve, reject).then(() => attempt.end());
    });
  } finally {
    run.attemptTimeouts.delete(attempt);
    if (now() > overdueAt && !controller.signal.aborted) run.pitfalls?.onTimeoutMissed(attempt.name);
    clearTimeout(timer);
    jobSignal.removeEventListener("abort", onInterrupted);
  }
}
