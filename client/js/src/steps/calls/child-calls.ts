/** Takes a call of `child` or `children` to its outcomes, or cancels it when its signal is aborted. */

import { allowManyListeners } from "../../common/listeners";
import { checkOptions } from "../../common/options";
import type { Scope } from "../../common/scope";
import type { ChildOptions } from "../../tasks/message";
import type { TaskCall } from "../../tasks/task-call";
import { type Steps, stepsBeside } from "../steps";
import { isConcluded, type Pause, type Step, type StoredStep } from "../storage/journal";
import { checkName } from "../storage/names";
import { Children } from "./children";

const KIND = "call of children";

/** Ends the wait of a call whose signal is aborted. */
class Aborted extends Error {}

export class ChildCalls {
  /** The open entries that this run has stored or checked, by name. */
  private readonly entries = new Map<string, Step>();

  constructor(private readonly steps: Steps) {}

  async child<Result>(name: string, call: TaskCall<Result>, options: ChildOptions = {}): Promise<Result> {
    checkOptions(options, ["signal"]);
    return (await this.children(name, [call], options))[0] as Result;
  }

  async children(name: string, calls: readonly TaskCall[], options: ChildOptions & { returnFailures?: boolean } = {}) {
    checkOptions(options, ["returnFailures", "signal"]);
    const { steps } = this;
    const { signal, returnFailures = false } = options;
    const children = new Children(steps.context, steps.run.owner, name, calls, returnFailures);
    checkName(name, "step");
    signal?.throwIfAborted();
    const key = steps.nameOf(KIND, name);
    const caller = steps.run.callerScope;
    let storedName = key;
    const check = (scope: Scope) => {
      storedName = scope.name;
      children.checkKeys(steps.journal, scope.name);
    };
    const work = (scope: Scope, stored?: StoredStep) => this.awaitChildren(scope, children, stored, signal);
    const open = () => steps.openStep(KIND, name, work, { check, signal });
    const resumed = steps.cancelledChildren.resume(key)?.outcome.finally(caller.block());
    const outcome = resumed ? resumed.then((step) => step ?? open()) : open();
    const onAbort = () => {
      steps.openCalls.mayHaveRaced = true;
      steps.cancelledChildren.add(key, {
        caller,
        outcome: outcome.catch(() => undefined), // after any error, `stop` finds out whether there are children
        stop: (scope) => this.stop(scope, storedName, children),
      });
      caller.changed.notify();
    };
    const concluded = await (signal ? this.unlessAborted(outcome, signal, onAbort) : outcome);
    const outcomes = children.outcomes(concluded);
    return steps.readOrMisfit(() => children.unwrapResults(outcomes, concluded, steps.run.settings.transformers));
  }

  /** The signal may be that of the job, which a suspension aborts. The call then stays pending, like any other. */
  private unlessAborted(outcome: Promise<Step>, signal: AbortSignal, onAbort: () => void): Promise<Step> {
    return new Promise((resolve, reject) => {
      const abort = () => {
        if (this.steps.run.suspension) return;
        onAbort();
        reject(signal.reason as Error);
      };
      allowManyListeners(signal);
      signal.addEventListener("abort", abort, { once: true });
      const removeListener = () => signal.removeEventListener("abort", abort);
      outcome.finally(removeListener).then(resolve, (error: Error) => error instanceof Aborted || reject(error));
    });
  }

  private async awaitChildren(scope: Scope, children: Children, stored?: Step, signal?: AbortSignal): Promise<Step> {
    const { journal, openCalls } = this.steps;
    const pause: Pause = { name: scope.name, kind: "children" };
    const isStillWaiting = journal.stillWaiting.has(scope.name);
    if (stored && !isStillWaiting) await openCalls.awaitEarlierEvents(scope, pause);
    await this.steps.begin(scope);
    if (!isStillWaiting && !signal?.aborted) {
      const known = this.entries.get(scope.name) ?? stored;
      const advance = () => children.advance(journal, scope.name, known, () => stepsBeside(scope));
      const { step, check_in_ms } = await this.steps.stored(scope, advance);
      if (isConcluded(step)) return this.onConcluded(step);
      this.entries.set(scope.name, step);
      pause.duration_ms = check_in_ms;
    }
    const step = await openCalls.awaitOutcome(scope, pause, { signal });
    if (step) return step;
    journal.releaseName(scope.name); // the job may call it again
    throw new Aborted();
  }

  /** Returns when the children and their cleanups have ended. Undefined if none was enqueued. */
  private async stop(scope: Scope, name: string, children: Children): Promise<Step | undefined> {
    const { journal, openCalls } = this.steps;
    const known = this.entries.get(name) ?? journal.earlierStep(name);
    if (!known?.children) return undefined;
    await this.steps.begin(scope);
    const { step, check_in_ms } = await this.steps.stored(scope, () => children.cancel(journal, known));
    if (isConcluded(step)) return this.onConcluded(step);
    return await openCalls.awaitOutcome(scope, { name, kind: "children", duration_ms: check_in_ms });
  }

  private onConcluded(step: Step): Step {
    this.steps.journal.backlog.onOutcome(step);
    return step;
  }
}
