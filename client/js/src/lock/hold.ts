/** A lock that is held: its renewal, and the signal that stops the work before the lease ends. */

import type { Schemas } from "../common/api";
import { leaseNow, sleep } from "../common/clock";
import { asSimpulError, SimpulError } from "../common/errors";
import { hide } from "../common/hide";
import { LockCalls } from "../common/lock-calls";
import { RENEWAL_INTERVAL_MS_MAX } from "../transport/pool";
import { CLEANUP_TIMEOUT_MS, type Timed, type Transport } from "../transport/transport";

/** Fractions of a lease: when it is renewed, how long before its end the work is stopped, and the delay of a retry. */
export const RENEW_AFTER = 1 / 3;
const STOP_BEFORE = 1 / 5;
export const RETRY_DELAY = 1 / 20;
const RENEWAL_TIMEOUT_MS_MIN = 50;
/** Timers do not count the time for which the machine is suspended, so the clock is read this often. */
const CHECK_EVERY_MS = 1_000;

/** What the function under a lock receives. */
export interface Held {
  /** The name of the lock. For several locks, the first. */
  readonly name: string;
  readonly owner: string;
  /** The fencing token of `name`. The protected resource can refuse a writer whose token is lower than the last. */
  readonly token: number;
  /**
   * Aborted with `lock_lost` when the lock is lost, or only a fifth of its lease is left. If a step times out during a
   * `withLock` in it, that aborts it with a TimeoutError, and the lock stays held.
   */
  readonly signal: AbortSignal;
  /** For how long the lease is still valid unless it is renewed; 0 once the lock is lost or released. */
  readonly leftMs: number;
  /** Throws `lock_lost`. It reads the clock, so it also works in code that blocks the event loop. */
  check(): void;
}

/** One or several locks that are held together. */
export interface HeldLocks extends Held {
  /** The fencing token of each lock, by name. */
  readonly tokens: Readonly<Record<string, number>>;
}

/** What `acquire` returns. It also works with `await using`. */
export interface AcquiredLock extends HeldLocks, AsyncDisposable {
  /** Throws `lock_lost` if the lock was lost before. If no node has confirmed it, the next call repeats it. */
  release(): Promise<void>;
}

export type Grant = Timed<Schemas["Granted"] | Schemas["GrantedAll"]>;

export class Hold implements AcquiredLock {
  readonly name: string;
  readonly owner: string;
  readonly token: number;
  readonly tokens: Record<string, number>;
  private readonly work = new AbortController();
  readonly signal: AbortSignal = this.work.signal;
  private loss: SimpulError | undefined = undefined;
  /** Aborted when the lock is lost or released. */
  private readonly ended = new AbortController();
  /** How requests name this hold. */
  private readonly identity;
  private expiresAt: number;
  /** How long the last successful renewal took. Before the first, how long the acquire took without its wait. */
  private latencyMs: number;
  private lastFailure = "";
  private releasing: Promise<void> | undefined;
  private isReleaseUnconfirmed = false;

  constructor(
    private readonly transport: Transport,
    private readonly ttlMs: number,
    { response, sentAt }: Grant,
  ) {
    const { owner } = response;
    if ("resources" in response) {
      this.name = response.resources[0]!;
      this.tokens = response.tokens;
      this.identity = { resources: response.resources, owner, tokens: this.tokens };
    } else {
      this.name = response.resource;
      this.tokens = { [this.name]: response.token };
      this.identity = { resource: this.name, owner, token: response.token };
    }
    this.owner = owner;
    this.token = this.tokens[this.name]!;
    this.expiresAt = sentAt + response.waited_ms + response.ttl_ms;
    this.latencyMs = leaseNow() - sentAt - response.waited_ms;
    hide(
      this,
      "transport",
      "work",
      "loss",
      "ended",
      "identity",
      "latencyMs",
      "lastFailure",
      "releasing",
      "isReleaseUnconfirmed",
    );
  }

  get leftMs(): number {
    return this.ended.signal.aborted ? 0 : Math.max(this.expiresAt - leaseNow(), 0);
  }

  /** Whether the lease is so near its end that nobody may work under it. */
  get isExpiring(): boolean {
    return leaseNow() >= this.stopAt;
  }

  check(): void {
    if (this.ended.signal.aborted) this.lose(`${this.label} was released by this program.`);
    else if (this.isExpiring) this.loseByTimeout();
    this.throwIfLost();
  }

  throwIfLost(): void {
    if (this.loss) throw this.loss;
  }

  /** Aborts `signal`. The lock is still renewed. */
  abortWork(reason: Error): void {
    this.work.abort(reason);
  }

  /** Renews the lease until the lock is lost or released. `ref`: whether that keeps the process alive. */
  startRenewing(ref: boolean): void {
    void this.watch(ref);
    void this.renew();
  }

  async release(): Promise<void> {
    await this.end();
    this.throwIfLost();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.release();
  }

  /** Releases the lock without throwing. Afterwards `throwIfLost` says whether it was lost before. */
  end(): Promise<void> {
    if (this.isReleaseUnconfirmed) this.releasing = this.postRelease();
    if (this.releasing) return this.releasing;
    const released = this.sendRelease();
    return (this.releasing = LockCalls.ofCurrentRun()?.releasing(Object.keys(this.tokens), released) ?? released);
  }

