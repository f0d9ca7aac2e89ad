/** Runs the function of a step, once or with attempts of its own, and stores its outcome. */

import { now, sleep } from "../../common/clock";
import { traceLines } from "../../common/error-text";
import { Reject, StepFailed } from "../../common/errors";
import { aboutGenerator, isGeneratorFunction, USE_EMIT } from "../../common/generators";
import { refusalIn } from "../../common/refusal";
import { Scope } from "../../common/scope";
import type { RetryingOptions, RetryingSteps } from "../../tasks/message";
import { runsGenerator } from "../../tasks/transformer";
import { isCalledByJob } from "../lifecycle/awaiters";
import type { StepCall } from "../lifecycle/step-calls";
import { type Steps, stepsBeside } from "../steps";
import { isConcluded, type Pause, type Step, type StoredStep } from "../storage/journal";
import { hasReturnedUndefined } from "../storage/step-notes";
import { StepOutput } from "../streams/step-output";
import { withTimeout } from "./attempt-timeout";
import { countsAsAttempt, DELAY_MS_MAX, describeFailure, RetryPolicy } from "./retrying";

/** A step keeps its worker for backoffs of this length in total. For longer ones, the job is suspended. */
export const SHORT_BACKOFFS_MS = 1_000;

/** A step as it is stored, with the error of the attempt that has just failed. */
type Attempted = Step & { cause?: unknown; delayMs?: number };

export class StepRunner {
  constructor(private readonly steps: Steps) {}

  step(name: string, work: () => unknown, policy?: RetryPolicy): Promise<unknown> {
    return this.steps.run.startStepCall((call) => this.performStep(call, name, work, policy));
  }

  retrying(options?: RetryingOptions): RetryingSteps {
    const policy = new RetryPolicy(options);
    return { step: (name, work) => this.step(name, work, policy) as Promise<never> };
  }

  private async performStep(call: StepCall, name: string, work: () => unknown, policy?: RetryPolicy): Promise<unknown> {
    if (typeof work !== "function") throw new TypeError('step takes a name and a function: step("a", () => charge())');
    if (policy && !this.steps.hasOutcome("step", String(name))) call.isDirect = isCalledByJob();
    const perform = (scope: Scope, stored?: StoredStep) => {
      const start = () => (policy ? this.retry(call, work, policy, stored) : this.execute(call, work));
      return this.steps.gate.admit(scope)?.then(start) ?? start();
    };
    const step: Attempted = await this.steps.openStep("step", name, perform, { call });
    if (hasReturnedUndefined(step)) return undefined;
    if (!step.failure?.final) return this.steps.readOrMisfit(() => this.steps.unwrap(step.result));
    const failed = new StepFailed(name, step.failure.type, step.failure.error, step.failed_attempts ?? 1);
    throw Object.defineProperty(failed, "cause", { value: step.cause, writable: true, configurable: true });
  }

  /** Runs the step's function once. With a policy, an error of it is stored too. */
  private async execute(call: StepCall, work: () => unknown, policy?: RetryPolicy, attempt = 1): Promise<Attempted> {
    const { run, journal } = this.steps;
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
    let result: unknown;
    try {
      const perform = () => (timeoutMs === undefined ? inner.enter(work) : withTimeout(run, inner, timeoutMs, work));
      const { spans } = run.owner;
      result = await (spans ? spans.step(scope.name, perform) : perform());
      output.isOpen = false;
    } catch (error) {
      output.isOpen = false;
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
      if (policy && !run.owner.interruption && !journal.failure && countsAsAttempt(error)) {
        return this.steps.stored(scope, () => this.storeFailure(scope, error, policy, attempt, runMs()));
      }
      run.voidOutput(scope);
      run.onStepFailed(scope.name, error);
      this.steps.pitfalls.onStepError(scope, error);
      await this.steps.caughtFailures.onError(call, error);
      journal.releaseName(scope.name); // it may be tried again in the same run
      throw error;
    }
    if (this.steps.caughtFailures.hasLeftBranchIn(scope)) return run.park(scope);
    return this.steps.stored(scope, () => journal.store(scope.name, result, runMs()));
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
    policy: RetryPolicy,
    stored?: StoredStep,
  ): Promise<Attempted> {
    const { run } = this.steps;
    const scope = call.scope!;
    const backoff: Pause = { name: scope.name, kind: "retry" };
    const backOffUntil = async (dueAt: number) =>
      this.steps.openCalls.awaitOutcome(scope, backoff, dueAt, await call.checkIfHeld());
    if (stored && stored.dueAt > now()) await backOffUntil(stored.dueAt);
    else if (stored) await this.steps.openCalls.awaitEarlierEvents(scope, backoff);
    for (let attempt = (stored?.failed_attempts ?? 0) + 1, totalMs = 0; ; attempt++) {
      scope.startedAt = now();
      const step = await this.execute(call, work, policy, attempt);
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
