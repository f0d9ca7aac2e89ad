/**
 * One run of a job's function. A run owns what it starts: whether the function returns, throws or sleeps, the run ends
 * only when its steps have ended. JavaScript has no error that passes `catch`, so code that must not continue is parked
 * on a promise that never settles, and the run releases the locks that this code holds. `step-calls.ts` has the
 * exception.
 */

import { after, clearTimeout, now } from "../../common/clock";
import { errorSummary } from "../../common/error-text";
import { type Reject, SimpulError } from "../../common/errors";
import type { Logger } from "../../common/log";
import { refusalIn } from "../../common/refusal";
import { currentScope, Scope } from "../../common/scope";
import type { WorkerRequests } from "../../queue/worker-requests";
import { UnknownTask } from "../../tasks/failure";
import { awaitJobFunction } from "./awaiters";
import { BusyLocks } from "../waiting/busy-locks";
import { Emitter } from "../streams/emitter";
import { BACK_PRESSURE_DELAY_MS, BackPressure } from "./back-pressure";
import { OpenScopes } from "./open-scopes";
import { RunLocks } from "./run-locks";
import type { RunOwner, RunSettings, SentRecords, Suspension } from "./run-owner";
import { StreamFlusher } from "../streams/stream-flusher";
import { settlementIn } from "./own-settlement";
import type { Pitfalls } from "./pitfalls";
import { type StepCall, StepCalls } from "./step-calls";
import { StepOrder } from "../waiting/step-order";
import { outputOf } from "../streams/step-output";
import { CallErrors } from "./unawaited";

/** A run waits for a step for the visibility timeout, but at least this long. */
export const STEP_WAIT_MS_MIN = 30_000;
export const BRIEF_WAIT_MS = 1_000;
/** How long a step has to react to its aborted signal. */
export const UNWIND_MS = 2_000;
/** Waits for steps end this long before the time limit, but at most a tenth of it, so the job keeps its outcome. */
const TIME_LIMIT_MARGIN_MS = 1_000;

/** What a run needs to know of its stored failures when its function has ended. */
interface StoredFailures {
  readonly hasUnstored: boolean;
  finalDivergence(): Error | undefined;
  replacementFor(error: unknown): Error | undefined;
}

/** What a run needs to know of its lost races when it ends. */
interface LostRaces {
  readonly expectsCalls: boolean;
  checkBranch(phase: Scope): Promise<void>;
  storeSuspicions(): Promise<void>;
}

/** The handler, or the hooks around it, while the run waits for it. */
interface Phase {
  resolve: (result: unknown) => void;
  reject: (error: unknown) => void;
}

export class Run {
  suspension: Suspension | undefined;
  /** This worker cannot run the job. The run ends in this way when its running steps have, whatever the function does. */
  misfit: Suspension | undefined;
  isOver = false;
  isWorkerStopping = false;
  /** How many steps have failed in this run and await their next attempt. */
  stepsInBackoff = 0;
  /** These three are set by its first step. */
  pitfalls: Pitfalls | undefined;
  storedFailures: StoredFailures | undefined;
  lostRaces: LostRaces | undefined;
  /** The first refusal of a call that only other code can correct. It counts even if the function catches it. */
  mistake: Error | undefined;
  /** Only if it has sent something outside of steps. */
  sent: SentRecords | undefined;
  /** Only if the job has emitted, in this run or an earlier one. */
  emitter: Emitter | undefined;
  /** The timeouts of the running attempts that have one, in ms. */
  attemptTimeouts: Map<Scope, number> | undefined;
  readonly order: StepOrder;
  readonly scopes: OpenScopes;
  readonly locks: RunLocks;
  private readonly log: Logger;
  private readonly root = new Scope("phase", "");
  /** That of the handler is the root, unless there are hooks. */
  private handlerScope: Scope | undefined;
  private readonly phases = new Map<Scope, Phase>();
  private flusher: StreamFlusher | undefined;
  private timeLimit: NodeJS.Timeout | undefined;
  /** The time without a slot of the worker, which does not count towards the time limit. */
  private idleMs = 0;
  /** The last refusal, and how many outcomes had returned before it. */
  private lastRefusal: { error: Error; returnedCount: number } | undefined;
  private startedStepCalls: StepCalls | undefined;
  /** What the handler, or the hooks around it, have returned. The time limit does not settle it. */
  private rootWork: Promise<unknown> | undefined;
  /** A step that outlasted the function has a result that cannot be stored. A retry would only repeat its work. */
  private leftoverRejection: Reject | undefined;
  private startedBackPressure: BackPressure | undefined;
  /** Created when the first call fails. */
  private callErrors: CallErrors | undefined;

