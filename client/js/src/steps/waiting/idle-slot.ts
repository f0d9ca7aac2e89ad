/** Frees the worker's slot while a run only waits for backoffs in memory, and takes one again before its next work. */

import { nextIteration, now } from "../../common/clock";
import type { Scope } from "../../common/scope";
import { shared } from "../../common/shared";
import type { Run } from "../lifecycle/run";
import type { OpenCalls } from "./open-calls";

/** Those of this process that are free. */
const idleSlots = shared("idleSlots", () => new Set<IdleSlot>());

/** Suspends the jobs that wait for a backoff in memory, because a test's server cannot move the time of those. */
export async function suspendBackoffs(): Promise<void> {
  await Promise.all([...idleSlots].map((slot) => slot.suspendRun()));
}

export class IdleSlot {
  private state: "taken" | "free" | "reclaiming" = "taken";
  private reclaimed: Promise<void> | undefined;
  private freedAt = 0;
  private backoffCount = 0;
  /** It lasts while there are backoffs. */
  private watching: Promise<void> | undefined;

  constructor(
    private readonly run: Run,
    private readonly openCalls: OpenCalls,
  ) {}

  /** Settles like `backoff`. */
  async during(step: Scope, backoff: Promise<unknown>): Promise<void> {
    this.backoffCount++;
    this.watching ??= this.freeWhenIdle(step);
    try {
      await backoff;
    } finally {
      this.backoffCount--;
      step.changed.notify();
    }
  }

  /** Undefined if the run has its slot. */
  reclaim(): Promise<void> | undefined {
    const { run } = this;
    if (this.state === "free") {
      this.state = "reclaiming";
      idleSlots.delete(this);
      this.reclaimed = run.owner.reclaimSlot(run.briefWaitMs, run.harmlessWaitMs).then(() => {
        this.state = "taken";
        this.reclaimed = undefined;
        run.postponeTimeLimit(now() - this.freedAt);
      });
    }
    return this.reclaimed;
  }

  async suspendRun(): Promise<void> {
    this.openCalls.endBackoffsInMemory();
    await this.run.scopes.changed.until(() => !idleSlots.has(this));
  }

  private async freeWhenIdle({ changed }: Scope): Promise<void> {
    const { run } = this;
    const hasBackoffs = () => this.backoffCount > 0 && !run.owner.interruption && !run.isOver;
    while (hasBackoffs()) {
      await run.order.untilEmpty();
      await nextIteration(); // the code after a step may start the next one
      if (!hasBackoffs()) break;
      if (this.state === "taken" && this.openCalls.mayFreeSlot && run.scopes.runningSteps().length === 0) {
        this.state = "free";
        this.freedAt = now();
        idleSlots.add(this);
        run.owner.freeSlot();
      }
      await changed.wait();
    }
    this.watching = undefined;
    idleSlots.delete(this);
    changed.notify();
  }
}
