/**
 * Makes the concurrent steps of a run return in the order of the journal, whether they are new or replayed. Each gets
 * an event-loop iteration of its own, so a race of steps has the same winner in every run.
 */

import { after, setImmediate } from "../../common/clock";
import { Condition } from "../../common/condition";
import type { BusyLocks } from "./busy-locks";

const POLL_MS = 2;

interface Outcome {
  /** Among the concluded steps. */
  position: number;
  /** Undefined for a step of this run. */
  replayedKind: string | undefined;
  resume: () => void;
}

export class StepOrder {
  returnedCount = 0;
  /** Whether the code that runs now continues from an outcome. */
  isResuming = false;
  /** The position of the last stored outcome that has returned. */
  lastReplayed = -1;
  /** Sorted by position. */
  private readonly waiting: Outcome[] = [];
  private readonly emptied = new Condition();
  /** The positions of the stored steps that are held back. */
  private readonly held = new Set<number>();

  constructor(private readonly locks: BusyLocks) {}

  /** Calls `resume` after the waiting steps that have an earlier position. */
  add(position: number, resume: () => void, replayedKind?: string): void {
    this.waiting.splice(this.indexFor(position), 0, { position, replayedKind, resume });
    if (this.waiting.length === 1) setImmediate(() => this.resumeFirst());
  }

  /** Keeps the stored steps from this position on from returning. Returns a function that undoes it. */
  holdFrom(position: number): () => void {
    this.held.add(position);
    return () => this.held.delete(position);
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

  /**
   * A branch at a lock may be about to replay an earlier outcome. One that releases may be about to win a race: a step
   * can have ended meanwhile in the first run, but a sleep or a wait cannot.
   */
  private awaitsLocks({ position, replayedKind }: Outcome): boolean {
    const isNext = position === this.lastReplayed + 1;
    if (replayedKind === undefined || (isNext && replayedKind === "step")) return false;
    return this.locks.delayReplay({ onlyReleases: isNext });
  }

  private isHeld({ position, replayedKind }: Outcome): boolean {
    return replayedKind !== undefined && this.held.size > 0 && position > Math.min(...this.held);
  }

  /** The code after this step may add an earlier one than those that wait. */
  private resumeFirst(): void {
    const first = this.waiting[0]!;
    if (this.isHeld(first) || this.awaitsLocks(first)) return void after(POLL_MS, () => this.resumeFirst());
    const { position, replayedKind, resume } = this.waiting.shift()!;
    if (replayedKind !== undefined) this.lastReplayed = position;
    this.returnedCount++;
    this.locks.onOutcome();
    resume();
    this.markContinuation();
    if (this.waiting.length > 0) setImmediate(() => this.resumeFirst());
    else this.emptied.notify();
  }

  /** A tick that a microtask requests begins when no microtask is left. */
  private markContinuation(): void {
    this.isResuming = true;
    void Promise.resolve().then(() => process.nextTick(() => (this.isResuming = false)));
  }
}
