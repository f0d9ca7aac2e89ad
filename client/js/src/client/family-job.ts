/** Identifies the calling job to a node, so that the node can keep it from deadlocking with a waiting ancestor. */

import type { FamilyJob } from "../queue/publisher";
import { jobStorage } from "../tasks/message";

/** @internal The calling job, if it is a cleanup or a child. */
export function currentFamilyJob(): FamilyJob | undefined {
  const job = jobStorage.getStore();
  const headers = job?.headers;
  return headers && ("cleanup-of" in headers || "parent-id" in headers) ? job : undefined;
}
