/**
 * The notes that make the BigInts of a task's arguments BigInts again. JSON has only their digits, and those of an
 * integer below 2^53 are read as a number. A reader that does not know these notes, such as Python, gets an integer.
 */

import { isSimple } from "./json";
import { isLarge } from "./large-integers";

/** The keys and indexes that lead from the data of a job to a value. `null` stands for every index of an array. */
type Path = (string | number | null)[];

/** This is a stored format. Python's notes on arguments are other fields of the same object. */
export interface BigIntNotes {
  bigints: Path[];
}

/** The integers whose paths differ only in the indexes of arrays, such as the ids of all rows. */
interface Column {
  pattern: Path;
  bigints: Path[];
  hasNumbers: boolean;
}

/** Undefined if the data needs none. Encode it first: this would not end for data that contains itself. */
export function bigIntNotes(data: unknown): BigIntNotes | undefined {
  if (isSimple(data)) return undefined;
  const columns = new Map<string, Column>();
  forEachInteger(data, [], (path, value) => {
    // The arguments are no column, so an index at the top stays.
    const pattern = path.map((part, depth) => (typeof part === "number" && depth > 1 ? null : part));
    const name = JSON.stringify(pattern);
    const column = columns.get(name) ?? { pattern, bigints: [], hasNumbers: false };
    columns.set(name, column);
    if (typeof value === "number") column.hasNumbers = true;
    else if (!isLarge(value)) column.bigints.push([...path]);
  });
  const bigints = [...columns.values()].flatMap(({ pattern, bigints, hasNumbers }) =>
    hasNumbers || bigints.length === 0 ? bigints : [pattern],
  );
  return bigints.length > 0 ? { bigints } : undefined;
}

/** Converts the noted integers of freshly parsed data in place, and returns it. All other notes are ignored. */
export function withBigInts<Data>(data: Data, notes: unknown): Data {
  const paths = (notes as Partial<BigIntNotes> | null | undefined)?.bigints;
  if (!Array.isArray(paths)) return data;
  for (const path of paths) {
    if (Array.isArray(path)) convertAt(data, path, 0);
  }
  return data;
}

function forEachInteger(value: unknown, path: Path, visit: (path: Path, value: number | bigint) => void): void {
  if (typeof value === "bigint" || Number.isInteger(value)) return visit(path, value as number | bigint);
  if (typeof value !== "object" || value === null) return;
  for (const [key, member] of Array.isArray(value) ? value.entries() : Object.entries(value)) {
    path.push(key);
    forEachInteger(member, path, visit);
    path.pop();
  }
}

function convertAt(value: unknown, path: Path, depth: number): void {
  const part = path[depth];
  if (typeof value !== "object" || value === null || part === undefined) return;
  const members = value as Record<string | number, unknown>;
  const everyIndex = Array.isArray(value) ? value.keys() : [];
  for (const key of part === null ? everyIndex : [part]) {
    // Notes come from the network, so they must reach neither a prototype nor the length of an array.
    if (!Object.prototype.propertyIsEnumerable.call(members, key)) continue;
    const member = members[key];
    if (depth < path.length - 1) convertAt(member, path, depth + 1);
    else if (Number.isInteger(member)) members[key] = BigInt(member as number);
  }
}
