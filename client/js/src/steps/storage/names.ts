/** The names under which a job's calls are stored. All clients derive them in this way. */

import { createHash } from "node:crypto";

export const NAME_BYTES_MAX = 512;
/** Leaves room for the suffix of a control entry. */
const STEM_BYTES_MAX = 480;
const BYTES_PER_CHAR_MAX = 3;
const BELOW = " > ";

/** A node would refuse the name of a step only after the step has run. */
export function checkName(name: string, of: "step" | "signal" | "cleanup"): void {
  if (typeof name !== "string" || !/^\P{Cc}+$/u.test(name) || !fits(name, NAME_BYTES_MAX)) {
    throw new TypeError(`The name of a ${of} is a string of 1 to ${NAME_BYTES_MAX} bytes without control characters.`);
  }
}

/** The name of a call inside a step, such as `bill bob > charge`. Hashes stand for parts that are too long. */
export function nameBelow(outer: string, inner: string): string {
  if (fits(outer + BELOW + inner)) return outer + BELOW + inner;
  const belowHash = sha256(outer) + BELOW + inner;
  return fits(belowHash) ? belowHash : nameBelow(outer, sha256(inner));
}

/** `["bill bob", "charge"]` for `bill bob > charge`. */
export function partsOf(name: string): string[] {
  return name.split(BELOW);
}

export function lastPartOf(name: string): string {
  return name.includes(BELOW) ? partsOf(name).at(-1)! : name;
}

/** The names of the steps around a call, from the outside in. */
export function namesAround(name: string): string[] {
  const parts = partsOf(name);
  return parts.slice(1).map((_, index) => parts.slice(0, index + 1).join(BELOW));
}

export function shortened(name: string): string {
  return fits(name) ? name : sha256(name);
}

export function sha256(text: string): string {
  return createHash("sha256").update(text).digest("hex");
}

function fits(name: string, bytesMax = STEM_BYTES_MAX): boolean {
  return name.length * BYTES_PER_CHAR_MAX <= bytesMax || Buffer.byteLength(name) <= bytesMax;
}
