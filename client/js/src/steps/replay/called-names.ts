/** The stored names of the calls that a run has made. They show which entries it has skipped with their steps. */

import type { Scope } from "../../common/scope";
import { lastPartOf, namesAround, sha256 } from "../storage/names";

const HASH = /^[0-9a-f]{64}$/;

export class CalledNames {
  /** How many calls have each name. A limiter may give a call the name of another one at first. */
  private readonly byLastPart = new Map<string, Map<string, number>>();

  add(given: string): void {
    const name = given.toWellFormed();
    const lastPart = lastPartOf(name);
    const counts = this.byLastPart.get(lastPart) ?? new Map<string, number>();
    this.byLastPart.set(lastPart, counts.set(name, (counts.get(name) ?? 0) + 1));
  }

  rename(call: Scope, newName: string): void {
    if (newName === call.name) return;
    const name = call.name.toWellFormed();
    const counts = this.byLastPart.get(lastPartOf(name))!;
    if (counts.get(name) === 1) counts.delete(name);
    else counts.set(name, counts.get(name)! - 1);
    call.name = newName;
    this.add(newName);
  }

  /** `name` may be the hash that stands for a long name. */
  has(name: string): boolean {
    if (this.byLastPart.get(lastPartOf(name))?.has(name)) return true;
    return (
      HASH.test(name) && [...this.byLastPart.values()].some((names) => [...names.keys()].map(sha256).includes(name))
    );
  }

  get lastParts(): Iterable<string> {
    return this.byLastPart.keys();
  }

  endingIn(lastPart: string): Iterable<string> {
    return this.byLastPart.get(lastPart)?.keys() ?? [];
  }

  /** Whether the run has called a step around this entry, other than those around `call`. */
  hasStepAround(name: string, call: Scope): boolean {
    return namesAround(name).some((around) => this.has(around) && !encloses(around, call));
  }
}

/** Whether the step of this name, or with this hash, is around the call. */
export function encloses(step: string, call: Scope): boolean {
  const names = call.parent!.path.filter(({ kind }) => kind === "step").map(({ name }) => name.toWellFormed());
  return names.includes(step) || (HASH.test(step) && names.map(sha256).includes(step));
}
