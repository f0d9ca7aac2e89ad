/** Compares the calls in two payloads as a node does for a duplicate. */

import { createHash } from "node:crypto";
import { stringifyJson } from "../common/large-integers";

export interface ComparableCall {
  /** Null if the payload is no call of a task. */
  task: string | null;
  /** Of the arguments. The order of keys does not count. */
  digest: string;
}

/** `data` is parsed JSON. */
export function comparableCall(data: unknown): ComparableCall {
  const { task, args, kwargs } = Object(data) as Record<string, unknown>;
  const text = stringifyJson(withSortedKeys([args ?? [], kwargs ?? {}]));
  return { task: typeof task === "string" ? task : null, digest: createHash("sha256").update(text).digest("base64") };
}

function withSortedKeys(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withSortedKeys);
  if (typeof value !== "object" || value === null) return value;
  const entries = Object.entries(value).sort(([left], [right]) => (left < right ? -1 : 1));
  return Object.fromEntries(entries.map(([key, inner]) => [key, withSortedKeys(inner)]));
}