  /** Releases the lock while its function has not ended, and aborts `signal`. */
  revoke(reason: string): Promise<void> {
    if (this.releasing) return this.releasing;
    const released = this.end();
    this.lose(`${this.label} was released, because ${reason}.`);
    return released;
  }

  private async sendRelease(): Promise<void> {
    const leftMs = this.expiresAt - leaseNow();
    if (leftMs <= 0) this.loseByTimeout(); // the event loop was blocked, so no timer has noticed
    if (this.loss) {
      // If one of several locks was lost, the others may still be held. If this fails, they expire.
      if (leftMs <= 0 || !this.identity.resources) return;
      const options = { timeoutMs: CLEANUP_TIMEOUT_MS };
      return void (await this.transport.post("/lock/release", this.identity, options).catch(asSimpulError));
    }
    this.ended.abort();
    return this.postRelease();
  }

  private async postRelease(): Promise<void> {
    const leftMs = Math.max(this.expiresAt - leaseNow(), 0);
    const isRepeat = this.isReleaseUnconfirmed;
    this.isReleaseUnconfirmed = false;
    try {
      const timeoutMs = Math.min(isRepeat ? Math.max(leftMs, CLEANUP_TIMEOUT_MS) : leftMs, this.transport.timeoutMs);
      await this.transport.post("/lock/release", this.identity, { timeoutMs });
    } catch (thrown) {
      const error = asSimpulError(thrown);
      if (error.code !== "lock_not_held" && error.code !== "token_stale") {
        this.isReleaseUnconfirmed = true;
        this.transport.log.warn(`${this.label} stays locked for up to ${Math.ceil(leftMs / 1000)} s: ${error.message}`);
      } else if (!error.isRepeat && !isRepeat) {
        this.loseByRefusal(error);
      }
    }
  }

  private get label(): string {
    return Object.keys(this.tokens).join(" + ");
  }

  private get stopAt(): number {
    return this.expiresAt - this.ttlMs * STOP_BEFORE;
  }

  /**
   * The timeout of one renewal attempt. A distant node gets twice its latency, but at most half of the time that is
   * left. With a larger share, two nodes that hang would leave too little time for the third.
   */
  private get renewalTimeoutMs(): number {
    const leftMs = this.stopAt - leaseNow();
    return Math.max(leftMs / 3, Math.min(2 * this.latencyMs, leftMs / 2), RENEWAL_TIMEOUT_MS_MIN);
  }

  private async watch(ref: boolean): Promise<void> {
    while (!this.ended.signal.aborted) {
      if (this.isExpiring) this.loseByTimeout();
      await sleep(Math.min(this.stopAt - leaseNow(), CHECK_EVERY_MS), this.ended.signal, ref);
    }
  }

  private async renew(): Promise<void> {
    const { signal } = this.ended;
    // The delay counts from the start of the last request. None follows a slow request, because time is then short.
    let requestedAt = leaseNow() - this.latencyMs;
    while (!signal.aborted) {
      // Jitter, so that locks that were acquired together are not all renewed at the same time.
      const jitter = Math.random() / 10;
      const dueAt = this.expiresAt - this.ttlMs * (1 - RENEW_AFTER + jitter);
      const latestAt = requestedAt + RENEWAL_INTERVAL_MS_MAX * (1 - jitter);
      const renewAt = Math.min(Math.max(dueAt, requestedAt + this.ttlMs * RETRY_DELAY), latestAt);
      while (!signal.aborted && leaseNow() < renewAt) {
        await sleep(Math.min(renewAt - leaseNow(), CHECK_EVERY_MS), signal, false);
      }
      if (signal.aborted) return;
      requestedAt = leaseNow();
      try {
        const timeoutMs = this.renewalTimeoutMs;
        const request = { ...this.identity, ttl_ms: this.ttlMs };
        const { response, sentAt } = await this.transport.postTimed("/lock/renew", request, { timeoutMs, signal });
        this.expiresAt = Math.max(this.expiresAt, sentAt + response.ttl_ms);
        this.latencyMs = leaseNow() - sentAt;
        this.lastFailure = "";
      } catch (thrown) {
        if (signal.aborted) return;
        const error = asSimpulError(thrown);
        // Only a node can say that the hold has ended.
        if (error.retry === "no") this.loseByRefusal(error);
        else this.lastFailure = ` Last attempt: ${error.message}`;
      }
    }
  }

  private loseByTimeout(): void {
    this.lose(`${this.label} was not renewed in time, and may soon be granted to another owner.${this.lastFailure}`);
  }

  private loseByRefusal({ detail, fields: { reason } }: SimpulError): void {
    if (typeof reason === "string") this.lose(`An operator force-released ${this.label}: ${reason}.`, { reason });
    else this.lose(detail);
  }

  private lose(detail: string, more: { reason?: string } = {}): void {
    const fields = { resource: this.name, token: this.token, ...this.identity, ...more };
    this.ended.abort();
    this.loss ??= new SimpulError("lock_lost", detail, "Stop the work that the lock protects.", fields);
    this.abortWork(this.loss);
  }
}
