/**
 * The names of the journal's entries that stand for no call of the job, such as `ship (failure 1)`. All clients derive
 * them in this way.
 */

import type { Schemas } from "../../common/api";
import { nameBelow, sha256, shortened } from "./names";

const NUMBERED_KINDS = ["failure", "refusal", "overtaken", "suspected", "slow replay"] as const;
const NUMBERED = new RegExp(`^(.+) \\((${NUMBERED_KINDS.join("|")}) (\\d+)\\)$`, "s");
const MOVED = /^(.+) \(moved\)$/s;
const WAIT = /^(.+) > wait ([0-9a-f]{16})$/s;

/** In each kind, `step` is the stored name of the call that it is about, or the hash of a long name. */
export type ControlEntry =
  /** `ship (failure 1)`: an ending of the step that is no result (`endings.ts`). */
  | { kind: (typeof NUMBERED_KINDS)[number]; step: string; number: number }
  /** `bill > charge (moved)`: the call has taken over the entry whose name is the result (`moved-calls.ts`). */
  | { kind: "moved"; step: string }
  /** `bill > wait 3f…`: the wait whose name has this hash has returned inside the step (`wait-markers.ts`). */
  | { kind: "wait"; step: string; hash: string };

export function controlName(entry: ControlEntry): string {
  if (entry.kind === "wait") return nameBelow(entry.step, `wait ${entry.hash}`);
  const suffix = entry.kind === "moved" ? entry.kind : `${entry.kind} ${entry.number}`;
  return `${shortened(entry.step)} (${suffix})`;
}

/** Undefined for the entry of a call. Control entries are nested, so a job's own steps may have such names. */
export function readControlEntry({ name, nested }: Schemas["Step"]): ControlEntry | undefined {
  if (!nested) return undefined;
  const numbered = NUMBERED.exec(name);
  if (numbered) {
    return { kind: numbered[2] as (typeof NUMBERED_KINDS)[number], step: numbered[1]!, number: Number(numbered[3]) };
  }
  const wait = WAIT.exec(name);
  if (wait) return { kind: "wait", step: wait[1]!, hash: wait[2]! };
  const moved = MOVED.exec(name);
  return moved ? { kind: "moved", step: moved[1]! } : undefined;
}

export function hashOfWait(name: string): string {
  return sha256(name).slice(0, 16);
}
