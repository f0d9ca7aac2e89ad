/**
 * One run of a job's function. A run owns what it starts: whether the function returns, throws or sleeps, the run ends
 * only when its steps have ended. JavaScript has no error that passes `catch`, so code that must not continue is parked
 * on a promise that never settles, and the run releases the locks that this code holds. `step-calls.ts` has the
 * exception.
 */

import { after, clearTimeout, nextIteration, now, waitAtMost } from "../../common/clock";
import { causesOf, errorSummary } from "../../common/error-text";
import { isStoreFull, Reject, Retry, SimpulError } from "../../common/errors";
import type { Logger } from "../../common/log";
import { refusalIn } from "../../common/refusal";
import { currentScope, Scope } from "../../common/scope";
import type { WorkerRequests } from "../../queue/worker-requests";
import { UnknownTask } from "../../tasks/failure";
import type { Hooks } from "../../tasks/hooks";
import type { Handler, Message } from "../../tasks/message";
import type { Transformer } from "../../tasks/transformer";
import { awaitJobFunction } from "./awaiters";
import { BusyLocks } from "../waiting/busy-locks";
import { Emitter } from "../streams/emitter";
import type { JobSpans } from "./job-spans";
import { settlementIn } from "./own-settlement";
import type { Pitfalls } from "./pitfalls";
import { type StepCall, StepCalls } from "./step-calls";
import { StepOrder } from "../waiting/step-order";
import { outputOf } from "../streams/step-output";
import { CallErrors } from "./unawaited";

/** A run waits for a step for the visibility timeout, but at least this long. */
export const STEP_WAIT_MS_MIN = 30_000;
export const BRIEF_WAIT_MS = 1_000;
/** How long a run waits for the unsent items of its stream, before it continues with a gap. */
export const FLUSH_WAIT_MS = 5_000;
/** How long a step has to react to its aborted signal. */
export const UNWIND_MS = 2_000;
/** Waits for steps end this long before the time limit, but at most a tenth of it, so the job keeps its outcome. */
const TIME_LIMIT_MARGIN_MS = 1_000;
/** The delay of a job whose step could not write, because Redis is nearly full. */
const STORE_FULL_DELAY_MS = 10_000;
/** The interruptions after which the worker still has the delivery. */
const KEEP_DELIVERY = ["job_cancelled", "time_limit_exceeded"];

export interface RunSettings {
  handler: Handler;
  hooks: Hooks;
  /** By topic. */
  transformers: ReadonlyMap<string, Transformer>;
  visibilityMs: number;
  timeLimitMs: number;
  /** Set by `runWorkers`, when jobs may already be running. */
  budget?: { readonly hasEnded: boolean };
}

/** What a run needs of its delivery. */
export interface RunOwner {
  readonly message: Message;
  readonly label: string;
  readonly subscription: string | undefined;
  /** Only with tracing. */
  readonly spans: JobSpans | undefined;
  /** Only for a job that was enqueued with one. */
  readonly transformer: Transformer | undefined;
  readonly interruption: SimpulError | undefined;
  /** Whether the function has learned of a cancel from its signal or from `progress`. */
  readonly hasNoticedCancel: boolean;
  /** Asks the cluster, because an earlier run may have stored one. */
  hasStoredCleanup(): Promise<boolean>;
  /** Sets `misfit` of the run if the job must wait for a worker that has its task. */
  onUnknownTask(error: Error): Promise<void>;
  /** Sets `misfit` of the run if this error of `refusalIn` would undo work. */
  onRefusal(error: Error): Promise<unknown> | undefined;
  /** Rejects if a replay would repeat this `Job.send`, which is outside of steps. */
  checkSend(name: string): Promise<void> | undefined;
  /** Warns of what the job has left unread. */
  onReturned(): Promise<void> | undefined;
  /** Whether the journal has said that the job, or one of its ancestors, holds a cleanup. */
  isInSaga: boolean;
  /** Whether a cleanup may wait for the job's end. For a child without steps, this asks the cluster. */
  mayPrecedeCleanup(): Promise<boolean>;
  interrupt(reason: SimpulError): void;
  /** Stores the last progress, within a bounded time. Undefined if there is none to wait for. */
  flushProgress(): Promise<void> | undefined;
}

