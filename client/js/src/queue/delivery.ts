/** One delivery of a message to a worker, from its fetch until it is settled. */

import { AsyncLocalStorage } from "node:async_hooks";

import type { Schemas } from "../api";
import { SimpulError } from "../errors";
import { toJson } from "../json";
import type { Channel } from "./channel";
import { Journal } from "./journal";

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
  /** Aborted with `job_cancelled`, `time_limit_exceeded`, `worker_stopped`, `job_suspended`, or another error. */
  readonly signal: AbortSignal;
  /** Reports progress, as any JSON. The latest value is sent in the background. Throws once `signal` is aborted. */
  progress(value: unknown): void;
  /**
   * Calls `run` and stores its result, unless an earlier attempt has stored a step of this name. Returns the result as
   * JSON has it, on the first run too. A step that is interrupted before it is stored runs again.
   */
  step<Result>(name: string, run: () => Result): Promise<Awaited<Result>>;
  /**
   * Stops here, and runs the job again after `ms`. Meanwhile it needs no worker and uses no attempt. The promise of the
   * stopped run never settles, so neither `catch` nor `finally` runs: hold no lock across it.
   */
  sleep(name: string, ms: number): Promise<void>;
  /** The data of the signal with this name. Until it is sent, the job stops as in `sleep`. Throws `signal_timeout`. */
  waitFor<Signal = unknown>(name: string, options?: { timeoutMs?: number }): Promise<Signal>;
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
  /** Whether it sleeps or waits for a signal. The delivery has then ended. */
  isSuspended = false;
  private onSuspended: ((result: undefined) => void) | undefined;
  private startedJournal: Journal | undefined;
  /** Created on demand, because it costs more than an empty job. */
  private controller: AbortController | undefined;

  constructor(
    private readonly channel: Channel,
    { id, receipt, attempt, message, handle_alone }: Schemas["Delivery"],
    readonly fetchedAt: number,
  ) {
    this.mustRunAlone = handle_alone ?? false;
    const task = (message.data as { task?: unknown } | null)?.task;
    const getSignal = () => this.signal;
    this.message = {
      topic: channel.source.topic,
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
      step: (name, run) => this.journal.step(name, run),
      sleep: (name, ms) => this.journal.sleep(name, ms),
      waitFor: (name, options) => this.journal.waitFor(name, options),
    };
  }

  get label(): string {
    const { task, id, topic } = this.message;
    return task === undefined ? `Message ${id} of ${topic}` : `Job ${task} (id ${id}) of ${topic}`;
  }

  get isCancelled(): boolean {
    return this.interruption?.code === "job_cancelled";
  }

  /** Settles with the handler, or resolves when the job is suspended. */
  run(handler: Handler): Promise<unknown> {
    return new Promise((resolve, reject) => {
      this.onSuspended = resolve;
      Promise.resolve(handler(this.message)).then(resolve, reject);
    });
  }

  suspend(): void {
    this.isSuspended = true;
    this.interrupt(new SimpulError("job_suspended", `${this.label} sleeps or waits for a signal.`, "Stop its work."));
    this.onSuspended?.(undefined);
  }

  cancel(): void {
    this.interrupt(new SimpulError("job_cancelled", `${this.label} was cancelled.`, "Stop its work."));
  }

  interrupt(reason: SimpulError): void {
    this.interruption ??= reason;
    this.controller?.abort(reason);
  }

  private get journal(): Journal {
    return (this.startedJournal ??= new Journal(this.channel, this));
  }

  private get signal(): AbortSignal {
    this.controller ??= new AbortController();
    if (this.interruption) this.controller.abort(this.interruption);
    return this.controller.signal;
  }

  private setProgress(value: unknown): void {
    if (this.interruption) throw this.interruption;
    const json = toJson(value ?? null, this.channel.log, `The progress of a job of ${this.message.topic}`);
    const bytes = Buffer.byteLength(json);
    if (bytes > PROGRESS_BYTES_MAX) throw new RangeError(`progress: ${bytes} bytes exceed ${PROGRESS_BYTES_MAX}`);
    this.unsentProgress = json;
  }
}
