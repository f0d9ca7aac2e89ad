/** Takes a call of `child` or `children` to its outcomes. */

import { checkOptions } from "../../common/options";
import type { Scope } from "../../common/scope";
import type { TaskCall } from "../../tasks/task-call";
import { type Steps, stepsBeside } from "../steps";
import { isConcluded, type Pause, type StoredStep } from "../storage/journal";
import { Children } from "./children";

export class ChildCalls {
  constructor(private readonly steps: Steps) {}

  async child<Result>(name: string, call: TaskCall<Result>): Promise<Result> {
    return (await this.children(name, [call]))[0] as Result;
  }

  async children(name: string, calls: readonly TaskCall[], options: { returnFailures?: boolean } = {}) {
    checkOptions(options, ["returnFailures"]);
    const children = new Children(
      this.steps.context,
      this.steps.run.owner,
      name,
      calls,
      options.returnFailures ?? false,
    );
    const work = async (scope: Scope, stored?: StoredStep) => {
      const pause: Pause = { name, kind: "children" };
      const isStillWaiting = this.steps.journal.stillWaiting.has(name);
      if (stored && !isStillWaiting) await this.steps.openCalls.awaitEarlierEvents(scope, pause);
      await this.steps.begin(scope);
      if (isStillWaiting) return (await this.steps.openCalls.awaitOutcome(scope, pause))!;
      const { step, check_in_ms } = await this.steps.stored(scope, () =>
        children.advance(this.steps.journal, stored, () => stepsBeside(scope)),
      );
      if (!isConcluded(step))
        return (await this.steps.openCalls.awaitOutcome(scope, { ...pause, duration_ms: check_in_ms }))!;
      this.steps.journal.backlog.onOutcome(step);
      return step;
    };
    const concluded = await this.steps.openStep("call of children", name, work, {
      check: () => children.checkKeys(this.steps.journal),
    });
    const outcomes = children.outcomes(concluded);
    return this.steps.readOrMisfit(() =>
      children.unwrapResults(outcomes, concluded, this.steps.run.settings.transformers),
    );
  }
}
