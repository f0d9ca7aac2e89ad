/** Identifies the calling job to a node, so that the node can keep it from deadlocking with a waiting ancestor. */

import type { FamilyJob } from "../queue/publisher";
import { jobStorage } from "../tasks/message";
import { headersOf } from "../worker/shared-headers";

/** @internal The calling job, if it is a cleanup or a child. */
export function currentFamilyJob(): FamilyJob | undefined {
  const job = jobStorage.getStore();
  const headers = job && headersOf(job);
  return headers && ("cleanup-of" in headers || "parent-id" in headers) ? job : undefined;
}
