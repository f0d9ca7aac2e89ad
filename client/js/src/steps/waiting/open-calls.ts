/** What a run awaits: sleeps, waits, backoffs and children. Once it is idle, the first sends the request for all. */

import { now } from "../../common/clock";
import type { Scope } from "../../common/scope";
import type { Admission } from "../lifecycle/admission";
import type { Journal, Pause, Step } from "../storage/journal";
import type { Run } from "../lifecycle/run";
import { type Suspender, isSleepOrWait } from "./suspender";

/** With a long visibility timeout, the grace period alone would keep jobs in memory for hours. */
export const BACKOFF_IN_MEMORY_MS_MAX = 600_000;

interface OpenPause {
  pause: Pause;
  scope: Scope;
  dueAt: number;
  /** For a backoff: whether other code than the job's function awaits it, such as a limiter. */
  isHeld: boolean;
}

export class OpenCalls {
  /**
   * The pauses that are not over, in the order of the calls. One sends the request for all: the first sleep or wait,
   * if there is one, because every suspension also ends with a backoff or with the last of some children.
   */
  private readonly pauses: OpenPause[] = [];
  /** Retries and children that let earlier events go first, earliest first. They prevent a suspension. */
  private readonly lateSteps: Pause[] = [];
  private headStartEndsAt: number | undefined;
  /** The outcome of a pause that has ended and not yet returned. No request is sent meanwhile. */
  private readonly outcomes = new Map<Pause, Step>();
  /** Whether a sleep, a wait or children have returned beside another call. Open ones may then have lost a race. */
  mayHaveRaced = false;
  /** False once a test's server has asked for a suspension. */
  private keepsBackoffs = true;
  /** The request in flight. New steps wait for it, because it may end the delivery. It never rejects. */
  suspending: Promise<unknown> | undefined;

  constructor(
    private readonly run: Run,
    private readonly journal: Journal,
    private readonly admission: Admission,
    private readonly suspender: Suspender,
  ) {}

  /** Whether the run stays with its worker for backoffs, and none is in a limiter, which other jobs may need. */
  get mayFreeSlot(): boolean {
    return this.pauses.every(({ isHeld }) => !isHeld) && this.pauses.some((open) => this.staysInMemory(open));
  }

  endBackoffsInMemory(): void {
    this.keepsBackoffs = false;
    this.run.scopes.changed.notify();
  }

  /** Suspends the run once it is idle. Returns the step if the pause is over, or nothing at `dueAt` or at an abort. */
  async awaitOutcome(
    scope: Scope,
    pause: Pause,
    { dueAt = Infinity, isHeld = false, signal }: { dueAt?: number; isHeld?: boolean; signal?: AbortSignal } = {},
  ): Promise<Step | undefined> {
    const open = { pause, scope, dueAt, isHeld };
    this.journal.backlog.onCall(pause.name);
    this.pauses.push(open);
    let step: Step | undefined;
    try {
      const isNext = () => this.isSender(pause);
      const isOver = () => this.outcomes.has(pause) || signal?.aborted === true;
      const untilIdle = async () => {
        while ((await this.run.scopes.waitUntilIdle(scope, isNext, isOver, dueAt)) && !isNext());
      };
      while (!isOver() && !this.run.suspension) {
        const unblock = scope.block();
        await untilIdle();
        // Progress needs the delivery, which a suspension ends. A step may begin while it is sent.
        if (!isOver()) await this.run.owner.flushProgress()?.then(untilIdle);
        unblock();
        if (isOver()) break;
        if (scope.phaseOutcome && !this.run.owner.interruption) {
          if (!this.mayHaveRaced) this.admission.warnIfNotAwaited(scope, pause.kind, pause.name);
          break;
        }
        if (now() >= dueAt) return undefined;
        if (this.admission.mustPark("wait")) break;
        await this.suspend(pause);
      }
      step = this.outcomes.get(pause);
    } finally {
      this.pauses.splice(this.pauses.indexOf(open), 1);
      this.outcomes.delete(pause);
      scope.changed.notify();
    }
    if (step) return this.journal.inOrder(step);
    return signal?.aborted ? undefined : this.run.park(scope);
  }

