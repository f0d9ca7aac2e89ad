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

  takeWhere(isTaken: (delivery: Delivery) => boolean): Delivery[] {
    const all = this.takeAll();
    this.deliveries.push(...all.filter((delivery) => !isTaken(delivery)));
    return all.filter(isTaken);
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
  /** The headers that a hook has needed, and in which the messages of a call differed. Each call has one value. */
  private readonly groupingHeaders = new Set<string>();
  /** The last call of each message. */
  private readonly calls = new WeakMap<Delivery, BulkCall>();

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
    const members = this.takeGroup(Math.min(count, this.callSize));
    const call = new BulkCall(this.requests, members);
    for (const member of members) this.calls.set(member, call);
    return call;
  }

  /** The messages of a call that a mixed header has ended are grouped by it, instead of running alone. */
  override addReruns(deliveries: Delivery[]): void {
    const mixedHeader = deliveries[0] && this.calls.get(deliveries[0])?.mixedHeader;
    if (mixedHeader === undefined) return super.addReruns(deliveries);
    this.groupBy(mixedHeader);
    for (const delivery of deliveries) delivery.hasStarted = false;
    this.deliveries.unshift(...deliveries);
    this.lingersUntil = now(); // they have already lingered
  }

  private groupBy(header: string): void {
    if (this.groupingHeaders.has(header)) return;
    this.groupingHeaders.add(header);
    this.requests.log.info(
      `A hook reads the header "${header}", so each list of the bulk worker of ${this.requests.source.topic} now has ` +
        "one value of it. If the function reads that header from each message, let the hook skip this topic, and " +
        "lists stay long.",
    );
  }

  /** Removes those of the first `count` deliveries that agree with the first in the grouping headers. */
  private takeGroup(count: number): Delivery[] {
    const taken = this.deliveries.splice(0, count);
    if (this.groupingHeaders.size === 0) return taken;
    const { headers } = taken[0]!.message;
    const names = [...this.groupingHeaders];
    const agrees = ({ message }: Delivery) => names.every((name) => message.headers[name] === headers[name]);
    const others = taken.filter((delivery) => !agrees(delivery));
    this.deliveries.unshift(...others);
    if (others.length > 0) this.lingersUntil = now();
    return taken.filter(agrees);
  }
}

function mayShareCall({ isRerun, mustRunAlone, interruption }: Delivery): boolean {
  return !isRerun && !mustRunAlone && !interruption;
}

/** A message with an ordering key holds back the next message of that key. */
function mayLinger(delivery: Delivery): boolean {
  return mayShareCall(delivery) && delivery.message.key === undefined;
}