  constructor(
    readonly owner: RunOwner,
    readonly settings: RunSettings,
    private readonly requests: WorkerRequests,
  ) {
    this.log = requests.log;
    if (settings.hooks.tracing) this.watchOwnCalls();
    this.order = new StepOrder(new BusyLocks(this.root, this.briefWaitMs));
    this.locks = new RunLocks(this);
    this.scopes = new OpenScopes(this, this.root, this.log);
    this.root.onAcquire = (isExclusive) => this.locks.onAcquire(isExclusive);
    this.root.onRefusal = (error, isMistake) => {
      this.lastRefusal = { error, returnedCount: this.order.returnedCount };
      if (isMistake) this.mistake ??= error;
    };
    this.root.onCrash = (error) =>
      this.log.error(`${owner.label} has started code whose unhandled error ends the process: ${errorSummary(error)}`);
  }

  /** For how long it waits for one step. */
  get stepWaitMs(): number {
    return Math.max(this.settings.visibilityMs, STEP_WAIT_MS_MIN);
  }

  /** The bound on a wait for another branch that is usually quick, but may itself wait for long. */
  get briefWaitMs(): number {
    return Math.min(BRIEF_WAIT_MS, this.settings.timeLimitMs / 10);
  }

  /** The bound on a wait for running steps after which the job may still have to do its work. */
  get harmlessWaitMs(): number {
    return Math.min(this.stepWaitMs, (this.timeLimitEndsAt - now()) / 2);
  }

  get unwindMs(): number {
    return UNWIND_MS;
  }

  /** When the waits for steps end at the latest. */
  get waitsEndAt(): number {
    return this.timeLimitEndsAt - this.timeLimitMarginMs;
  }

  /** When the waits for the stream end at the latest. */
  get flushesEndAt(): number {
    return this.waitsEndAt + this.timeLimitMarginMs / 2;
  }

  /** Whether this run has called `onFailure`. */
  get hasCleanup(): boolean {
    return this.pitfalls?.hasCleanup ?? false;
  }

  /** Hooks may still have steps afterwards. */
  get hasHandlerEnded(): boolean {
    return this.handlerScope?.outcome !== undefined;
  }

  /** The scope of the caller. A callback may come from the async context of another job, or of none. */
  get callerScope(): Scope {
    const scope = currentScope();
    if (scope?.open === this.root.open) return scope;
    return this.handlerScope && !this.handlerScope.outcome ? this.handlerScope : this.root;
  }

  /** How much of its time limit it has used. */
  get elapsedMs(): number {
    return now() - this.root.startedAt - this.idleMs;
  }

  get stepCalls(): StepCalls {
    if (!this.startedStepCalls) {
      this.startedStepCalls = new StepCalls();
      if (this.isOver) this.endStepCalls();
    }
    return this.startedStepCalls;
  }

  get backPressure(): BackPressure {
    return (this.startedBackPressure ??= new BackPressure(this));
  }

  /** Records that a worker of 0.19.0 or earlier has begun the job. */
  onOlderJournal(): void {
    this.root.hasOlderCalls = true;
  }

  hasUsedTimeLimit(share: number): boolean {
    return this.elapsedMs > share * this.settings.timeLimitMs;
  }

