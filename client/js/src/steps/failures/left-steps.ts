/**
 * Keeps a step from winning a race in a replay, if it had lost that race and ended before its branch made a call.
 *
 * No call marks such a loss, because the next one may belong to another branch, or follow from another step. But a
 * decided race cuts the chain of functions that await the step. So if that chain is shorter at the step's return than
 * soon after its start, a note records its length. While it is longer in a replay, the race is still open, and the
 * step waits. A chain that was short from the start, as in a limiter or a background function, shows no race.
 */

import { after, now, sleep } from "../../common/clock";
import { countAwaiters, countPromiseAwaiters, hasAsyncTraces } from "../lifecycle/awaiters";
import type { Run } from "../lifecycle/run";
import type { StepCall } from "../lifecycle/step-calls";
import { isConcluded, type Journal } from "../storage/journal";
import type { LeftStep } from "../storage/step-notes";

/** A replay waits this much longer than the earlier run had lasted. After that, the step is in no race. */
export const TIMER_MARGIN_MS = 1_000;
const POLL_MS = 5;
/** The chain of a new step is first measured this late, so that a quick step does not pay for the trace. */
const FIRST_COUNT_MS = 2;

export class LeftSteps {
  /** For each new step, how many functions awaited it soon after its start. */
  private readonly firstCounts = new WeakMap<StepCall, number>();
  /** The last step that has got a note, and how many outcomes had returned by then. */
  private latest: { name: string; returnedCount: number } | undefined;
  /** The steps whose notes are worth an entry if no result carries them. */
  private likelyLosers: string[] = [];
  /** The notes that wait for the job's next call, which shows that it has survived the error of another step. */
  private readonly deferred = new Map<string, LeftStep>();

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
    if (awaiters >= (this.firstCounts.get(call) ?? 0) || run.hasHandlerEnded) return;
    const { name, startedAt } = call.scope!;
    const note = { awaiters, step_ms: Math.ceil(now() - startedAt), run_ms: Math.ceil(run.elapsedMs) };
    // An error also cuts the chain, as in `Promise.all`. If it ends the attempt, the retry must not wait for it.
    if (run.storedFailures?.hasUnstored) this.deferred.set(name, note);
    else this.journal.notes.addLeft(name, note);
    this.likelyLosers.push(name);
    this.latest = { name, returnedCount: run.order.returnedCount };
  }

  onCall(): void {
    const { order } = this.run;
    for (const [name, note] of this.deferred) this.journal.notes.addLeft(name, note);
    this.deferred.clear();
    // A step whose outcome leads to a call has not lost, even if a second listener has cut its chain.
    if (!order.isResuming || order.returnedCount !== this.latest?.returnedCount) return;
    this.journal.notes.forgetLeft(this.latest.name);
    this.latest = undefined;
    this.likelyLosers = [];
  }

  /** Measures the chain of a new step. Returns a promise only for a stored step that has a note and must wait. */
  onBegin(call: StepCall): Promise<void> | undefined {
    const { name } = call.scope!;
    const stored = this.journal.earlierStep(name);
    if (stored && isConcluded(stored)) {
      const left = this.journal.notes.left.get(name.toWellFormed());
      return left ? this.hold(call, stored.position, left) : undefined;
    }
    if (hasAsyncTraces()) after(FIRST_COUNT_MS, () => this.countFirst(call));
    return undefined;
  }

  private countFirst(call: StepCall): void {
    if (!this.run.stepCalls.pending.has(call)) return;
    if (call.isObserved) void countPromiseAwaiters(call.resolve).then((count) => this.firstCounts.set(call, count));
    else call.onObserved = () => this.countFirst(call);
  }

  private async hold(call: StepCall, position: number, { awaiters, step_ms, run_ms }: LeftStep): Promise<void> {
    const { run, journal } = this;
    const step = call.scope!;
    const release = run.order.holdFrom(position);
    // The timer may have begun with the step, or with the run.
    const endsAt = now() + Math.max(step_ms, run_ms - run.elapsedMs + TIMER_MARGIN_MS);
    const isNeedless = () => Boolean(step.phaseOutcome ?? run.owner.interruption);
    let isLate = false;
    while (!isNeedless() && ((await countAwaiters()) > awaiters || !call.isObserved)) {
      if (isLate) {
        journal.notes.addLeft(step.name, null);
        this.likelyLosers.push(step.name);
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
