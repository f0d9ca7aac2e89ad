/**
 * The promises that a job gets for its steps and cleanups.
 *
 * A call that cannot continue is parked. When the run is over, its promise is rejected, because a limiter that outlives
 * the run may wait for it. The exception is a call that the job's own function has made or awaits: that function is
 * suspended, and must not enter a `catch`. A backoff in a limiter avoids both by waiting in memory (`open-calls.ts`).
 */

import { nextIteration } from "../../common/clock";
import type { Scope } from "../../common/scope";
import { awaitStepCall, isPromiseAwaitedByJob } from "./awaiters";
import { reportIfUnawaited } from "./unawaited";

/** Ends a leftover loop that catches every error and calls its step again. */
const RELEASES_MAX = 20_000;

interface RunEnding {
  makeError: () => Error;
  isSuspended: boolean;
  /** Whether the worker runs no further jobs, which could need a limiter's places. */
  isWorkerLeaving: boolean;
}

/** A promise that reports when the program first uses it. Until then, no code can react to its outcome. */
class ObservedPromise<Result> extends Promise<Result> {
  /** How many listeners it has. */
  consumerCount = 0;
  #onObserved: (() => void) | undefined;

  static override get [Symbol.species](): PromiseConstructor {
    return Promise;
  }

  onceObserved(listener: () => void): void {
    this.#onObserved = listener;
  }

  override then<Fulfilled = Result, Rejected = never>(
    onFulfilled?: ((value: Result) => Fulfilled | PromiseLike<Fulfilled>) | null,
    onRejected?: ((reason: unknown) => Rejected | PromiseLike<Rejected>) | null,
  ): Promise<Fulfilled | Rejected> {
    this.consumerCount++;
    this.#onObserved?.();
    this.#onObserved = undefined;
    return super.then(onFulfilled, onRejected);
  }
}

export class StepCall {
  readonly promise: ObservedPromise<unknown>;
  resolve!: (result: unknown) => void;
  reject!: (error: unknown) => void;
  /** Undefined if the call was not admitted. */
  scope: Scope | undefined;
  isObserved = false;
  /** Called when `isObserved` becomes true. */
  onObserved: (() => void) | undefined;
  /** Whether the job's function has made this call itself. It is known only for a step that may back off. */
  isDirect = false;
  /** The last result of `checkIfHeld`. */
  isHeld = false;

  constructor() {
    this.promise = new ObservedPromise((resolve, reject) => {
      this.resolve = resolve;
      this.reject = reject;
    });
  }

  /** For a pending call of a run that is over. Otherwise its function still runs, or its result is being stored. */
  get isParked(): boolean {
    return !this.scope || this.scope.isClosed || this.scope.isBlocked;
  }

  /** Undefined if that is unknown, as for a promise with several listeners. */
  async isAwaitedByJob(): Promise<boolean | undefined> {
    const isAwaited = await isPromiseAwaitedByJob(this.resolve);
    return this.promise.consumerCount > 1 ? undefined : isAwaited;
  }

  /** Whether only other code than the job's function awaits it, such as a limiter. */
  async checkIfHeld(): Promise<boolean> {
    this.isHeld = !this.isDirect && this.isObserved && (await this.isAwaitedByJob()) === false;
    return this.isHeld;
  }
}

export class StepCalls {
  /** In the order of the calls. */
  readonly pending = new Set<StepCall>();
  private ending: RunEnding | undefined;
  private isReleaseScheduled = false;
  private releaseCount = 0;

  /** `onError` is called before the promise is rejected with an error of `perform`. */
  start(
    perform: (call: StepCall) => Promise<unknown>,
    onError: (promise: Promise<unknown>, error: unknown) => void,
  ): Promise<unknown> {
    const call = new StepCall();
    this.pending.add(call);
    call.promise.onceObserved(() => {
      call.isObserved = true;
      call.onObserved?.();
      this.releaseParked();
    });
    awaitStepCall(
      () => perform(call),
      (error) => onError(call.promise, error),
      () => this.pending.delete(call),
    ).then(call.resolve, call.reject);
    return call.promise;
  }

  /** From now on, parked calls are rejected with such an error. */
  onRunOver(ending: RunEnding): void {
    this.ending = ending;
    if (this.pending.size > 0) this.releaseParked();
  }

  /** Has no effect until the run is over. */
  releaseParked(): void {
    if (!this.ending || this.isReleaseScheduled) return;
    this.isReleaseScheduled = true;
    void nextIteration().then(() => {
      this.isReleaseScheduled = false;
      for (const call of this.pending) if (call.isObserved && call.isParked) void this.release(call);
    });
  }

  private async release(call: StepCall): Promise<void> {
    const { makeError, isSuspended, isWorkerLeaving } = this.ending!;
    this.pending.delete(call);
    if (++this.releaseCount > RELEASES_MAX) return;
    if (isSuspended && (call.isDirect || (call.isHeld && isWorkerLeaving))) return;
    if ((await call.isAwaitedByJob()) ?? isSuspended) return;
    const error = makeError();
    reportIfUnawaited(error, () => {});
    call.reject(error);
  }
}
