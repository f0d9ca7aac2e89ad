/** What a client needs of the calling job, so that a replay does not repeat what it has sent outside of steps. */

/** A message or a signal. */
export interface Send {
  /** Its target and its content, without what may differ in each run. */
  identityOf: () => string;
  /** About how many characters this object keeps in memory. */
  length: number;
  /** Whether a node recognizes a repeat by itself, at least for a time. */
  hasOwnId: boolean;
  /** Whether even a retry must not repeat it. */
  outlastsFailure?: boolean;
  /** For a message. */
  topic?: string;
  /** For a message: publishes it again under the id that it has got. */
  resend?: (id: string) => Promise<unknown>;
}

/** The id of a new message, the id of a duplicate and whether that is dead, or whether a signal was stored. */
export type SendReply = string | [string, boolean] | boolean;

export interface SendMemory {
  /** Whether the job has no journal and may go on, so that `remembering` can replace `once`. */
  readonly maySendAtOnce: boolean;
  /** For a message that is already in flight. It needs one promise, whereas `once` needs a dozen. */
  remembering<Result>(
    send: Send,
    sending: Promise<Result>,
    replyOf: (result: Result) => SendReply | undefined,
  ): Promise<Result>;
  /**
   * Returns the reply of each send. `perform` gets the positions of those that no earlier run has made, if there are
   * any. It returns their replies, with undefined for one that must not be remembered.
   */
  once(
    sends: Send[],
    perform: (missing: number[]) => Promise<(SendReply | undefined)[]>,
  ): Promise<(SendReply | undefined)[]>;
  /** The job will have no result. If this run fails before its next call, its retry needs a new job. */
  onJobLost(topic: string, id: string): void;
  /** Enqueues a job of an earlier run again. Undefined if this run has not got its id from such a reply. */
  resend(topic: string, id: string): Promise<unknown> | undefined;
}
