/**
 * One run of a job's function. A run owns what it starts: whether the function returns, throws or sleeps, the run ends
 * only when its steps have ended. JavaScript has no error that passes `catch`, so code that must not continue is parked
 * on a promise that never settles, and the run releases the locks that this code holds.
 */

import { after, clearTimeout, nextIteration, now, waitAtMost } from "../clock";
import { causesOf } from "../error-text";
import { Reject, Retry, SimpulError } from "../errors";
import type { Hooks } from "../hooks";
import type { Logger } from "../log";
import { currentScope, Scope } from "../scope";
import type { Handler, Message } from "./message";

/** A run waits for a step for the visibility timeout, but at least this long. */
export const STEP_WAIT_MS_MIN = 30_000;
/** How long a step has to react to its aborted signal. */
export const UNWIND_MS = 2_000;
/** Waits for steps end this long before the time limit, but at most a tenth of it, so the job keeps its outcome. */
const TIME_LIMIT_MARGIN_MS = 1_000;
/** The delay of a job whose step could not write, because Redis is nearly full. */
const STORE_FULL_DELAY_MS = 10_000;
const STORE_FULL_CODES = ["store_nearly_full", "store_out_of_memory"];

export interface RunSettings {
  handler: Handler;
  hooks: Hooks;
  visibilityMs: number;
  timeLimitMs: number;
}

/** What a run needs of its delivery. */
export interface RunOwner {
  readonly message: Message;
  readonly label: string;
  readonly interruption: SimpulError | undefined;
  interrupt(reason: SimpulError): void;
}

/** The run has stopped without an outcome. With `postponeMs`, the worker has yet to end the delivery. */
export interface Suspension {
  postponeMs?: number;
}

/** The handler, or the hooks around it, while the run waits for it. */
interface Phase {
  resolve: (result: unknown) => void;
  reject: (error: unknown) => void;
  state: "running" | "returned" | "failed";
}

export class Run {
  suspension: Suspension | undefined;
  /** Whether it has stopped waiting for a step that may still be running. */
  hasAbandonedSteps = false;
  private readonly root = new Scope("run", "");
  /** The outermost first. */
  private readonly phases: Phase[] = [];
  private finalState: Phase["state"] | undefined;
  private interruptedAt = Infinity;
  private hooksTimer: NodeJS.Timeout | undefined;
  /** A step that outlasted the function has a result that cannot be stored. A retry would only repeat its work. */
  private leftoverRejection: Reject | undefined;
  /** The errors that have escaped from steps because Redis is nearly full, with the names of those steps. */
  private storeFullErrors: WeakMap<object, string> | undefined;

  constructor(
    readonly owner: RunOwner,
    private readonly settings: RunSettings,
    private readonly log: Logger,
  ) {}

  /** For how long it waits for one step. */
  get stepWaitMs(): number {
    return Math.max(this.settings.visibilityMs, STEP_WAIT_MS_MIN);
  }

  /** Whether the function has ended. Only the steps that it has started may continue. */
  get isEnding(): boolean {
    return this.state !== "running";
  }

  get isOver(): boolean {
    return this.finalState !== undefined;
  }

  get hasReturned(): boolean {
    return this.state === "returned";
  }

  /** The scope of the caller. A callback may come from the async context of another job, or of none. */
  get callerScope(): Scope {
    const scope = currentScope();
    return scope?.open === this.root.open ? scope : this.root;
  }

  /** Settles like the function, or resolves with `suspension` set. */
  async execute(): Promise<unknown> {
    const { handler, hooks, timeLimitMs } = this.settings;
    const { message } = this.owner;
    const timeLimit = timeLimitMs < Infinity ? after(timeLimitMs, () => this.exceedTimeLimit()) : undefined;
    // Hooks see the end of the function only after its steps have ended, and may have steps of their own.
    const runHandler = () => this.runPhase(() => handler(message));
    const runAll = hooks.aroundJob.size > 0 ? () => this.runPhase(() => hooks.runJob(message, runHandler)) : runHandler;
    try {
      return await this.root.enter(runAll);
    } finally {
      clearTimeout(this.hooksTimer);
      this.leftoverRejection = undefined;
      if (this.hasAbandonedSteps) timeLimit?.unref();
      else clearTimeout(timeLimit);
      // Unless the run is suspended, a function under a lock that is not blocked continues, and releases it by itself.
      const parked = [...this.root.open].filter(({ isBlocked }) => isBlocked || this.suspension);
      if (parked.length > 0) await this.releaseLocks(parked);
    }
  }

  /** Ends the run as if the function had returned. */
  suspend(suspension: Suspension): void {
    if (this.suspension || this.isOver) return;
    this.suspension = suspension;
    const detail = `${this.owner.label} ${suspension.postponeMs ? "is postponed" : "sleeps or waits for a signal"}.`;
    this.owner.interrupt(new SimpulError("job_suspended", detail, "Stop its work."));
    this.phases.at(-1)?.resolve(undefined);
    // A hook that calls a step now is parked, too.
    this.hooksTimer = after(this.stepWaitMs, () => this.phases[0]?.resolve(undefined));
  }

  onInterrupted(): void {
    this.interruptedAt = Math.min(this.interruptedAt, now());
    this.root.changed.notify();
  }

  onStepFailed(name: string, error: unknown): void {
    for (const cause of causesOf(error)) {
      if (cause instanceof SimpulError && STORE_FULL_CODES.includes(cause.code)) {
        (this.storeFullErrors ??= new WeakMap()).set(cause, name);
      }
    }
  }

