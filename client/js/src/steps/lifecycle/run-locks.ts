/** Releases the locks of code that a run has parked or left behind, because that code never reaches its `finally`. */

import { waitAtMost } from "../../common/clock";
import type { Scope } from "../../common/scope";

export class RunLocks {
  /** The run ends only after these. */
  readonly releases: Promise<void>[] = [];

  constructor(private readonly run: { readonly unwindMs: number }) {}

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
