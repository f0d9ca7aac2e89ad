/** For how long a replay waits for a branch that acquires or releases a lock. */

import { now } from "../../common/clock";
import { type LockCall, LockCalls } from "../../common/lock-calls";
import type { Scope } from "../../common/scope";

/** A branch that tries a lock in a loop delays an outcome no longer than this many slow calls would. */
const CALLS_IN_A_ROW_MAX = 5;

export class BusyLocks {
  private givesUpAt = Infinity;

  constructor(
    private readonly root: Scope,
    private readonly waitMs: number,
  ) {}

  onOutcome(): void {
    this.givesUpAt = Infinity;
  }

  delayReplay({ onlyReleases }: { onlyReleases: boolean }): boolean {
    return LockCalls.unblockedIn(this.root).some((call) => !(onlyReleases && call.request) && this.isAwaited(call));
  }

  private isAwaited({ beganAt }: LockCall): boolean {
    const time = now();
    if (time >= beganAt + this.waitMs) return false;
    this.givesUpAt = Math.min(this.givesUpAt, time + CALLS_IN_A_ROW_MAX * this.waitMs);
    return time < this.givesUpAt;
  }
}
