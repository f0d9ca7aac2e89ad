/**
 * Names the step that threw a job's error in the traceback that nodes store. The console reads that line.
 * The journal has only the failures of retrying steps.
 */

import { causesOf } from "../common/error-text";
import type { Message } from "./message";

const steps = new WeakMap<object, string>();
const advice = new WeakMap<Message, string>();
const isObject = (value: unknown): value is object => typeof value === "object" && value !== null;

/** An error that passes through nested steps keeps the innermost. */
export function recordFailedStep(error: unknown, step: string): void {
  if (isObject(error) && !steps.has(error)) steps.set(error, step);
}

/**
 * The last line of the traceback, or no text. Programs take the lines after the message for the innermost frames.
 * An error object may be thrown again, so its step is forgotten.
 */
export function takeFailedStepLine(error: unknown): string {
  const causes = causesOf(error).filter(isObject);
  const step = causes.map((cause) => steps.get(cause)).find((name) => name !== undefined);
  for (const cause of causes) steps.delete(cause);
  return step === undefined ? "" : `\n    in step ${JSON.stringify(step)}`;
}

/** Adds a text to the error or the reason with which this delivery fails. */
export function recordAdvice(message: Message, text: string): void {
  advice.set(message, text);
}

/** Shortens the error, so that both fit into `lengthMax`. */
export function withAdvice(error: string, message: Message, lengthMax: number): string {
  const text = advice.get(message);
  return text === undefined ? error : `${error.slice(0, Math.max(lengthMax - text.length - 3, 0))} - ${text}`;
}
