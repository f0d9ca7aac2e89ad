/** Searches one outbox for the row of a job that the cluster does not know, and publishes that row. */

import { waitAtMost } from "../common/clock";
import { described } from "./failures";
import type { OnDemandPublisher } from "./on-demand";
import type { Queries } from "./queries";
import { SharedBatches } from "./shared-batches";
import type { Store, StoredRow } from "./store";

/** The search is short, because its caller may hold the pool's only connection. */
export const SEARCH_TIMEOUT_MS = 500;
export const PUBLISH_TIMEOUT_MS = 1_000;

export type Finding =
  /** There is no unpublished row, or no longer. */
  | { kind: "none" }
  /** The row cannot be published now. */
  | { kind: "waiting"; reason: string }
  /** The database has failed, or has not responded in time. */
  | { kind: "unavailable" }
  /** The outbox has never used its pool. A first connection would keep a script alive that does not end the pool. */
  | { kind: "unused" };

export class RowFinder {
  private readonly searches = new SharedBatches((topic, ids: string[]) => this.readUnpublished(topic, ids));
  private overdueSearches = 0;

  constructor(
    private readonly queries: Queries,
    private readonly store: Store,
    private readonly publisher: OnDemandPublisher,
  ) {}

  /** It never rejects: the caller reports that the job is unknown, and relays report the database's errors. */
  async findAndPublish(topic: string, id: string): Promise<Finding> {
    if (!this.queries.hasUsedPool) return { kind: "unused" };
    const rows = await this.search(topic, id);
    if (!rows) return { kind: "unavailable" };
    const row = rows.get(id);
    if (!row) return { kind: "none" };
    let finding: Finding = { kind: "waiting", reason: "the database or the cluster has not responded in time" };
    const publishing = this.publisher.publishIfRoom(row).then(
      () => (finding = { kind: "none" }),
      (error: unknown) => (finding = { kind: "waiting", reason: described(error) }),
    );
    await waitAtMost(PUBLISH_TIMEOUT_MS, publishing);
    return finding;
  }

  /** Undefined if the database is unavailable. While a search is overdue, no others queue behind it in the pool. */
  private async search(topic: string, id: string): Promise<Map<string, StoredRow> | undefined> {
    if (this.overdueSearches > 0) return undefined;
    let hasEnded = false;
    const searching = this.searches
      .add(topic, id)
      .catch(() => undefined)
      .finally(() => (hasEnded = true));
    await waitAtMost(SEARCH_TIMEOUT_MS, searching);
    if (hasEnded) return searching;
    this.overdueSearches++;
    void searching.then(() => this.overdueSearches--);
    return undefined;
  }

  /** The oldest unpublished row of each id. */
  private async readUnpublished(topic: string, ids: string[]): Promise<Map<string, StoredRow>> {
    const rows = await this.store.read(topic, [...new Set(ids)], Infinity);
    const newestFirst = rows.filter(({ isUnpublished }) => isUnpublished).reverse();
    return new Map(newestFirst.map((row) => [row.id, row]));
  }
}
