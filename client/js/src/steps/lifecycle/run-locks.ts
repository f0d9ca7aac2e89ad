/** Releases the locks of code that a run has parked or left behind, because that code never reaches its `finally`. */

import { waitAtMost } from "../../common/clock";
import type { AcquiredHold, ExclusiveHold, Scope } from "../../common/scope";
import { isCalledByJob } from "./awaiters";
import type { Suspension } from "./run-owner";

const SUSPENDED = "its job was suspended";

interface LockingRun {
  readonly callerScope: Scope;
  readonly suspension: Suspension | undefined;
  readonly unwindMs: number;
}

export class RunLocks {
  /** The run ends only after these. */
  readonly releases: Promise<unknown>[] = [];
  /**
   * The exclusive holds from `acquire()` of the branch that is running now. Such a hold has no async context, so it is
   * passed from its grant to the call that follows at once, and from that call's outcome to the next.
   */
  ofBranch: readonly ExclusiveHold[] = [];
  /** The holds from `acquire()` that certainly belong to this run, each with the step that has taken it. */
  private acquired: { hold: AcquiredHold; step: Scope | undefined }[] = [];

  constructor(private readonly run: LockingRun) {}

  /** In a limiter, the async context may be that of another job, whose lock this run must not release. */
  onAcquire(isExclusive: boolean): (hold: AcquiredHold) => Promise<void> | undefined {
    const { ofBranch } = this;
    const { step } = this.run.callerScope;
    const isOwn = !this.run.suspension && isCalledByJob();
    return (hold) => {
      if (isOwn && this.run.suspension) return hold.revoke(SUSPENDED).then(() => new Promise<never>(() => {}));
      if (isOwn) this.acquired = [...this.acquired.filter((other) => other.hold.leftMs > 0), { hold, step }];
      this.continueBranch(isExclusive ? [...ofBranch, hold] : ofBranch);
      return undefined;
    };
  }

  /** The code that runs until no microtask is left has these holds. */
  continueBranch(holds: readonly ExclusiveHold[]): void {
    if (holds.length === 0) return;
    this.ofBranch = holds.filter(({ leftMs }) => leftMs > 0);
    void Promise.resolve().then(() => process.nextTick(() => (this.ofBranch = [])));
  }

  /** Call this before the scopes are closed. A step that has ended with its lock held has passed that lock on. */
  onRunOver(root: Scope): void {
    const holds = this.acquired.filter(({ step }) => !step?.isClosed).map(({ hold }) => hold);
    this.acquired = [];
    if (!this.run.suspension || holds.length === 0) return;
    const release = () => Promise.all(holds.filter(({ leftMs }) => leftMs > 0).map((hold) => hold.revoke(SUSPENDED)));
    const steps = [...root.open].filter(({ kind }) => kind === "step" || kind === "attempt");
    const haveStepsStopped = () => steps.every(({ isBlocked, hasEnded }) => isBlocked || hasEnded);
    if (haveStepsStopped()) this.releases.push(release());
    else void root.changed.until(haveStepsStopped).then(release);
  }

  /** Closes the scopes, and releases the locks of those that are a `withLock`. */
  release(scopes: Scope[]): void {
    for (const scope of scopes) {
      if (scope.release && scope.enclosingTimeout && !scope.isBlocked) {
        this.releases.push(this.releaseAfterUnwinding(scope));
        continue;
      }
      if (scope.release) this.releases.push(scope.release());
      scope.close();
    }
  }

  /** The function of a timed-out attempt gets time to stop. One that ignores its signal must not block the next run. */
  private async releaseAfterUnwinding(lock: Scope): Promise<void> {
    const ended = lock.changed.until(() => lock.isClosed);
    await waitAtMost(this.run.unwindMs, ended);
    await lock.release?.();
    lock.close();
  }
}
