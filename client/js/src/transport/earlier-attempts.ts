/**
 * Makes an error describe the whole call. `earlier_attempts.py` has the same rules.
 *
 * A node's refusal describes one attempt. An earlier attempt whose response was lost may still have been executed.
 */

import { SimpulError } from "../common/errors";

const READ_PATH = /^\/(cache\/(get|mget|wait)|queue\/(dead-groups|export|find|find-batch|left|peek|search|steps))$/;
const NO_EFFECT = / ?(The request was not sent|Nothing was (changed|granted|published|sent))\./g;

export function withoutNoEffectClaim(text: string): string {
  return text.replace(NO_EFFECT, "").trim();
}

/** The corrected error of a POST of which an earlier attempt may have been executed. */
export function allowForEarlierAttempt(path: string, error: SimpulError): SimpulError {
  if (READ_PATH.test(path) || !leavesOutcomeOpen(error)) return error;
  const retry = error.retry === "later" ? "same-id" : error.retry;
  const detail = `${withoutNoEffectClaim(error.detail)} An earlier attempt may have been executed.`.trim();
  const action = withoutNoEffectClaim(error.action);
  const corrected = new SimpulError(error.code, detail, action, { ...error.fields, detail, action, retry });
  corrected.isRepeat = error.isRepeat;
  return corrected;
}

/** A script looks up the request id before it refuses, so its verdict covers all attempts. */
function leavesOutcomeOpen({ retry, status, code }: SimpulError): boolean {
  if (retry === "later") {
    const isScriptVerdict = status === 409 || code === "topic_full";
    return !isScriptVerdict;
  }
  return retry === "no" && status === 503;
}
