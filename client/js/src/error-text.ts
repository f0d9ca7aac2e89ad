/**
 * Text for whatever was thrown: only name, message, stack and causes. Other properties often hold secrets, such as the
 * request headers in an error of axios.
 */

const ERRORS_MAX = 10;

type Thrown = Partial<Record<"name" | "message" | "stack" | "cause" | "errors", unknown>>;

/** The name and the message. */
export function errorSummary(error: unknown): string {
  if (typeof error === "function") return `a thrown function ${error.name}`;
  if (typeof error !== "object" || error === null) return String(error);
  const { name, message } = error as Thrown;
  if (typeof message !== "string") return `a thrown object with the keys ${Object.keys(error).join(", ") || "(none)"}`;
  return `${typeof name === "string" ? name : "Error"}: ${message}`;
}

/** The stack of the error, followed by those of its causes and of the members of an AggregateError. */
export function errorTrace(error: unknown): string {
  const found = new Set([error]);
  const traces: string[] = [];
  for (const next of found) {
    const { stack, message, cause, errors } = (next ?? {}) as Thrown;
    const summary = errorSummary(next);
    // A stack has the message that the error was created with, which a program may have replaced since.
    if (typeof stack !== "string") traces.push(summary);
    else traces.push(typeof message === "string" && stack.includes(message) ? stack : `${summary}\n${stack}`);
    for (const inner of [cause, ...(Array.isArray(errors) ? (errors as unknown[]) : [])]) {
      if (inner !== undefined && found.size < ERRORS_MAX) found.add(inner);
    }
  }
  return traces.join("\nCaused by: ");
}
