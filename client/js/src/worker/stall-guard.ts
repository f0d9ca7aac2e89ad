/**
 * Notices a stalled event loop while it is still stalled. Functions that resume together block one after the other,
 * with no timer and no I/O in between. Only a promise hook runs there. Code that never yields is not noticed, so the
 * message of a function that loops forever is still delivered again.
 */

import { performance } from "node:perf_hooks";
import v8 from "node:v8";

import { setImmediate } from "../common/clock";

export class StallGuard {
  private stalledAt = Infinity;
  private removeHook: (() => void) | undefined;

  /** `onStall` is called once per `stallMs` for which the loop has not iterated. It must not throw. */
  constructor(
    private readonly stallMs: number,
    private readonly onStall: () => void,
  ) {}

  enable(): void {
    if (this.removeHook) return;
    this.restart();
    this.removeHook = beforeEachContinuation(() => {
      if (performance.now() < this.stalledAt) return;
      this.restart();
      this.onStall();
    });
  }

  /** The hook sees every promise of the process, so it is removed while it is not needed. */
  disable(): void {
    this.removeHook?.();
    this.removeHook = undefined;
  }

  /** Call this from a timer, more often than `stallMs`. A timer alone does not prove that the loop gets to its I/O. */
  tick(): void {
    if (this.removeHook) setImmediate(() => this.restart());
  }

  private restart(): void {
    this.stalledAt = performance.now() + this.stallMs;
  }
}

/** Returns a function that removes the hook. Bun and Deno may have no promise hooks: it is then never called. */
function beforeEachContinuation(hook: () => void): () => void {
  try {
    return v8.promiseHooks.onBefore(hook) as () => void;
  } catch {
    return () => {};
  }
}
