/** Publishes the rows of an outbox: for a relay, and for the methods of the job that `enqueue` has returned. */

import { waitAtMost } from "../common/clock";
import { causesOf, errorSummary } from "../common/error-text";
import { asSimpulError, SimpulError } from "../common/errors";
import type { Outgoing } from "../queue/outgoing";
import type { Publishers } from "../queue/publisher";
import { readTopic } from "../queue/settings";
import type { Transport } from "../transport/transport";
import type { Lookup } from "./lookup";
import { epochS, labelOf, messageOf, nextCheckAt, type Row, type StoredJob, storedJob } from "./rows";
import type { Store } from "./store";

type Enqueued = Pick<Row, "topic" | "id" | "enqueuedAt">;

export interface Missing {
  row: Row;
  job: StoredJob;
}

export class RowPublisher {
  constructor(
    private readonly transport: Transport,
    private readonly publishers: Publishers,
    private readonly leastKeepMs: number,
  ) {}

  /** Returns how many of the rows were handled, in order, and why the topic takes no more for now. */
  async publishMissing(lookup: Lookup, missing: Missing[]): Promise<{ handled: number; refusal?: Error }> {
    const state = await lookup.read();
    const fitting = missing.slice(0, await lookup.room(state));
    const due: (Outgoing & { position: number })[] = fitting.flatMap(({ row, job }, position) => {
      const message = messageOf(row, job, state.settings.keep_finished_ms ?? 0, this.leastKeepMs);
      return message ? [{ ...message, position }] : [];
    });
    while (due.length > 0) {
      const refusal = await this.publishers.publishMany(state.topic, due).then(() => undefined, asSimpulError);
      if (!refusal) break;
      const { position } = due.splice(0, (refusal.fields.index as number) + 1).at(-1)!;
      if (!isBadRow(refusal)) return { handled: position, refusal };
      this.logBadRow(fitting[position]!.row, refusal);
    }
    if (fitting.length === missing.length) return { handled: missing.length };
    return { handled: fitting.length, refusal: new Error("the topic is full, and they would displace other jobs") };
  }

  /**
   * Publishes the job if its row has committed, because only the database knows that. Returns whether it has done so.
   * It never rejects: the cluster may have the job anyway.
   */
  async publishCommitted(store: Store, row: Enqueued): Promise<boolean> {
    let outcome: boolean | Error = new Error("the database or the cluster has not responded in time");
    const publishing = this.publishIfDue(store, row).then(
      (isPublished) => (outcome = isPublished),
      (error: unknown) => (outcome = new Error(described(error))),
    );
    await waitAtMost(this.transport.timeoutMs, publishing);
    if (typeof outcome === "boolean") return outcome;
    this.transport.log.warn(`${labelOf(row)} is left to the outbox's relay: ${outcome.message}`);
    return false;
  }

  logBadRow(row: Row, error: unknown): void {
    this.transport.log.error(`${labelOf(row)} could not be published, and stays in the outbox: ${described(error)}`);
  }

  /** A row that is not due was published by a relay. An earlier row with the same id goes first, as in a relay. */
  private async publishIfDue(store: Store, { topic, id, enqueuedAt }: Enqueued): Promise<boolean> {
    const [row] = await store.read(topic, [id], Math.max(epochS(), enqueuedAt));
    if (!row) return false;
    const job = storedJob(row);
    const message = messageOf(row, job, job.keep === undefined ? await this.keepMsOf(topic) : 0, this.leastKeepMs);
    if (!message) return false;
    await this.publishers.publish(topic, message);
    await store.postpone(topic, new Map([[row, nextCheckAt(row, job)]]));
    return true;
  }

  private async keepMsOf(topic: string): Promise<number> {
    try {
      return (await readTopic(this.transport, { topic })).settings.keep_finished_ms ?? 0;
    } catch (error) {
      if (asSimpulError(error).status === 403) return 0; // the key may only publish
      throw error;
    }
  }
}

/** Whether the cluster refuses this row, and would take others. */
export function isBadRow(error: unknown): boolean {
  return error instanceof SimpulError && error.retry === "no" && [400, 413, 422].includes(error.status);
}

/** The driver's own error. An ORM's wrapper may list the query's parameters instead of the reason. */
export function rootCause(error: unknown): unknown {
  return error instanceof SimpulError ? error : (causesOf(error).findLast((cause) => cause instanceof Error) ?? error);
}

export function described(error: unknown): string {
  return errorSummary(rootCause(error));
}
