/** A rate limit that all programs share. */

import { explainOldNodes } from "../common/errors";
import { fitted, newRequestId } from "../common/names";
import { checkOptions, checkPositiveInteger } from "../common/options";
import type { Transport } from "../transport/transport";

export interface RateLimitOptions {
  /** How much any window of `perMs` admits. A changed limit counts at once. */
  limit: number;
  /** The length of the window. Each pair of a key and `perMs` has its own count. */
  perMs: number;
  /** How much of the limit this call takes. 0 only reads `remaining`, and not when the limit opens. Default: 1. */
  cost?: number;
  /** Calls with the same id count once. */
  requestId?: string;
  /** Ends the call, which may have been counted by then. */
  signal?: AbortSignal;
  /**
   * Once a call of this client has exhausted `timeoutMs` because no node or no Redis was available, try each node at
   * most once, without backoff, until a call succeeds again.
   */
  failFast?: boolean;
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
  checkOptions(options, ["limit", "perMs", "cost", "requestId", "signal", "failFast"]);
  const { limit, perMs, cost, requestId, signal, failFast } = options;
  checkPositiveInteger("limit", limit);
  if (!(perMs > 0 && perMs < Infinity)) throw new TypeError(`perMs: ${perMs} is not a finite time above 0`);
  const request = { key: fitted(key), limit, per_ms: Math.ceil(perMs), cost, request_id: requestId ?? newRequestId() };
  const { allowed, remaining, retry_after_ms } = await transport
    .post("/cache/rate-limit", request, {
      idReusedForMs: requestId ? Infinity : 0,
      signal,
      failFast: failFast && transport.isInOutage,
    })
    .catch(explainOldNodes("rateLimit"));
  return { allowed, remaining, retryAfterMs: retry_after_ms };
}
