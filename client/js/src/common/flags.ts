/** Refuses a truthy value of a boolean option that was hardly meant to turn it on, such as "false" from a variable. */

import { inspect } from "node:util";

import { mistake } from "./refusal";

const TEXT_FOR_FALSE = /^\s*(false|0|no|off)\s*$/i;
const NUMBER_OR_DURATION = /^\s*\d[\d.]*\s*[a-z]*\s*$/i;
/** The durations of Temporal, Luxon, Day.js and date-fns have such members. */
const DURATION_UNITS = ["milliseconds", "seconds", "minutes", "hours", "days"];

/** The options that the client itself tests, each with its check. Nodes refuse a text for the other boolean options. */
const MISREADINGS = new Map<string, (value: unknown) => boolean>([
  ["burst", isTextForFalse],
  ["countAttempt", isTextForFalse],
  ["evictable", isTextForFalse],
  ["failFast", isTextForFalse],
  ["failOpen", isTextForFalse],
  ["pauseKey", isTextForFalse],
  ["returnFailures", isTextForFalse],
  ["shared", isTextForFalse],
  ["strong", isTextForFalse],
  ["throwOnFailure", isTextForFalse],
  // In other libraries, options with these names take a time or a function.
  ["keepTtl", isAnythingButSwitch],
  ["refresh", isAnythingButSwitch],
]);

/** Throws TypeError if the option is a flag, and this value would turn it on by mistake. */
export function checkFlag(name: string, value: unknown): void {
  if (value && MISREADINGS.get(name)?.(value)) {
    throw mistake(`${name}: ${inspect(value)} would count as true. Pass true or false.`);
  }
}

function isTextForFalse(value: unknown): boolean {
  return typeof value === "string" && TEXT_FOR_FALSE.test(value);
}

function isAnythingButSwitch(value: unknown): boolean {
  if (typeof value === "number" || typeof value === "bigint") return Number(value) !== 1;
  if (typeof value === "string")
    return isTextForFalse(value) || (NUMBER_OR_DURATION.test(value) && Number(value) !== 1);
  if (typeof value === "function" || value instanceof Promise) return true;
  return typeof value === "object" && value !== null && DURATION_UNITS.some((unit) => unit in value);
}
