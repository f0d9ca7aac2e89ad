/** The cache: JSON values by key. */

import type { Answer, Schemas } from "../common/api";
import { leaseNow, now } from "../common/clock";
import { asSimpulError, type SimpulError } from "../common/errors";
import { hide } from "../common/hide";
import { toJson, withMembers } from "../common/json";
import { resultToJson } from "../common/jsonified";
import { newRequestId } from "../common/names";
import { checkOptions, wholeMs } from "../common/options";
import { CLEANUP_TIMEOUT_MS, type SendOptions, type Transport } from "../transport/transport";
import { AGE_MS_MAX, type LocalCache } from "./local-cache";

const INVALIDATE_BATCH_MAX = 1000;
/** For how long `getOrPut` bypasses the cache after no node has responded, and does not repeat its warning. */
const BYPASS_MS = 5_000;
/** For how long a field is omitted after a node of release 0.4.0 or earlier has refused it. */
const OMIT_FIELD_MS = 10_000;
/** For how long callers compute a value in parallel after it was refused, unless its `ttlMs` is shorter. */
const UNCACHEABLE_MS = 60_000;
/** The same after a caller has waited for another, and then found nothing either. */
const NOT_FOUND_MS = 1_000;
const SKIP_WARNING_EVERY_MS = 60_000;

export interface CacheEntry<Value> {
  value: Value;
  /** For the `ifVersion` of a later put. */
  version: number;
}

export interface GetOptions {
  /** Reads from Redis, and not from a copy in the node or in this process. */
  strong?: boolean;
}

export interface PutOptions {
  /** For how long the value is kept. */
  ttlMs?: number;
  /** Names by which `invalidate` finds it. */
  tags?: string[];
  /** Stores only if this is the current version, or 0 and there is none. Otherwise it throws `version_mismatch`. */
  ifVersion?: number;
  /** The value can be computed again, so it may be evicted or skipped when Redis is nearly full. Needs `ttlMs`. */
  evictable?: boolean;
}

export interface GetOrPutOptions extends GetOptions, Omit<PutOptions, "ifVersion"> {
  /** For how long others wait for the value. One that takes longer is not stored. Default: 10 s; at most 60 s. */
  computeMs?: number;
}

export class Cache {
  private readonly until = { bypass: 0, nextWarning: 0, nextSkipWarning: 0, omitEvictable: 0, omitMaxAge: 0 };

  /** @internal */
  constructor(
    private readonly transport: Transport,
    private readonly local: LocalCache,
  ) {
    hide(this, "transport", "local", "until");
  }

  /** The value, or undefined if there is none. */
  async get<Value = unknown>(key: string, options: GetOptions = {}): Promise<Value | undefined> {
    return (await this.entry<Value>(key, options))?.value;
  }

  /** The value with its version, or undefined if there is none. */
  async entry<Value = unknown>(key: string, options: GetOptions = {}): Promise<CacheEntry<Value> | undefined> {
    checkOptions(options, ["strong"]);
    const read = this.copyOf(key, options) ?? (await this.read(readRequest(key, options)));
    return "version" in read ? { value: read.value as Value, version: read.version } : undefined;
  }

  /** Stores a value and returns its version, or 0 if an evictable value was skipped. */
  async put(key: string, value: unknown, options: PutOptions = {}): Promise<number> {
    checkOptions(options, ["ttlMs", "tags", "ifVersion", "evictable"]);
    checkEvictable(options);
    const json = this.encode(key, value);
    return this.local.writing([key], this.write(key, json, options, { if_version: options.ifVersion }));
  }

