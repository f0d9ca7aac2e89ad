/** Warns of a replay that has gone another way: the job has returned without asking for some of its stored steps. */

import type { Logger } from "../../common/log";
import { isConcluded, type Step } from "../storage/journal";

const NAMES_MAX = 20;

/**
 * The loser of a race may have got further in an earlier run. So the check ends at the position in the journal from
 * which the steps may belong to an unfinished branch.
 */
export class ReplayCheck {
  private readonly asked = new Set<string>();
  private readonly returned = new Set<string>();

  onCall(name: string): void {
    this.asked.add(name.toWellFormed());
  }

  onReturn(name: string): void {
    this.returned.add(name.toWellFormed());
  }

  warnOfUnasked(log: Logger, label: string, earlier: Iterable<Step>): void {
    const unasked = Array.from(this.unasked(earlier), (name) => `"${name}"`);
    if (unasked.length === 0) return;
    let names = unasked.slice(0, NAMES_MAX).join(", ");
    if (unasked.length > NAMES_MAX) names += ` and ${unasked.length - NAMES_MAX} more`;
    log.warn(
      `${label} has returned, but this run never asked for its stored steps ${names}. A deploy has renamed or removed ` +
        "them, or the function branches on something that is not stored. Check whether work was done twice. " +
        "If you have removed a step on purpose, this ends with the old jobs, or if you keep its call with an empty " +
        "function.",
    );
  }

  private *unasked(earlier: Iterable<Step>): Iterable<string> {
    for (const step of earlier) {
      if (step.nested) continue;
      if (!this.asked.has(step.name)) yield step.name;
      else if (!this.returned.has(step.name) && isConcluded(step)) return; // its branch outlasted the function
    }
  }
}
