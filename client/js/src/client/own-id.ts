/** Warns a handler that publishes a successor with its own id. An enqueue throws `IdTaken` instead. */

import type { Logger } from "../common/log";
import type { Published } from "../queue/outgoing";
import { isOwnId } from "../tasks/taken-ids";

/** @internal */
export function warnOfOwnId(log: Logger, topic: string, { id, duplicate }: Published): void {
  if (!duplicate || !isOwnId(topic, id)) return;
  log.warn(
    `Job "${id}" of ${topic} published its own id, which is still in use, so no successor was stored. ` +
      "Give each successor a new id, for example with the number of its round. " +
      "If you want no successor, skip the call when the id is currentJob().id.",
  );
}
