/** Lets concurrent callers share their queries, so that the outbox takes few of the program's connections. */

import { waitAtMost } from "../common/clock";

/** How long a batch waits for the previous one, whose connection may have gone silent. */
export const PREVIOUS_BATCH_WAIT_MS = 1_000;

interface Batch<Item, Result> {
  items: Item[];
  hasBegun: boolean;
  result: Promise<Result>;
}

/** Runs the batches of each topic in sequence. A caller never joins one that has begun, which could miss its commit. */
export class SharedBatches<Item, Result> {
  private readonly latest = new Map<string, Batch<Item, Result>>();

  constructor(private readonly run: (topic: string, items: Item[]) => Promise<Result>) {}

  /** Returns the result of the whole batch. */
  add(topic: string, item: Item): Promise<Result> {
    const latest = this.latest.get(topic);
    const batch = latest && !latest.hasBegun ? latest : this.schedule(topic, latest);
    batch.items.push(item);
    return batch.result;
  }

  private schedule(topic: string, previous: Batch<Item, Result> | undefined): Batch<Item, Result> {
    const run = async () => {
      await waitAtMost(PREVIOUS_BATCH_WAIT_MS, Promise.allSettled([previous?.result]));
      batch.hasBegun = true;
      try {
        return await this.run(topic, batch.items);
      } finally {
        if (this.latest.get(topic) === batch) this.latest.delete(topic);
      }
    };
    const batch: Batch<Item, Result> = { items: [], hasBegun: false, result: run() };
    this.latest.set(topic, batch);
    return batch;
  }
}
