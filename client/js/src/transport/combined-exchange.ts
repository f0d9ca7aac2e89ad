/**
 * The retry policy for a request that combines several calls. `combined_exchange.py` has the same rules.
 *
 * Its calls may be sent separately only if no attempt has stored them or ever will. Otherwise the whole request is
 * retried with its id. Under another id, a put could overwrite a newer value, and a rate limit would count twice.
 */

import { now } from "../common/clock";
import type { SimpulError } from "../common/errors";
import { isDenial } from "./refusals";
import { RetryPolicy } from "./retry-policy";

/**
 * Every node refuses such a request at every attempt. `body_too_large` depends on the limit of the node, and
 * `scope_missing` on the scopes that the API key has at that moment.
 */
const CONTENT_ERRORS = new Set(["body_not_json", "field_invalid"]);

/** The request was refused, and no attempt has stored its calls. */
export class NothingStored extends Error {
  /** `leftMs` is the rest of the timeout. */
  constructor(readonly leftMs: number) {
    super("The combined calls were refused.");
  }
}

export class CombinedExchange extends RetryPolicy {
  /** Also throws NothingStored. */
  protected override afterRefusal(error: SimpulError, retryAfter: string | undefined): number {
    const isFromNode = error.code !== "not_a_node" && "retry" in error.fields; // a gateway may send a `code`, too
    // A gateway may check bodies against the API document, which does not have the combined form.
    const isRefused = isFromNode ? error.retry !== "same-id" : isDenial(error.status);
    if (isRefused && (!error.isRepeat || CONTENT_ERRORS.has(error.code))) {
      throw new NothingStored(Math.max(this.deadline - now(), 0));
    }
    return super.afterRefusal(error, retryAfter);
  }
}
