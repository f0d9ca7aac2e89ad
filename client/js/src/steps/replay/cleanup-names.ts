/** Matches the cleanups of a run to those that earlier runs have stored, also after a deploy has renamed one. */

import { Reject } from "../../common/errors";
import type { Scope } from "../../common/scope";
import { callJson, type TaskCall } from "../../tasks/task-call";
import type { Journal } from "../storage/journal";
import type { CalledNames } from "./called-names";

export class CleanupNames {
  private readonly asked = new Set<string>();
  /** The stored names that this run's calls stand for. */
  private readonly matched = new Set<string>();
  /** By the name of each cleanup that was taken over, the name under which the run has called it. */
  private readonly swapped = new Map<string, string>();

  constructor(
    private readonly journal: Journal,
    private readonly called: CalledNames,
  ) {}

  /** The held cleanups that come before a pivot which an earlier run has stored, and so should have been dropped. */
  heldBefore(pivot: Scope): string[] {
    const { journal } = this;
    const stored = journal.earlierStep(pivot.name);
    if (!stored) return [];
    return journal.heldCleanups.filter((name) => {
      const earlier = journal.earlierCleanup(name);
      if (!earlier) return true; // this run has stored it
      return earlier.at_ms <= stored.at_ms && (this.matched.has(name) || this.called.hasStepAround(name, pivot));
    });
  }

  /** The name under which the cleanup must be stored. Undefined if an earlier run has stored it. */
  reserve(cleanup: Scope, call: TaskCall): string | undefined {
    const given = cleanup.name.toWellFormed();
    if (this.asked.has(given)) {
      throw new Error(`The cleanup "${given}" is used twice in this job. In a loop, add the item's id to the name.`);
    }
    this.asked.add(given);
    const name = this.storedName(cleanup, call);
    this.matched.add(name);
    const stored = this.journal.earlierCleanup(name);
    if (stored?.released) throw new Reject("its cleanups were released. Redrive it with restart");
    return stored ? undefined : name;
  }

  /**
   * A new name stands for a held cleanup with the identical call, for which this run has not asked. If the run does ask
   * for that one later, the two have swapped their names.
   */
  private storedName(cleanup: Scope, call: TaskCall): string {
    const { journal } = this;
    const given = cleanup.name.toWellFormed();
    if (!journal.isScoped || journal.earlierCleanup(given)) return this.swapped.get(given) ?? given;
    let json: string | undefined;
    const renamed = journal.earlierCleanups.find(({ name, message }) => {
      if (!message || this.matched.has(name) || this.called.hasStepAround(name, cleanup)) return false;
      json ??= callJson(call);
      return callJson({ ...call, data: Object(message.data) as TaskCall["data"] }) === json;
    });
    if (!renamed) return given;
    this.swapped.set(renamed.name, given);
    return renamed.name;
  }
}
