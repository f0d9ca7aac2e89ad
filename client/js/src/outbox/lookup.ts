/** The requests with which a relay finds the jobs of a topic, and the room that it has for more. */

import type { Schemas } from "../common/api";
import { asSimpulError } from "../common/errors";
import { type ComparableCall, comparableCall } from "../queue/comparable-call";
import { readTopic } from "../queue/settings";
import type { Source } from "../queue/source";
import { PUBLISHED_BY } from "../tasks/taken-ids";
import type { Transport } from "../transport/transport";
import { described, ignoreUnknown } from "./failures";

const PAGE_SIZE = 100;
/** A page costs about as much as this many single lookups. */
const LOOKUPS_PER_PAGE = 10;
const ENDED = ["done", "cancelled", "expired", "dead"];

type TopicState = Schemas["TopicState"];

/** The message that has an id in the cluster. It need not be the job of a row with that id. */
export interface KnownJob extends ComparableCall {
  hasEnded: boolean;
  publishedBy: string | undefined;
}

/** Serves one sweep of one topic. If the topic has subscriptions, each of them has a copy of a job. */
export class Lookup {
  /** By id, the jobs that need no lookup, because they were listed as pending. */
  private readonly pending = new Map<string, KnownJob>();
  private subscriptions: Promise<string[]> | undefined;

  constructor(
    private readonly transport: Transport,
    private readonly topic: string,
    private readonly signal?: AbortSignal,
  ) {}

  /** Reads the topic's backlog in pages, as far as that is cheaper than a lookup for each row. */
  async listPending(rows: number): Promise<void> {
    let pagesLeft = Math.floor(rows / LOOKUPS_PER_PAGE);
    for (const [source, counts] of await this.queues(await this.read())) {
      for (const state of ["delayed", "waiting", "ready"] as const) {
        let offset: number | null = 0;
        while (offset !== null && offset < counts[state] && counts[state] - offset <= pagesLeft * PAGE_SIZE) {
          const request = { ...source, state, max: PAGE_SIZE, offset };
          const page: Schemas["PeekedPage"] = await this.transport.post("/queue/peek", request, {
            signal: this.signal,
          });
          for (const { id, message } of page.messages) this.pending.set(id, knownJob(message, false));
          offset = page.next;
          pagesLeft--;
        }
      }
    }
  }

  /** Undefined if the cluster lacks the id. A job has ended when all of its copies have. */
  async find(id: string): Promise<KnownJob | undefined> {
    const known = this.pending.get(id) ?? (await this.findIn({ topic: this.topic }, id));
    if (known) return known;
    this.subscriptions ??= this.read().then(subscriptionsOf);
    const copies = [];
    for (const subscription of await this.subscriptions) {
      const copy = await this.findIn({ topic: this.topic, subscription }, id);
      if (copy) copies.push(copy);
    }
    return copies.find(({ hasEnded }) => !hasEnded) ?? copies[0];
  }

  /**
   * When the topic may last have lost a job, in seconds since 1970. Infinite if it has dropped any, because no time of
   * that is stored, or if a proxy does not let the relay ask.
   */
  async lastLossAt(): Promise<number> {
    const state = await this.read();
    if (state.dropped || (await this.queues(state)).some(([, { dropped }]) => dropped)) return Infinity;
    try {
      const losses = await this.transport.get<Schemas["Emptied"]>("/cluster/emptied", {}, { signal: this.signal });
      return (losses.lost_at_ms ?? Infinity) / 1000;
    } catch (error) {
      const { status } = asSimpulError(error);
      if (!status || status >= 500) throw error;
      this.transport.log.warn(
        `Old jobs of the outbox may run again, because /cluster/emptied is closed: ${described(error)}`,
      );
      return Infinity;
    }
  }

  /**
   * How many jobs fit before `drop_oldest` removes the last copy of another, which a relay would then miss.
   * So one subscription that is always full does not keep a job from the others.
   */
  async room(state: TopicState): Promise<number> {
    return Math.max(0, ...(await this.queues(state)).map(([, counts]) => roomIn(counts)));
  }

  read(subscription?: string): Promise<TopicState> {
    return readTopic(this.transport, { topic: this.topic, subscription }, this.signal);
  }

  private async findIn(source: Source, id: string): Promise<KnownJob | undefined> {
    const request = this.transport.post("/queue/find", { ...source, id }, { signal: this.signal });
    const found = await request.catch(ignoreUnknown);
    return found && knownJob(found.message, ENDED.includes(found.state));
  }

  /** The queues that receive the topic's jobs. */
  private async queues(state: TopicState): Promise<[Source, TopicState][]> {
    const { topic } = this;
    const subscriptions = subscriptionsOf(state);
    const queues: [Source, TopicState][] = subscriptions.length > 0 ? [] : [[{ topic }, state]];
    for (const subscription of subscriptions) {
      const own = await this.read(subscription).catch(ignoreUnknown);
      if (own) queues.push([{ topic, subscription }, own]);
    }
    return queues;
  }
}

function knownJob({ data, headers }: Schemas["Message"], hasEnded: boolean): KnownJob {
  const publishedBy = (headers as Record<string, string> | undefined)?.[PUBLISHED_BY];
  return { ...comparableCall(data), hasEnded, publishedBy };
}

function subscriptionsOf({ subscriptions }: TopicState): string[] {
  return Object.keys(subscriptions ?? {});
}

function roomIn({ settings, ready, delayed, inflight, waiting }: TopicState): number {
  const limit = settings.overflow === "drop_oldest" ? (settings.max_length ?? Infinity) : Infinity;
  return limit - ready - delayed - inflight - waiting;
}
