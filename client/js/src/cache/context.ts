/** The components behind the cache of one client. */

import { CallsInFlight } from "../common/in-flight";
import type { Transport } from "../transport/transport";
import { CombinedCalls } from "./combined-calls";
import { RATE_LIMITS, type RateLimitFields } from "./combined-rate-limits";
import { FailOpen } from "./fail-open";
import { Filler } from "./filling";
import type { LocalCache } from "./local-cache";
import type { Verdict } from "./rate-receipt";
import { CacheReader } from "./reader";
import { SharedReads } from "./shared-reads";
import { CacheWriter } from "./writer";

export class CacheContext {
  readonly reader: CacheReader;
  readonly sharedReads: SharedReads;
  readonly writer: CacheWriter;
  readonly filler: Filler;
  readonly rateLimits: CombinedCalls<RateLimitFields, Verdict<number>>;
  readonly failOpen: FailOpen;
  /** Those with `failOpen` have a shorter timeout, so they share no request with others. */
  readonly failOpenRateLimits: CombinedCalls<RateLimitFields, Verdict<number>>;
  private readonly tracked: CallsInFlight;

  constructor(
    readonly transport: Transport,
    local: LocalCache,
  ) {
    this.reader = new CacheReader(transport, local);
    this.sharedReads = new SharedReads(transport, this.reader);
    this.writer = new CacheWriter(transport, local, this.sharedReads);
    this.filler = new Filler(transport, this.reader, this.writer);
    this.rateLimits = new CombinedCalls(transport, RATE_LIMITS);
    this.failOpen = new FailOpen(transport);
    const options = { ...RATE_LIMITS.options, ...this.failOpen.options };
    this.failOpenRateLimits = new CombinedCalls(transport, { ...RATE_LIMITS, options });
    this.tracked = new CallsInFlight(transport.timeoutMs);
  }

  /** Makes `drain` wait for a call that sends several requests. */
  track<Result>(call: Promise<Result>): Promise<Result> {
    return this.tracked.track(call);
  }

  /** Resolves when the pending calls have passed their last request to the transport. */
  async drain(): Promise<void> {
    await Promise.allSettled([this.sharedReads.drain(), this.tracked.drain()]);
  }
}
