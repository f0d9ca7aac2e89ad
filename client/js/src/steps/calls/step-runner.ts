/** Runs the function of a step, once or with attempts of its own, and stores its outcome. */

import { now, sleep } from "../../common/clock";
import { traceLines } from "../../common/error-text";
import { Reject, StepFailed } from "../../common/errors";
import { aboutGenerator, isGeneratorFunction, USE_EMIT } from "../../common/generators";
import { refusalIn } from "../../common/refusal";
import { Scope } from "../../common/scope";
import type { PivotSteps, RetryingOptions, RetryingSteps } from "../../tasks/message";
import { runsGenerator } from "../../tasks/transformer";
import { isCalledByJob } from "../lifecycle/awaiters";
import type { StepCall } from "../lifecycle/step-calls";
import { type Steps, stepsBeside } from "../steps";
import { isConcluded, type Pause, type Step, type StoredStep } from "../storage/journal";
import { checkName } from "../storage/names";
import { hasReturnedUndefined } from "../storage/step-notes";
import { StepOutput } from "../streams/step-output";
import { withTimeout } from "./attempt-timeout";
import { DELAY_MS_MAX, describeFailure, RetryPolicy } from "./retrying";

/** For backoffs of this length in total, a step keeps its slot and counts as running. */
export const SHORT_BACKOFFS_MS = 1_000;

/** A step as it is stored, with the error of the attempt that has just failed. */
type Attempted = Step & { cause?: unknown; delayMs?: number };

interface StepOptions {
  policy?: RetryPolicy;
  /** Whether the job's cleanups are dropped with its result. */
  isPivot?: boolean;
}

export class StepRunner {
  constructor(private readonly steps: Steps) {}

  step(name: string, work: () => unknown, options: StepOptions = {}): Promise<unknown> {
    return this.steps.run.startStepCall((call) => this.performStep(call, name, work, options));
  }

  retrying(options?: RetryingOptions, isPivot = false): RetryingSteps {
    const policy = new RetryPolicy(options);
    const withPivot = (isPivot: boolean): RetryingSteps => ({
      step: (name, work) => this.step(name, work, { policy, isPivot }) as Promise<never>,
      pivot: () => withPivot(true),
    });
    return withPivot(isPivot);
  }

  pivot(): PivotSteps {
    return {
      step: (name, work) => this.step(name, work, { isPivot: true }) as Promise<never>,
      retrying: (options?: RetryingOptions) => this.retrying(options, true) as never,
    };
  }

  private async performStep(call: StepCall, name: string, work: () => unknown, options: StepOptions): Promise<unknown> {
    if (typeof work !== "function") throw new TypeError('step takes a name and a function: step("a", () => charge())');
    checkName(name, "step");
    const { steps } = this;
    const { policy, isPivot } = options;
    if (policy && !steps.hasOutcome("step", steps.nameOf("step", name))) call.isDirect = isCalledByJob();
    const perform = (scope: Scope, stored?: StoredStep) => {
      const start = () => (policy ? this.retry(call, work, options, stored) : this.execute(call, work, options));
      return steps.gate.admit(scope)?.then(start) ?? start();
    };
    // A deploy may have made a stored step a pivot, or added a cleanup before it.
    let leftCleanups: string[] = [];
    const check = () => (leftCleanups = isPivot ? steps.cleanupNames.heldBefore(call.scope!) : []);
    const step: Attempted = await steps.openStep("step", name, perform, { call, check });
    if (leftCleanups.length > 0 && !step.failure?.final && steps.hasOutcome("step", step.name)) {
      await steps.stored(call.scope!, () => steps.journal.dropCleanups(step.name, leftCleanups));
    }
    if (hasReturnedUndefined(step)) return undefined;
    if (!step.failure?.final) return this.steps.readOrMisfit(() => this.steps.unwrap(step.result));
    const failed = new StepFailed(name, step.failure.type, step.failure.error, step.failed_attempts ?? 1);
    throw Object.defineProperty(failed, "cause", { value: step.cause, writable: true, configurable: true });
  }

