/** Reads what a job emits. */

import type { Schemas } from "../common/api";
import { now, sleep } from "../common/clock";
import { clientClosed } from "../common/errors";
import { hide } from "../common/hide";
import type { Transport } from "../transport/transport";
import { CHECK_EVERY_MS, ResultWait } from "./result-waits";
import type { WorkerChecks } from "./worker-check";

/** The least time between two requests, so that a reader's cost does not grow with the rate of values. */
const POLL_INTERVAL_MS = 100;
const LONG_POLL_MS = 60_000;

/** An item of `Job.stream`. At `begin`, forget the earlier values of `step`. At a `gap`, forget all values. */
export type StreamItem<Value = unknown> = {
  /** Pass it as `after` to continue from here. */
  id: string;
  /** The innermost step that has emitted it; null outside of steps. */
  step: string | null;
} & ({ kind: "value"; value: Value } | { kind: "begin"; value: null } | { kind: "gap"; value: null });

export interface StreamOptions {
  /** The `id` of the last item that you have. */
  after?: string | null;
  /** Ends the reading with the signal's reason, also while it waits for an item. */
  signal?: AbortSignal;
}

/**
 * @internal A generator queues `return` and `throw` behind a pending `next`. So a cancelled stream would keep its
 * connection until the job's next item. Here both abort the signal of `read` first, and the pending `next` is done.
 */
export function interruptible<Item>(
  read: (signal: AbortSignal) => AsyncGenerator<Item, void>,
): AsyncGenerator<Item, void> {
  const controller = new AbortController();
  const { signal } = controller;
  async function* untilAborted() {
    try {
      yield* read(signal);
    } catch (error) {
      if (!signal.aborted || error !== signal.reason) throw error;
    }
  }
  const items = untilAborted();
  const [finish, fail] = [items.return.bind(items), items.throw.bind(items)];
  items.return = (value) => {
    controller.abort();
    return finish(value);
  };
  items.throw = (error) => {
    controller.abort();
    return fail(error);
  };
  hide(items, "return", "throw");
  return items;
}

/** @internal It has a request or a timer only while its caller waits, so an early `break` leaves nothing behind. */
export class StreamReader {
  private readonly closeCount: number;
  private readonly signal: AbortSignal | undefined;
  private after: string | undefined;
  private nextPollAt = 0;

  constructor(
    private readonly transport: Transport,
    private readonly workerChecks: WorkerChecks,
    private readonly job: { topic: string; id: string },
    private readonly reportWaiter: () => Promise<void>,
    { after, signal }: StreamOptions,
  ) {
    this.closeCount = transport.closeCount;
    this.signal = signal;
    this.after = after ?? undefined;
  }

  /** The items up to the job's end. */
  async *items<Value>(): AsyncGenerator<StreamItem<Value>, void> {
    await this.reportWaiter();
    for (;;) {
      const page = await this.nextPage();
      for (const item of page.items) {
        this.signal?.throwIfAborted();
        this.after = item.id;
        yield item as StreamItem<Value>;
      }
      if (page.end) return;
    }
  }

  /** Waits for items or the job's end. The caller may be a job that itself keeps this job from running. */
  private async nextPage(): Promise<Schemas["StreamPage"]> {
    const { transport, signal } = this;
    const { topic, id } = this.job;
    const ownTopicWait = ResultWait.begin(topic);
    const endWorkerCheck = this.after ? undefined : this.workerChecks.begin(topic, id, "stream");
    try {
      for (;;) {
        const page = await this.poll(ownTopicWait ? CHECK_EVERY_MS : LONG_POLL_MS);
        if (page.items.length > 0 || page.end) return page;
        if (ownTopicWait) {
          const request = { topic, id, step_results: false };
          // This only serves a warning. The next poll throws a lasting error, or the signal's reason.
          const found = await transport.post("/queue/find", request, { signal }).catch(() => undefined);
          if (found) ownTopicWait.warnIfBlocked(found, transport.log);
        }
        await this.reportWaiter();
      }
    } finally {
      endWorkerCheck?.();
      ownTopicWait?.end();
    }
  }

  private async poll(waitMs: number): Promise<Schemas["StreamPage"]> {
    const { job, after, signal } = this;
    if (now() < this.nextPollAt) await sleep(this.nextPollAt - now(), signal);
    this.throwIfClosed();
    const request = { topic: job.topic, id: job.id, after, wait_ms: waitMs };
    try {
      // In the lane of the other long polls, many readers would delay the waits for locks.
      const page = await this.transport.post("/queue/read-stream", request, { signal, lane: "unlimited" });
      this.nextPollAt = page.more ? 0 : now() + POLL_INTERVAL_MS;
      return page;
    } catch (error) {
      this.throwIfClosed();
      throw error;
    }
  }

  private throwIfClosed(): void {
    const { topic, id } = this.job;
    if (this.transport.closeCount !== this.closeCount) throw clientClosed(`the stream of job ${id} of ${topic}`);
  }
}
