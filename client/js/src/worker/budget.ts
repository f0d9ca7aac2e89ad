/**
 * The time budget of `stopAfterMs`. `budget.py` has the same rules. At its end the workers start no more functions, and
 * interrupt none. `steps/waiting/step-gate.ts` requeues the durable jobs that still run.
 */

import { now, sleep } from "../common/clock";
import { SimpulError } from "../common/errors";

/** Timers do not count the time for which the machine was suspended. */
export const CHECK_EVERY_MS = 1_000;

export interface BudgetWorker {
  readonly hasBegunToFetch: boolean;
  limit(budget: Budget): void;
  drain(): Promise<void>;
}

export class Budget {
  private readonly endsAt: number;

  constructor(ms: number) {
    this.endsAt = now() + ms;
  }

  get hasEnded(): boolean {
    return now() >= this.endsAt;
  }

  get leftMs(): number {
    return this.endsAt - now();
  }

  /** Applies the budget to the workers, also to those that start later. Resolves at its end, or with the signal. */
  async watch(workers: ReadonlySet<BudgetWorker>, signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      for (const worker of workers) worker.limit(this);
      if (this.hasEnded) return;
      await sleep(Math.min(this.endsAt - now(), CHECK_EVERY_MS), signal);
    }
  }
}

/** The error for a budget that has ended before any node responded to a client. */
export function noResponseError(urls: readonly string[]): SimpulError {
  return new SimpulError(
    "no_answer",
    `No node has responded to the worker at ${urls.join(", ")} within its stopAfterMs, so it has run no job.`,
    "Check that the nodes are running, and that this program can reach their addresses.",
  );
}
