/**
 * The receipt of a call that a rate limit has allowed, and the requests that correct its cost.
 *
 * A receipt is JSON text with the request and the time of its admission. The Python client has the same format.
 */

import { createHash } from "node:crypto";

/** The receipt of a call that has passed during an outage. */
const UNCOUNTED = '{"uncounted":true}';

interface Limit {
  per_ms: number;
  cost?: number | undefined;
  name?: string | undefined;
}

/** The request of `rateLimit` or of `rateLimits`. */
export type AdmissionRequest = { key: string; request_id: string } & (Limit | { limits: Limit[] });

interface Receipt {
  admitted_ms: number;
  request: AdmissionRequest;
}

export interface VerdictResponse<Remaining> {
  allowed: boolean;
  remaining: Remaining;
  retry_after_ms: number;
  delay_ms?: number;
  admitted_ms?: number | undefined;
}

export interface Verdict<Remaining> {
  allowed: boolean;
  remaining: Remaining;
  retryAfterMs: number;
}

/** The result of a call, with a receipt if it is allowed. `request` is the call's JSON, with its id. */
export function verdictOf<Remaining>(response: VerdictResponse<Remaining>, request: string): Verdict<Remaining> {
  const { allowed, remaining, retry_after_ms, admitted_ms = 0 } = response;
  const verdict = { allowed, remaining, retryAfterMs: retry_after_ms };
  if (!allowed) return verdict;
  return withReceipt(verdict, `{"admitted_ms":${admitted_ms},"request":${request}}`);
}

export function uncountedVerdict<Remaining>(remaining: Remaining): Verdict<Remaining> & { uncounted: true } {
  return withReceipt({ allowed: true, remaining, retryAfterMs: 0, uncounted: true }, UNCOUNTED);
}

/** The receipt contains the key, and programs compare verdicts and send them to their users. So it is not enumerable. */
function withReceipt<Fields>(verdict: Fields, receipt: string): Fields {
  return Object.defineProperty(verdict, "receipt", { value: receipt, writable: true, configurable: true });
}

/** The receipt of a verdict. Anything else is taken for a receipt, and checked later. */
export function receiptOf(given: object | string | undefined): string | undefined {
  const isVerdict = typeof given === "object" && given !== null && "allowed" in given;
  return isVerdict ? (given as { receipt?: string }).receipt : (given as string | undefined);
}

/** One request for each of the limits with this name. */
export function corrections(receipt: string | undefined, cost: number, name: string | undefined) {
  if (receipt === UNCOUNTED) return [];
  const parsed = parse(receipt);
  return selectLimits(parsed.request, name).map((limit) => ({
    key: parsed.request.key,
    per_ms: limit.per_ms,
    name: limit.name,
    admitted_ms: parsed.admitted_ms,
    change: cost - estimateOf(limit),
    request_id: correctionId(parsed, limit),
    admission_id: cost < estimateOf(limit) ? parsed.request.request_id : undefined,
  }));
}

function parse(receipt: string | undefined): Receipt {
  if (receipt === undefined || receipt === null) {
    throw new TypeError(
      "receipt is missing: the call was refused, or its verdict was copied or stored as JSON. " +
        "Correct only allowed calls, and let a step return `verdict.receipt` instead of the verdict.",
    );
  }
  const invalid = "receipt: this is no receipt of a rate limit. Give the verdict, or its `receipt` unchanged.";
  let parsed: Receipt | null;
  try {
    parsed = JSON.parse(receipt) as Receipt | null;
  } catch (cause) {
    throw new TypeError(invalid, { cause });
  }
  if (!parsed?.request?.request_id) throw new TypeError(invalid);
  return parsed;
}

function selectLimits(request: AdmissionRequest, name: string | undefined): Limit[] {
  const limits: Limit[] = "limits" in request ? request.limits : [request];
  const names = [...new Set(limits.flatMap((limit) => limit.name ?? []))];
  if (name === undefined) {
    // A forgotten name must not charge tokens to a limit of requests.
    const kinds = new Set(limits.map((limit) => `${estimateOf(limit)} ${limit.name ?? ""}`));
    if (kinds.size === 1) return limits;
    throw new TypeError(
      "The limits of this call differ in name or cost. Give the limit to correct a name, " +
        `and pass it as \`name\`. The call's names are ${JSON.stringify(names)}.`,
    );
  }
  if (!names.includes(name)) {
    throw new TypeError(`name: the call had no limit ${JSON.stringify(name)}. Its names are ${JSON.stringify(names)}.`);
  }
  return limits.filter((limit) => limit.name === name);
}

function estimateOf(limit: Limit): number {
  return limit.cost ?? 1;
}

/** Every program derives the same id from a receipt, so each limit is corrected once. */
function correctionId({ request, admitted_ms }: Receipt, limit: Limit): string {
  const parts = [request.request_id, request.key, admitted_ms, limit.per_ms, limit.name ?? ""];
  return createHash("sha256").update(parts.join("\n")).digest("hex").slice(0, 32);
}