  /** Runs the step's function once. With a policy, an error of it is stored too. */
  private async execute(call: StepCall, work: () => unknown, options: StepOptions, attempt = 1): Promise<Attempted> {
    const { run, journal, places, cancelledChildren } = this.steps;
    const { policy } = options;
    const scope = call.scope!;
    await this.steps.begin(scope);
    if (isGeneratorFunction(work) && !runsGenerator(run.owner.transformer, work)) {
      journal.releaseName(scope.name);
      throw new Reject(aboutGenerator(`The step "${scope.name}"`, USE_EMIT));
    }
    const timeoutMs = policy?.timeoutMs;
    const startedAt = now();
    const runMs = () => Math.round(Math.min(Math.max(now() - startedAt, 0), DELAY_MS_MAX));
    const inner = policy ? new Scope("attempt", scope.name, scope) : scope;
    const output = new StepOutput(inner);
    run.emitter?.begin(output);
    const watched = places.watch(scope, work);
    let result: unknown;
    try {
      const perform = () =>
        timeoutMs === undefined ? inner.enter(watched.work) : withTimeout(run, inner, timeoutMs, watched.work);
      const { spans } = run.owner;
      result = await (spans ? spans.step(scope.name, perform) : perform());
      output.isOpen = false;
      watched.end("returned");
    } catch (error) {
      output.isOpen = false;
      watched.end("failed");
      const stopping = run.owner.interruption ? undefined : cancelledChildren.stopInside(scope);
      if (stopping) await stopping;
      if (timeoutMs !== undefined) {
        // A wait inside the attempt may be suspending the job, which would then not wake for this failure.
        while (this.steps.openCalls.suspending) await this.steps.openCalls.suspending;
        if (run.suspension) return run.park(scope);
      }
      const refused = refusalIn(error) ?? run.mistake;
      const isPostponed = refused && (await this.steps.misfits.onRefusal(refused));
      if (isPostponed || this.steps.caughtFailures.hasLeftBranchIn(scope)) {
        run.voidOutput(scope);
        return run.park(scope);
      }
      if (policy && !run.owner.interruption && !journal.failure && run.backPressure.countsAsAttempt(error)) {
        return this.steps.stored(scope, () => this.storeFailure(scope, error, policy, attempt, runMs()));
      }
      run.voidOutput(scope);
      run.backPressure.onStepFailed(scope.name, error, policy !== undefined);
      this.steps.pitfalls.onStepError(scope, error);
      await this.steps.caughtFailures.onError(call, error);
      journal.releaseName(scope.name); // it may be tried again in the same run
      throw error;
    }
    if (this.steps.caughtFailures.hasLeftBranchIn(scope)) return run.park(scope);
    const stopping = run.owner.interruption ? undefined : cancelledChildren.stopInside(scope);
    if (stopping) await stopping;
    return this.steps.stored(scope, () => this.storeResult(scope, result, runMs(), options));
  }

  private async storeResult(scope: Scope, result: unknown, runMs: number, { isPivot }: StepOptions): Promise<Step> {
    const { journal, movedCalls } = this.steps;
    try {
      return await journal.store(scope.name, result, runMs, { isPivot, doubt: movedCalls.doubtAbout(scope) });
    } catch (error) {
      // The work of a pivot is done, although its result cannot be stored.
      if (isPivot && error instanceof Reject) await journal.dropCleanups(scope.name);
      throw error;
    }
  }

  private async storeFailure(
    scope: Scope,
    cause: unknown,
    policy: RetryPolicy,
    attempt: number,
    runMs: number,
  ): Promise<Attempted> {
    const { name } = scope;
    const failed = `step "${name}" failed on attempt ${attempt} of ${policy.attempts}`;
    this.steps.log.warn(`${this.steps.run.owner.label}: ${failed}:`, traceLines(cause));
    const delayMs = policy.delayMs(attempt, cause);
    if (delayMs === undefined) this.steps.run.voidOutput(scope);
    const failure = { name, attempt, ...describeFailure(cause), retry_in_ms: delayMs, beside: stepsBeside(scope) };
    return { ...(await this.steps.journal.storeFailure({ ...failure, run_ms: runMs })), cause, delayMs };
  }

  private async retry(
    call: StepCall,
    work: () => unknown,
    options: StepOptions,
    stored?: StoredStep,
  ): Promise<Attempted> {
    const { run } = this.steps;
    const scope = call.scope!;
    const backoff: Pause = { name: scope.name, kind: "retry" };
    const backOffUntil = async (dueAt: number) => {
      const isHeld = await call.checkIfHeld();
      await this.steps.slot.during(scope, this.steps.openCalls.awaitOutcome(scope, backoff, { dueAt, isHeld }));
    };
    if (stored && stored.dueAt > now()) await backOffUntil(stored.dueAt);
    else if (stored) await this.steps.openCalls.awaitEarlierEvents(scope, backoff);
    for (let attempt = (stored?.failed_attempts ?? 0) + 1, totalMs = 0; ; attempt++) {
      scope.startedAt = now();
      const step = await this.execute(call, work, options, attempt);
      if (isConcluded(step)) return step;
      const { delayMs = 0 } = step;
      run.stepsInBackoff++;
      if (scope.hasNestedSteps) {
        // Only a new run can replay the calls inside the step, whose names this one has used.
        await this.steps.openCalls.awaitOutcome(scope, backoff);
        run.requeue();
      } else if ((totalMs += delayMs) > SHORT_BACKOFFS_MS) await backOffUntil(now() + delayMs);
      else await sleep(delayMs, run.owner.message.signal);
      run.stepsInBackoff--;
      if (this.steps.admission.isTooLate(scope.parent!, "step", scope.name)) return run.park(scope);
    }
  }
}
