/** A rate limit that all programs share. */

import { explainOldNodes } from "./errors";
import { newRequestId } from "./names";
import { checkOptions, checkPositiveInteger } from "./options";
import type { Transport } from "./transport/transport";

export interface RateLimitOptions {
  /** How much any window of `perMs` admits. A changed limit counts at once. */
  limit: number;
  /** The length of the window. Each pair of a key and `perMs` has its own count. */
  perMs: number;
  /** How much of the limit this call takes. 0 only reads `remaining`. Default: 1. */
  cost?: number;
  /** Calls with the same id count once. */
  requestId?: string;
}

export interface RateLimitVerdict {
  /** If false, nothing was counted. */
  allowed: boolean;
  /** How much of the limit is left after this call. */
  remaining: number;
  /** 0 if it was allowed. Otherwise the time until its cost fits, unless others take that first. */
  retryAfterMs: number;
}

/** @internal */
export async function rateLimit(
  transport: Transport,
  key: string,
  options: RateLimitOptions,
): Promise<RateLimitVerdict> {
  checkOptions(options, ["limit", "perMs", "cost", "requestId"]);
  const { limit, perMs, cost, requestId } = options;
  checkPositiveInteger("limit", limit);
  if (!(perMs > 0 && perMs < Infinity)) throw new TypeError(`perMs: ${perMs} is not a finite time above 0`);
  const request = { key, limit, per_ms: Math.ceil(perMs), cost, request_id: requestId ?? newRequestId() };
  const { allowed, remaining, retry_after_ms } = await transport
    .post("/cache/rate-limit", request, { idReusedForMs: requestId ? Infinity : 0 })
    .catch(explainOldNodes("rateLimit"));
  return { allowed, remaining, retryAfterMs: retry_after_ms };
}
