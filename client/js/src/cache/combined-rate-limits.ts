/** The combined form of rate limits that reserve nothing. */

import { withRequestId } from "../common/json";
import type { CombinedForm } from "./combined-calls";
import { verdictOf, type VerdictResponse, type Verdict } from "./rate-receipt";

const RATE_MAX = 1_000_000_000;
const PER_MS_MAX = 31 * 24 * 3_600_000;
const SKIPPED = -1;
/** The paths whose requests use the same counts. */
const COUNTING = new Set([
  "/cache/rate-limit",
  "/cache/rate-limits",
  "/cache/correct-rate-limit",
  "/cache/reset-rate-limit",
]);

/** The key is fitted, and `limit` and `per_ms` are integers above 0. */
export interface RateLimitFields {
  key: string;
  limit: number;
  per_ms: number;
  cost: number | undefined;
}

interface Decided {
  admitted_ms?: number;
  /** Two numbers for each call: its `retry_after_ms` or SKIPPED, and its `remaining`. */
  verdicts?: number[];
}

export const RATE_LIMITS: CombinedForm<RateLimitFields, Verdict<number>> = {
  path: "/cache/rate-limit",
  field: "calls",
  options: { idMayExpireEarly: true },
  precedes: (path) => COUNTING.has(path),
  looksValid,
  resultOf: (response, body) => verdictOf(response as VerdictResponse<number>, body),
  resultsOf,
};

function looksValid(fields: RateLimitFields): boolean {
  return typeof fields.key === "string" && isInRange(fields);
}

export function isInRange({ limit, per_ms, cost = 1 }: Omit<RateLimitFields, "key">): boolean {
  const isCostValid = Number.isInteger(cost) && cost >= 0 && cost <= limit;
  return isCostValid && limit <= RATE_MAX && per_ms <= PER_MS_MAX;
}

function resultsOf({ admitted_ms, verdicts }: Decided, items: string[], requestId: string) {
  if (verdicts?.length !== 2 * items.length) return [];
  return items.map((item, position) => {
    const retry_after_ms = verdicts[2 * position]!;
    if (retry_after_ms === SKIPPED) return undefined;
    const response = {
      allowed: retry_after_ms === 0,
      remaining: verdicts[2 * position + 1]!,
      retry_after_ms,
      admitted_ms,
    };
    // The id of a correction is derived from the receipt's id, so each call needs its own.
    return verdictOf(response, withRequestId(item, `${requestId}.${position}`));
  });
}
