/** The deliveries that a worker has fetched and not started, and how they become calls of its function. */

import { now } from "../common/clock";
import type { WorkerRequests } from "../queue/worker-requests";
import { BulkCall } from "./bulk-call";
import type { Delivery } from "./delivery";

export interface BulkSettings {
  max: number;
  lingerMs: number;
}

/** @internal Each delivery is a call of its own. */
export class DeliveryBuffer {
  readonly deliveries: Delivery[] = [];
  /** The most messages that one call takes. */
  readonly callSize: number = 1;

  get size(): number {
    return this.deliveries.length;
  }

  /** How long the next call still waits for more messages. Ask only while a slot is free for it. */
  lingerLeftMs(): number {
    return 0;
  }

  takeCall(): Delivery {
    return this.deliveries.shift()!;
  }

  takeAll(): Delivery[] {
    return this.deliveries.splice(0);
  }

  /** Removes the deliveries that have no free slot, if the first of them was fetched by this time. */
  takeSurplus(freeSlots: number, fetchedBy: number): Delivery[] {
    let first = freeSlots * this.callSize;
    // Requeued reruns could fail together for ever, without using an attempt.
    while (this.deliveries[first]?.isRerun) first++;
    const fetchedAt = this.deliveries[first]?.fetchedAt ?? Infinity;
    return fetchedAt <= fetchedBy ? this.deliveries.splice(first) : [];
  }

  /** Each runs again alone, before any other. */
  addReruns(deliveries: Delivery[]): void {
    for (const delivery of deliveries) {
      delivery.isRerun = true;
      delivery.hasStarted = false;
    }
    this.deliveries.unshift(...deliveries);
  }
}

/** @internal Gathers deliveries into the calls of a bulk worker. `bulk.py` has the same rules. */
export class BulkBuffer extends DeliveryBuffer {
  override readonly callSize: number;
  private readonly lingerMs: number;
  /** Undefined until a slot is free for the next call. */
  private lingersUntil: number | undefined;

  constructor(
    private readonly requests: WorkerRequests,
    { max, lingerMs }: BulkSettings,
  ) {
    super();
    this.callSize = max;
    this.lingerMs = lingerMs;
  }

  override lingerLeftMs(): number {
    if (this.size >= this.callSize || !this.deliveries.every(mayLinger)) return 0;
    this.lingersUntil ??= now() + this.lingerMs;
    return this.lingersUntil - now();
  }

  override takeCall(): Delivery {
    this.lingersUntil = undefined;
    if (this.deliveries[0]!.interruption) return super.takeCall(); // it is only requeued
    const firstAlone = this.deliveries.findIndex((delivery) => !mayShareCall(delivery));
    const count = firstAlone < 0 ? this.size : Math.max(firstAlone, 1);
    return new BulkCall(this.requests, this.deliveries.splice(0, Math.min(count, this.callSize)));
  }
}

function mayShareCall({ isRerun, mustRunAlone, interruption }: Delivery): boolean {
  return !isRerun && !mustRunAlone && !interruption;
}

/** A message with an ordering key holds back the next message of that key. */
function mayLinger(delivery: Delivery): boolean {
  return mayShareCall(delivery) && delivery.message.key === undefined;
}
