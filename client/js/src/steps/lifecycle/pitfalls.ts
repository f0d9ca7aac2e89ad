/** Reports a missed timeout, once for each task. It also records the cancel and the cleanups that a run has seen. */

import { type SimpulError, storedFailureIn } from "../../common/errors";
import type { Logger } from "../../common/log";
import type { Scope } from "../../common/scope";
import { recordFailedStep } from "../../tasks/failed-step";
import type { Message } from "../../tasks/message";

export class Pitfalls {
  hasCleanup = false;
  /** The job's cancel, once a step has thrown because of it. */
  cancellation: Error | undefined;

  constructor(
    private readonly owner: { message: Message; label: string; interruption: SimpulError | undefined },
    private readonly log: Logger,
  ) {}

  onStepError(step: Scope, error: unknown): void {
    if (!storedFailureIn(error)) recordFailedStep(error, step.name);
    if (this.owner.interruption?.code === "job_cancelled") this.cancellation = this.owner.interruption;
  }

  /** A call throws, because the job is cancelled. */
  onCallSkipped(): void {
    this.cancellation = this.owner.interruption;
  }

  onTimeoutMissed(name: string): void {
    this.warn(
      "missed timeout",
      `has exceeded the timeout of its step "${name}", which could not fire because the event loop was blocked. ` +
        "Use asynchronous calls, or a worker thread.",
    );
  }

  private warn(kind: string, text: string): void {
    const { label, message } = this.owner;
    this.log.warnOnce(`${label} ${text}`, `${kind} of ${message.task} in ${message.topic}`);
  }
}
