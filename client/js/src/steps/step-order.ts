/**
 * Makes the concurrent steps of a run return in the order of the journal, whether they are new or replayed. Each gets
 * an event-loop iteration of its own, so a race of steps has the same winner in every run.
 */

import { setImmediate } from "../common/clock";
import { Condition } from "../common/condition";

export class StepOrder {
  returnedCount = 0;
  /** Sorted by position. */
  private readonly waiting: { position: number; resume: () => void }[] = [];
  private readonly emptied = new Condition();

  /** Calls `resume` after the waiting steps that have an earlier position. */
  add(position: number, resume: () => void): void {
    this.waiting.splice(this.indexFor(position), 0, { position, resume });
    if (this.waiting.length === 1) setImmediate(() => this.resumeFirst());
  }

  /** Resolves when no step is left to return. Undefined if there is none. */
  untilEmpty(): Promise<void> | undefined {
    return this.waiting.length > 0 ? this.emptied.wait() : undefined;
  }

  private indexFor(position: number): number {
    let [low, high] = [0, this.waiting.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if (this.waiting[middle]!.position < position) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  /** The code after this step may add an earlier one than those that wait. */
  private resumeFirst(): void {
    this.returnedCount++;
    this.waiting.shift()!.resume();
    if (this.waiting.length > 0) setImmediate(() => this.resumeFirst());
    else this.emptied.notify();
  }
}