  onResultRejected(rejection: Reject): void {
    if (this.isEnding && !this.isOver) this.leftoverRejection ??= rejection;
  }

  /** What code awaits that must not continue. */
  park(scope: Scope): Promise<never> {
    scope.block();
    if (this.isOver) void this.releaseLocks(scope.path);
    return new Promise(() => {});
  }

  /**
   * Resolves when `isReady` and nothing else in the run can make progress, so that it may be suspended. Returns early
   * if the run is ending or interrupted.
   */
  async waitUntilIdle(isReady: () => boolean): Promise<void> {
    const isNeedless = () => this.isEnding || this.owner.interruption !== undefined;
    await this.root.changed.until(() => isReady() || isNeedless());
    await this.waitForScopes(() => (isNeedless() ? [] : [...this.runningSteps(), ...this.runningLocks()]));
  }

  private get state(): Phase["state"] {
    return this.finalState ?? this.phases.find(({ state }) => state !== "running")?.state ?? "running";
  }

  private async runPhase(work: () => unknown): Promise<unknown> {
    let phase!: Phase;
    try {
      const result = await new Promise((resolve, reject) => {
        this.phases.push((phase = { resolve, reject, state: "running" }));
        Promise.resolve(work()).then(resolve, reject);
      });
      phase.state = "returned";
      if (this.root.open.size > 0) await this.finishSteps();
      return result;
    } catch (error) {
      phase.state = "failed";
      if (this.root.open.size > 0) await this.finishSteps();
      if (this.leftoverRejection) throw this.leftoverRejection;
      if (!this.postponeIfStoreIsFull(error)) throw error;
    } finally {
      if (phase === this.phases[0]) this.finalState = phase.state;
      // After a time limit, the hooks' phase ends before the handler's.
      this.phases.splice(Math.max(this.phases.indexOf(phase), 0));
    }
  }

  private async finishSteps(): Promise<void> {
    const { changed } = this.root;
    const locks = this.runningSteps().flatMap(({ path }) => path.filter(({ kind }) => kind === "lock"));
    changed.notify();
    await this.waitForScopes(() => this.runningSteps());
    // The next run may need the locks around those steps.
    const areReleased = () => locks.every((lock) => lock.isBlocked || lock.isClosed);
    if (!areReleased() && !this.hasAbandonedSteps) await waitAtMost(UNWIND_MS, changed.until(areReleased));
  }

  /** Includes the sleeps and waits whose request is in flight. */
  private runningSteps(): Scope[] {
    return [...this.root.open].filter((scope) => scope.kind !== "lock" && isRunning(scope));
  }

  /** A `withLock` may be about to start a step. One that has no lock yet may be waiting for that of a blocked one. */
  private runningLocks(): Scope[] {
    const locks = [...this.root.open].filter(({ kind }) => kind === "lock");
    const isOneBlocked = locks.some(({ isBlocked }) => isBlocked);
    return locks.filter((scope) => isRunning(scope) && (scope.release !== undefined || !isOneBlocked));
  }

  /** Waits until `running` is empty, and abandons each scope that takes too long. */
  private async waitForScopes(running: () => Scope[]): Promise<void> {
    const { timeLimitMs } = this.settings;
    const beganAt = now();
    const limitAt = this.root.startedAt + timeLimitMs - Math.min(TIME_LIMIT_MARGIN_MS, timeLimitMs / 10);
    const deadlineOf = ({ startedAt }: Scope) =>
      this.owner.interruption
        ? Math.min(this.interruptedAt + UNWIND_MS, beganAt + this.stepWaitMs)
        : Math.min(Math.max(beganAt, startedAt) + this.stepWaitMs, limitAt);
    for (;;) {
      await nextIteration(); // the code after a step may start the next one
      const scopes = running();
      if (scopes.length === 0) return;
      const time = now();
      const overdue = scopes.filter((scope) => deadlineOf(scope) <= time);
      if (overdue.length > 0) this.abandon(overdue, time - beganAt);
      else await waitAtMost(Math.min(...scopes.map(deadlineOf)) - time, this.root.changed.wait());
    }
  }

  private abandon(scopes: Scope[], waitedMs: number): void {
    scopes.forEach((scope) => (scope.isAbandoned = true));
    this.hasAbandonedSteps = true;
    if (this.owner.interruption) return;
    const names = scopes.map(({ kind, name }) => `${kind === "lock" ? "the function under lock" : kind} "${name}"`);
    this.log.warn(
      `${this.owner.label} has waited ${Math.round(waitedMs / 1000)} s for ${names.join(", ")}, and continues ` +
        "without them. Their results may not be stored, so they may run again.",
    );
  }

  private async releaseLocks(scopes: Scope[]): Promise<void> {
    const released = scopes.map(async (scope) => scope.release?.());
    scopes.forEach((scope) => scope.close());
    await Promise.all(released);
  }

  private exceedTimeLimit(): void {
    const detail = `The function ran for more than ${this.settings.timeLimitMs} ms.`;
    const error = new SimpulError("time_limit_exceeded", detail, "");
    this.phases[0]?.reject(error);
    this.owner.interrupt(error);
  }

  private postponeIfStoreIsFull(error: unknown): boolean {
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
}

function isRunning(scope: Scope): boolean {
  const isInAbandonedStep = scope.path.some(({ kind, isAbandoned }) => kind === "step" && isAbandoned);
  return !scope.isBlocked && !scope.isAbandoned && !isInAbandonedStep;
}
