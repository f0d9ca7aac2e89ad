/** Requests messages for a worker, so that none is lost with a response. */

import type { Schemas } from "../common/api";
import { after, leaseNow, sleep } from "../common/clock";
import { asSimpulError, type SimpulError } from "../common/errors";
import { newRequestId } from "../common/names";
import type { WorkerRequests } from "../queue/worker-requests";
import { CLEANUP_TIMEOUT_MS, type SendOptions } from "../transport/transport";
import type { Health } from "./health";

export const WAIT_MS = 20_000;
/** The wait of a worker that is new or has failed, so that it soon knows that it is healthy. */
const FIRST_WAIT_MS = 100;
export const BATCH_MAX = 1_000;
/** The delay before a refused request is retried, because the retry may be refused, too. */
const RETRY_DELAY_MS = 1_000;
/** For how long a stopping worker waits for the response to its last request, which may still bring messages. */
export const LAST_RESPONSE_MS = 500;

export interface Fetched {
  deliveries: Schemas["Delivery"][];
  /** When the request was first sent. The messages are hidden from then on at the earliest. */
  requestedAt: number;
  /** Whether it brought as many messages as were requested. */
  isFull: boolean;
}

export class Fetcher {
  /** The request whose response has not arrived. A repeat of it returns the same messages. */
  private pending: { max: number; request_id: string; requestedAt: number } | undefined;
  private readonly abandoned = new AbortController();
  /** Whether a fetch has ever begun. */
  hasBegun = false;
  /** That of the last request. */
  error: SimpulError | undefined;

  constructor(
    private readonly requests: WorkerRequests,
    private readonly consumer: {
      consumer: string;
      visibility_ms: number;
      max_deliveries_by_task: Record<string, number> | undefined;
    },
    private readonly stopping: AbortSignal,
    private readonly health: Health,
  ) {
    stopping.addEventListener("abort", () => void after(LAST_RESPONSE_MS, () => this.abandoned.abort()).unref());
  }

  /** Waits for up to `count` messages. Undefined after an error, which it logs. */
  async fetch(count: number): Promise<Fetched | undefined> {
    this.hasBegun = true;
    const subscription = this.requests.temporarySubscription;
    try {
      if (subscription?.hasExpired) await subscription.restore(this.abandoned.signal);
      this.pending ??= { max: Math.min(count, BATCH_MAX), request_id: newRequestId(), requestedAt: leaseNow() };
      const longestWaitMs = Math.min(Math.max(subscription?.waitMsMax ?? WAIT_MS, FIRST_WAIT_MS), WAIT_MS);
      const waitMs = this.health.isOk("fetcher") ? longestWaitMs : FIRST_WAIT_MS;
      const sentAt = leaseNow();
      const fetched = await this.send(waitMs, { signal: this.abandoned.signal, lane: "unlimited" });
      subscription?.onFetched(sentAt);
      this.health.onSuccess("fetcher");
      this.error = undefined;
      return fetched;
    } catch (thrown) {
      if (this.abandoned.signal.aborted) return undefined;
      const error = asSimpulError(thrown);
      this.health.onError("fetcher", error);
      const { code, message, retry, isRepeat } = error;
      if (retry === "no" || (retry === "later" && !isRepeat)) this.pending = undefined;
      if (code === "subscription_unknown" && subscription && !subscription.hasExpired) {
        subscription.onFetchRefused();
        if (subscription.hasExpired) return undefined;
      }
      // That no node responds is logged once for all requests.
      if (code !== this.error?.code && code !== "no_answer") {
        this.requests.log.warn(`Cannot fetch messages of ${this.requests.source.topic}: ${message}`);
      }
      this.error = error;
      await sleep(RETRY_DELAY_MS, this.stopping);
      return undefined;
    }
  }

  /** The messages of the last request, if its response was lost or abandoned. */
  async recover(): Promise<Fetched | undefined> {
    if (!this.pending) return undefined;
    return this.send(0, { timeoutMs: CLEANUP_TIMEOUT_MS, lane: "deliveries" }).catch(
      (error) => void asSimpulError(error),
    );
  }

  /** A repeat is useful for as long as the messages of the request are hidden. */
  private idReusedForMs(waitMs: number): number {
    return Math.max(this.consumer.visibility_ms - waitMs - this.requests.transport.timeoutMs, 0);
  }

  private async send(wait_ms: number, options: SendOptions): Promise<Fetched> {
    const { max, request_id, requestedAt } = this.pending!;
    const request = { ...this.consumer, max, request_id, wait_ms };
    const response = await this.requests.post("/queue/consume", request, {
      ...options,
      idReusedForMs: this.idReusedForMs(wait_ms),
    });
    this.pending = undefined;
    const deliveries = "messages" in response ? response.messages : "receipt" in response ? [response] : [];
    return { deliveries, requestedAt, isFull: deliveries.length === max };
  }
}