  /**
   * The value. If there is none, one caller in the cluster computes and stores it, and the others wait for that.
   * All get it as decoded JSON: see `Jsonified`. `undefined` is returned, but not stored. If the cache fails, this logs
   * a warning and returns the computed value.
   */
  async getOrPut<Value>(key: string, options: GetOrPutOptions, compute: () => Value): Promise<Awaited<Value>> {
    checkOptions(options, ["ttlMs", "tags", "strong", "computeMs", "evictable"]);
    checkEvictable(options);
    const copy = this.copyOf(key, options);
    if (copy) return copy.value as Awaited<Value>;
    const read = await this.readOrLease(key, options);
    const fill_token = read?.fill_token;
    if (read?.found && !fill_token) return read.value as Awaited<Value>;
    let json: string | undefined;
    try {
      const value = await compute();
      if (value !== undefined) json = resultToJson(value, this.transport.log, "getOrPut", `The value of ${key}`);
    } catch (error) {
      if (fill_token) await this.releaseLease(key, fill_token);
      throw error;
    }
    if (json === undefined) {
      if (fill_token && read.hasWaited) await this.markUncacheable(key, options, fill_token, NOT_FOUND_MS);
      else if (fill_token) await this.releaseLease(key, fill_token);
      return undefined as Awaited<Value>;
    }
    // Without the token, an invalidation during the computation would go unnoticed.
    if (fill_token) await this.local.writing([key], this.fill(key, json, options, fill_token));
    return JSON.parse(json) as Awaited<Value>;
  }

  /** Adds to an integer, which starts at 0, and returns the sum. */
  async increment(key: string, options: { by?: number; ttlMs?: number } = {}): Promise<number> {
    checkOptions(options, ["by", "ttlMs"]);
    const request = { key, by: options.by, ttl_ms: wholeMs(options.ttlMs), request_id: newRequestId() };
    return (await this.local.writing([key], this.transport.post("/cache/increment", request))).value;
  }

  /** Removes values by their keys, a tag or a prefix. Returns how many there were. */
  async invalidate(which: string | readonly string[] | { tag: string } | { prefix: string }): Promise<number> {
    if (typeof which === "string") return this.invalidate([which]);
    let removed = 0;
    if ("length" in which) {
      for (let at = 0; at < which.length; at += INVALIDATE_BATCH_MAX) {
        const request = { keys: which.slice(at, at + INVALIDATE_BATCH_MAX), request_id: newRequestId() };
        removed += (await this.local.writing(request.keys, this.transport.post("/cache/invalidate", request)))
          .invalidated;
      }
      return removed;
    }
    checkOptions<{ tag?: string; prefix?: string }>(which, ["tag", "prefix"]);
    for (;;) {
      const { invalidated, more } = await this.local.writing("any", this.transport.post("/cache/invalidate", which));
      removed += invalidated;
      if (!more) return removed;
    }
  }

  private copyOf(key: string, { strong }: GetOptions) {
    return strong ? undefined : this.local.get(key);
  }

  /** Asks a node, and keeps a copy if the node allows it. */
  private async read(request: Schemas["GetRequest"], options?: SendOptions): Promise<Answer<"/cache/get">> {
    const send = (more?: Partial<typeof request>) =>
      this.transport.post("/cache/get", { ...request, ...more }, options);
    if (this.local.entriesMax === 0 || request.consistency === "strong") return send();
    const beganAt = leaseNow();
    const max_age_ms = this.local.maxAgeMs(request.key);
    if (now() >= this.until.omitMaxAge) {
      try {
        const read = await send({ max_age_ms });
        if ("version" in read) this.local.keep(request.key, read, beganAt);
        return read;
      } catch (thrown) {
        if (!isUnknownField(thrown, "max_age_ms")) throw thrown;
        this.until.omitMaxAge = now() + OMIT_FIELD_MS;
      }
    }
    // On such a node, only a strong read is certain to see this client's writes.
    return send(max_age_ms < AGE_MS_MAX ? { consistency: "strong" } : {});
  }

  private encode(key: string, value: unknown): string {
    if (value === undefined) throw new TypeError(`${key}: undefined has no form in JSON. Store null.`);
    return toJson(value, this.transport.log, "A value for the cache");
  }