  /** Extends the time limit by the time that the run has spent without its slot, for a backoff in memory. */
  postponeTimeLimit(idleMs: number): void {
    if (!this.timeLimit || this.isOver || this.owner.interruption) return;
    this.idleMs += idleMs;
    clearTimeout(this.timeLimit);
    this.timeLimit = after(this.timeLimitEndsAt - now(), () => this.exceedTimeLimit());
  }

  /** Settles like the function, or resolves with `suspension` set. */
  async execute(): Promise<unknown> {
    const { handler, hooks, timeLimitMs } = this.settings;
    const { message } = this.owner;
    if (timeLimitMs < Infinity) this.timeLimit = after(timeLimitMs, () => this.exceedTimeLimit());
    const runHandler = (scope: Scope) => {
      this.handlerScope = scope;
      scope.sendMemory = () => this.sendMemory;
      return this.runPhase(scope, () => handler(message));
    };
    // Hooks see the end of the function only after its steps have ended, and may have steps of their own.
    const runHooks = () => hooks.runJob(message, () => runHandler(new Scope("phase", "", this.callerScope)));
    let hasReturned = false;
    let isDone = false;
    try {
      const result = await (hooks.aroundJob.size > 0 ? this.runPhase(this.root, runHooks) : runHandler(this.root));
      if (this.owner.hasNoticedCancel || this.pitfalls?.cancellation) {
        // The function may have skipped work, and an ack would discard its cleanups.
        if (this.hasCleanup || (await this.owner.hasStoredCleanup())) throw this.owner.interruption!;
      }
      isDone = !this.suspension;
      hasReturned = !this.owner.interruption;
      return result;
    } catch (error) {
      throw (this.owner.interruption ? undefined : this.storedFailures?.replacementFor(error)) ?? error;
    } finally {
      if (this.scopes.hasLeftWorkBehind) await this.scopes.outlastLateWork(this.rootWork);
      const isRequeued = !isDone && (!this.suspension || this.suspension.postponeMs !== undefined);
      if (this.sent && isRequeued) await this.sent.storeAfterFailure();
      this.sent = undefined;
      this.rootWork = undefined;
      this.pitfalls = undefined;
      this.storedFailures = undefined;
      this.lostRaces = undefined;
      this.isOver = true;
      this.endStepCalls();
      this.emitter?.onOutcome(isDone);
      this.callErrors?.onRunOver(this.suspension !== undefined);
      this.phases.clear();
      this.leftoverRejection = undefined;
      this.lastRefusal = undefined;
      if (this.scopes.hasAbandonedSteps) this.timeLimit?.unref();
      else clearTimeout(this.timeLimit);
      this.locks.onRunOver(this.root);
      // Unless the run is suspended, a function under a lock that is not blocked continues, and releases it by itself.
      this.locks.release([...this.root.open].filter(({ isBlocked }) => isBlocked || this.suspension));
      if (this.locks.releases.length > 0) await Promise.all(this.locks.releases);
      if (this.emitter) await this.flushStream();
      this.emitter?.sender.close();
      if (hasReturned) this.owner.onReturned();
    }
  }

  /** Like `watch`, for a step or a cleanup. */
  startStepCall(perform: (call: StepCall) => Promise<unknown>): Promise<unknown> {
    const lacksContext = currentScope() === undefined;
    return this.stepCalls.start(perform, (promise, error) => this.onCallError(promise, error, lacksContext));
  }

  /** Settles like a call of the job, such as a wait. Its error does not end the process before the job awaits it. */
  watch<Result>(call: Promise<Result>): Promise<Result> {
    const lacksContext = currentScope() === undefined;
    // Not `call.catch()`: Bun does not report when the promise from that is handled late.
    const settle = async (): Promise<Result> => {
      try {
        return await call;
      } catch (error) {
        this.onCallError(watched, error, lacksContext);
        throw error;
      }
    };
    const watched = settle();
    return watched;
  }

