/** Warns a job that tries to continue in a successor with its own id. */

import type { Logger } from "../common/log";
import type { Published } from "../queue/outgoing";
import { jobStorage } from "../tasks/message";

/** @internal */
export function warnOfOwnId(log: Logger, topic: string, { id, duplicate }: Published): void {
  const job = duplicate ? jobStorage.getStore() : undefined;
  if (job?.topic !== topic || job.id !== id) return;
  log.warn(
    `Job "${id}" of ${topic} enqueued its own id, which is still in use, so no successor was stored. ` +
      "Give each successor a new id, for example with the number of its round. " +
      "If you want no successor, skip the call when the id is currentJob().id.",
  );
}
