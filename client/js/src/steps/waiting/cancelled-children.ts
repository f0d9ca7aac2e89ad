/**
 * The calls of children whose signal the job has aborted.
 *
 * Their children are cancelled only before the job's next new call, so a loop that polls can call the same name again.
 * That call then waits for them and for their cleanups. Otherwise a child could book a flight after the refund.
 */

import type { Scope } from "../../common/scope";
import type { Step } from "../storage/journal";

export interface CancelledCall {
  readonly caller: Scope;
  /** Resolves when the call has ended. Undefined if its children have no outcome yet. */
  outcome: Promise<Step | undefined>;
  /** Cancels the children, and waits for them in this scope. */
  stop(scope: Scope): Promise<Step | undefined>;
}

export class CancelledChildren {
  /** By their stored names. */
  private readonly calls = new Map<string, CancelledCall>();
  private readonly running = new Set<CancelledCall>();
  private readonly stopping = new Set<Promise<unknown>>();

  add(name: string, call: CancelledCall): void {
    this.calls.set(name, call);
    this.running.add(call);
  }

  /** For a call of the same name. */
  resume(name: string): CancelledCall | undefined {
    const call = this.calls.get(name);
    this.calls.delete(name);
    if (call) this.running.delete(call);
    return call;
  }

  /** Undefined if there is nothing to wait for. */
  stopBefore(next: Scope): Promise<unknown> | undefined {
    return this.running.size + this.stopping.size > 0 ? this.stop([...this.running], next) : undefined;
  }

  /** For a step whose function has ended. A replay would skip it, and so forget the calls that it has cancelled. */
  stopInside(step: Scope): Promise<unknown> | undefined {
    if (this.running.size === 0) return undefined;
    const inside = [...this.running].filter(({ caller }) => caller.path.includes(step));
    return inside.length > 0 ? this.stop(inside, step) : undefined;
  }

  private stop(calls: CancelledCall[], waiter: Scope): Promise<unknown> {
    for (const call of calls) {
      this.running.delete(call);
      const ended = call.outcome;
      const stopped = waiter.child("wait", waiter.name, async (scope) => (await ended) ?? (await call.stop(scope)));
      call.outcome = stopped;
      this.stopping.add(stopped);
      stopped.then(
        () => this.stopping.delete(stopped),
        () => {}, // it stays, so that each new call gets the error
      );
    }
    return Promise.all(this.stopping).finally(waiter.block());
  }
}
