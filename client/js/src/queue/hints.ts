/** Passes on what a node says about the messages that a request has not reached. Results keep their fields. */

import type { Schemas } from "../common/api";
import type { Logger } from "../common/log";

interface Hints {
  elsewhere?: Schemas["Elsewhere"];
  warning?: string;
}

/** A program may know of the other queues and call in a loop, so each hint about them is logged once. */
export function logHints(log: Logger, operation: string, { elsewhere, warning }: Hints): void {
  if (elsewhere) {
    const subject = elsewhere.moved_ids ? elsewhere.dead_letter_topic : elsewhere.detail; // that detail names each job
    log.warnOnce(`${operation}(): ${elsewhere.detail}`, `${operation}(): ${subject}`);
  }
  if (warning) log.warn(`${operation}(): ${warning}`);
}
