/** Compares the rows of signals with their jobs: sends what a job lacks, and deletes the rows after the job's end. */

import type { Logger } from "../common/log";
import { described, isBadRow, isUnknown } from "./failures";
import type { RowPublisher } from "./publishing";
import { ageS, labelOf, nextCheckAt, type Row } from "./rows";
import { signalRowId, storedSignal } from "./signal-rows";
import { FINISHED, type Target } from "./signal-sender";
import type { EndedJob, Store } from "./store";

const BATCH_SIZE = 100;
const CONCURRENT_LOOKUPS = 8;
const HOUR_MS = 3_600_000;

/** Rows that can go, unless their job still has a row of its own. */
interface Obsolete {
  jobId: string;
  rows: Row[];
  /** The cluster's error, if the rows have waited in vain for an unknown job. */
  whyUnknown?: string;
}

export class SignalSweeper {
  constructor(
    private readonly store: Store,
    private readonly publisher: RowPublisher,
    private readonly log: Logger,
    private readonly abort?: AbortSignal,
  ) {}

  /** Checks all signals to a job together, also those that are not due, so that they arrive in order. */
  async check(topic: string, rowIds: readonly string[], before = Infinity): Promise<void> {
    for (let start = 0; start < rowIds.length; start += BATCH_SIZE) {
      this.abort?.throwIfAborted();
      let dueIds = rowIds.slice(start, start + BATCH_SIZE);
      if (start > 0 && before !== Infinity) {
        // Another relay may have checked them in the meantime.
        dueIds = (await this.read(topic, dueIds, before)).map(({ id }) => id);
      }
      await this.checkRows(topic, await this.read(topic, dueIds, Infinity));
    }
  }

  /**
   * Deletes the signals to jobs whose end a worker has seen. A dead letter first gets those that it lacks.
   * A row that was enqueued after the end is left to the sweeps: it may belong to a new job with that id.
   * A signal that names a task needs the cluster's confirmation, because the end may be that of another task's job.
   */
  async deleteEnded(topic: string, ended: readonly EndedJob[]): Promise<void> {
    const endedAt = new Map(ended.map(({ id, time }) => [signalRowId(id), time]));
    const all = await this.read(topic, [...endedAt.keys()], Infinity);
    const rows = all.filter(({ id, enqueuedAt }) => enqueuedAt <= endedAt.get(id)!);
    const sender = this.publisher.signalSender;
    const signals = this.targetsOf(rows).flatMap((target) => target.signals);
    const unconfirmed = new Set(signals.filter(({ signal }) => signal.jobTask).map(({ row }) => row));
    await this.forEachTarget(rows, async (target) => {
      try {
        const found = await sender.find(target, this.abort);
        if (found.state === "dead") await sender.sendMissing(target, found, this.abort);
        if (hasEnded(found)) target.signals.forEach(({ row }) => unconfirmed.delete(row));
      } catch (error) {
        if (!isUnknown(error)) throw error;
      }
    });
    await this.store.delete(
      topic,
      rows.filter((row) => !unconfirmed.has(row)),
    );
  }

  private async checkRows(topic: string, rows: Row[]): Promise<void> {
    const candidates: Obsolete[] = [];
    await this.forEachTarget(rows, async (target) => {
      const obsolete = await this.deliver(target);
      if (obsolete.rows.length > 0) candidates.push(obsolete);
    });
    // While a job has its own row, it can be published again, and then needs its signals.
    const jobIds = candidates.map(({ jobId }) => jobId);
    const withRow = new Set((await this.read(topic, jobIds, Infinity)).map(({ id }) => id));
    const obsolete = candidates.filter(({ jobId }) => !withRow.has(jobId));
    const deleted = new Set(obsolete.flatMap(({ rows }) => rows));
    await this.store.delete(topic, [...deleted]);
    for (const { rows, whyUnknown } of obsolete) {
      if (whyUnknown !== undefined) rows.forEach((row) => this.warnOfUnknownJob(row, whyUnknown));
    }
    const kept = rows.filter((row) => !deleted.has(row));
    await this.store.postpone(topic, new Map(kept.map((row) => [row, nextCheckAt(row)])));
  }

  private async deliver(target: Target): Promise<Obsolete> {
    const { signalSender, leastKeepMs } = this.publisher;
    const jobId = target.job.id;
    const rows = target.signals.map(({ row }) => row);
    try {
      const found = await signalSender.find(target, this.abort);
      await signalSender.sendMissing(target, found, this.abort);
      return { jobId, rows: hasEnded(found) ? rows : [] };
    } catch (error) {
      if (!isUnknown(error)) throw error;
      return { jobId, rows: rows.filter((row) => ageS(row) * 1000 >= leastKeepMs), whyUnknown: described(error) };
    }
  }

  private warnOfUnknownJob(row: Row, whyUnknown: string): void {
    const hours = this.publisher.leastKeepMs / HOUR_MS;
    this.log.warn(
      `${labelOf(row)} is deleted from the outbox after ${hours} hours, and may not have been delivered. ` +
        `The job was never enqueued, was lost, or has ended and is not kept. ${whyUnknown}`,
    );
  }

  /** Throws an error that affects all rows, and logs one that concerns a single job. */
  private async forEachTarget(rows: Row[], handle: (target: Target) => Promise<void>): Promise<void> {
    const unhandled = this.targetsOf(rows).reverse();
    const work = async () => {
      for (let target = unhandled.pop(); target; target = unhandled.pop()) {
        try {
          for (const job of await this.publisher.signalSender.followRenames(target, this.abort)) await handle(job);
        } catch (error) {
          if (!isBadRow(error)) {
            unhandled.length = 0;
            throw error;
          }
          this.publisher.logBadRow(target.signals[0]!.row, error);
        }
      }
    };
    await Promise.all(Array.from({ length: CONCURRENT_LOOKUPS }, work));
  }

  /** Groups the rows in their order. One that cannot be read is logged, and left out. */
  private targetsOf(rows: Row[]): Target[] {
    const targets = new Map<string, Target>();
    for (const row of rows) {
      try {
        const signal = storedSignal(row);
        const job = { topic: row.topic, subscription: signal.subscription, id: signal.jobId };
        const key = JSON.stringify(job);
        if (!targets.has(key)) targets.set(key, { job, signals: [] });
        targets.get(key)!.signals.push({ row, signal });
      } catch (error) {
        this.publisher.logBadRow(row, error);
      }
    }
    return [...targets.values()];
  }

  private async read(topic: string, ids: readonly string[], before: number): Promise<Row[]> {
    return ids.length > 0 ? this.store.read(topic, [...new Set(ids)], before) : [];
  }
}

function hasEnded({ state }: { state: string }): boolean {
  return FINISHED.includes(state) || state === "dead";
}