  /** After a cancel it still emits, because a job that ignores the cancel may be done. */
  emit(value: unknown): void {
    if (this.suspension && !this.isOver) return;
    this.openStream().emit(value, outputOf(this.callerScope));
  }

  openStream(): Emitter {
    if (!this.emitter) {
      this.emitter = new Emitter(this.requests, this.owner);
      this.watchOwnCalls();
      if (this.isOver) this.emitter.onOutcome(false);
    }
    return this.emitter;
  }

  /** The step has failed for good. A cancelled job keeps what it has emitted so far. */
  voidOutput(step: Scope): void {
    if (!this.suspension && this.owner.interruption?.code !== "job_cancelled") this.emitter?.void(step.name);
  }

  /** Returns false if items may be missing without a gap. */
  async flushStream(): Promise<boolean> {
    if (!this.emitter) return true;
    this.flusher ??= new StreamFlusher(this);
    return await this.flusher.flush(this.emitter);
  }

  /** Ends the run, and lets the job run again at once. That uses no attempt. */
  requeue(): void {
    this.suspend({ postponeMs: 1 });
  }

  /** Ends the run as if the function had returned. */
  suspend(suspension: Suspension): void {
    if (this.suspension || this.isOver) return;
    this.suspension = { ...suspension, isBackoff: this.stepsInBackoff > 0 };
    const detail = `${this.owner.label} ${suspension.postponeMs ? "is postponed" : "sleeps or waits"}.`;
    this.owner.interrupt(new SimpulError("job_suspended", detail, "Stop its work."));
    if (this.handlerScope) this.phases.get(this.handlerScope)?.resolve(undefined);
  }

  onInterrupted(): void {
    this.scopes.onInterrupted();
    this.emitter?.sender.wake();
  }

  /** The stop timeout requeues the job at once, so a finished step must be stored before it expires. */
  onWorkerStopping(): void {
    this.isWorkerStopping = true;
    this.root.changed.notify();
    this.emitter?.sender.wake();
  }

  onResultRejected(step: Scope, rejection: Reject): void {
    if (step.kind === "step") this.voidOutput(step);
    if (step.phaseOutcome && !this.isOver) this.leftoverRejection ??= rejection;
  }

  /** What code awaits that must not continue. */
  park(scope: Scope): Promise<never> {
    scope.block();
    if (this.isOver) this.locks.release(scope.path);
    this.startedStepCalls?.releaseParked();
    const isHook = !this.handlerScope || !scope.path.includes(this.handlerScope);
    if (this.suspension && isHook) this.phases.get(this.root)?.resolve(undefined);
    else if (this.misfit) this.phases.get(isHook ? this.root : this.handlerScope!)?.resolve(undefined);
    return new Promise(() => {});
  }

  /** Returns whether the job is postponed, because this error of a step shows that Redis or a topic has no room. */
  postponeIfStoreIsFull(error: unknown, { endsFunction = false } = {}): boolean {
    const reason = this.owner.interruption ? undefined : this.backPressure.reasonIn(error, { endsFunction });
    if (reason === undefined) return false;
    const delayS = BACK_PRESSURE_DELAY_MS / 1000;
    this.log.warn(`${this.owner.label} ${reason}. It runs again in ${delayS} s, which uses no attempt.`);
    this.suspend({ postponeMs: BACK_PRESSURE_DELAY_MS });
    return true;
  }

  private onCallError(promise: Promise<unknown>, error: unknown, lacksContext: boolean): void {
    this.callErrors ??= new CallErrors(this.root, this.owner, this.log);
    this.callErrors.add(promise, error, lacksContext);
    if (this.isOver) this.callErrors.onRunOver(false);
  }

  private endStepCalls(): void {
    const { interruption, label } = this.owner;
    const isWorkerLeaving = this.isWorkerStopping && !this.settings.budget;
    const makeError = () => {
      const action = "Let this error pass: it is no failure of the step.";
      return interruption ?? new SimpulError("job_suspended", `${label} has ended this run before its step.`, action);
    };
    this.startedStepCalls?.onRunOver({ makeError, isSuspended: this.suspension !== undefined, isWorkerLeaving });
  }

