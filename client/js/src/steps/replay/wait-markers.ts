/**
 * Refuses a second wait for a signal whose first wait has returned inside a step.
 *
 * Such a wait keeps the signal's name. A replay skips the step, so without a marker the second wait would get the
 * first one's signal.
 */

import { refusal } from "../../common/refusal";
import type { Scope } from "../../common/scope";
import { controlName, hashOfWait, readControlEntry } from "../storage/control-entries";
import { type Journal, type StepKind, usedTwice } from "../storage/journal";
import { type CalledNames, encloses } from "./called-names";

export class WaitMarkers {
  /** By the hash of each wait, the steps in which it has returned in earlier runs. */
  private earlier: Map<string, string[]> | undefined;
  private readonly stored = new Set<string>();

  constructor(
    private readonly journal: Journal,
    private readonly called: CalledNames,
  ) {}

  check(wait: Scope, kind: StepKind): void {
    if (this.stepsByWait().size === 0) return;
    const steps = this.stepsByWait().get(hashOfWait(wait.name)) ?? [];
    if (steps.some((step) => encloses(step, wait))) return;
    const isReached = (step: string) => this.called.has(step) || this.called.hasStepAround(step, wait);
    if (steps.some(isReached)) throw refusal(usedTwice(wait.name, kind));
  }

  /** `step` is the running step in which the wait has returned. */
  onReturn(name: string, step: Scope): void {
    if (!this.journal.isScoped) return;
    const marker = controlName({ kind: "wait", step: step.name, hash: hashOfWait(name) });
    if (this.stored.has(marker) || this.journal.earlierStep(marker)) return;
    this.stored.add(marker);
    this.journal.storeMarker(marker, null);
  }

  private stepsByWait(): Map<string, string[]> {
    if (this.earlier) return this.earlier;
    const earlier = (this.earlier = new Map<string, string[]>());
    for (const entry of this.journal.allEarlierSteps) {
      const control = readControlEntry(entry);
      if (control?.kind === "wait") earlier.set(control.hash, [...(earlier.get(control.hash) ?? []), control.step]);
    }
    return earlier;
  }
}
