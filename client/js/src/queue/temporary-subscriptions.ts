/**
 * Restores a temporary subscription that has expired under its worker, as in an outage.
 *
 * An expiry and an operator's unsubscribe give the same error, and the latter must not be undone. So the client keeps
 * the earliest time at which a node can expire the subscription, and a healthy worker never gets there.
 */

import type { Request } from "../common/api";
import { leaseNow } from "../common/clock";
import { newRequestId } from "../common/names";
import type { Transport } from "../transport/transport";
import type { Declarations } from "./declarations";
import { settingsKey } from "./settings";
import type { Source } from "./source";

/** The temporary subscriptions that this client has created. */
export class TemporarySubscriptions {
  private readonly created = new Map<string, TemporarySubscription>();

  constructor(
    private readonly transport: Transport,
    private readonly declarations: Declarations,
  ) {}

  /** Gets each request of `sp.call` that has succeeded. */
  onCall(path: string, request: object, sentAt: number): void {
    if (path !== "/queue/subscribe" && path !== "/queue/unsubscribe") return;
    const { topic, subscription, idle_ms } = request as Request<"/queue/subscribe">;
    const source = { topic, subscription };
    this.created.delete(keyOf(source));
    if (!idle_ms) return;
    this.created.set(
      keyOf(source),
      new TemporarySubscription(this.transport, this.declarations, source, idle_ms, sentAt),
    );
  }

  of(source: Source): TemporarySubscription | undefined {
    return this.created.size > 0 ? this.created.get(keyOf(source)) : undefined;
  }
}

export class TemporarySubscription {
  /** No node expires the subscription before this time. */
  private safeUntil: number;
  /** Whether somebody has unsubscribed. */
  private isRemoved = false;
  /** Whether it must be restored before the next fetch. */
  hasExpired = false;

  constructor(
    private readonly transport: Transport,
    private readonly declarations: Declarations,
    private readonly source: Required<Source>,
    private readonly idleMs: number,
    subscribedAt: number,
  ) {
    this.safeUntil = subscribedAt + idleMs;
  }

  /** The longest wait of a fetch, whose refusal must arrive before `safeUntil`. */
  get waitMsMax(): number {
    return Math.floor((this.safeUntil - leaseNow()) / 2);
  }

  onFetched(requestedAt: number): void {
    this.safeUntil = Math.max(this.safeUntil, requestedAt + this.idleMs);
    this.isRemoved = false;
  }

  /** A delivery keeps the subscription for as long as it is hidden, and its settlement counts as a use. */
  onSettling(hiddenUntil: number): void {
    this.safeUntil = Math.max(this.safeUntil, Math.min(leaseNow() + this.idleMs, hiddenUntil));
  }

  /** A node has refused a fetch, because it does not know the subscription. */
  onFetchRefused(): void {
    this.isRemoved ||= leaseNow() < this.safeUntil;
    this.hasExpired = !this.isRemoved;
  }

  /** The same for the extension of a delivery. */
  onExtensionRefused(hiddenUntil: number): void {
    this.isRemoved ||= leaseNow() < hiddenUntil;
  }

  /** Subscribes again, with the settings that this client has configured. */
  async restore(signal: AbortSignal): Promise<void> {
    const { transport, source } = this;
    const request = { ...source, idle_ms: this.idleMs, force: true, request_id: newRequestId() };
    const { sentAt } = await transport.postTimed("/queue/subscribe", request, { signal });
    this.safeUntil = sentAt + this.idleMs;
    await this.declarations.get(settingsKey(source))?.restore(signal);
    if (!this.hasExpired) return; // another worker was faster
    this.hasExpired = false;
    transport.log.warn(
      `The temporary subscription ${source.subscription} of ${source.topic} had expired, so its worker has ` +
        "subscribed again. It has missed the messages in between.",
    );
  }
}

function keyOf({ topic, subscription }: Source): string {
  return JSON.stringify([topic, subscription]);
}
