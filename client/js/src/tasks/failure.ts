/** Reports that a worker's function has thrown: the message is retried later, or becomes a dead letter. */

import { TextEncoder } from "node:util"; // jsdom has no such global

import { errorSummary, errorTrace, fieldOf } from "../common/error-text";
import { Reject, Retry, SimpulError, storedFailureIn } from "../common/errors";
import { newRequestId } from "../common/names";
import { wholeMs } from "../common/options";
import type { WorkerRequests } from "../queue/worker-requests";
import { takeFailedStepLine, withAdvice } from "./failed-step";
import type { Message } from "./message";
import type { TaskRetries } from "./task-retries";

/** The delay after the first failure, unless the topic has a backoff. It doubles up to about an hour. */
const RETRY_MS = 1_000;
const DOUBLINGS_MAX = 12;
export const ERROR_LENGTH_MAX = 2_000;
const TRACEBACK_LENGTH_MAX = 8_000;
const REASON_BYTES_MAX = 512;

/** This worker does not have the job's task. During a deploy, another worker may, so it fails only after a wait. */
export class UnknownTask extends Error {
  override readonly name = "UnknownTask";
}

/** Returns the state of the message afterwards, or undefined if it is ready again. */
export async function reportFailure(
  requests: WorkerRequests,
  message: Message,
  error: unknown,
  timeoutMs: number,
  retries: TaskRetries | undefined,
): Promise<string | undefined> {
  const reason = deadLetterReason(error);
  const stepLine = takeFailedStepLine(error);
  // A node would keep the end, but in JavaScript the innermost frames come first.
  const traceback = errorTrace(error).slice(0, TRACEBACK_LENGTH_MAX - stepLine.length) + stepLine;
  const common = { receipt: message.receipt, traceback, request_id: newRequestId() };
  if (reason !== undefined) {
    const advised = withAdvice(reason, message, ERROR_LENGTH_MAX);
    await requests.post("/queue/bury", { ...common, reason: validReason(advised) }, { timeoutMs });
    return "dead";
  }
  if (pausesKey(error) && message.key === undefined) {
    requests.log.warn(
      `Message ${message.id} of ${message.topic} has no ordering key, so pauseKey delays only this message.`,
    );
  }
  const nack = { ...common, ...retryFields(error, message), ...retries };
  return (await requests.post("/queue/nack", nack, { timeoutMs })).state;
}

export function pausesKey(error: unknown): boolean {
  return error instanceof Retry && Boolean(error.pauseKey);
}

/** Undefined if another attempt may succeed. */
function deadLetterReason(error: unknown): string | undefined {
  if (error instanceof Reject) return String(fieldOf(error, "message"));
  if (error instanceof UnknownTask) return error.message;
  const stored = storedFailureIn(error);
  return stored && errorSummary(stored);
}

function retryFields(error: unknown, message: Message) {
  const { attempt } = message;
  const backoffMs = Math.round(RETRY_MS * 2 ** Math.min(attempt - 1, DOUBLINGS_MAX) * (0.8 + Math.random() * 0.4));
  const delayMs = error instanceof Retry ? error.delayMs : undefined;
  const countAttempt = error instanceof Retry ? error.countAttempt : true;
  const isTimeLimit = error instanceof SimpulError && error.code === "time_limit_exceeded";
  const text = isTimeLimit ? `TimeLimitExceeded: ${error.message}` : errorSummary(error);
  return {
    error: withAdvice(text, message, ERROR_LENGTH_MAX).slice(0, ERROR_LENGTH_MAX) || undefined,
    // The topic's backoff ignores attempts that do not count. Such a message would come back at once, forever.
    delay_ms: wholeMs(delayMs) ?? (countAttempt ? undefined : backoffMs),
    default_delay_ms: backoffMs,
    count_attempt: countAttempt ? undefined : false,
    pause_key: pausesKey(error) || undefined,
  };
}

/** A valid reason is one line of 1 to 512 bytes. */
function validReason(text: string): string {
  const line = text.replace(/\p{Cc}+/gu, " ");
  return line.slice(0, new TextEncoder().encodeInto(line, new Uint8Array(REASON_BYTES_MAX)).read) || "rejected";
}