  private watchOwnCalls(): void {
    this.root.beforeCall = (path, request) => this.beforeOwnCall(path, request);
  }

  /** If the function ends its own delivery, that is the span's outcome, and the stream's last items must go first. */
  private beforeOwnCall(path: string, request: object): Promise<unknown> | undefined {
    const { op, error, reason, count_attempt } = settlementIn(path, request, this.owner.message.receipt) ?? {};
    if (op === "queue.nack") this.owner.spans?.onNack("nack", error, count_attempt !== false);
    if (op === "queue.bury") this.owner.spans?.onNack("bury", reason, true);
    if (!op || !this.emitter) return undefined;
    this.emitter.sender.setComplete(op === "queue.ack");
    return this.flushStream();
  }

  private get sendMemory(): SentRecords | undefined {
    if (this.isOver || this.hasHandlerEnded || this.suspension) return undefined;
    return (this.sent ??= this.owner.rememberSends());
  }

  private get timeLimitEndsAt(): number {
    return this.root.startedAt + this.idleMs + this.settings.timeLimitMs;
  }

  private get timeLimitMarginMs(): number {
    return Math.min(TIME_LIMIT_MARGIN_MS, this.settings.timeLimitMs / 10);
  }

  private async runPhase(scope: Scope, work: () => unknown): Promise<unknown> {
    try {
      const result = await new Promise((resolve, reject) => {
        this.phases.set(scope, { resolve, reject });
        const working = awaitJobFunction(() => scope.enter(work), resolve, reject);
        if (scope === this.root) this.rootWork = working;
      });
      scope.outcome = "returned";
      const mayHaveLeftBranch = scope === this.handlerScope && !this.misfit && this.lostRaces?.expectsCalls;
      if (mayHaveLeftBranch) await this.lostRaces!.checkBranch(scope);
      if (scope.open.size > 0) await this.scopes.finishSteps(scope);
      if (this.mistake) await this.owner.onRefusal(this.mistake);
      const divergence = this.divergence;
      if (divergence) throw divergence;
      const hasJobReturned = scope === this.root && !this.suspension && !this.misfit;
      if (hasJobReturned && this.callErrors) await this.callErrors.throwIfUnhandled();
      return result;
    } catch (error) {
      scope.outcome = "failed";
      if (scope.open.size > 0) await this.scopes.finishSteps(scope);
      if (error instanceof UnknownTask && scope === this.handlerScope) await this.owner.onUnknownTask(error);
      const refusal = refusalIn(error) ?? this.mistake ?? this.unansweredRefusal;
      if (refusal) await this.owner.onRefusal(refusal);
      const divergence = this.divergence;
      if (this.misfit) return;
      if (divergence) throw divergence;
      if (this.leftoverRejection) throw this.leftoverRejection;
      // Every replay would throw a stored failure again.
      const endsFunction = !this.storedFailures?.replacementFor(error);
      if (!this.postponeIfStoreIsFull(error, { endsFunction })) throw error;
    } finally {
      if (this.misfit) this.suspend(this.misfit);
    }
  }

  /** A handler may have replaced this refusal with an error of its own, because no outcome has followed it. */
  private get unansweredRefusal(): Error | undefined {
    const { lastRefusal, order } = this;
    return lastRefusal?.returnedCount === order.returnedCount ? lastRefusal.error : undefined;
  }

  /** Only a function that has ended by itself can have missed the branch of an earlier run. */
  private get divergence(): Error | undefined {
    return this.owner.interruption || this.misfit ? undefined : this.storedFailures?.finalDivergence();
  }

  private exceedTimeLimit(): void {
    const detail = `The function ran for more than ${this.settings.timeLimitMs} ms.`;
    const error = new SimpulError("time_limit_exceeded", detail, "");
    this.scopes.onTimeLimit();
    this.phases.get(this.root)?.reject(error);
    this.owner.interrupt(error);
  }
}
