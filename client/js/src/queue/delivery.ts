/** One delivery of a message to a worker, from its fetch until it is settled. */

import { AsyncLocalStorage } from "node:async_hooks";

import type { Schemas } from "../api";
import { SimpulError } from "../errors";
import { toJson } from "../json";
import type { Logger } from "../log";

const PROGRESS_BYTES_MAX = 16 * 1024;

/** What the function of a worker receives. */
export interface Message<Data = unknown> {
  readonly topic: string;
  readonly id: string;
  readonly data: Data;
  /** The name of the task, if the message is a job. */
  readonly task?: string;
  /** 1 for the first delivery. */
  readonly attempt: number;
  readonly key: string | undefined;
  readonly headers: Readonly<Record<string, string>>;
  /** Identifies this delivery, for an ack in `/atomic`. */
  readonly receipt: string;
  /** Aborted with `job_cancelled`, `time_limit_exceeded`, `worker_stopped`, or the error that ended the delivery. */
  readonly signal: AbortSignal;
  /** Reports progress, as any JSON. The latest value is sent in the background. Throws once `signal` is aborted. */
  progress(value: unknown): void;
}

/** Its result is that of the job. */
export type Handler = (message: Message) => unknown;

/** @internal A program may load two copies of this package. They share the current job. */
export const jobStorage = ((globalThis as Record<symbol, unknown>)[Symbol.for("simpul.currentJob")] ??=
  new AsyncLocalStorage()) as AsyncLocalStorage<Message>;

/** The job or message that this code runs for. */
export function currentJob(): Message {
  const message = jobStorage.getStore();
  if (!message) throw new Error("There is no current job: this function was not called by a worker. Use enqueue().");
  return message;
}

/** @internal */
export class Delivery {
  readonly message: Message;
  /** Earlier deliveries lapsed, and this is the last. It may crash the process, so nothing else may run beside it. */
  readonly mustRunAlone: boolean;
  /** Why its function should stop, or not start. */
  interruption: SimpulError | undefined;
  /** As JSON. */
  unsentProgress: string | undefined;
  /** Created on demand, because it costs more than an empty job. */
  private controller: AbortController | undefined;

  constructor(
    topic: string,
    { id, receipt, attempt, message, handle_alone }: Schemas["Delivery"],
    readonly fetchedAt: number,
    private readonly log: Logger,
  ) {
    this.mustRunAlone = handle_alone ?? false;
    const task = (message.data as { task?: unknown } | null)?.task;
    const getSignal = () => this.signal;
    this.message = {
      topic,
      id,
      data: message.data,
      task: typeof task === "string" ? task : undefined,
      attempt,
      key: message.key ?? undefined,
      headers: (message.headers ?? {}) as Record<string, string>,
      receipt,
      get signal() {
        return getSignal();
      },
      progress: (value) => this.setProgress(value),
    };
  }

  get label(): string {
    const { task, id, topic } = this.message;
    return task === undefined ? `Message ${id} of ${topic}` : `Job ${task} (id ${id}) of ${topic}`;
  }

  get isCancelled(): boolean {
    return this.interruption?.code === "job_cancelled";
  }

  cancel(): void {
    this.interrupt(new SimpulError("job_cancelled", `${this.label} was cancelled.`, "Stop its work."));
  }

  interrupt(reason: SimpulError): void {
    this.interruption ??= reason;
    this.controller?.abort(reason);
  }

  private get signal(): AbortSignal {
    this.controller ??= new AbortController();
    if (this.interruption) this.controller.abort(this.interruption);
    return this.controller.signal;
  }

  private setProgress(value: unknown): void {
    if (this.interruption) throw this.interruption;
    const json = toJson(value ?? null, this.log, `The progress of a job of ${this.message.topic}`);
    const bytes = Buffer.byteLength(json);
    if (bytes > PROGRESS_BYTES_MAX) throw new RangeError(`progress: ${bytes} bytes exceed ${PROGRESS_BYTES_MAX}`);
    this.unsentProgress = json;
  }
}
