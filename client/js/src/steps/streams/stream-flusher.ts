/** Decides for how long a run waits for the unsent items of its stream. */

import { now } from "../../common/clock";
import type { SimpulError } from "../../common/errors";
import type { Scope } from "../../common/scope";
import type { Emitter } from "./emitter";

/** How long a run waits for the unsent items of its stream, before it continues with a gap. */
export const FLUSH_WAIT_MS = 5_000;

interface FlushingRun {
  readonly owner: { interruption: SimpulError | undefined };
  readonly settings: { timeLimitMs: number };
  readonly briefWaitMs: number;
  readonly flushesEndAt: number;
  readonly isWorkerStopping: boolean;
  readonly attemptTimeouts: Map<Scope, number> | undefined;
}

export class StreamFlusher {
  /** The total duration of the flushes that have outlasted the brief wait. */
  private longFlushesMs = 0;

  constructor(private readonly run: FlushingRun) {}

  /**
   * Returns false if items may be missing without a gap. The wait ends before the time limit. Each flush gets the brief
   * wait, and the longer ones share a tenth of that limit, so that they do not add up to it in a job with many steps.
   */
  async flush(emitter: Emitter): Promise<boolean> {
    const { run } = this;
    const briefMs = run.briefWaitMs;
    const budgetMs = run.settings.timeLimitMs / 10 - this.longFlushesMs;
    const waitMs = Math.max(briefMs, Math.min(FLUSH_WAIT_MS, budgetMs));
    const beganAt = now();
    const timeoutMs = Math.min(waitMs, run.flushesEndAt - beganAt);
    const isFlushed = await emitter.sender.flush({ timeoutMs, briefMs, isHurried: () => this.isHurried });
    const waitedMs = now() - beganAt;
    if (waitedMs > briefMs) this.longFlushesMs += waitedMs;
    // Past the time limit a flush does not wait at all, so its failure says nothing about the nodes.
    const isPastTimeLimit = run.owner.interruption?.code === "time_limit_exceeded";
    if (emitter.sender.isStalled && !isPastTimeLimit) emitter.warnOfStall(waitedMs);
    return isFlushed && !emitter.hasLateValues;
  }

  /**
   * Whether a flush gets only the brief wait. An attempt waits until its nested steps are stored, and so for the
   * flushes before that. Long flushes may take only a tenth of its timeout.
   */
  private get isHurried(): boolean {
    const { run } = this;
    if (run.isWorkerStopping || run.owner.interruption) return true;
    for (const [attempt, timeoutMs] of run.attemptTimeouts ?? []) {
      if (attempt.hasNestedSteps && this.longFlushesMs + FLUSH_WAIT_MS > timeoutMs / 10) return true;
    }
    return false;
  }
}
