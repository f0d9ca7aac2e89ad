/** The relays of one client. They run while it has workers, and serve the topics of those workers. */

import type { Source } from "../queue/source";
import { Relay, type RelayParts } from "./relay";
import { epochS } from "./rows";

export class Relays {
  private readonly outboxes: RelayParts[] = [];
  private running: Relay[] = [];
  private readonly sources = new Map<object, Source>();

  get isEmpty(): boolean {
    return this.outboxes.length === 0;
  }

  add(outbox: RelayParts): void {
    this.outboxes.push(outbox);
    if (this.sources.size > 0) this.start(outbox);
  }

  onWorkerStarted(worker: object, source: Source): void {
    this.sources.set(worker, source);
    if (this.sources.size === 1) this.outboxes.forEach((outbox) => this.start(outbox));
  }

  /** After the last worker, it resolves when the relays have stopped. */
  onWorkerStopped(worker: object): Promise<unknown> | undefined {
    this.sources.delete(worker);
    if (this.sources.size > 0 || this.running.length === 0) return undefined;
    return Promise.all(this.running.splice(0).map((relay) => relay.stop()));
  }

  /** For a job whose end the cluster has confirmed. In a subscription, that ends only one of the job's copies. */
  onEnded({ topic, subscription }: Source, id: string, endedAt = Infinity): void {
    if (subscription !== undefined) return;
    for (const relay of this.running) relay.onEnded(topic, id, Math.min(endedAt, epochS()));
  }

  /** Checks all rows of these topics now. Throws what keeps a job from being published. */
  async sweepAll(topics: string[]): Promise<void> {
    for (const relay of this.running) await relay.sweepAll(topics);
  }

  private start(outbox: RelayParts): void {
    const topics = () => [...new Set(Array.from(this.sources.values(), ({ topic }) => topic))];
    this.running.push(new Relay(outbox, topics));
  }
}
