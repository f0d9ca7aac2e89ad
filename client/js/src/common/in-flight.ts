/** Work that has begun, and that `close()` waits for. */

import { now, sleep } from "./clock";
import { Condition } from "./condition";
import { runtime } from "./runtime";

const POLL_MS = 10;

/**
 * A runtime without background work may cancel an item silently, so that it is never deleted. There, an item is
 * forgotten once it is overdue. Otherwise it would use memory for good, and `drain` would never resolve.
 */
export class InFlight<Item> {
  /** With the time at which each is overdue. */
  private readonly items = new Map<Item, number>();
  private readonly itemEnded = new Condition();

  /** `timeoutMs`: how long an item normally takes at most. */
  constructor(private readonly timeoutMs: number) {}

  add(item: Item, limitMs = this.timeoutMs): void {
    this.forgetOverdue();
    this.items.set(item, runtime.runsInBackground ? Infinity : now() + limitMs);
  }

  delete(item: Item): void {
    this.items.delete(item);
    this.itemEnded.notify();
  }

  list(): Item[] {
    this.forgetOverdue();
    return [...this.items.keys()];
  }

  /** Resolves when these items have ended. */
  async drain(items: Item[] = this.list()): Promise<void> {
    if (!runtime.runsInBackground) return this.pollUntilEnded(items);
    for (const item of items) await this.itemEnded.until(() => !this.items.has(item));
  }

  /** A notification could be lost with the request that has created its promise, so this uses only its own timers. */
  private async pollUntilEnded(items: Item[]): Promise<void> {
    const deadline = now() + this.timeoutMs;
    const isAwaited = (item: Item) => now() < Math.min(this.items.get(item) ?? -Infinity, deadline);
    while (items.some(isAwaited)) await sleep(POLL_MS);
    for (const item of items) this.items.delete(item);
  }

  private forgetOverdue(): void {
    if (runtime.runsInBackground) return;
    const time = now();
    for (const [item, overdueAt] of this.items) if (overdueAt <= time) this.items.delete(item);
  }
}

/** Calls that send several requests, one after the other. */
export class CallsInFlight extends InFlight<Promise<unknown>> {
  track<Result>(call: Promise<Result>): Promise<Result> {
    this.add(call);
    return call.finally(() => this.delete(call));
  }
}
