/**
 * Makes an error describe the whole call. `earlier_attempts.py` has the same rules.
 *
 * A node's refusal describes one attempt. An earlier attempt whose response was lost may still have been executed.
 */

import { SimpulError } from "../common/errors";

const READ_PATH = /^\/(cache\/(get|mget|wait)|queue\/(dead-groups|export|find|find-batch|left|peek|search|steps))$/;
const NO_EFFECT = / ?(The request was not sent|Nothing was (changed|granted|published|sent))\./g;
/** The refusals of a node that does not know the request. During an upgrade, another node may have executed it. */
const UNKNOWN_TO_NODE = new Set(["field_missing", "field_unknown", "not_found"]);
/** Refusals that a retry would get again. An earlier attempt may have met another node, or a key that was valid. */
const FINAL_BEFORE_SCRIPT = new Set([
  "body_too_large",
  "field_invalid",
  "head_too_large",
  "host_unknown",
  "key_expired",
  "key_missing",
  "key_unknown",
  "origin_foreign",
  "scope_missing",
]);
const MAY_HAVE_RUN = "An earlier attempt may have been executed.";

export function withoutNoEffectClaim(text: string): string {
  return text.replace(NO_EFFECT, "").trim();
}

/** The corrected error of a POST of which an earlier attempt may have been executed. */
export function allowForEarlierAttempt(path: string, error: SimpulError): SimpulError {
  if (READ_PATH.test(path) || !leavesOutcomeOpen(error)) return error;
  const retry = error.retry === "later" || UNKNOWN_TO_NODE.has(error.code) ? "same-id" : error.retry;
  const detail = `${withoutNoEffectClaim(error.detail)} ${MAY_HAVE_RUN}`.trim();
  const action = withoutNoEffectClaim(error.action);
  const corrected = new SimpulError(error.code, detail, action, { ...error.fields, detail, action, retry });
  corrected.isRepeat = error.isRepeat;
  return corrected;
}

/** The error of a part of a batch that was sent under the id of the whole, which may have been executed. */
export function errorOfResentPart(path: string, error: SimpulError): SimpulError {
  if (error.code === "request_id_reused") {
    const detail = "The response to this message's batch was lost, and its retry was refused.";
    return new SimpulError("no_answer", detail, MAY_HAVE_RUN, { retry: "same-id" });
  }
  return error.detail.includes(MAY_HAVE_RUN) ? error : allowForEarlierAttempt(path, error);
}

/** A script looks up the request id before it refuses, so its verdict covers all attempts. */
function leavesOutcomeOpen({ retry, status, code }: SimpulError): boolean {
  if (retry === "later") {
    const isScriptVerdict = status === 409 || code === "topic_full";
    return !isScriptVerdict;
  }
  const isLimitOfProxy = status === 413 && code === "not_a_node";
  return (
    retry === "no" && (status === 503 || isLimitOfProxy || UNKNOWN_TO_NODE.has(code) || FINAL_BEFORE_SCRIPT.has(code))
  );
}
