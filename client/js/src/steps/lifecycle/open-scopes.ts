/** Waits for the steps and locks that a run has open: before it is suspended, and when its function has ended. */

import { nextIteration, now, waitAtMost } from "../../common/clock";
import type { Condition } from "../../common/condition";
import type { Logger } from "../../common/log";
import type { Scope } from "../../common/scope";
import type { StepOrder } from "../waiting/step-order";
import type { RunLocks } from "./run-locks";
import type { RunOwner, Suspension } from "./run-owner";

/** The interruptions after which the worker still has the delivery. */
const KEEP_DELIVERY = ["job_cancelled", "time_limit_exceeded"];

/** `Run` describes these. */
interface WaitingRun {
  readonly owner: RunOwner;
  readonly order: StepOrder;
  readonly locks: RunLocks;
  readonly suspension: Suspension | undefined;
  readonly hasCleanup: boolean;
  readonly briefWaitMs: number;
  readonly stepWaitMs: number;
  readonly unwindMs: number;
  readonly waitsEndAt: number;
}

export class OpenScopes {
  /** Whether the run has stopped waiting for a step that may still be running. */
  hasAbandonedSteps = false;
  private interruptedAt = Infinity;
  /** Since when the run has waited for code that a cancel or the time limit has made it leave behind. */
  private leftBehindAt: number | undefined;
  /** When an attempt of a step has last timed out, unless the run has given up waiting for it. */
  private attemptTimedOutAt: number | undefined;

  constructor(
    private readonly run: WaitingRun,
    private readonly root: Scope,
    private readonly log: Logger,
  ) {}

  /** Notified when a scope ends or becomes blocked. */
  get changed(): Condition {
    return this.root.changed;
  }

  /** The name of a lock that a branch still acquires, and that no other branch holds. */
  get unacquiredLock(): string | undefined {
    const locks = [...this.root.open].filter(isLock);
    const held = new Set(locks.filter(({ release }) => release).flatMap(({ lockNames }) => lockNames));
    return locks.find((lock) => isRunning(lock) && !lock.lockNames.some((name) => held.has(name)))?.name;
  }

  /** The name of a step that is still running, although the run no longer waits for it. */
  get abandonedStep(): string | undefined {
    return [...this.root.open].find(({ kind, isAbandoned }) => kind === "step" && isAbandoned)?.name;
  }

  /** Whether code may still run that a timeout, a cancel or the time limit has left behind. */
  get hasLeftWorkBehind(): boolean {
    return this.leftBehindAt !== undefined || this.attemptTimedOutAt !== undefined;
  }

  onInterrupted(): void {
    this.interruptedAt = Math.min(this.interruptedAt, now());
    this.root.changed.notify();
  }

