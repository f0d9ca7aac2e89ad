/** The requests with which a relay finds the jobs of a topic, and the room that it has for more. */

import type { Schemas } from "../common/api";
import { readTopic } from "../queue/settings";
import type { Source } from "../queue/source";
import type { Transport } from "../transport/transport";
import { isUnknown } from "./failures";

const PAGE_SIZE = 100;
/** A page costs about as much as this many single lookups. */
const LOOKUPS_PER_PAGE = 10;
const ENDED = ["done", "cancelled", "expired", "dead"];

type TopicState = Schemas["TopicState"];

/** Serves one sweep of one topic. If the topic has subscriptions, each of them has a copy of a job. */
export class Lookup {
  /** The ids of jobs that need no lookup, because they were listed as pending. */
  private readonly pending = new Set<string>();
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
          for (const { id } of page.messages) this.pending.add(id);
          offset = page.next;
          pagesLeft--;
        }
      }
    }
  }

  /** Undefined if the cluster lacks the job. */
  async hasEnded(id: string): Promise<boolean | undefined> {
    if (this.pending.has(id)) return false;
    const hasEnded = await this.hasEndedIn({ topic: this.topic }, id);
    if (hasEnded !== undefined) return hasEnded;
    this.subscriptions ??= this.read().then(subscriptionsOf);
    const copies = [];
    for (const subscription of await this.subscriptions) {
      copies.push(await this.hasEndedIn({ topic: this.topic, subscription }, id));
    }
    return copies.every((copy) => copy === undefined) ? undefined : !copies.includes(false);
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

  private async hasEndedIn(source: Source, id: string): Promise<boolean | undefined> {
    const request = this.transport.post("/queue/find", { ...source, id }, { signal: this.signal });
    const found = await request.catch(ignoreUnknown);
    return found && ENDED.includes(found.state);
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

function subscriptionsOf({ subscriptions }: TopicState): string[] {
  return Object.keys(subscriptions ?? {});
}

function ignoreUnknown(error: unknown): undefined {
  if (isUnknown(error)) return undefined;
  throw error;
}

function roomIn({ settings, ready, delayed, inflight, waiting }: TopicState): number {
  const limit = settings.overflow === "drop_oldest" ? (settings.max_length ?? Infinity) : Infinity;
  return limit - ready - delayed - inflight - waiting;
}
