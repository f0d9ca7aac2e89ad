/** Sends the signals of an outbox to their jobs. A job keeps the first signal of each name, so repeats are harmless. */

import type { Schemas } from "../common/api";
import { SimpulError } from "../common/errors";
import { withMembers } from "../common/json";
import { newRequestId } from "../common/names";
import { comparableCall } from "../queue/comparable-call";
import { isTransformedJob } from "../tasks/transformer";
import type { Transport } from "../transport/transport";
import { described, ignoreUnknown, isBadRow } from "./failures";
import { labelOf, type Row } from "./rows";
import type { StoredSignal } from "./signal-rows";
import { idOfJob } from "./taken-ids";

/** The states in which a job accepts no signal. A dead letter accepts them, because it may be redriven. */
export const FINISHED = ["done", "cancelled", "expired"];
const CONFLICT = 409;
const REPORTED_MAX = 10_000;

/** A job, and the signals to it, oldest first. */
export interface Target {
  job: { topic: string; subscription: string | undefined; id: string };
  signals: { row: Row; signal: StoredSignal }[];
}

/** It sends the signals to a job in the order of their rows, and warns once of each signal that its job refuses. */
export class SignalSender {
  private readonly reported = new Set<string>();

  constructor(private readonly transport: Transport) {}

  find({ job }: Target, abort?: AbortSignal): Promise<Schemas["Found"]> {
    return this.transport.post("/queue/find", { ...job, step_results: false }, { signal: abort });
  }

  /** Groups the signals to one id by their jobs. Those to a job whose id another task has taken go to its new id. */
  async followRenames(target: Target, abort?: AbortSignal): Promise<Target[]> {
    const idOf = new Map<string | undefined, string>([[undefined, target.job.id]]);
    const targets = new Map<string, Target>();
    for (const entry of target.signals) {
      const task = entry.signal.jobTask;
      if (task !== undefined && !idOf.has(task)) idOf.set(task, await this.idOfJobWithTask(target, task, abort));
      const id = idOf.get(task)!;
      if (!targets.has(id)) targets.set(id, { job: { ...target.job, id }, signals: [] });
      targets.get(id)!.signals.push(entry);
    }
    return [...targets.values()];
  }

  /** Sends the signals that `found` does not show. */
  async sendMissing({ job, signals }: Target, found: Schemas["Found"], abort?: AbortSignal): Promise<void> {
    if (FINISHED.includes(found.state)) return;
    const settledNames = new Set(found.journal?.signals.map(({ name }) => name));
    const isTransformed = isTransformedJob(found.message.data);
    for (const { row, signal } of signals) {
      if (settledNames.has(signal.name)) continue;
      const data = isTransformed ? (signal.transformed ?? signal.data) : signal.data;
      if (data === undefined) {
        this.report(row, "its data needs a transformer, and the job was enqueued without one");
        continue;
      }
      const fields = JSON.stringify({ ...job, name: signal.name, request_id: newRequestId() });
      const request = withMembers(fields, `"data":${data}`);
      try {
        const { outcome } = await this.transport.postJson("/queue/signal", request, { signal: abort });
        settledNames.add(signal.name);
        if (outcome === "late") this.report(row, "the job's wait for it has timed out");
      } catch (error) {
        // The job itself refuses the signal, for example because its journal is full.
        const isConflict = error instanceof SimpulError && error.status === CONFLICT && error.retry === "no";
        if (!isConflict && !isBadRow(error)) throw error;
        this.report(row, described(error));
      }
    }
  }

  private idOfJobWithTask({ job }: Target, task: string, abort?: AbortSignal): Promise<string> {
    return idOfJob(task, job.id, async (id) => {
      const found = await this.find({ job: { ...job, id }, signals: [] }, abort).catch(ignoreUnknown);
      return found && comparableCall(found.message.data);
    });
  }

  private report(row: Row, reason: string): void {
    const key = `${row.id} ${row.nonce}`;
    if (this.reported.has(key)) return;
    this.reported.add(key);
    if (this.reported.size > REPORTED_MAX) this.reported.delete(this.reported.values().next().value!);
    this.transport.log.warn(`${labelOf(row)} was not delivered from the outbox: ${reason}`);
  }
}
