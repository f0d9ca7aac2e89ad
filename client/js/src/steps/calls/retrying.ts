/** The attempts and delays of a step that is retried by itself. */

import { errorSummary, fieldOf } from "../../common/error-text";
import { Reject, Retry, storedFailureIn } from "../../common/errors";
import { checkOptionsWithTimeout, checkPositiveInteger } from "../../common/options";
import type { RetryingOptions } from "../../tasks/message";

export const DELAY_MS_MAX = 366 * 86_400_000;
const DOUBLINGS_MAX = 64;
const TYPE_LENGTH_MAX = 200;
const ERROR_LENGTH_MAX = 2_000;

export class RetryPolicy {
  readonly attempts: number;
  readonly timeoutMs: number | undefined;
  private readonly backoffMs: number;
  private readonly maxBackoffMs: number;

  constructor(options: RetryingOptions = {}) {
    checkOptionsWithTimeout(options, ["attempts", "backoffMs", "maxBackoffMs", "timeoutMs"]);
    this.timeoutMs = options.timeoutMs && Math.max(options.timeoutMs, 0);
    this.attempts = checkPositiveInteger("attempts", options.attempts ?? 5);
    this.backoffMs = options.backoffMs ?? 1_000;
    this.maxBackoffMs = options.maxBackoffMs ?? Math.max(3_600_000, this.backoffMs);
  }

  /** The delay after this attempt, or undefined if it was the last. Jitter only shortens it. */
  delayMs(attempt: number, error: unknown): number | undefined {
    if (attempt >= this.attempts || error instanceof Reject || storedFailureIn(error)) return undefined;
    const backoffMs = Math.min(this.backoffMs * 2 ** Math.min(attempt - 1, DOUBLINGS_MAX), this.maxBackoffMs);
    const requestedMs = error instanceof Retry ? error.delayMs : undefined;
    return Math.ceil(Math.min(requestedMs ?? backoffMs * (0.8 + Math.random() * 0.2), DELAY_MS_MAX));
  }
}

/** What the journal keeps of an error. A subclass that sets no `name` is known by the name of its class. */
export function describeFailure(error: unknown): { type: string; error: string } {
  const { constructor } = Object(error) as Partial<Error>;
  const name = fieldOf(error, "name");
  const message = fieldOf(error, "message");
  const type = typeof name === "string" && name !== "Error" ? name : constructor?.name;
  const text = typeof message === "string" ? message : errorSummary(error);
  return { type: (type || "Error").slice(0, TYPE_LENGTH_MAX), error: text.slice(0, ERROR_LENGTH_MAX) };
}
