/** The request that suspends a job, which ends its delivery unless one of its open calls is over. */

import { now } from "../../common/clock";
import type { Logger } from "../../common/log";
import type { Journal, OpenCall, Pause, Step } from "../storage/journal";
import type { Run } from "../lifecycle/run";

export const TIME_LIMIT_SHARE = 0.1;

export class Suspender {
  private hasEndedCall = false;
  /** Until when messages delay the suspension. Code that nobody awaits may send them without end. */
  private sendsEndAt: number | undefined;

  constructor(
    private readonly run: Run,
    private readonly journal: Journal,
    private readonly log: Logger,
  ) {}

  /**
   * Returns the outcome of one of the run's open `pauses`, which include `first`. Otherwise it suspends the run, unless
   * a branch has just sent a message, and may go on to further calls.
   */
  async suspend(first: Pause, pauses: Pause[], prefer: string | undefined): Promise<Step | undefined> {
    await this.run.lostRaces?.storeSuspicions();
    const remembering = this.run.sent?.store();
    if (remembering) {
      await remembering;
      this.sendsEndAt ??= now() + this.run.harmlessWaitMs;
      if (now() < this.sendsEndAt) return undefined;
    }
    if (this.needsNewRun(pauses)) {
      this.run.requeue();
      return undefined;
    }
    const calls = pauses.filter(isSleepOrWait);
    if (calls.length > 0 && pauses.length > 1) this.journal.concurrentWaits = true;

    const others = this.journal.concurrentWaits ? calls.filter((call) => call !== first) : undefined;
    const step = await this.journal.suspend(first, others, prefer);
    if (step) {
      this.hasEndedCall = true;
      return step;
    }
    if (pauses.every(awaitsOnlySignal)) this.warnOfAbandonedStep();
    this.warnOfUnacquiredLock();
    this.run.suspend({});
    return undefined;
  }

  /** The work after each sleep has a time limit of its own, also if several sleeps are over at once. */
  private needsNewRun(pauses: Pause[]): boolean {
    if (!this.journal.concurrentWaits || !this.hasEndedCall || !this.run.hasUsedTimeLimit(TIME_LIMIT_SHARE))
      return false;
    return pauses.some(({ kind, name }) => kind === "sleep" && this.journal.hasStartedTimer(name));
  }

  private warnOfUnacquiredLock(): void {
    const { unacquiredLock } = this.run.scopes;
    if (unacquiredLock === undefined) return;
    this.warn(
      "unacquired lock",
      `is suspended while a branch still acquires the lock "${unacquiredLock}". That branch continues only when ` +
        "another call wakes the job. Take the lock inside a step.",
    );
  }

  private warnOfAbandonedStep(): void {
    const { abandonedStep } = this.run.scopes;
    if (abandonedStep === undefined) return;
    this.warn(
      "abandoned step",
      `is suspended without its step "${abandonedStep}", and only a signal wakes it. If that step is healthy, raise ` +
        "visibilityMs above its duration. To stop long work, use cancel() instead of a wait beside it.",
    );
  }

  private warn(mistake: string, text: string): void {
    const { label, message } = this.run.owner;
    this.log.warnOnce(`${label} ${text}`, `${mistake} of ${message.task} in ${message.topic}`);
  }
}

function awaitsOnlySignal({ kind, duration_ms }: Pause): boolean {
  return kind === "wait" && duration_ms === undefined;
}

export function isSleepOrWait(pause: Pause): pause is OpenCall {
  return pause.kind === "sleep" || pause.kind === "wait";
}
