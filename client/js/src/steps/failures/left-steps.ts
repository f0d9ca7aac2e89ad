/**
 * Keeps a step from winning a race in a replay, if it had lost that race and ended before its branch made a call.
 *
 * No call marks such a loss, because the next one may belong to another branch, or follow from another step. But a
 * decided race ends the chain of functions that await the step. So a note records the length of that chain at the
 * step's return. While it is longer in a replay, the race is still open, and the step waits.
 */

import { now, sleep } from "../../common/clock";
import type { Scope } from "../../common/scope";
import { countAwaiters } from "../lifecycle/awaiters";
import type { Run } from "../lifecycle/run";
import type { StepCall } from "../lifecycle/step-calls";
import { isConcluded, type Journal } from "../storage/journal";
import type { LeftStep } from "../storage/step-notes";

/** A replay waits this much longer than the earlier run had lasted. After that, the step is in no race. */
export const TIMER_MARGIN_MS = 1_000;
const POLL_MS = 5;

export class LeftSteps {
  /** The last step that has got a note, and how many outcomes had returned by then. */
  private latest: { name: string; returnedCount: number } | undefined;
  /** The steps whose notes are worth an entry if no result carries them. */
  private likelyLosers: string[] = [];

  constructor(
    private readonly run: Run,
    private readonly journal: Journal,
  ) {}

  get unsentLoser(): string | undefined {
    return this.likelyLosers.find((name) => this.journal.notes.isLeftUnsent(name));
  }

  /** For a step of this run that returns while the job's function does not await it. */
  onLeft(call: StepCall, awaiters: number): void {
    const { run } = this;
    if (!call.isObserved || run.hasHandlerEnded) return;
    const { name, startedAt } = call.scope!;
    const durations = { step_ms: Math.ceil(now() - startedAt), run_ms: Math.ceil(run.elapsedMs) };
    this.journal.notes.addLeft(name, { awaiters, ...durations });
    this.likelyLosers.push(name);
    this.latest = { name, returnedCount: run.order.returnedCount };
  }

  /** A step whose outcome leads to a call has not lost. It only seemed left, as all steps inside a limiter do. */
  onCall(): void {
    const { order } = this.run;
    if (!order.isResuming || order.returnedCount !== this.latest?.returnedCount) return;
    this.journal.notes.forgetLeft(this.latest.name);
    this.latest = undefined;
    this.likelyLosers = [];
  }

  /** Holds back a step that an earlier run had left. Undefined for any other. */
  untilLeft(call: StepCall): Promise<void> | undefined {
    const left = this.journal.notes.left.get(call.scope!.name.toWellFormed());
    return left ? this.hold(call, call.scope!, left) : undefined;
  }

  private async hold(call: StepCall, step: Scope, { awaiters, step_ms, run_ms }: LeftStep): Promise<void> {
    const { run, journal } = this;
    const stored = journal.earlierStep(step.name);
    if (!stored || !isConcluded(stored)) return;
    const release = run.order.holdFrom(stored.position);
    // The timer may have begun with the step, or with the run.
    const endsAt = now() + Math.max(step_ms, run_ms - run.elapsedMs + TIMER_MARGIN_MS);
    const isNeedless = () => Boolean(step.phaseOutcome ?? run.owner.interruption);
    let isLate = false;
    while (!isNeedless() && ((await countAwaiters()) > awaiters || !call.isObserved)) {
      if (isLate) {
        journal.notes.addLeft(step.name, null);
        break;
      }
      // Timers that are due by now fire before the last check.
      isLate = now() >= endsAt;
      await sleep(POLL_MS);
    }
    release();
    step.startedAt = now();
  }
}
