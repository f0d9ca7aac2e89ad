/** Sends the reads of one client, and keeps local copies of the values if the node allows that. */

import type { Answer, Schemas } from "../common/api";
import { leaseNow } from "../common/clock";
import { SimpulError } from "../common/errors";
import type { SendOptions, Transport } from "../transport/transport";
import { AGE_MS_MAX, type LocalCache } from "./local-cache";
import { NewerField } from "./newer-field";

export const GET_MANY_MAX = 100;
const BATCHES_AT_ONCE = 4;
/**
 * Batches are read concurrently only if the JSON of the first has at most this length. Large responses would share the
 * bandwidth, so on a slow link all of them could time out.
 */
const SMALL_BATCH_LENGTH_MAX = 256 * 1024;

/** It has a version if the key has a value. */
export type Read = Pick<Schemas["CacheEntry"], "value" | "version" | "fresh_ms">;
type Freshness = Pick<Schemas["GetManyRequest"], "consistency" | "max_age_ms">;

/** The progress of one `readMany`, which its concurrent requests share. */
interface Batches {
  reads: Map<string, Read | undefined>;
  /** In reverse order, because removing from the front would copy a long array each time. */
  unsent: string[];
  strong: boolean;
  size: number;
  hasFailed: boolean;
}

function isSmall(batch: Read[]): boolean {
  let length = 0;
  for (const read of batch) {
    length += JSON.stringify(read).length;
    if (length > SMALL_BATCH_LENGTH_MAX) return false;
  }
  return true;
}

export class CacheReader {
  private readonly maxAge = new NewerField("max_age_ms");

  constructor(
    private readonly transport: Transport,
    private readonly local: LocalCache,
  ) {}

  copyOf(key: string, strong: boolean): Read | undefined {
    return strong ? undefined : this.local.get(key);
  }

  read(request: Schemas["GetRequest"], strong: boolean, options?: SendOptions): Promise<Answer<"/cache/get">> {
    const post = (freshness: Freshness) => this.transport.post("/cache/get", { ...request, ...freshness }, options);
    return this.send([request.key], strong, post, (read) => [read]);
  }

  /** Reads the keys with one request, even those that have a local copy. */
  readBatch(keys: string[], strong: boolean, options?: SendOptions): Promise<Read[]> {
    const post = async (freshness: Freshness) => {
      const { entries } = await this.transport.post("/cache/mget", { keys, ...freshness }, options);
      if (entries?.length === keys.length) return entries;
      const detail = "The response to /cache/mget does not have one entry for each key.";
      throw new SimpulError("not_a_node", detail, "Check what is listening at the client's addresses.");
    };
    return this.send(keys, strong, post, (reads) => reads);
  }

  /** The values that exist, in the order of `keys`. */
  async readMany(keys: Iterable<string>, strong: boolean): Promise<Map<string, unknown>> {
    const reads = new Map(Array.from(keys, (key) => [key, this.copyOf(key, strong)]));
    const unsent = [...reads.keys()].filter((key) => !reads.get(key)).reverse();
    const batches: Batches = { reads, unsent, strong, size: GET_MANY_MAX, hasFailed: false };
    const first = await this.readNextBatch(batches);
    if (unsent.length > 0) {
      const atOnce = unsent.length > batches.size && isSmall(first) ? BATCHES_AT_ONCE : 1;
      await Promise.all(Array.from({ length: atOnce }, () => this.readRemaining(batches)));
    }
    const values = new Map<string, unknown>();
    for (const [key, read] of reads) if (read?.version !== undefined) values.set(key, read.value);
    return values;
  }

  private async readRemaining(batches: Batches): Promise<void> {
    while (batches.unsent.length > 0 && !batches.hasFailed) await this.readNextBatch(batches);
  }

  /** Reads as many of the unsent keys as fit into one response. */
  private async readNextBatch(batches: Batches): Promise<Read[]> {
    while (batches.unsent.length > 0 && !batches.hasFailed) {
      const keys = batches.unsent.splice(-batches.size).reverse();
      try {
        const entries = await this.readBatch(keys, batches.strong);
        keys.forEach((key, index) => batches.reads.set(key, entries[index]));
        return entries;
      } catch (error) {
        const isTooLarge =
          error instanceof SimpulError && error.code === "field_invalid" && error.fields.field === "keys";
        if (!isTooLarge || keys.length === 1) {
          batches.hasFailed = true;
          throw error;
        }
        batches.size = Math.min(batches.size, keys.length >> 1);
        batches.unsent.push(...keys.reverse());
      }
    }
    return [];
  }

  private send<Response>(
    keys: string[],
    strong: boolean,
    post: (freshness: Freshness) => Promise<Response>,
    readsOf: (response: Response) => Read[],
  ): Promise<Response> {
    if (strong) return post({ consistency: "strong" });
    if (this.local.entriesMax === 0) return post({});
    const beganAt = leaseNow();
    const max_age_ms = Math.min(...keys.map((key) => this.local.maxAgeMs(key)));
    const readAndKeep = async () => {
      const response = await post({ max_age_ms });
      readsOf(response).forEach(({ value, version, fresh_ms }, index) => {
        if (version !== undefined) this.local.keep(keys[index]!, { value, version, fresh_ms }, beganAt);
      });
      return response;
    };
    // On an older node, only a strong read is certain to see this client's writes.
    return this.maxAge.send(readAndKeep, () => post(max_age_ms < AGE_MS_MAX ? { consistency: "strong" } : {}));
  }
}
