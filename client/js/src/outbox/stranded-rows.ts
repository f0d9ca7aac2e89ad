/**
 * Warns of other topics whose rows nobody publishes. A relay must not publish those itself: they may belong to another
 * cluster, and without a relay that sees their jobs end, those jobs could run again.
 */

import { now } from "../common/clock";
import type { Logger } from "../common/log";
import { epochS } from "./rows";
import type { Store } from "./store";

export const CHECK_INTERVAL_MS = 5_000;
export const WARN_AFTER_MS = 30_000;

export class StrandedRowCheck {
  private nextCheckAt = -Infinity;
  /** By topic, its oldest unpublished row. A row's age proves nothing, because a long transaction commits old rows. */
  private oldest = new Map<string, { enqueuedAt: number; firstSeenAt: number }>();

  constructor(
    private readonly store: Store,
    private readonly log: Logger,
  ) {}

  async runIfDue(ownTopics: string[]): Promise<void> {
    if (now() < this.nextCheckAt) return;
    this.nextCheckAt = now() + CHECK_INTERVAL_MS;
    const previous = this.oldest;
    this.oldest = new Map(); // also after an error, because no relay can publish while the database is down
    for (const [topic, enqueuedAt] of await this.store.oldestUnpublished(ownTopics, epochS())) {
      const seen = previous.get(topic);
      const firstSeenAt = seen?.enqueuedAt === enqueuedAt ? seen.firstSeenAt : now();
      this.oldest.set(topic, { enqueuedAt, firstSeenAt });
      if (now() - firstSeenAt < WARN_AFTER_MS || !this.log.isFirst("stranded outbox rows", topic)) continue;
      this.log.warn(
        `Jobs of ${topic} have stayed unpublished in the outbox for ${WARN_AFTER_MS / 1000} s. ` +
          "Check that the topic accepts jobs and has a worker, and call sp.outbox() on that worker's client: " +
          "a relay serves only the topics of its own client's workers. If that worker runs only at times, " +
          "call job.status() after each commit, which publishes the job. This is logged once.",
      );
    }
  }
}
