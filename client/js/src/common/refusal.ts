/**
 * The client's refusals of a call. They are no failure of a job's work, so they must not undo it: a job that holds
 * cleanups waits for corrected code instead.
 */

import { causesOf, fieldOf } from "./error-text";
import { currentScope, type Scope } from "./scope";
import { shared } from "./shared";

/** The refusals of nodes that say that only other code can make a call succeed. */
const CODES: unknown[] = ["expires_before_due", "signal_mismatch", "subscription_required", "topic_has_consumers"];

const refusals = shared("refusals", () => new WeakSet<object>());

/** Marks a refusal that a program may catch and handle, and returns it. */
export function refusal<Refusal extends Error>(error: Refusal): Refusal {
  refusals.add(error);
  notify(currentScope(), error, false);
  return error;
}

/** The refusal of a call that only other code can correct. The calling job is notified, even if it catches the error. */
export function mistake(message: string): TypeError {
  const error = refusal(new TypeError(message));
  notify(currentScope(), error, true);
  return error;
}

/** Notifies the job of `scope` if this error of its request is such a refusal of a node. */
export function noteIfRefused(scope: Scope | undefined, error: unknown): void {
  if (CODES.includes(fieldOf(error, "code"))) notify(scope, error as Error, false);
}

function notify(scope: Scope | undefined, error: Error, isMistake: boolean): void {
  scope?.path.at(-1)!.onRefusal?.(error, isMistake);
}

/** The refusal that is this error, one of its causes, or a member of an AggregateError. */
export function refusalIn(error: unknown): Error | undefined {
  return causesOf(error).find(
    (cause): cause is Error => refusals.has(cause as object) || CODES.includes(fieldOf(cause, "code")),
  );
}
