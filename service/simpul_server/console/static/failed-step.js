// Which step of a durable job has failed.

import { failureOf } from "./messages.js";
import { isOpen } from "./waits.js";

/** Workers add this to a traceback, because the journal has no entry for a plain step that has failed. */
const STEP_MARK = /(?:#|^ {3}) in step ("(?:[^"\\\p{Cc}]|[\x7f-\x9f]|\\["\\bfnrt]|\\u[\da-f]{4})*")$/u;

/**
 * Python marks its first frame, or the first line of a text that is cut; JavaScript marks the last line.
 * A mark elsewhere belongs to the traceback of another job, which the error quotes.
 */
function markedStepOf(traceback) {
  const lines = traceback.split("\n");
  const firstFrame = lines.findIndex((line) => /^[ |]+File "/.test(line));
  const quoted = [0, firstFrame + 1, -1].map((index) => STEP_MARK.exec(lines.at(index) ?? "")?.[1]).find(Boolean);
  return quoted && JSON.parse(quoted);
}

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
  const name = markedStepOf(traceback) ?? storedFailureOf(steps, [reason, error, traceback].join("\n"))?.name;
  if (name !== undefined) return `It failed in the step “${name}”.`;
  const last = steps.findLast((step) => !isOpen(step));
  return last ? `Its last stored step is “${last.name}”.` : "";
}

/** The name of the plain step in which a job has died. The journal has no entry for such a step. */
export function unstoredFailedStepOf(job) {
  const name = markedStepOf(failureOf(job).traceback ?? "");
  return job.journal?.steps.some((step) => step.name === name) ? undefined : name;
}