/** The run has stopped without an outcome. With `postponeMs`, the worker has yet to end the delivery. */
export interface Suspension {
  postponeMs?: number;
  /** Becomes the job's last error, and the run counts as failed. */
  error?: Error;
  /** Whether a step has failed in this run and awaits its next attempt. The run then counts as failed, too. */
  isBackoff?: boolean;
}

/** What a run needs to know of its stored failures when its function has ended. */
interface StoredFailures {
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
  /** Whether it has stopped waiting for a step that may still be running. */
  hasAbandonedSteps = false;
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
  /** The name of a numbered signal that it has sent outside of steps. */
  unstoredSend: string | undefined;
  /** Only if the job has emitted, in this run or an earlier one. */
  emitter: Emitter | undefined;
  /** The timeouts of the running attempts that have one, in ms. */
  attemptTimeouts: Map<Scope, number> | undefined;
  readonly order: StepOrder;
  private readonly log: Logger;
  private readonly root = new Scope("phase", "");
  /** That of the handler is the root, unless there are hooks. */
  private handlerScope: Scope | undefined;
  private readonly phases = new Map<Scope, Phase>();
  private readonly lockReleases: Promise<void>[] = [];
  private interruptedAt = Infinity;
  /** The total duration of the flushes that have outlasted the brief wait. */
  private longFlushesMs = 0;
  /** Since when the run has waited for code that a cancel or the time limit has made it leave behind. */
  private leftBehindAt: number | undefined;
  /** When an attempt of a step has last timed out. */
  private attemptTimedOutAt: number | undefined;
  /** The last refusal, and how many outcomes had returned before it. */
  private lastRefusal: { error: Error; returnedCount: number } | undefined;
  private startedStepCalls: StepCalls | undefined;
  /** What the handler, or the hooks around it, have returned. The time limit does not settle it. */
  private rootWork: Promise<unknown> | undefined;
  /** A step that outlasted the function has a result that cannot be stored. A retry would only repeat its work. */
  private leftoverRejection: Reject | undefined;
  /** The errors that have escaped from steps because Redis is nearly full, with the names of those steps. */
  private storeFullErrors: WeakMap<object, string> | undefined;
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
    this.root.onRefusal = (error, isMistake) => {
      this.lastRefusal = { error, returnedCount: this.order.returnedCount };
      if (isMistake) this.mistake ??= error;
    };
    this.root.beforeSend = (name) => (this.isOver || this.hasHandlerEnded ? undefined : owner.checkSend(name));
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
    return Math.min(this.stepWaitMs, (this.root.startedAt + this.settings.timeLimitMs - now()) / 2);
  }

  /** Hooks may still have steps afterwards. */
  get hasHandlerEnded(): boolean {
    return this.handlerScope?.outcome !== undefined;
  }

  /** The name of a lock that a branch still acquires, and that no other branch holds. */
  get unacquiredLock(): string | undefined {
    const locks = [...this.root.open].filter(isLock);
    const held = new Set(locks.filter(({ release }) => release).flatMap(({ lockNames }) => lockNames));
    return locks.find((lock) => isRunning(lock) && !lock.lockNames.some((name) => held.has(name)))?.name;
  }

  /** The scope of the caller. A callback may come from the async context of another job, or of none. */
  get callerScope(): Scope {
    const scope = currentScope();
    if (scope?.open === this.root.open) return scope;
    return this.handlerScope && !this.handlerScope.outcome ? this.handlerScope : this.root;
  }

  /** The name of a step that is still running, although the run no longer waits for it. */
  get abandonedStep(): string | undefined {
    return [...this.root.open].find(({ kind, isAbandoned }) => kind === "step" && isAbandoned)?.name;
  }

  get elapsedMs(): number {
    return now() - this.root.startedAt;
  }

  get stepCalls(): StepCalls {
    if (!this.startedStepCalls) {
      this.startedStepCalls = new StepCalls();
      if (this.isOver) this.endStepCalls();
    }
    return this.startedStepCalls;
  }

  hasUsedTimeLimit(share: number): boolean {
    return this.elapsedMs > share * this.settings.timeLimitMs;
  }

  /** Settles like the function, or resolves with `suspension` set. */
  async execute(): Promise<unknown> {
    const { handler, hooks, timeLimitMs } = this.settings;
    const { message } = this.owner;
    const timeLimit = timeLimitMs < Infinity ? after(timeLimitMs, () => this.exceedTimeLimit()) : undefined;
    const runHandler = (scope: Scope) => this.runPhase((this.handlerScope = scope), () => handler(message));
    // Hooks see the end of the function only after its steps have ended, and may have steps of their own.
    const runHooks = () => hooks.runJob(message, () => runHandler(new Scope("phase", "", this.callerScope)));
    let hasReturned = false;
    let isDone = false;
    try {
      const result = await (hooks.aroundJob.size > 0 ? this.runPhase(this.root, runHooks) : runHandler(this.root));
      if (this.owner.hasNoticedCancel || this.pitfalls?.cancellation) {
        // The function may have skipped work, and an ack would discard its cleanups.
        if (this.pitfalls?.hasCleanup || (await this.owner.hasStoredCleanup())) throw this.owner.interruption!;
      }
      isDone = !this.suspension;
      hasReturned = !this.owner.interruption;
      return result;
    } catch (error) {
      throw (this.owner.interruption ? undefined : this.storedFailures?.replacementFor(error)) ?? error;
    } finally {
      if (this.attemptTimedOutAt !== undefined) this.leftBehindAt ??= now();
      if (this.leftBehindAt !== undefined) await this.outlastWorkOfSaga(this.leftBehindAt);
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
      if (this.hasAbandonedSteps) timeLimit?.unref();
      else clearTimeout(timeLimit);
      // Unless the run is suspended, a function under a lock that is not blocked continues, and releases it by itself.
      this.releaseLocks([...this.root.open].filter(({ isBlocked }) => isBlocked || this.suspension));
      if (this.lockReleases.length > 0) await Promise.all(this.lockReleases);
      if (this.emitter) await this.flushStream();
      this.emitter?.sender.close();
      const checking = hasReturned && this.owner.onReturned();
      if (checking) await checking;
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

  /**
   * Returns false if items may be missing without a gap. The wait ends before the time limit. Each flush gets the brief
   * wait, and the longer ones share a tenth of that limit, so that they do not add up to it in a job with many steps.
   */
  async flushStream(): Promise<boolean> {
    if (!this.emitter) return true;
    const leftMs = this.root.startedAt + this.settings.timeLimitMs - this.timeLimitMarginMs / 2 - now();
    const briefMs = this.briefWaitMs;
    const budgetMs = this.settings.timeLimitMs / 10 - this.longFlushesMs;
    const waitMs = Math.max(briefMs, Math.min(FLUSH_WAIT_MS, budgetMs));
    const isHurried = () => this.isFlushHurried;
    const beganAt = now();
    const isFlushed = await this.emitter.sender.flush({ timeoutMs: Math.min(waitMs, leftMs), briefMs, isHurried });
    const waitedMs = now() - beganAt;
    if (waitedMs > briefMs) this.longFlushesMs += waitedMs;
    // Past the time limit a flush does not wait at all, so its failure says nothing about the nodes.
    const isPastTimeLimit = this.owner.interruption?.code === "time_limit_exceeded";
    if (this.emitter.sender.isStalled && !isPastTimeLimit) this.emitter.warnOfStall(waitedMs);
    return isFlushed && !this.emitter.hasLateValues;
  }

  /**
   * Whether a flush gets only the brief wait. An attempt waits until its nested steps are stored, and so for the
   * flushes before that. Long flushes may take only a tenth of its timeout.
   */
  private get isFlushHurried(): boolean {
    if (this.isWorkerStopping || this.owner.interruption) return true;
    for (const [attempt, timeoutMs] of this.attemptTimeouts ?? []) {
      if (attempt.hasNestedSteps && this.longFlushesMs + FLUSH_WAIT_MS > timeoutMs / 10) return true;
    }
    return false;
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
    this.interruptedAt = Math.min(this.interruptedAt, now());
    this.root.changed.notify();
    this.emitter?.sender.wake();
  }

  /** The stop timeout requeues the job at once, so a finished step must be stored before it expires. */
  onWorkerStopping(): void {
    this.isWorkerStopping = true;
    this.root.changed.notify();
    this.emitter?.sender.wake();
  }

  onStepFailed(name: string, error: unknown): void {
    for (const cause of causesOf(error).filter(isStoreFull)) (this.storeFullErrors ??= new WeakMap()).set(cause, name);
  }

  /** Only the end or the suspension of a saga waits for such an attempt. */
  onAttemptTimedOut(attempt: Scope, error: Error): void {
    attempt.timeoutError = error;
    attempt.isAbandoned = true;
    attempt.open.add(attempt);
    this.attemptTimedOutAt = now();
    for (const scope of [...attempt.open]) if (scope.path.includes(attempt)) scope.abortWork?.(error);
    this.root.changed.notify();
  }

  onResultRejected(step: Scope, rejection: Reject): void {
    if (step.kind === "step") this.voidOutput(step);
    if (step.phaseOutcome && !this.isOver) this.leftoverRejection ??= rejection;
  }

  /** What code awaits that must not continue. */
  park(scope: Scope): Promise<never> {
    scope.block();
    if (this.isOver) this.releaseLocks(scope.path);
    this.startedStepCalls?.releaseParked();
    const isHook = !this.handlerScope || !scope.path.includes(this.handlerScope);
    if (this.suspension && isHook) this.phases.get(this.root)?.resolve(undefined);
    else if (this.misfit) this.phases.get(isHook ? this.root : this.handlerScope!)?.resolve(undefined);
    return new Promise(() => {});
  }

  /**
   * Resolves when `isReady` and nothing else in the run can make progress, so that it may be suspended. Returns false
   * as soon as the caller's function has ended, the run is interrupted, `dueAt` has come, or `isOver`.
   */
  async waitUntilIdle(caller: Scope, isReady: () => boolean, isOver: () => boolean, dueAt: number): Promise<boolean> {
    const isNeedless = () => Boolean(caller.phaseOutcome ?? this.owner.interruption) || now() >= dueAt || isOver();
    while (!isReady() && !isNeedless()) await this.untilChanged(dueAt);
    let returnedCount = -1;
    let endsAt = 0;
    for (;;) {
      await this.waitForScopes(() => (isNeedless() ? [] : [...this.runningSteps(), ...this.runningLocks()]), dueAt);
      if (this.attemptTimedOutAt !== undefined && (await this.awaitLateAttemptOfSaga(isNeedless, dueAt))) continue;
      // Beside a blocked lock, the acquisitions of free ones share a brief wait after each outcome.
      if (returnedCount !== this.order.returnedCount) endsAt = now() + this.briefWaitMs;
      returnedCount = this.order.returnedCount;
      const isTryingLock = [...this.root.open].some(({ mayBeFree }) => mayBeFree);
      if (isNeedless() || !isTryingLock || now() >= endsAt) return !isNeedless();
      await this.untilChanged(Math.min(endsAt, dueAt));
    }
  }

  /** Waits for stored outcomes to return, and until `endsAt` for running steps and locks. It abandons none. */
  async whileBusy(endsAt: number, isNeedless: () => boolean): Promise<void> {
    for (;;) {
      await this.order.untilEmpty();
      await nextIteration(); // the code after a step may start the next one
      if (this.order.untilEmpty()) continue;
      if (now() >= endsAt || isNeedless() || this.runningSteps().length + this.runningLocks().length === 0) return;
      await this.untilChanged(endsAt);
    }
  }

  /** Includes the sleeps and waits whose request is in flight. */
  runningSteps(): Scope[] {
    return [...this.root.open].filter((scope) => !isLock(scope) && isRunning(scope));
  }

  /** Returns whether the job is postponed, because this error has escaped from a step when Redis was nearly full. */
  postponeIfStoreIsFull(error: unknown): boolean {
    if (!this.storeFullErrors || this.owner.interruption) return false;
    if (error instanceof Reject || error instanceof Retry) return false; // the program has decided
    const step = causesOf(error)
      .map((cause) => this.storeFullErrors!.get(cause as object))
      .find((name) => name !== undefined);
    if (step === undefined) return false;
    this.log.warn(
      `${this.owner.label} could not write in step "${step}", because Redis is nearly full. ` +
        `The step runs again in ${STORE_FULL_DELAY_MS / 1000} s, which uses no attempt.`,
    );
    this.suspend({ postponeMs: STORE_FULL_DELAY_MS });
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

  private get timeLimitMarginMs(): number {
    return Math.min(TIME_LIMIT_MARGIN_MS, this.settings.timeLimitMs / 10);
  }

  private get waitsEndAt(): number {
    return this.root.startedAt + this.settings.timeLimitMs - this.timeLimitMarginMs;
  }

  private untilChanged(endsAt: number): Promise<void> {
    const changed = this.root.changed.wait();
    return endsAt < Infinity ? waitAtMost(endsAt - now(), changed) : changed;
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
      if (scope.open.size > 0) await this.finishSteps(scope);
      if (this.mistake) await this.owner.onRefusal(this.mistake);
      const divergence = this.divergence;
      if (divergence) throw divergence;
      const hasJobReturned = scope === this.root && !this.suspension && !this.misfit;
      if (hasJobReturned && this.callErrors) await this.callErrors.throwIfUnhandled();
      return result;
    } catch (error) {
      scope.outcome = "failed";
      if (scope.open.size > 0) await this.finishSteps(scope);
      if (error instanceof UnknownTask && scope === this.handlerScope) await this.owner.onUnknownTask(error);
      const refusal = refusalIn(error) ?? this.mistake ?? this.unansweredRefusal;
      if (refusal) await this.owner.onRefusal(refusal);
      const divergence = this.divergence;
      if (this.misfit) return;
      if (divergence) throw divergence;
      if (this.leftoverRejection) throw this.leftoverRejection;
      if (!this.postponeIfStoreIsFull(error)) throw error;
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

  private async finishSteps(phase: Scope): Promise<void> {
    const isInPhase = (scope: Scope) => scope.path.includes(phase);
    const running = () => this.runningSteps().filter(isInPhase);
    const locksAround = (steps: Scope[]) => steps.flatMap(({ path }) => path.filter(isLock)).filter(isInPhase);
    const locks = locksAround(running());
    phase.changed.notify();
    await this.waitForScopes(() => {
      // A running step may be waiting for the lock of a parked branch.
      const steps = running();
      const inUse = new Set(locksAround(steps));
      const parked = [...phase.open].filter((scope) => isLock(scope) && scope.isBlocked && isInPhase(scope));
      this.releaseLocks(parked.filter((lock) => !inUse.has(lock)));
      return steps;
    });
    // The next run may need the locks around those steps.
    const areReleased = () => locks.every((lock) => lock.isBlocked || lock.isClosed);
    if (!areReleased() && !this.hasAbandonedSteps) await waitAtMost(UNWIND_MS, phase.changed.until(areReleased));
  }

  /** Code may ignore its signal. In a saga the worker keeps the delivery meanwhile, because its end starts cleanups. */
  private async outlastWorkOfSaga(since: number): Promise<void> {
    const { owner, root } = this;
    let isInFunction = this.rootWork !== undefined;
    void this.rootWork?.then(() => {
      isInFunction = false;
      root.changed.notify();
    });
    const isPostponed = Boolean(this.suspension?.postponeMs);
    const hasDelivery = () => !owner.interruption || isPostponed || KEEP_DELIVERY.includes(owner.interruption.code);
    const hasSteps = () => [...root.open].some((scope) => isStepOrAttempt(scope) && !scope.isBlocked);
    const isOver = () => !hasDelivery() || !(hasSteps() || (isInFunction && !isPostponed && !root.isBlocked));
    if (isOver() || !(await this.mayPrecedeCleanup())) return;
    await waitAtMost(Math.max(since + this.stepWaitMs - now(), 0), root.changed.until(isOver));
    if (!isOver()) this.warnOfLateWork();
  }

  /**
   * A suspended job has no worker that could hold back its cleanups. So a saga stays with its worker while an attempt
   * that has timed out still runs, for up to the grace period. Returns false if there was nothing to wait for.
   */
  private async awaitLateAttemptOfSaga(isNeedless: () => boolean, dueAt: number): Promise<boolean> {
    const isOver = () => isNeedless() || ![...this.root.open].some((scope) => isAttempt(scope) && !scope.isBlocked);
    if (isOver() || !(await this.mayPrecedeCleanup())) return false;
    const endsAt = () => Math.min((this.attemptTimedOutAt ?? 0) + this.stepWaitMs, this.waitsEndAt);
    while (!isOver() && now() < endsAt()) await this.untilChanged(Math.min(endsAt(), dueAt));
    if (!isOver() && this.attemptTimedOutAt !== undefined) {
      this.attemptTimedOutAt = undefined;
      this.warnOfLateWork();
    }
    return true;
  }

  private async mayPrecedeCleanup(): Promise<boolean> {
    return Boolean(this.pitfalls?.hasCleanup) || (await this.owner.mayPrecedeCleanup());
  }

  private warnOfLateWork(): void {
    this.log.warn(
      `${this.owner.label} has waited ${Math.round(this.stepWaitMs / 1000)} s for code that is still running, and ends ` +
        "without it. That code may have its effect after a cleanup. Pass the job's signal to its calls.",
    );
  }

  /** A `withLock` may be about to start a step. One that has no lock yet may be waiting for that of a blocked one. */
  private runningLocks(): Scope[] {
    const locks = [...this.root.open].filter(isLock);
    const isOneBlocked = locks.some(({ isBlocked }) => isBlocked);
    return locks.filter((scope) => isRunning(scope) && (scope.release !== undefined || !isOneBlocked));
  }

  /** Waits until `running` is empty, and abandons each scope that takes too long. It also checks at `dueAt`. */
  private async waitForScopes(running: () => Scope[], dueAt = Infinity): Promise<void> {
    const beganAt = now();
    const deadlineOf = ({ startedAt }: Scope) =>
      this.owner.interruption
        ? Math.min(this.interruptedAt + UNWIND_MS, beganAt + this.stepWaitMs)
        : Math.min(Math.max(beganAt, startedAt) + this.stepWaitMs, this.waitsEndAt);
    for (;;) {
      await this.order.untilEmpty(); // to check all scopes after each step that returns would take quadratic time
      await nextIteration(); // the code after a step may start the next one
      const scopes = running();
      if (scopes.length === 0) return;
      const time = now();
      const overdue = scopes.filter((scope) => deadlineOf(scope) <= time);
      if (overdue.length > 0) this.abandon(overdue, time - beganAt);
      else await waitAtMost(Math.min(dueAt, ...scopes.map(deadlineOf)) - time, this.root.changed.wait());
    }
  }

  private abandon(scopes: Scope[], waitedMs: number): void {
    scopes.forEach((scope) => (scope.isAbandoned = true));
    this.hasAbandonedSteps = true;
    this.leftBehindAt ??= now() - waitedMs;
    if (this.owner.interruption) return;
    const names = scopes.map(({ kind, name }) => `${kind === "lock" ? "the function under lock" : kind} "${name}"`);
    this.log.warn(
      `${this.owner.label} has waited ${Math.round(waitedMs / 1000)} s for ${names.join(", ")}, and continues ` +
        "without them. Their results may not be stored, so they may run again.",
    );
  }

  private releaseLocks(scopes: Scope[]): void {
    for (const scope of scopes) {
      if (scope.release && scope.enclosingTimeout && !scope.isBlocked) {
        this.lockReleases.push(this.releaseAfterUnwinding(scope));
        continue;
      }
      if (scope.release) this.lockReleases.push(scope.release());
      scope.close();
    }
  }

  /** The function of a timed-out attempt gets time to stop. One that ignores its signal must not block the next run. */
  private async releaseAfterUnwinding(lock: Scope): Promise<void> {
    const ended = lock.changed.until(() => lock.isClosed);
    await waitAtMost(UNWIND_MS, ended);
    await lock.release?.();
    lock.close();
  }

  private exceedTimeLimit(): void {
    const detail = `The function ran for more than ${this.settings.timeLimitMs} ms.`;
    const error = new SimpulError("time_limit_exceeded", detail, "");
    this.leftBehindAt = now();
    this.phases.get(this.root)?.reject(error);
    this.owner.interrupt(error);
  }
}

function isLock({ kind }: Scope): boolean {
  return kind === "lock";
}

function isAttempt({ kind }: Scope): boolean {
  return kind === "attempt";
}

function isStepOrAttempt({ kind }: Scope): boolean {
  return kind === "step" || kind === "attempt";
}

function isRunning(scope: Scope): boolean {
  const isInAbandonedStep = scope.path.some((around) => isStepOrAttempt(around) && around.isAbandoned);
  return !scope.isBlocked && !scope.isAbandoned && !isInAbandonedStep;
}
