/**
 * Combines the puts that begin in the same iteration of the event loop into one request with one id.
 *
 * A put is sent at once if no other is pending. Concurrent ones ask the node whether it combines puts, and are combined
 * from then on. If a request is refused, each of its puts is sent alone, and so gets its own retries and errors.
 * Those puts then arrive behind later calls, so a put that looks invalid joins no group.
 * `combined_puts.py` has the same rules, and "Combined puts" in docs/internals.md has the protocol.
 */

import { now, setImmediate } from "../common/clock";
import { SimpulError } from "../common/errors";
import { withMembers } from "../common/json";
import { newRequestId } from "../common/names";
import { isInStep } from "../common/scope";
import { shared } from "../common/shared";
import { CombinedExchange, NothingStored } from "../transport/combined-exchange";
import type { DeferredCalls, SendOptions, Transport } from "../transport/transport";
import { looksValid, type PutFields } from "./put-validity";

/** Small, so that the client can prepare one request while the node handles another. */
export const PUTS_MAX = 16;
/** For the puts of one request. Some firewalls refuse bodies above 8 kB, and nginx buffers them in files. */
const BYTES_MAX = 7_500;
/** A put that joins an older group sends it, because synchronous work may block the event loop for long. */
export const AGE_MS_MAX = 5;
/** For how long no puts are combined after a combined request has failed. */
export const PAUSE_MS = 10_000;

/** A group may be sent in the async context of another call, which may be a step's. */
const OUTSIDE_STEP: SendOptions = { inStep: false };
const ASKING: SendOptions = { ...OUTSIDE_STEP, headers: { "simpul-combine": "1" } };
const COMBINED: SendOptions = { ...ASKING, Policy: CombinedExchange };

interface Put {
  /** The JSON of its request, without an id. */
  item: string;
  resolve: (version: number) => void;
  reject: (error: unknown) => void;
}

/** The response to one put has `version`, and the response to several has `versions`. */
interface Stored {
  version: number;
  versions?: number[];
  combines?: boolean;
}

export class CombinedPuts implements DeferredCalls {
  /** The puts that are not sent yet. */
  private group: Put[] = [];
  private roomBytes = BYTES_MAX;
  private openedAt = 0;
  private readonly inFlight = new Set<Promise<unknown>>();
  private pending = 0;
  private isOffered = false;
  private pausedUntil = 0;

  constructor(private readonly transport: Transport) {
    transport.deferred = this;
  }

  /** Stores a put without a condition or options, and returns its version. `item` is its request, without an id. */
  send(fields: PutFields, item: string): Promise<number> {
    if (this.pending === 0 || isInStep()) return this.sendSingle(item);
    const bytes = Buffer.byteLength(item) + 1; // with its comma
    if (bytes > BYTES_MAX / 2 || !looksValid(fields, item)) return this.sendSingle(item);
    if (!this.isOffered) return this.sendSingle(item, ASKING);
    if (bytes > this.roomBytes) this.flush();
    const isOverdue = this.group.length > 0 && now() - this.openedAt > AGE_MS_MAX;
    if (this.group.length === 0 && !this.openGroup()) return this.sendSingle(item);
    return new Promise((resolve, reject) => {
      this.pending++;
      this.roomBytes -= bytes;
      if (this.group.push({ item, resolve, reject }) >= PUTS_MAX || isOverdue) this.flush();
    });
  }

  flush(): void {
    const puts = this.group;
    if (puts.length === 0) return;
    this.group = [];
    this.roomBytes = BYTES_MAX;
    exitFlusher().unsent.delete(this);
    const sending = puts.length === 1 ? this.sendSeparately(puts, OUTSIDE_STEP) : this.sendCombined(puts);
    const request = sending.finally(() => this.inFlight.delete(request));
    this.inFlight.add(request);
  }

  async drain(): Promise<void> {
    this.flush();
    await Promise.all(this.inFlight);
  }

  /** Returns false if the event loop will not run again. */
  private openGroup(): boolean {
    const { group } = this;
    const { unsent, isExiting } = exitFlusher();
    if (isExiting) return false;
    unsent.add(this);
    this.openedAt = now();
    // A microtask would be too early: each request to a web server arrives in a callback of its own.
    setImmediate(() => this.group === group && this.flush());
    return true;
  }

  private async sendSingle(item: string, options?: SendOptions): Promise<number> {
    this.pending++;
    try {
      const body = withMembers(item, `"request_id":"${newRequestId()}"`);
      const stored: Stored = await this.transport.postJson("/cache/put", body, options);
      if (options === ASKING) this.noteOffer(stored);
      return stored.version;
    } finally {
      this.pending--;
    }
  }

  private sendSeparately(puts: Put[], options: SendOptions): Promise<unknown> {
    this.pending -= puts.length; // each is counted again
    return Promise.all(puts.map(({ item, resolve, reject }) => this.sendSingle(item, options).then(resolve, reject)));
  }

  /** Settles every put, and never rejects. */
  private async sendCombined(puts: Put[]): Promise<void> {
    try {
      const body = `{"puts":[${puts.map(({ item }) => item).join()}],"request_id":"${newRequestId()}"}`;
      const stored: Stored = await this.transport.postJson("/cache/put", body, COMBINED);
      const versions = versionsOf(stored, puts.length);
      this.noteOffer(stored);
      puts.forEach(({ resolve }, position) => resolve(versions[position]!));
    } catch (error) {
      this.isOffered = false;
      this.pausedUntil = now() + PAUSE_MS;
      if (error instanceof NothingStored) {
        await this.sendSeparately(puts, { ...OUTSIDE_STEP, timeoutMs: error.leftMs });
        return;
      }
      for (const { reject } of puts) reject(copyOf(error));
    }
    this.pending -= puts.length;
  }

  /** A tracer or a mock that intercepts `node:http` must see each put, in the async context of its caller. */
  private noteOffer({ combines }: Stored): void {
    this.isOffered = combines === true && now() >= this.pausedUntil && !this.transport.isIntercepted;
    if (this.isOffered) exitFlusher(); // now, because a listener that is added during the exit is not called
  }
}

/** Sends the waiting puts of all clients when the program calls `process.exit()` or crashes. */
function exitFlusher(): { unsent: Set<DeferredCalls>; isExiting: boolean } {
  return shared("exitFlusher", () => {
    const flusher = { unsent: new Set<DeferredCalls>(), isExiting: false };
    process.prependListener("exit", () => {
      flusher.isExiting = true;
      flusher.unsent.forEach((calls) => calls.flush());
    });
    return flusher;
  });
}

function versionsOf({ versions }: Stored, count: number): number[] {
  if (versions?.length === count) return versions;
  const detail = "The response to /cache/put does not have one version for each put.";
  const action = "Check what is listening at the client's addresses. The request may have been executed.";
  throw new SimpulError("not_a_node", detail, action, { retry: "same-id" });
}

/** Callers may change their error, so each gets its own. */
function copyOf(error: unknown): unknown {
  if (!(error instanceof SimpulError)) return error;
  const { code, detail, action, fields, isRepeat } = error;
  return Object.assign(new SimpulError(code, detail, action, { ...fields }), { isRepeat });
}