  /** Call this before an overdue retry, or before checking the children of an earlier run. */
  async awaitEarlierEvents(scope: Scope, step: Pause): Promise<void> {
    const { lateSteps } = this;
    const { backlog } = this.journal;
    const dueMs = backlog.dueMs(step.name);
    if (backlog.hasEventBefore(step.name)) {
      const later = lateSteps.findIndex(({ name }) => backlog.dueMs(name) > dueMs);
      lateSteps.splice(later < 0 ? lateSteps.length : later, 0, step);
      const isNext = () => lateSteps[0] === step && this.firstWait() === undefined;
      // Children that are not known to have ended only keep their place.
      await this.standBy(scope, isNext, dueMs < Infinity ? () => this.headStartEnd() : now);
      lateSteps.splice(lateSteps.indexOf(step), 1);
      scope.changed.notify();
      if (!scope.parent!.admitsSteps && !this.run.owner.interruption) await this.run.park(scope);
    }
    if (dueMs < Infinity) backlog.advanceTo(dueMs);
  }

  /** Waits for a condition, without a request. Until `endsAt`, it also waits for the other branches' work. */
  private async standBy(scope: Scope, mayContinue: () => boolean, endsAt: () => number): Promise<void> {
    const isNeedless = () => Boolean(scope.phaseOutcome ?? this.run.owner.interruption);
    const isOver = () => isNeedless() || mayContinue();
    const unblock = scope.block();
    do {
      await scope.changed.until(isOver);
      await this.run.scopes.whileBusy(endsAt(), isNeedless);
    } while (!isOver());
    unblock();
  }

  /** Late steps share one brief wait, so that the work after many children stays concurrent. */
  private headStartEnd(): number {
    return (this.headStartEndsAt ??= now() + this.run.briefWaitMs);
  }

  private isSender(pause: Pause): boolean {
    if (this.suspending || this.outcomes.size > 0 || pause !== this.firstPause()) return false;
    if (this.pauses.some((open) => this.staysInMemory(open))) return false;
    return this.lateSteps.length === 0 || this.firstWait() !== undefined;
  }

  /**
   * A suspension runs no `finally`, which may release a semaphore. So a short backoff prevents it, unless a sleep, a
   * wait or children are open, whose outcome only a suspension can bring. Inside `withLock` it does not either, because
   * the jobs that need the lock would use up their attempts meanwhile.
   */
  private staysInMemory({ scope, dueAt, isHeld }: OpenPause): boolean {
    const { run } = this;
    if (dueAt === Infinity || scope.phaseOutcome) return false;
    const leftMs = dueAt - now();
    if (isHeld) return this.staysInLimiter(leftMs);
    const limitMs = Math.min(run.harmlessWaitMs, run.settings.budget?.leftMs ?? Infinity, BACKOFF_IN_MEMORY_MS_MAX);
    if (!this.keepsBackoffs || run.isWorkerStopping || leftMs > limitMs) return false;
    return this.hasOnlyBackoffs && !this.isInsideLock;
  }

  private get isInsideLock(): boolean {
    return this.pauses.some(({ scope }) => scope.path.some(({ release }) => release !== undefined));
  }

  /**
   * A limiter gets its place back only when the step settles, and the job's handlers would see a rejection. So such a
   * backoff prevents the suspension: like a running step if it is short, and otherwise while nothing else needs one.
   */
  private staysInLimiter(leftMs: number): boolean {
    const { run } = this;
    if (leftMs <= run.harmlessWaitMs) return true;
    if (run.isWorkerStopping || run.settings.budget || run.settings.timeLimitMs < 2 * leftMs + run.elapsedMs)
      return false;
    return this.hasOnlyBackoffs;
  }

  private get hasOnlyBackoffs(): boolean {
    return this.pauses.every(({ pause }) => pause.kind === "retry");
  }

  private firstWait(): string | undefined {
    return this.journal.backlog.firstWait(this.awaitedPauses().filter(isSleepOrWait), this.lateSteps[0]?.name);
  }

  private awaitedPauses(): Pause[] {
    return this.pauses.filter(({ scope }) => !scope.phaseOutcome).map(({ pause }) => pause);
  }

  private firstPause(): Pause | undefined {
    const first = this.pauses.find(({ pause }) => isSleepOrWait(pause)) ?? this.pauses[0];
    return first?.pause;
  }

  /** Gets the outcome of one of the pauses, or suspends the run. */
  private async suspend(first: Pause): Promise<void> {
    const pauses = [...this.awaitedPauses(), ...this.lateSteps];
    const request = this.suspender.suspend(first, pauses, this.firstWait()).then((step) => {
      if (!step) return;
      this.journal.backlog.onOutcome(step);
      this.headStartEndsAt = undefined;
      const ended = this.pauses.find(({ pause }) => pause.name.toWellFormed() === step.name);
      if (ended) this.outcomes.set(ended.pause, step);
    });
    await (this.suspending = request.catch(() => {}).then(() => (this.suspending = undefined)));
    return request;
  }
}
