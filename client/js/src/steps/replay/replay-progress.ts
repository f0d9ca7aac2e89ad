/** How far a run has got in the calls that earlier runs have stored outside of steps. */

import { isConcluded, type Journal } from "../storage/journal";
import type { CalledNames } from "./called-names";
import type { MovedCalls } from "./moved-calls";

export class ReplayProgress {
  private lastOutcome: string | undefined;
  /** By name, the index of each concluded entry among all entries. */
  private indexes: Map<string, number> | undefined;
  /** The stored calls, up to the last that this run may not have made. */
  private callsLeft: string[] | undefined;

  constructor(
    private readonly journal: Journal,
    private readonly called: CalledNames,
    private readonly movedCalls: MovedCalls,
  ) {}

  /** For a call outside of steps. */
  onOutcome(name: string): void {
    this.lastOutcome = name.toWellFormed();
  }

  /** The number of entries up to the last outcome. Infinite if no earlier run has had that outcome. */
  get passedCount(): number {
    if (this.lastOutcome === undefined) return 0;
    this.indexes ??= new Map(
      [...this.journal.allEarlierSteps].flatMap((step, index) => (isConcluded(step) ? [[step.name, index]] : [])),
    );
    return (this.indexes.get(this.lastOutcome) ?? Infinity) + 1;
  }

  hasCallsLeft(): boolean {
    this.callsLeft ??= [...this.journal.allEarlierSteps].filter(({ nested }) => !nested).map(({ name }) => name);
    const isMade = (name: string) => this.called.has(name) || this.movedCalls.isTakenOver(name);
    while (this.callsLeft.length > 0 && isMade(this.callsLeft.at(-1)!)) this.callsLeft.pop();
    return this.callsLeft.length > 0;
  }
}
