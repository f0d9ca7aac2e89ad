/**
 * Text for whatever was thrown: only name, message, stack and causes. Other properties often hold secrets, such as the
 * request headers in an error of axios.
 */

const ERRORS_MAX = 10;

type Thrown = Partial<Record<"name" | "code" | "message" | "stack" | "cause" | "errors", unknown>>;

/** A field of whatever was thrown. A getter that throws must not end the worker that reports the error. */
export function fieldOf(error: unknown, field: keyof Thrown): unknown {
  try {
    return (error as Thrown | undefined)?.[field];
  } catch {
    return field === "message" ? "(its text cannot be made)" : undefined;
  }
}

/** The name and the message. */
export function errorSummary(error: unknown): string {
  if (typeof error === "function") return `a thrown function ${error.name}`;
  if (typeof error !== "object" || error === null) return String(error);
  const name = fieldOf(error, "name");
  const message = fieldOf(error, "message");
  if (typeof message !== "string") return `a thrown object with the keys ${Object.keys(error).join(", ") || "(none)"}`;
  return `${typeof name === "string" ? name : "Error"}: ${message}`;
}

/** The error, its causes, and the members of an AggregateError. */
export function causesOf(error: unknown): unknown[] {
  const found = new Set([error]);
  for (const next of found) {
    const cause = fieldOf(next, "cause");
    const errors = fieldOf(next, "errors");
    for (const inner of [cause, ...(Array.isArray(errors) ? (errors as unknown[]) : [])]) {
      if (inner !== undefined && found.size < ERRORS_MAX) found.add(inner);
    }
  }
  return [...found];
}

/** The stacks of the error and of its causes. */
export function errorTrace(error: unknown): string {
  return causesOf(error).map(stackOf).join("\nCaused by: ");
}

/** The lines of `errorTrace`, for a log. The line breaks in a message may be users' text, so they begin no line. */
export function traceLines(error: unknown): string[] {
  return causesOf(error).flatMap((cause, index) => {
    const stack = stackOf(cause);
    const message = fieldOf(cause, "message");
    const messageEnd = typeof message === "string" ? stack.indexOf(message) + message.length : stack.length;
    const [rest, ...frames] = stack.slice(messageEnd).split("\n");
    return [`${index > 0 ? "Caused by: " : ""}${stack.slice(0, messageEnd)}${rest}`, ...frames];
  });
}

function stackOf(error: unknown): string {
  const stack = fieldOf(error, "stack");
  const message = fieldOf(error, "message");
  if (typeof stack !== "string") return errorSummary(error);
  // A stack has the message that the error was created with, which a program may have replaced since.
  return typeof message === "string" && stack.includes(message) ? stack : `${errorSummary(error)}\n${stack}`;
}
