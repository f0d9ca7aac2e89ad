/**
 * Stops a job at a call that could get a wrong result, and keeps the step around that call from repeating its work.
 *
 * The job runs again every 10 s, and so would the function of that step. So the refusal is stored as an entry such as
 * `sell (refusal 1)`. Only a process that has started later can have corrected code, and calls the function again.
 */

import type { Scope } from "../../common/scope";
import type { Run } from "../lifecycle/run";
import type { EndingEntries, Endings } from "../storage/endings";
import type { Journal } from "../storage/journal";
import type { Misfits } from "./misfits";

/** When the client was loaded. */
export const PROCESS_STARTED_S = Date.now() / 1000;
/** For one step. Workers also start without a deploy, and the corrected job needs room in its journal. */
const REFUSALS_MAX = 100;
const REASON_CHARS_MAX = 600;
const WHY = "It could get a wrong result";

export class RefusedSteps {
  constructor(
    private readonly run: Run,
    private readonly journal: Journal,
    private readonly entries: EndingEntries,
    private readonly misfits: Misfits,
  ) {}

  /** Parks the call. The job waits also without cleanups, because a retry could go on with a wrong result. */
  async stop(call: Scope, error: Error): Promise<never> {
    this.misfits.postpone(error, WHY);
    const outermost = call.parent!.path.findLast(({ kind, isClosed }) => kind === "step" && !isClosed);
    // If this fails, the job waits anyway, and its next run tries again.
    if (outermost) await this.store(outermost.name, error.message).catch(() => {});
    return await this.run.park(call);
  }

  /** For a step without an outcome. Parks it if this process would only repeat its refusal. */
  requireNewerProcess(step: Scope): Promise<never> | undefined {
    const count = this.journal.hasNestedSteps ? this.entries.count("refusal", step.name) : 0;
    if (count === 0) return undefined;
    const entry = this.journal.earlierStep(this.entries.nameOf("refusal", step.name, count))!;
    const { reason, worker_started_s } = entry.result as Endings["refusal"];
    if (worker_started_s < PROCESS_STARTED_S) return undefined;
    const problem = `step ${step.name} runs again after a deploy or a restart of a worker. ${reason}`;
    this.misfits.postpone(new Error(problem), WHY);
    return this.run.park(step);
  }

  private async store(step: string, reason: string): Promise<void> {
    const count = this.entries.count("refusal", step);
    if (count >= REFUSALS_MAX) return;
    const refusal = { reason: reason.slice(0, REASON_CHARS_MAX), worker_started_s: PROCESS_STARTED_S };
    await this.journal.storeEnding(this.entries.nameOf("refusal", step, count + 1), refusal);
  }
}
