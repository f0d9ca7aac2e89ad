/**
 * The names of the journal's entries that stand for no call of the job, such as `ship (failure 1)`. All clients derive
 * them in this way.
 */

import { createHash } from "node:crypto";

import type { Schemas } from "../../common/api";

/** A longer name leaves no room for the suffix, so its hash stands in its place. */
const STEM_BYTES_MAX = 480;
const KINDS = ["failure", "overtaken", "suspected", "slow replay"] as const;
const CONTROL_NAME = new RegExp(`^(.+) \\((${KINDS.join("|")}) (\\d+)\\)$`, "s");

export type ControlKind = (typeof KINDS)[number];

export interface ControlEntry {
  kind: ControlKind;
  /** The step that it is about, or the hash of a long name. */
  step: string;
  number: number;
}

export function controlName({ kind, step, number }: ControlEntry): string {
  const stem = Buffer.byteLength(step) <= STEM_BYTES_MAX ? step : sha256(step);
  return `${stem} (${kind} ${number})`;
}

/** Undefined for the entry of a call. Control entries are nested, so a job's own steps may have such names. */
export function readControlEntry({ name, nested }: Schemas["Step"]): ControlEntry | undefined {
  const match = nested ? CONTROL_NAME.exec(name) : null;
  if (!match) return undefined;
  return { kind: match[2] as ControlKind, step: match[1]!, number: Number(match[3]) };
}

export function sha256(text: string): string {
  return createHash("sha256").update(text).digest("hex");
}
