/**
 * Warns a caller that waits for the result or the stream of a job whose topic has no worker. The check runs beside the
 * wait, so its requests, and their failures, never affect the result.
 */

import type { Schemas } from "../common/api";
import { after, clearTimeout } from "../common/clock";
import type { SendOptions, Transport } from "../transport/transport";

export const CHECK_AFTER_MS = 10_000;

export class WorkerChecks {
  private readonly warnedTopics = new Set<string>();
  /** However many callers wait, a topic has one check at a time. */
  private readonly checkingTopics = new Set<string>();

  constructor(private readonly transport: Transport) {}

  /** Returns a function that must be called when the wait ends. */
  begin(topic: string, id: string, method: "result" | "stream"): () => void {
    let requests: AbortController | undefined;
    const run = async () => {
      const { signal } = (requests ??= new AbortController());
      // A proxy may refuse these requests. The wait itself reports an outage.
      const isSettled = await this.check(topic, id, method, { signal, failFast: true }).catch(() => true);
      if (!isSettled && !signal.aborted) timer.refresh();
    };
    const timer = after(CHECK_AFTER_MS, () => void run()).unref();
    return () => {
      clearTimeout(timer);
      requests?.abort();
    };
  }

  /** False if the check must be repeated later. */
  private async check(topic: string, id: string, method: string, options: SendOptions): Promise<boolean> {
    if (this.warnedTopics.has(topic)) return true;
    if (this.checkingTopics.has(topic)) return false;
    this.checkingTopics.add(topic);
    try {
      const { state } = await this.transport.post("/queue/find", { topic, id }, options);
      if (state === "ready" && !(await this.hasWorker(topic, options))) {
        this.warnedTopics.add(topic);
        this.transport.log.warn(
          `Job ${id} is ready, but its topic ${topic} has no worker, so ${method}() keeps waiting. ` +
            "Start one with tasks.worker(). This is logged once.",
        );
      }
      return state !== "delayed" && state !== "waiting";
    } finally {
      this.checkingTopics.delete(topic);
    }
  }

  /** Consumers without heartbeats are not listed as workers, but they hold messages or wait for them. */
  private async hasWorker(topic: string, options: SendOptions): Promise<boolean> {
    const status = await this.transport.get<Schemas["TopicState"]>(`/queue/${encodeURIComponent(topic)}`, {}, options);
    if (status.inflight || status.consumers) return true;
    const { workers, next } = await this.transport.get<Schemas["WorkerList"]>("/workers", { topic }, options);
    return next !== null || workers.some((worker) => worker.subscription === null);
  }
}
