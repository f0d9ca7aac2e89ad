/**
 * Requeues a durable job between its steps once its worker's time budget has ended. `step_gate.py` has the same rules.
 *
 * A new step then waits until no other one runs, and the job is postponed as at a sleep of no length. The step begins
 * instead if the run has stored no step yet, so that every job advances, or if the run holds a lock.
 */

import { nextIteration, now, waitAtMost } from "../../common/clock";
import { LockCalls } from "../../common/lock-calls";
import type { Logger } from "../../common/log";
import type { Scope } from "../../common/scope";
import type { Run } from "../lifecycle/run";

export class StepGate {
  private hasBegunInTime = false;
  private hasAdvanced = false;
  private readonly waiting = new Set<Scope>();
  /** That of the last waiting step. They decide one at a time, so that a large `Promise.all` stays cheap. */
  private decision: Promise<void> | undefined;
  /** The steps for which the gate has waited in vain. They may depend on later ones. */
  private overdue: Scope[] = [];

  constructor(
    private readonly run: Run,
    private readonly log: Logger,
  ) {}

  /** Only a stored outcome is progress. A step whose error the job catches would run again in each run. */
  onStored(): void {
    this.hasAdvanced = true;
  }

  /** For a step without a stored outcome. Undefined if it may begin at once. Never settles if the job is requeued. */
  admit(step: Scope): Promise<void> | undefined {
    if (step.parent!.step) return undefined;
    if (!this.run.settings.budget?.hasEnded) {
      this.hasBegunInTime = true;
      return undefined;
    }
    if (!(this.hasBegunInTime || this.hasAdvanced) || this.mustContinue(step)) return undefined;
    return this.wait(step);
  }

  private async wait(step: Scope): Promise<void> {
    const { run } = this;
    this.waiting.add(step);
    step.changed.notify();
    this.decision = Promise.resolve(this.decision)
      .then(() => this.requeueWhenIdle(step))
      .finally(() => this.waiting.delete(step));
    await this.decision;
    // After a function that has returned, the step still runs, because no later run would make up for it.
    if (run.suspension || run.misfit || step.phaseOutcome === "failed") await run.park(step);
    step.startedAt = now();
  }

  private async requeueWhenIdle(step: Scope): Promise<void> {
    const { run } = this;
    const endsAt = now() + run.harmlessWaitMs;
    while (!this.mustContinue(step)) {
      await run.order.untilEmpty();
      await nextIteration(); // the error of a step that has failed may end the function
      if (this.mustContinue(step)) return;
      const running = run.scopes.runningSteps().filter((other) => !this.waiting.has(other));
      if (running.length === 0) {
        if (this.hasAdvanced && !LockCalls.isAnyHeldIn(step)) run.requeue();
        return;
      }
      if (now() >= endsAt) this.giveUpOn(running);
      else await waitAtMost(endsAt - now(), step.changed.wait());
    }
  }

  /** A step must not wait inside a section under a lock, because a running step may need that lock. */
  private mustContinue(step: Scope): boolean {
    const { run } = this;
    const isRunEnding = Boolean(run.hasHandlerEnded || step.phaseOutcome || run.misfit || run.owner.interruption);
    return isRunEnding || LockCalls.isAnyHeldOutsideSteps(step) || this.overdue.some(({ isClosed }) => !isClosed);
  }

  private giveUpOn(running: Scope[]): void {
    this.overdue = running;
    const { label, message } = this.run.owner;
    this.log.warnOnce(
      `${label} begins further steps after stopAfterMs, because its step "${running[0]!.name}" is still running and ` +
        "may wait for them. If that step is only slow, raise visibilityMs and any timeLimitMs well above its duration.",
      `overdue step of ${message.task} in ${message.topic}`,
    );
  }
}
