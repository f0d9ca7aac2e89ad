/**
 * Stops a job that runs a second step under one exclusive hold of a lock.
 *
 * A retry between the two takes a new hold, and replays the first step as if nobody had had the lock meanwhile.
 */

import { nextIteration } from "../../common/clock";
import type { ExclusiveHold, Scope } from "../../common/scope";
import { namesAround } from "../storage/names";
import type { RefusedSteps } from "./refused-steps";

export class LockedSteps {
  /** The last step that was called under each hold. */
  private readonly lastSteps = new WeakMap<ExclusiveHold, Scope>();

  constructor(private readonly refusedSteps: RefusedSteps) {}

  /** `acquired` are the holds that the step's branch has taken with `acquire()`. Undefined if the step may go on. */
  check(step: Scope, acquired: readonly ExclusiveHold[], isReplayed: boolean): Promise<void> | undefined {
    if (acquired.length === 0 && !step.path.some(({ exclusiveHold }) => exclusiveHold)) return undefined;
    const around = step.path.flatMap(({ exclusiveHold }) => exclusiveHold ?? []);
    for (const hold of [...around, ...acquired]) {
      const previous = this.lastSteps.get(hold);
      if (previous && !isReplayed && !isPartOfSameStep(previous, step)) return this.stopIfHeld(hold, previous, step);
      this.lastSteps.set(hold, step);
    }
    return undefined;
  }

  private async stopIfHeld(hold: ExclusiveHold, previous: Scope, step: Scope): Promise<void> {
    // A limiter starts another branch's step in this context just before the function under the lock ends.
    await nextIteration();
    if (hold.leftMs === 0) return;
    const problem =
      `The steps "${previous.name}" and "${step.name}" run under the lock "${hold.name}", which a retry releases ` +
      "between them. Give the jobs an ordering key in place of the lock, or take the lock inside one step that has " +
      `no further steps, although this job then repeats the work of "${previous.name}"`;
    await this.refusedSteps.stop(step, new Error(problem));
  }
}

/** Whether `step` is inside the previous step, or tries that step or one around it again. */
function isPartOfSameStep(previous: Scope, step: Scope): boolean {
  if (step.path.includes(previous) || previous.name === step.name) return true;
  return namesAround(previous.name).includes(step.name);
}
