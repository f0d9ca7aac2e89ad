/** The errors that the client throws, and the two that a worker's function throws. */

/* eslint-disable @typescript-eslint/no-unsafe-declaration-merging -- the constructors define the merged `name` */

import type { Schemas } from "./api";
import { checkOptions } from "./options";

/** A node refused a request, no node responded, or a lock or a job ended badly. `code` says which. */
export class SimpulError extends Error {
  override readonly name: "SimpulError" | "StepFailed" | "JobFailed" | "IdTaken" = "SimpulError";
  /** The HTTP status of a refusal, otherwise 0. */
  readonly status: number;
  /** Whether to retry: "no", "later" (nothing was changed), or "same-id" (it may have been executed). */
  readonly retry: Schemas["Retry"];
  /** Whether this was a retry, and a node may have executed an earlier attempt. */
  isRepeat = false;

  constructor(
    /** A code of the API, or one of the client: no_answer, lock_lost, job_failed, job_cancelled, job_pending… */
    readonly code: string,
    /** What happened. */
    readonly detail: string,
    /** What to do now. */
    readonly action: string,
    /** All fields of the node's response, such as `holders`. */
    readonly fields: Readonly<Record<string, unknown>> = {},
  ) {
    super(`${detail} ${action}`.trim());
    const { status = 0, retry = "no" } = fields as Partial<Schemas["Problem"]>;
    this.status = status;
    this.retry = retry;
  }
}

/**
 * The stored last failure of a step of `retrying`. Uncaught, it makes the job a dead letter at once.
 * Branch on `errorType`, not on `cause`: only the run in which the step failed has the original error.
 */
export class StepFailed extends SimpulError {
  override readonly name = "StepFailed";

  constructor(
    readonly step: string,
    /** The `name` or the class of the step's last error. */
    readonly errorType: string,
    /** The message of that error. */
    readonly error: string,
    readonly attempts: number,
  ) {
    super("step_failed", `Step "${step}" has failed after ${attempts} attempt(s): ${errorType}: ${error}`, "");
  }
}

/** A job has ended without a result: a child, or one whose `result()` was awaited outside any job. */
export class JobFailed extends SimpulError {
  /** "SimpulError" if `result()` has thrown it. Only a child's failure, uncaught, ends a job at once. */
  override readonly name: "JobFailed";

  constructor(
    readonly topic: string,
    readonly id: string,
    /** That of the dead letter, "expired" or "result_dropped". For a child also "cancelled" or "vanished". */
    readonly reason: string,
    /** The job's last error. */
    readonly error: string | undefined,
    ofResult?: Pick<SimpulError, "detail" | "action" | "fields">,
  ) {
    // With any other reason, the last error is that of an earlier run, and did not end the job.
    const why = error && reason === "max_deliveries" ? `: ${error}` : ".";
    const detail = `The child job ${id} of ${topic} has failed (${reason})${why}`;
    super("job_failed", ofResult?.detail ?? detail, ofResult?.action ?? "", ofResult?.fields ?? { reason, error });
    // The declared type stays narrow, because programs may tell the errors of `child` apart by it.
    this.name = (ofResult ? "SimpulError" : "JobFailed") as "JobFailed";
  }
}

/** An enqueue has added nothing, and the job that has its `id` will not do the work of this call. */
export class IdTaken extends SimpulError {
  override readonly name = "IdTaken";

  constructor(
    readonly topic: string,
    readonly id: string,
    /** Whose the id is: "other_task", "other_arguments", "cancelled", "expired", "dead", or "own_id". */
    readonly reason: string,
    detail: string,
    fields: SimpulError["fields"] = {},
  ) {
    super("id_taken", detail, "Give this job another id.", { topic, id, reason, ...fields });
  }
}

/** Thrown by a worker's function to retry the message. Without `delayMs`, it waits as after any other error. */
export class Retry extends Error {
  readonly delayMs: number | undefined;
  /** False if this attempt does not count, so that the message is retried without a limit. */
  readonly countAttempt: boolean;
  /** Whether all messages with this one's ordering key wait as long, in order and without using an attempt. */
  readonly pauseKey: boolean;

  constructor(
    message = "the function requested a retry",
    options: { delayMs?: number; countAttempt?: boolean; pauseKey?: boolean } = {},
  ) {
    super(message);
    defineName(this, "Retry");
    checkOptions(options, ["delayMs", "countAttempt", "pauseKey"]);
    if (typeof message !== "string") throw new TypeError('Retry takes a message first: new Retry("busy", { delayMs })');
    this.delayMs = options.delayMs;
    this.countAttempt = options.countAttempt ?? true;
    this.pauseKey = options.pauseKey ?? false;
  }
}

/** Thrown by a worker's function to stop retrying the message. It becomes a dead letter with this reason. */
export class Reject extends Error {
  constructor(message?: string, options?: { cause?: unknown }) {
    super(message, options);
    defineName(this, "Reject");
  }
}

// Reading `name` has a narrow type, because programs tell errors apart by it. Only an interface can give a plain
// property a wider type for writing.
export interface Retry {
  get name(): "Retry";
  /** The constructor of a subclass may set its own, which becomes the `errorType` of a failed step. */
  set name(name: string);
}

export interface Reject {
  get name(): "Reject";
  /** The constructor of a subclass may set its own, which becomes the `errorType` of a failed step. */
  set name(name: string);
}

/** Works like a class field. An assignment would throw if a subclass has a getter. */
function defineName(error: Error, value: string): void {
  Object.defineProperty(error, "name", { value, writable: true, enumerable: true, configurable: true });
}

// A program may load two copies of this package. `instanceof` recognizes the errors of either.
for (const [name, errorClass] of Object.entries({ SimpulError, StepFailed, JobFailed, IdTaken, Retry, Reject })) {
  const brand = Symbol.for(`simpul.${name}`);
  Object.defineProperty(errorClass.prototype, brand, { value: true });
  Object.defineProperty(errorClass, Symbol.hasInstance, {
    value(this: unknown, value: unknown): boolean {
      if (this !== errorClass) return Error[Symbol.hasInstance].call(this, value); // a subclass
      return typeof value === "object" && value !== null && brand in value;
    },
  });
}

/** The failure that every later run would get too, if the error is one, or is an AggregateError with one. */
export function storedFailureIn(error: unknown): StepFailed | JobFailed | undefined {
  const { errors } = Object(error) as Partial<AggregateError>;
  const members: unknown[] = Array.isArray(errors) ? errors : [error];
  const failures = members.filter((member) => member instanceof StepFailed || member instanceof JobFailed);
  return failures.find((failure: Error) => failure.name !== "SimpulError"); // that of `result()` is not stored
}

export function isStoreFull(error: unknown): error is SimpulError {
  return error instanceof SimpulError && ["store_nearly_full", "store_out_of_memory"].includes(error.code);
}

/** For `catch`: returns a SimpulError, and rethrows anything else. */
export function asSimpulError(error: unknown): SimpulError {
  if (error instanceof SimpulError) return error;
  throw error;
}

export function clientClosed(waitedFor: string): SimpulError {
  const action = "Await the call before close().";
  return new SimpulError("client_closed", `The client was closed while it waited for ${waitedFor}.`, action);
}
