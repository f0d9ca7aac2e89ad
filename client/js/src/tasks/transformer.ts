/**
 * Values that keep their types. The producer decides: only a job with wrapped arguments has wrapped steps, signals and
 * a wrapped result. Its `args` are no array, so a worker that cannot unwrap them never runs its task.
 */

import { errorSummary } from "../common/error-text";
import { SimpulError } from "../common/errors";

const MARK = "$transformed";

/** Converts values to what JSON can hold, and back, as superjson does. Both functions are synchronous. */
export interface Transformer {
  serialize(value: unknown): unknown;
  deserialize(stored: never): unknown;
}

export function checkTransformer(transformer: Transformer): Transformer {
  if (typeof transformer?.serialize !== "function" || typeof transformer.deserialize !== "function") {
    throw new TypeError("transformer: expected an object with the functions serialize and deserialize");
  }
  return transformer;
}

/** Whether this data of a message is a job that was enqueued with a transformer. */
export function isTransformedJob(data: unknown): boolean {
  const { task, args } = (data ?? {}) as Record<string, unknown>;
  return typeof task === "string" && isWrapped(args);
}

/** Throws TypeError for a value that could not be read again: superjson writes a Buffer, but cannot read it. */
export function wrap(transformer: Transformer | undefined, value: unknown): unknown {
  if (!transformer) return value;
  try {
    const stored = transformer.serialize(value) ?? null;
    transformer.deserialize(JSON.parse(JSON.stringify(stored)) as never);
    return { [MARK]: stored };
  } catch (cause) {
    const problem = `The transformer cannot write this value and read it back (${errorSummary(cause)}).`;
    throw new TypeError(`${problem} Convert the value, or register its type with the transformer.`, { cause });
  }
}

/** Reads a value of a transformed job. A plain one, such as a signal from Python, is returned as it is. */
export function unwrap(transformer: Transformer | undefined, stored: unknown, topic: string): unknown {
  if (!isWrapped(stored)) return stored;
  if (!transformer) throw mismatch(topic, "this client has none for that topic");
  try {
    return transformer.deserialize(stored[MARK]);
  } catch (error) {
    throw mismatch(topic, `that of this client cannot read it (${errorSummary(error)})`);
  }
}

export function unwrapArguments(transformer: Transformer | undefined, stored: unknown, topic: string): unknown[] {
  const args = unwrap(transformer, stored, topic);
  if (!Array.isArray(args)) throw mismatch(topic, "that of this client does not read it as a list of arguments");
  return args;
}

function isWrapped(stored: unknown): stored is { [MARK]: never } {
  return typeof stored === "object" && stored !== null && MARK in stored && Object.keys(stored).length === 1;
}

function mismatch(topic: string, problem: string): SimpulError {
  const detail = `A value of ${topic} was stored with a transformer, but ${problem}.`;
  const action = `Pass the producer's transformer to sp.tasks(${JSON.stringify(topic)}, { transformer }).`;
  return new SimpulError("transformer_mismatch", detail, action);
}
