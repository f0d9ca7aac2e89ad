/** Keeps a worker from starting the messages that it had prefetched when one of its jobs paused their ordering key. */

import type { Delivery } from "./delivery";
import type { Leases } from "./leases";

/** @internal The cluster holds back a paused key's messages. This only covers those that were requested before it did. */
export class PausedKeys {
  /** For each key, the delivery whose nack pauses it. */
  private readonly pausers = new Map<string, Delivery>();

  constructor(private readonly leases: Leases) {}

  get isEmpty(): boolean {
    return this.pausers.size === 0;
  }

  /** Whether the nacks have ended, so that the cluster would not deliver a requeued message to another worker. */
  get areConfirmed(): boolean {
    return [...this.pausers.values()].every((pauser) => !this.leases.has(pauser));
  }

  add(pauser: Delivery): void {
    if (pauser.message.key !== undefined) this.pausers.set(pauser.message.key, pauser);
  }

  covers({ message: { key } }: Delivery): boolean {
    return key !== undefined && this.pausers.has(key);
  }

  /** Call this before each fetch, whose response respects the pauses that the cluster has confirmed by now. */
  forgetConfirmed(): void {
    for (const [key, pauser] of this.pausers) if (!this.leases.has(pauser)) this.pausers.delete(key);
  }
}
