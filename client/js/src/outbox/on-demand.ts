/** Publishes a row before a relay does, because a method of its job needs it. The rows of a key keep their order. */

import { waitAtMost } from "../common/clock";
import { asSimpulError } from "../common/errors";
import type { Transport } from "../transport/transport";
import { described } from "./failures";
import { Lookup } from "./lookup";
import type { Missing, Progress, RowPublisher } from "./publishing";
import { epochS, labelOf, nextMark, type Row, storedJob } from "./rows";
import { SharedBatches } from "./shared-batches";
import type { KeyedRow, Store } from "./store";
import { BATCH_SIZE } from "./sweeper";
import { idOfJob, idWithTask } from "./taken-ids";

type Enqueued = Pick<Row, "topic" | "id" | "enqueuedAt">;
type Inserted = Omit<Row, "job">;

/** A request to publish the earlier rows of a row's ordering key. */
interface Demand extends Missing {
  /** Whether the row itself is to be published, too. */
  includesRow: boolean;
}

interface Outcome {
  /** The ids that were published, or that never can be. */
  handled: Set<string>;
  /** Why the topic has not taken the others. */
  refusal?: Error;
  /** For each ordering key, when its oldest refused row was enqueued. */
  refusedSince: Map<string | undefined, number>;
}

export class OnDemandPublisher {
  private readonly reads = new SharedBatches((topic, rows: Enqueued[]) => this.readDue(topic, rows));
  private readonly updates = new SharedBatches((topic, published: Missing[]) => this.postpone(topic, published));
  private readonly batches = new SharedBatches((topic, demands: Demand[]) => this.publishBatch(topic, demands));

  constructor(
    private readonly transport: Transport,
    private readonly store: Store,
    private readonly publisher: RowPublisher,
  ) {}

  /**
   * For the job that `enqueue` has returned: publishes it if its row has committed, which only the database knows.
   * Returns whether it has done so. It never rejects: the cluster may have the job anyway.
   */
  async publishCommitted(row: Enqueued): Promise<boolean> {
    let outcome: boolean | Error = new Error("the database or the cluster has not responded in time");
    const publishing = this.publishIfDue(row).then(
      (isPublished) => (outcome = isPublished),
      (error: unknown) => (outcome = new Error(described(error))),
    );
    await waitAtMost(this.transport.timeoutMs, publishing);
    if (typeof outcome === "boolean") return outcome;
    this.transport.log.warn(`${labelOf(row)} is left to the outbox's relay: ${outcome.message}`);
    return false;
  }

  /**
   * Like `publishCommitted`, for a row with a chosen id. `id` is the one that its job has, or will get because another
   * task has the chosen one. It rejects if the cluster fails, so that no request reaches the other task's job.
   * `id` is undefined if the API key may only publish, and the table shows no new id.
   */
  async publishWithChosenId(row: Inserted, task: string): Promise<{ isPublished: boolean; id: string | undefined }> {
    const isPublished = await this.publishCommitted(row);
    const lookup = new Lookup(this.transport, row.topic);
    const id = await idOfJob(task, row.id, (id) => lookup.find(id)).catch((error: unknown) => {
      if (asSimpulError(error).status !== 403) throw error; // with 403, the key may only publish
    });
    const mayBeTaken = id === undefined ? isPublished : id !== row.id;
    if (mayBeTaken) await this.publishCommitted(row); // the first call may have published the row of the other task
    return { isPublished, id: id ?? (await this.newIdInTable(row, task)) };
  }

  /** Publishes a committed row without displacing another message. Throws if the row must wait. */
  async publishIfRoom(row: Row): Promise<void> {
    const [missing] = this.readable([row]);
    if (!missing) return;
    const { handled, refusal } = await this.batches.add(row.topic, { ...missing, includesRow: true });
    if (refusal && !handled.has(row.id)) throw refusal;
  }

  /** Publishes the row if its check is due. Otherwise a relay has already published it. */
  private async publishIfDue({ topic, id, enqueuedAt }: Enqueued): Promise<boolean> {
    const row = (await this.reads.add(topic, { topic, id, enqueuedAt })).get(id);
    if (!row) return false;
    const job = storedJob(row);
    if (job.key) {
      const { handled, refusal, refusedSince } = await this.batches.add(topic, { row, job, includesRow: false });
      if (handled.has(id)) return true;
      if (refusal && (refusedSince.get(job.key) ?? Infinity) < row.enqueuedAt) throw refusal;
    }
    if (!(await this.publisher.publishOne(this.store, { row, job }))) return false;
    await this.updates.add(topic, { row, job });
    return true;
  }

