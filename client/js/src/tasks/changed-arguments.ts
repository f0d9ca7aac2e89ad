/** Refuses a call whose task would get other arguments than a direct call gives it. */

import { hasMethods, isSimple, refusedType } from "../common/json";
import { mistake } from "../common/refusal";

/** How many changed fields one error names. */
const FIELDS_MAX = 5;
const LONE_SURROGATE =
  "a string with a lone surrogate, as when slice() cuts an emoji in half, and needs toWellFormed() to be sent";

/** Throws TypeError if JSON would change the data of a job. `toJson` refuses what has no form in JSON at all. */
export function refuseChangedArguments(data: object, task: string): void {
  if (isSimple(data)) return;
  const changes: string[] = [];
  findChanges(data, "", changes, new Set());
  if (changes.length === 0) return;
  throw mistake(
    `A call of ${task} would change when it is stored as JSON: ${changes.join("; ")}. ` +
      "Pass an id, convert such values, or give the topic a transformer.",
  );
}

function findChanges(value: unknown, path: string, changes: string[], seen: Set<unknown>): void {
  if (changes.length >= FIELDS_MAX || seen.has(value)) return;
  const change = changeOf(value);
  if (change) return void changes.push(`${path} is ${change}`);
  if (typeof value !== "object" || value === null) return;
  seen.add(value);
  if (Array.isArray(value)) {
    for (const [index, item] of (value as unknown[]).entries()) findChanges(item, `${path}[${index}]`, changes, seen);
    return;
  }
  for (const [key, field] of Object.entries(value)) {
    findChanges(key, `a key of ${path}`, changes, seen);
    // An undefined field is left out, and so it stays undefined.
    if (field !== undefined) findChanges(field, path ? `${path}.${key}` : key, changes, seen);
  }
}

/** What JSON does to the value itself, without its members. */
function changeOf(value: unknown): string | undefined {
  if (value === undefined) return "undefined, and becomes null";
  if (typeof value === "string") return value.isWellFormed() ? undefined : LONE_SURROGATE;
  if (typeof value !== "object" || value === null) return undefined;
  const { constructor, toJSON } = value as { constructor?: { name?: string }; toJSON?: unknown };
  const type = constructor?.name || "a class";
  if (ArrayBuffer.isView(value)) return `binary data (${type}), and becomes a plain object`;
  if (typeof toJSON === "function") {
    if (type === "Date") return "a Date, and becomes a string";
    return `an instance of ${type}, and becomes the result of its toJSON()`;
  }
  const losesMethods = hasMethods(value) && !refusedType(value);
  return losesMethods ? `an instance of ${type}, and loses its methods and getters` : undefined;
}
