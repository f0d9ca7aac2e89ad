/**
 * The client's refusals of a call. They are no failure of a job's work, so they must not undo it: a job that holds
 * cleanups waits for corrected code instead.
 */

import { causesOf } from "./error-text";
import { currentScope } from "./scope";
import { shared } from "./shared";

const refusals = shared("refusals", () => new WeakSet<object>());

/** Marks a refusal that a program may catch and handle, and returns it. */
export function refusal<Refusal extends Error>(error: Refusal): Refusal {
  refusals.add(error);
  return error;
}

/** The refusal of a call that only other code can correct. The calling job is notified, even if it catches the error. */
export function mistake(message: string): TypeError {
  const error = refusal(new TypeError(message));
  currentScope()?.path.at(-1)!.onRefusal?.(error);
  return error;
}

/** The refusal that is this error, one of its causes, or a member of an AggregateError. */
export function refusalIn(error: unknown): Error | undefined {
  return causesOf(error).find((cause): cause is Error => refusals.has(cause as object));
}
