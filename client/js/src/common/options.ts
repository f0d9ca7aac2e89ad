/** Checks of options, for programs that no compiler has checked. */

import { inspect } from "node:util";

import { checkFlag } from "./flags";
import { mistake } from "./refusal";

/** Throws TypeError for an unknown option, such as `ttl` for `ttlMs`, an invalid duration and a misread flag. */
export function checkOptions<Options extends object>(options: Options, known: readonly (keyof Options)[]): void {
  if (typeof options !== "object" || options === null) {
    throw new TypeError(`options: expected an object with any of ${known.join(", ")}, but got ${typeof options}`);
  }
  if (!isOptions(options)) {
    throw mistake(
      `options: expected an object with any of ${known.join(", ")}, but got ${inspect(options, { depth: -1 })}`,
    );
  }
  for (const name of Object.keys(options)) {
    const value: unknown = options[name as keyof Options];
    if (!known.includes(name as keyof Options)) {
      throw new TypeError(`${name} is not a valid option. Valid options: ${known.join(", ")}`);
    }
    if (name.endsWith("Ms") && value !== undefined && !(typeof value === "number" && value >= 0)) {
      throw new TypeError(`${name}: ${inspect(value)} is not a number of milliseconds, 0 or more`);
    }
    if (value && value !== true) checkFlag(name, value);
  }
}

/** False for a value that belongs into an option. It has no fields, so it would pass for empty options. */
export function isOptions(value: unknown): boolean {
  if (typeof value !== "object" || value === null) return false;
  if (value.constructor === Object) return true;
  return !(value instanceof Date || value instanceof AbortSignal || value instanceof Promise || isCollection(value));
}

/** Allows a negative `timeoutMs`, which a job computes when it replays a call after that call's deadline. */
export function checkOptionsWithTimeout<Options extends { timeoutMs?: number }>(
  options: Options,
  known: readonly (keyof Options)[],
): void {
  const hasPassed = typeof options?.timeoutMs === "number" && options.timeoutMs < 0;
  checkOptions(hasPassed ? { ...options, timeoutMs: 0 } : options, known);
}

/** Whether it is an array, a Set or another iterable, but not a string. */
export function isCollection(value: unknown): value is Iterable<unknown> & object {
  return typeof value === "object" && value !== null && Symbol.iterator in value;
}

export function checkPositiveInteger(name: string, value: number): number {
  if (!Number.isInteger(value) || value < 1) throw new TypeError(`${name}: ${value} is not an integer of 1 or more`);
  return value;
}

/** Nodes accept only whole milliseconds, but programs compute fractions. */
export function wholeMs(ms: number | undefined): number | undefined {
  return ms === undefined ? undefined : Math.ceil(ms);
}

export function epochMs(date: Date | undefined): number | undefined {
  return date && new Date(date).getTime();
}
