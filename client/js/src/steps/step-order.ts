/**
 * Makes the concurrent steps of a run return in the order of the journal, whether they are new or replayed. Each gets
 * an event-loop iteration of its own, so a race of steps has the same winner in every run.
 */

import { after, setImmediate } from "../common/clock";
import { Condition } from "../common/condition";
import type { Scope } from "../common/scope";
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
  /** Whether the code that runs now continues from an outcome. It is known only while other calls are open. */
  isResuming = false;
  /** Sorted by position. */
  private readonly waiting: Outcome[] = [];
  private readonly emptied = new Condition();
  private lastReplayed = -1;

  constructor(
    private readonly root: Scope,
    private readonly locks: BusyLocks,
  ) {}

  /** Calls `resume` after the waiting steps that have an earlier position. */
  add(position: number, resume: () => void, replayedKind?: string): void {
    this.waiting.splice(this.indexFor(position), 0, { position, replayedKind, resume });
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

  /**
   * A branch at a lock may be about to replay an earlier outcome. One that releases may be about to win a race: a step
   * can have ended meanwhile in the first run, but a sleep or a wait cannot.
   */
  private awaitsLocks({ position, replayedKind }: Outcome): boolean {
    const isNext = position === this.lastReplayed + 1;
    if (replayedKind === undefined || (isNext && replayedKind === "step")) return false;
    return this.locks.delayReplay({ onlyReleases: isNext });
  }

  /** The code after this step may add an earlier one than those that wait. */
  private resumeFirst(): void {
    if (this.awaitsLocks(this.waiting[0]!)) return void after(POLL_MS, () => this.resumeFirst());
    const { position, replayedKind, resume } = this.waiting.shift()!;
    if (replayedKind !== undefined) this.lastReplayed = position;
    this.returnedCount++;
    this.locks.onOutcome();
    resume();
    if (this.root.open.size > 1) this.markContinuation();
    if (this.waiting.length > 0) setImmediate(() => this.resumeFirst());
    else this.emptied.notify();
  }

  /** A tick that a microtask requests begins when no microtask is left. */
  private markContinuation(): void {
    this.isResuming = true;
    void Promise.resolve().then(() => process.nextTick(() => (this.isResuming = false)));
  }
}
