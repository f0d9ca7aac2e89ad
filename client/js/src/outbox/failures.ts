/** Classifies and describes what keeps the rows of an outbox from reaching the cluster. */

import { causesOf, errorSummary } from "../common/error-text";
import { SimpulError } from "../common/errors";

/** Whether the cluster lacks the job, or its subscription. */
export function isUnknown(error: unknown): boolean {
  return error instanceof SimpulError && ["message_unknown", "subscription_unknown"].includes(error.code);
}

/** Whether the cluster refuses this row, and would take others. */
export function isBadRow(error: unknown): boolean {
  if (!(error instanceof SimpulError) || error.retry !== "no") return false;
  return [400, 413, 422].includes(error.status) || error.code === "expires_before_due";
}

/** The driver's own error. An ORM's wrapper may list the query's parameters instead of the reason. */
export function rootCause(error: unknown): unknown {
  return error instanceof SimpulError ? error : (causesOf(error).findLast((cause) => cause instanceof Error) ?? error);
}

export function described(error: unknown): string {
  return errorSummary(rootCause(error));
}

export function ignoreUnknown(error: unknown): undefined {
  if (isUnknown(error)) return undefined;
  throw error;
}
