/** Names the steps that a cancelled job has skipped in its last error. A step in `finally` is skipped like any other. */

import { recordAdvice } from "./failed-step";
import type { Message } from "./message";

/** The last ones are named, because a handler's steps follow those of the job's work. */
const NAMES_MAX = 3;
const NAME_LENGTH_MAX = 200;

const skipped = new WeakMap<Message, string[]>();

export function recordSkippedStep(message: Message, step: string): void {
  const names = [...(skipped.get(message) ?? []), `step "${step.slice(0, NAME_LENGTH_MAX)}"`].slice(-NAMES_MAX);
  skipped.set(message, names);
  recordAdvice(
    message,
    `the cancel has skipped ${names.join(", ")}. ` +
      "For work that must follow a cancel, register a call with job.onFailure() beforehand",
  );
}