  /**
   * The row's new id, if it was renamed. The table has the row only until its job has ended.
   * An error of the database is ignored, because `publishCommitted` has just warned of it.
   */
  private async newIdInTable({ topic, id, nonce }: Inserted, task: string): Promise<string | undefined> {
    let renamed: Row | undefined;
    const reading = this.store.read(topic, [idWithTask(task, id)], Infinity).then(
      (rows) => (renamed = rows.find((row) => row.nonce === nonce)),
      () => undefined,
    );
    await waitAtMost(this.transport.timeoutMs, reading);
    return renamed?.id;
  }

  /** The due row of each id. If an id has several, the oldest goes first, as in a relay. */
  private async readDue(topic: string, enqueued: Enqueued[]): Promise<Map<string, Row>> {
    const byId = new Map<string, Row>();
    for (let start = 0; start < enqueued.length; start += BATCH_SIZE) {
      const batch = enqueued.slice(start, start + BATCH_SIZE);
      const ids = batch.map(({ id }) => id);
      const before = Math.max(epochS(), ...batch.map(({ enqueuedAt }) => enqueuedAt));
      const rows = await this.store.read(topic, ids, before);
      for (const row of rows.toReversed()) byId.set(row.id, row);
    }
    return byId;
  }

  private postpone(topic: string, published: Missing[]): Promise<void> {
    return this.store.postpone(topic, new Map(published.map(({ row, job }) => [row, nextMark(row, job)])));
  }

  /** Publishes the rows that these demands need, oldest first, up to the topic's first refusal. */
  private async publishBatch(topic: string, demands: Demand[]): Promise<Outcome> {
    const timeByKey = latestByKey(demands);
    const earlier = await this.store.unpublishedBefore(topic, timeByKey);
    const demanded = demands.filter(({ includesRow }) => includesRow).map(keyed);
    const selected = [...earlier, ...demanded].sort((left, right) => left.enqueuedAt - right.enqueuedAt);
    const demandedIds = new Set(demanded.map(({ id }) => id));
    const isNeeded = ({ row, job }: Missing) =>
      job.key ? row.enqueuedAt <= (timeByKey.get(job.key) ?? -Infinity) : demandedIds.has(row.id);
    const isForOwnJob = demands.some(({ includesRow }) => !includesRow);
    const handled = new Set<string>();
    for (let start = 0; start < selected.length; start += BATCH_SIZE) {
      const ids = new Set(selected.slice(start, start + BATCH_SIZE).map(({ id }) => id));
      const rows = await this.store.read(topic, [...ids], Infinity);
      const missing = this.readable(rows.filter(({ isUnpublished }) => isUnpublished)).filter(isNeeded);
      const storedIds = new Map(missing.map(({ row }) => [row, row.id]));
      const { handled: published, refusal } = await this.publishRows(topic, missing, isForOwnJob);
      for (const row of published.keys()) handled.add(storedIds.get(row)!);
      if (!refusal) continue;
      const left = missing.filter(({ row }) => !published.has(row));
      const refused = [...left.map(keyed), ...selected.slice(start + BATCH_SIZE)];
      const refusedSince = new Map(refused.toReversed().map(({ key, enqueuedAt }) => [key, enqueuedAt]));
      return { handled, refusal, refusedSince };
    }
    return { handled, refusedSince: new Map() };
  }

  /**
   * An API key without `queue:read` cannot check the topic's room, so its rows are left to a relay. The exception is
   * `isForOwnJob`: the job that `enqueue` has returned must work without a relay, as an ordinary enqueue does.
   */
  private async publishRows(topic: string, missing: Missing[], isForOwnJob: boolean): Promise<Progress> {
    if (missing.length === 0) return { handled: new Map() };
    const lookup = new Lookup(this.transport, topic);
    const outcome = await this.publisher.publishMissing(this.store, lookup, missing).catch((error: unknown) => {
      if (!isForOwnJob || asSimpulError(error).status !== 403) throw error;
      return this.publisher.publishAll(this.store, topic, missing, 0);
    });
    // The cluster has these jobs. If their rows stay due, a relay publishes them again, which adds nothing.
    await this.store.postpone(topic, outcome.handled).catch(() => {});
    return outcome;
  }

  /** The rows whose jobs can be parsed. As in a relay, the others are logged, and block nothing. */
  private readable(rows: Row[]): Missing[] {
    return rows.flatMap((row) => {
      try {
        return [{ row, job: storedJob(row) }];
      } catch (error) {
        this.publisher.logBadRow(row, error);
        return [];
      }
    });
  }
}

/** For each ordering key, when the newest of these rows was enqueued. */
function latestByKey(demands: Demand[]): Map<string, number> {
  const latest = new Map<string, number>();
  for (const { row, job } of demands) {
    if (job.key) latest.set(job.key, Math.max(row.enqueuedAt, latest.get(job.key) ?? 0));
  }
  return latest;
}

function keyed({ row, job }: Missing): KeyedRow {
  return { id: row.id, key: job.key ?? undefined, enqueuedAt: row.enqueuedAt };
}
