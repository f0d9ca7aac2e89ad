/** Decides whether a call may begin or continue, or whether its run has ended or stopped. */

import type { Logger } from "../../common/log";
import type { Scope, ScopeKind } from "../../common/scope";
import type { Journal, StepKind } from "../storage/journal";
import type { Pitfalls } from "./pitfalls";
import type { Run } from "./run";

export const SCOPE_KINDS: Record<CallKind, ScopeKind> = {
  step: "step",
  "call of children": "step",
  cleanup: "cleanup",
  sleep: "sleep",
  wait: "wait",
  "wait for any": "wait",
};

export type CallKind = StepKind | "cleanup";

export class Admission {
  constructor(
    private readonly run: Run,
    private readonly journal: Journal,
    private readonly pitfalls: Pitfalls,
    private readonly log: Logger,
  ) {}

  /** Whether the function that makes this call has ended. */
  isTooLate(caller: Scope, kind: CallKind, name: string): boolean {
    if (this.run.misfit && (!caller.step || caller.step.isBlocked)) return true;
    if ((!this.run.isOver && caller.admitsSteps) || this.run.owner.interruption) return false;
    this.warnIfNotAwaited(caller, kind, name);
    return true;
  }

  /** Whether the run has stopped. Throws if it was interrupted, or could not store an earlier step. */
  mustPark(kind: CallKind): boolean {
    const { suspension, owner, isOver } = this.run;
    if (suspension) return true;
    if (owner.interruption?.code === "job_cancelled") {
      if (kind === "cleanup" && !isOver) return false;
      this.pitfalls.onCallSkipped();
    }
    const error = owner.interruption ?? this.journal.failure;
    if (error) throw error;
    return isOver;
  }

  warnIfNotAwaited(caller: Scope, kind: string, name: string): void {
    if (caller.phaseOutcome !== "returned" || this.run.misfit) return; // the next attempt gets there
    const { label } = this.run.owner;
    this.log.warn(
      `${label}: ${kind} "${name}" did not run, because the job's function had returned. Await every step.`,
    );
  }
}
