/** Tells a call of a task from a plain message, whose field `task` may be any text of a user. */

/** The task that this data calls. Only if JSON of the data has no fields but those of a call is `task` a task's name. */
export function taskOf(data: unknown): string | undefined {
  const task = (data as { task?: unknown } | null | undefined)?.task;
  if (typeof task !== "string") return undefined;
  for (const field of Object.keys(data as object)) {
    if (field === "task" || field === "args" || field === "kwargs") continue;
    if ((data as Record<string, unknown>)[field] !== undefined) return undefined;
  }
  return task;
}
