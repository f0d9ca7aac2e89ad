/**
 * Repeats a run in which a plain timer has beaten the replay of a step that was in time in an earlier run.
 *
 * A replay is not instant: the journal must be loaded, and the event loop may be busy. The job then makes a new call,
 * and skips the steps that the earlier run has stored next. A sibling branch that waits outside of steps looks the
 * same, so an entry counts each repetition, and the job goes on after the last.
 */

import { waitAtMost } from "../../common/clock";
import type { Scope } from "../../common/scope";
import type { EndingEntries } from "../storage/endings";
import { isConcluded, type Journal } from "../storage/journal";
import type { Run } from "../lifecycle/run";

const REPETITIONS_MAX = 3;

export class SlowReplays {
  /** Concurrent calls share it. */
  private check: Promise<void> | undefined;

  constructor(
    private readonly run: Run,
    private readonly journal: Journal,
    private readonly entries: EndingEntries,
  ) {}

  get isChecking(): boolean {
    return this.check !== undefined;
  }

  /** For a new call that was made while these steps were pending. Requeues the job if it has left its branch. */
  checkBranch(next: Scope, pending: string[]): Promise<void> | undefined {
    if (this.check) return this.check;
    for (const step of pending) {
      const skipped = this.uncalledAfter(step);
      if (skipped.length === 0 || this.entries.count("slow replay", step) >= REPETITIONS_MAX) continue;
      this.check = this.repeatUnlessCalled(next, step, skipped).finally(() => (this.check = undefined));
      break;
    }
    return this.check;
  }

  /** Empty unless an earlier run has got the step's outcome in time. */
  private uncalledAfter(name: string): string[] {
    const outcome = this.journal.earlierStep(this.entries.nameOf("failure", name, 1)) ?? this.journal.earlierStep(name);
    if (!outcome || !isConcluded(outcome) || this.entries.has("overtaken", name)) return [];
    const later = [...this.journal.earlierSteps].filter((step) => !step.nested && step.at_ms >= outcome.at_ms);
    return later.map((step) => step.name).filter((step) => !this.entries.wasCalledAfter(step, 0));
  }

  private async repeatUnlessCalled(next: Scope, step: string, skipped: string[]): Promise<void> {
    const { run, entries } = this;
    const isOver = () => Boolean(run.owner.interruption) || skipped.every((name) => entries.wasCalledAfter(name, 0));
    await waitAtMost(run.briefWaitMs, next.changed.until(isOver));
    if (isOver()) return;
    entries.store(next, "slow replay", step, {}, entries.count("slow replay", step) + 1);
    await entries.writing;
    run.suspend({ postponeMs: 1 });
  }
}
