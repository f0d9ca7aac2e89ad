/**
 * Keeps the winner of a race between a step and something that is not stored, such as a plain timer.
 *
 * A replayed step returns at once, and would win. So if the job's function goes on to a new call and has stopped
 * awaiting a running step, an entry records that. In a replay, that step waits until the function makes the call again.
 */

import { now, waitAtMost } from "../common/clock";
import type { Scope } from "../common/scope";
import { isAwaitedByJob } from "./awaiters";
import type { EndingEntries } from "./endings";
import type { Run } from "./run";
import type { StepCall } from "./step-calls";

/** One call checks only so many steps, because each check takes a stack trace. A timeout hits the oldest first. */
const SUSPECTS_MAX = 16;
/** A step waits this much longer than the earlier run had lasted. After that, a deploy has removed the race. */
export const REPLAY_MARGIN_MS = 5_000;

export class LostRaces {
  private heldCount = 0;

  constructor(
    private readonly run: Run,
    private readonly entries: EndingEntries,
  ) {}

  /** Returns the running steps that this call may have overtaken. If a stored outcome has led to it, there are none. */
  onCall(caller: Scope): StepCall[] {
    if (this.heldCount > 0) caller.changed.notify();
    const suspects: StepCall[] = [];
    if (this.run.order.isResuming) return suspects;
    let checksLeft = SUSPECTS_MAX;
    for (const call of this.run.stepCalls.pending) {
      const { scope } = call;
      if (scope?.kind !== "step" || scope.parent!.step !== caller.step) continue;
      if (call.isObserved) suspects.push(call);
      if (--checksLeft === 0) break;
    }
    return suspects;
  }

  async storeBefore(next: Scope, suspects: StepCall[]): Promise<void> {
    const { run, entries } = this;
    const checking = Promise.all(suspects.map((call) => call.isAwaitedByJob()));
    if (!(await isAwaitedByJob())) return;
    const areAwaited = await checking;
    for (const [index, call] of suspects.entries()) {
      const { name, isClosed } = call.scope!;
      if (areAwaited[index] || isClosed || entries.has("overtaken", name)) continue;
      entries.store(next, "overtaken", name, { next: next.name, run_ms: Math.ceil(run.elapsedMs) });
    }
  }

  /** Holds back a step that was overtaken in an earlier run. Undefined for any other. */
  untilOvertaken(step: Scope, callNumber: number): Promise<void> | undefined {
    const ending = this.entries.earlier("overtaken", step.name)?.result;
    return ending && this.hold(step, callNumber, ending.next, ending.run_ms + REPLAY_MARGIN_MS);
  }

  private async hold(step: Scope, callNumber: number, next: string, waitMs: number): Promise<void> {
    const isNeedless = () => Boolean(step.phaseOutcome ?? this.run.owner.interruption);
    const isOver = () => isNeedless() || this.entries.wasCalledAfter(next, callNumber);
    this.heldCount++;
    await waitAtMost(waitMs, step.changed.until(isOver));
    this.heldCount--;
    step.startedAt = now();
  }
}
