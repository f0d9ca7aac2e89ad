/**
 * Makes the concurrent steps of a run return in the order of the journal, whether they are new or replayed. Each gets
 * an event-loop iteration of its own, so a race of steps has the same winner in every run.
 */

import { nextIteration } from "../clock";

export class StepOrder {
  /** Resolves when no step is left to return. Undefined if there is none. */
  returning: Promise<void> | undefined;
  /** Sorted by position. */
  private readonly waiting: { position: number; resolve: () => void }[] = [];

  /** Resolves after the waiting steps that have an earlier position. */
  wait(position: number): Promise<void> {
    return new Promise((resolve) => {
      this.waiting.splice(this.indexFor(position), 0, { position, resolve });
      this.returning ??= this.resolveAll();
    });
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

  private async resolveAll(): Promise<void> {
    while (this.waiting.length > 0) {
      await nextIteration(); // the code after the last one may ask for an earlier step than those that wait
      this.waiting.shift()!.resolve();
    }
    this.returning = undefined;
  }
}
