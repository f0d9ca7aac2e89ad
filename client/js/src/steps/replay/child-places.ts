/** Gives each outcome of children the place of its call, also if a replay passes the calls in another order. */

import { createHash } from "node:crypto";

import { callJson, type TaskCall } from "../../tasks/task-call";

const CHARS_PER_CALL = 6;
/** Begins a digest that has a part for each call. Those of journals that are not scoped are hexadecimal. */
const MARK = "=";

/** All clients derive it in this way. */
export function digestOf(calls: readonly TaskCall[]): string {
  const hashes = calls.map((call) => {
    const hash = createHash("sha256").update(`${call.options.key ?? ""}\0${callJson(call)}`);
    return hash.digest("base64url").slice(0, CHARS_PER_CALL);
  });
  return MARK + hashes.join("");
}

export function hasPlaces(digest: string): boolean {
  return digest.startsWith(MARK);
}

/**
 * For each stored child, its place in the list of outcomes. Children whose call is not passed again, as with a
 * timestamp among its arguments, fill the remaining places in their order.
 */
export function placesOf(stored: string, digest: string, count: number): number[] {
  const places = Array.from({ length: count }, (_, place) => place);
  if (stored === digest || !hasPlaces(stored)) return places;
  const free = new Map<string, number[]>();
  const parts = partsOf(digest).slice(0, count);
  for (const [place, part] of [...parts.entries()].reverse()) {
    if (!free.has(part)) free.set(part, []);
    free.get(part)!.push(place);
  }
  const matched = partsOf(stored).map((part) => free.get(part)?.pop());
  const taken = new Set(matched);
  const remaining = places.filter((place) => !taken.has(place)).reverse();
  return places.map((index) => matched[index] ?? remaining.pop()!);
}

/** Whether the digests stand for the same calls, in any order. */
export function haveSameCalls(stored: string, digest: string): boolean {
  if (stored === digest || !hasPlaces(stored)) return stored === digest;
  return partsOf(stored).sort().join() === partsOf(digest).sort().join();
}

function partsOf(digest: string): string[] {
  return digest.slice(MARK.length).match(new RegExp(`.{${CHARS_PER_CALL}}`, "g")) ?? [];
}