  private async write(
    key: string,
    json: string,
    { ttlMs, tags, evictable }: PutOptions,
    more: Partial<Schemas["PutRequest"]>,
    options?: SendOptions,
  ): Promise<number> {
    const fields = { key, ttl_ms: wholeMs(ttlMs), tags, request_id: newRequestId(), ...more };
    const body = withMembers(toJson(fields, this.transport.log, "A put"), `"value":${json}`);
    if (evictable && now() >= this.until.omitEvictable) {
      try {
        const stored = await this.transport.postJson("/cache/put", withMembers(body, '"evictable":true'), options);
        if (stored.skipped) this.warnOfSkip(key);
        return stored.version;
      } catch (thrown) {
        if (!isUnknownField(thrown, "evictable")) throw thrown;
        this.until.omitEvictable = now() + OMIT_FIELD_MS;
      }
    }
    return (await this.transport.postJson("/cache/put", body, options)).version;
  }

  /** The value, or a lease to compute it. Undefined if the cache is unavailable. */
  private async readOrLease(key: string, options: GetOrPutOptions) {
    if (now() < this.until.bypass) return undefined;
    const fill_ms = wholeMs(options.computeMs ?? 10_000);
    const read = (wait_ms: number | undefined) =>
      this.read({ ...readRequest(key, options), fill_ms, wait_ms }, { failFast: true });
    try {
      // Only the second read waits, so that a slow response to the first one means that the node hangs.
      const first = await read(0);
      const hasWaited = "filling_ms" in first;
      return { ...(hasWaited ? await read(fill_ms) : first), hasWaited };
    } catch (error) {
      this.onCacheFailure(key, asSimpulError(error));
      return undefined;
    }
  }

  private async fill(key: string, json: string, options: PutOptions, fill_token: string): Promise<void> {
    try {
      await this.write(key, json, options, { fill_token }, { failFast: true, lane: "fills" });
    } catch (thrown) {
      const error = asSimpulError(thrown);
      if (error.code === "fill_superseded") return;
      this.onCacheFailure(key, error);
      if (error.status === 413) await this.markUncacheable(key, options, fill_token, UNCACHEABLE_MS);
      else if (error.code !== "no_answer") await this.releaseLease(key, fill_token);
    }
  }

  /** Lets the next caller compute the value. If this fails, the lease expires. */
  private async releaseLease(key: string, fill_token: string): Promise<void> {
    const options = { timeoutMs: CLEANUP_TIMEOUT_MS, failFast: true };
    await this.transport.post("/cache/invalidate", { key, fill_token }, options).catch(asSimpulError);
  }

  /** Records that no value will come. Otherwise callers would wait for each other, and then each compute it. */
  private async markUncacheable(
    key: string,
    { ttlMs, tags }: PutOptions,
    fill_token: string,
    ms: number,
  ): Promise<void> {
    const negative_ttl_ms = wholeMs(Math.min(ttlMs ?? Infinity, ms));
    const request = { key, negative_ttl_ms, tags, fill_token, request_id: newRequestId() };
    await this.transport.post("/cache/put", request, { failFast: true }).catch(asSimpulError);
  }

  private warnOfSkip(key: string): void {
    if (now() < this.until.nextSkipWarning) return;
    this.until.nextSkipWarning = now() + SKIP_WARNING_EVERY_MS;
    this.transport.log.warn(`${key} was not stored, because Redis is nearly full. Other values may be skipped, too.`);
  }

  private onCacheFailure(key: string, error: SimpulError): void {
    // A refusal comes at once, and other values may still be readable.
    if (error.code === "no_answer" || error.retry === "same-id") this.until.bypass = now() + BYPASS_MS;
    if (now() < this.until.nextWarning) return;
    this.until.nextWarning = now() + BYPASS_MS;
    this.transport.log.warn(`${key} is computed without the cache: ${error.message}`);
  }
}

function readRequest(key: string, { strong }: GetOptions): Schemas["GetRequest"] {
  return { key, consistency: strong ? "strong" : undefined };
}

function isUnknownField(thrown: unknown, field: string): boolean {
  const { code, fields } = asSimpulError(thrown);
  return code === "field_unknown" && fields.field === field;
}

function checkEvictable({ evictable, ttlMs }: PutOptions): void {
  if (evictable && ttlMs === undefined) throw new TypeError("evictable needs ttlMs");
}