  onTimeLimit(): void {
    this.leftBehindAt = now();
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

  /**
   * Resolves when `isReady` and nothing else in the run can make progress, so that it may be suspended. Returns false
   * as soon as the caller's function has ended, the run is interrupted, `dueAt` has come, or `isOver`.
   */
  async waitUntilIdle(caller: Scope, isReady: () => boolean, isOver: () => boolean, dueAt: number): Promise<boolean> {
    const isNeedless = () => Boolean(caller.phaseOutcome ?? this.run.owner.interruption) || now() >= dueAt || isOver();
    while (!isReady() && !isNeedless()) await this.untilChanged(dueAt);
    let returnedCount = -1;
    let endsAt = 0;
    for (;;) {
      await this.waitForScopes(() => (isNeedless() ? [] : [...this.runningSteps(), ...this.runningLocks()]), dueAt);
      if (this.attemptTimedOutAt !== undefined && (await this.awaitLateAttemptOfSaga(isNeedless, dueAt))) continue;
      // Beside a blocked lock, the acquisitions of free ones share a brief wait after each outcome.
      if (returnedCount !== this.run.order.returnedCount) endsAt = now() + this.run.briefWaitMs;
      returnedCount = this.run.order.returnedCount;
      const isTryingLock = [...this.root.open].some(({ mayBeFree }) => mayBeFree);
      if (isNeedless() || !isTryingLock || now() >= endsAt) return !isNeedless();
      await this.untilChanged(Math.min(endsAt, dueAt));
    }
  }

  /** Waits for stored outcomes to return, and until `endsAt` for running steps and locks. It abandons none. */
  async whileBusy(endsAt: number, isNeedless: () => boolean): Promise<void> {
    for (;;) {
      await this.run.order.untilEmpty();
      await nextIteration(); // the code after a step may start the next one
      if (this.run.order.untilEmpty()) continue;
      if (now() >= endsAt || isNeedless() || this.runningSteps().length + this.runningLocks().length === 0) return;
      await this.untilChanged(endsAt);
    }
  }

  /** Includes the sleeps and waits whose request is in flight. */
  runningSteps(): Scope[] {
    return [...this.root.open].filter((scope) => !isLock(scope) && isRunning(scope));
  }

  /** Waits for the running steps of a function that has ended. */
  async finishSteps(phase: Scope): Promise<void> {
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
      this.run.locks.release(parked.filter((lock) => !inUse.has(lock)));
      return steps;
    });
    // The next run may need the locks around those steps.
    const areReleased = () => locks.every((lock) => lock.isBlocked || lock.isClosed);
    if (!areReleased() && !this.hasAbandonedSteps)
      await waitAtMost(this.run.unwindMs, phase.changed.until(areReleased));
  }

  /**
   * Code may ignore its signal. The worker keeps the delivery meanwhile if its end would start cleanups, or the next job
   * of its ordering key.
   */
  async outlastLateWork(functionWork: Promise<unknown> | undefined): Promise<void> {
    const { root } = this;
    const { owner } = this.run;
    const since = this.leftBehindAt ?? now();
    let isInFunction = functionWork !== undefined;
    void functionWork?.then(() => {
      isInFunction = false;
      root.changed.notify();
    });
    const isPostponed = Boolean(this.run.suspension?.postponeMs);
    const hasDelivery = () => !owner.interruption || isPostponed || KEEP_DELIVERY.includes(owner.interruption.code);
    const hasSteps = () => [...root.open].some((scope) => isStepOrAttempt(scope) && !scope.isBlocked);
    const isOver = () => !hasDelivery() || !(hasSteps() || (isInFunction && !isPostponed && !root.isBlocked));
    const keepsKey = owner.hasOrderingKey && this.leftBehindAt !== undefined;
    if (isOver() || !(keepsKey || (await this.mayPrecedeCleanup()))) return;
    if (keepsKey) owner.freeSlot(); // or one key that hangs would stall all others
    await waitAtMost(Math.max(since + this.run.stepWaitMs - now(), 0), root.changed.until(isOver));
    if (!isOver()) this.warnOfLateWork(keepsKey ? "beside the next job of its ordering key" : "after a cleanup");
  }

  /**
   * A suspended job has no worker that could hold back its cleanups. So a saga stays with its worker while an attempt
   * that has timed out still runs, for up to the grace period. Returns false if there was nothing to wait for.
   */
  private async awaitLateAttemptOfSaga(isNeedless: () => boolean, dueAt: number): Promise<boolean> {
    const isOver = () => isNeedless() || ![...this.root.open].some((scope) => isAttempt(scope) && !scope.isBlocked);
    if (isOver() || !(await this.mayPrecedeCleanup())) return false;
    const endsAt = () => Math.min((this.attemptTimedOutAt ?? 0) + this.run.stepWaitMs, this.run.waitsEndAt);
    while (!isOver() && now() < endsAt()) await this.untilChanged(Math.min(endsAt(), dueAt));
    if (!isOver() && this.attemptTimedOutAt !== undefined) {
      this.attemptTimedOutAt = undefined;
      this.warnOfLateWork("after a cleanup");
    }
    return true;
  }

  private async mayPrecedeCleanup(): Promise<boolean> {
    return this.run.hasCleanup || (await this.run.owner.mayPrecedeCleanup());
  }

  private warnOfLateWork(when: string): void {
    this.log.warn(
      `${this.run.owner.label} has waited ${Math.round(this.run.stepWaitMs / 1000)} s for code that is still running, and ends ` +
        `without it. That code may have its effect ${when}. Pass the job's signal to its calls.`,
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
      this.run.owner.interruption
        ? Math.min(this.interruptedAt + this.run.unwindMs, beganAt + this.run.stepWaitMs)
        : Math.min(Math.max(beganAt, startedAt) + this.run.stepWaitMs, this.run.waitsEndAt);
    for (;;) {
      await this.run.order.untilEmpty(); // to check all scopes after each step that returns would take quadratic time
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
    if (this.run.owner.interruption) return;
    const names = scopes.map(({ kind, name }) => `${kind === "lock" ? "the function under lock" : kind} "${name}"`);
    this.log.warn(
      `${this.run.owner.label} has waited ${Math.round(waitedMs / 1000)} s for ${names.join(", ")}, and continues ` +
        "without them. Their results may not be stored, so they may run again.",
    );
  }

  private untilChanged(endsAt: number): Promise<void> {
    const changed = this.root.changed.wait();
    return endsAt < Infinity ? waitAtMost(endsAt - now(), changed) : changed;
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
