// Which step of a durable job has failed.

import { failureOf } from "./messages.js";
import { isOpen } from "./waits.js";

/** Workers add this line to a traceback, because the journal has no entry for a plain step that has failed. */
export const STEP_LINE = /^ {4}in step ("(?:[^"\\\p{Cc}]|[\x7f-\x9f]|\\["\\bfnrt]|\\u[\da-f]{4})*")(?:\n|$)/mu;

/** The stored failure that the job did not catch, if its error is one. */
function storedFailureOf(steps, text) {
  const retried = text.includes("StepFailed") ? steps.filter((step) => step.failure?.final) : [];
  const parents = text.includes("JobFailed") ? steps.filter((step) => step.children?.failures?.length && !isOpen(step)) : [];
  const failed = [...parents, ...retried];
  return failed.findLast(({ name }) => text.includes(`'${name}'`) || text.includes(`"${name}"`)) ?? failed.at(-1);
}

/** A sentence about the last error of a job; empty for a job without steps. */
export function failedStepOf(job) {
  const { reason = "", error = "", traceback = "" } = failureOf(job);
  const steps = job.journal?.steps ?? [];
  const quoted = STEP_LINE.exec(traceback)?.[1];
  const name = quoted ? JSON.parse(quoted) : storedFailureOf(steps, [reason, error, traceback].join("\n"))?.name;
  if (name !== undefined) return `It failed in the step “${name}”.`;
  const last = steps.findLast((step) => !isOpen(step));
  return last ? `Its last stored step is “${last.name}”.` : "";
}
