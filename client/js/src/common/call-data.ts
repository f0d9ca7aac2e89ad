/** Tells a call of a task from a plain message, whose field `task` may be any text of a user. */

/** Whether JSON of this object has no fields but those of a call. Only then may `task` reach a metric or a span. */
export function hasOnlyCallFields(data: object): boolean {
  for (const field of Object.keys(data)) {
    if (field === "task" || field === "args" || field === "kwargs") continue;
    if ((data as Record<string, unknown>)[field] !== undefined) return false;
  }
  return true;
}
