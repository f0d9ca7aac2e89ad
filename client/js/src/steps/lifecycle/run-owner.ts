/** What a run of a job gets from its worker, and what it reports back. */

import type { SimpulError } from "../../common/errors";
import type { SendMemory } from "../../common/send-memory";
import type { Hooks } from "../../tasks/hooks";
import type { Handler, Message } from "../../tasks/message";
import type { Transformer } from "../../tasks/transformer";
import type { JobSpans } from "./job-spans";

export interface RunSettings {
  handler: Handler;
  hooks: Hooks;
  /** By topic. */
  transformers: ReadonlyMap<string, Transformer>;
  visibilityMs: number;
  timeLimitMs: number;
  /** Set by `runWorkers`, when jobs may already be running. */
  budget?: { readonly hasEnded: boolean; readonly leftMs: number };
}

/** What a run needs of its delivery. */
export interface RunOwner {
  readonly message: Message;
  readonly label: string;
  readonly subscription: string | undefined;
  /** Only with tracing. */
  readonly spans: JobSpans | undefined;
  /** Only for a job that was enqueued with one. */
  readonly transformer: Transformer | undefined;
  readonly interruption: SimpulError | undefined;
  /** Whether the function has learned of a cancel from its signal or from `progress`. */
  readonly hasNoticedCancel: boolean;
  /** Asks the cluster, because an earlier run may have stored one. */
  hasStoredCleanup(): Promise<boolean>;
  /** Sets `misfit` of the run if the job must wait for a worker that has its task. */
  onUnknownTask(error: Error): Promise<void>;
  /** Sets `misfit` of the run if this error of `refusalIn` would undo work. */
  onRefusal(error: Error): Promise<unknown> | undefined;
  /** Whether an earlier run may have stored something. */
  readonly hasJournal: boolean;
  /** By the headers as they were delivered, because the function may change those of its message. */
  readonly isDeadLetter: boolean;
  /** Called before the run first sends something outside of steps. Undefined for a call of a bulk worker. */
  rememberSends(): SentRecords | undefined;
  /** Warns of what the job has left unread. */
  onReturned(): void;
  /** Whether the journal has said that the job, or one of its ancestors, holds a cleanup. */
  isInSaga: boolean;
  /** Whether a cleanup may wait for the job's end. For a child without steps, this asks the cluster. */
  mayPrecedeCleanup(): Promise<boolean>;
  /** For a call of a bulk worker, whether any of its messages has one. */
  readonly hasOrderingKey: boolean;
  /** Lets the worker start another job meanwhile. */
  freeSlot(): void;
  /** Resolves when the job has a slot again. `Slots.reclaim` describes the bounds. */
  reclaimSlot(briefMs: number, longestMs: number): Promise<void>;
  interrupt(reason: SimpulError): void;
  /** Stores the last progress, within a bounded time. Undefined if there is none to wait for. */
  flushProgress(): Promise<void> | undefined;
}

/** What a run must store of the messages that it has sent outside of steps. */
export interface SentRecords extends SendMemory {
  store(): Promise<void> | undefined;
  storeAfterFailure(): Promise<void>;
}

/** The run has stopped without an outcome. With `postponeMs`, the worker has yet to end the delivery. */
export interface Suspension {
  postponeMs?: number;
  /** Becomes the job's last error, and the run counts as failed. */
  error?: Error;
  /** Given if the job waits for a deploy. After `untilMs`, in milliseconds since 1970, workers let it fail instead. */
  codeWait?: { untilMs?: number };
  /** Whether a step has failed in this run and awaits its next attempt. The run then counts as failed, too. */
  isBackoff?: boolean;
}
