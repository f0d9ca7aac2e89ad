/**
 * Remembers what a job enqueues, publishes and signals outside of steps, so that a replay does not send it again.
 *
 * A message is identified by its target, its content and its occurrence among equal ones. Its reply is stored in a sent
 * record of the journal before the job's next call. If the run fails first, only the replies of `Job.send` are stored:
 * the job may have rolled back the work that a message announces, so its retry must publish again.
 */

import { createHash } from "node:crypto";

import { asSimpulError } from "../../common/errors";
import type { Send, SendMemory, SendReply } from "../../common/send-memory";
import type { Run } from "../lifecycle/run";
import type { Steps } from "../steps";
import { DIGEST_CHARS, EarlierReplies, type Replies } from "./earlier-replies";

type Perform = Parameters<SendMemory["once"]>[1];
/** Undefined stands for a reply that is not remembered. */
type Outcome = (SendReply | undefined)[] | "stopped";

export const RECORDS_BYTES_MAX = 512 * 1024;
/** Most jobs never store a reply, so digests are computed only when needed, or to release so many characters. */
const UNDIGESTED_LENGTH_MAX = 1024 * 1024;
const KEY_OVERHEAD_BYTES = '"":,'.length;
const TOO_MANY =
  "an earlier run has sent more messages outside of steps than its journal can remember, so this run may repeat some. " +
  "Send them inside a step, or give each an id. Either sends the forgotten ones of this job again";

export class SentMessages implements SendMemory {
  /** Undefined until the journal is loaded, and if there is none. */
  private earlier: EarlierReplies | undefined;
  private loading: Promise<void> | undefined;
  private readonly occurrences = new Map<string, number>();
  private readonly keysOfJobs = new Map<string, string>();
  /** For the jobs that earlier runs have enqueued. */
  private readonly resends = new Map<string, NonNullable<Send["resend"]>>();
  private undigested: { send: Send; reply: SendReply }[] = [];
  private undigestedLength = 0;
  private unstored: Replies = {};
  private unstoredBytes = 0;
  /** What is stored instead of `unstored` if the run fails before its next call. */
  private afterFailure: Replies | undefined;
  private readonly inFlight = new Set<Promise<unknown>>();
  private storing: Promise<void> | undefined;

  /** `getSteps` is called only if the job has or needs a journal, because that costs more than a message. */
  constructor(
    private readonly run: Run,
    private readonly getSteps: () => Steps,
  ) {}

  get maySendAtOnce(): boolean {
    return !this.run.owner.hasJournal && !this.run.misfit;
  }

  remembering<Result>(
    send: Send,
    sending: Promise<Result>,
    replyOf: (result: Result) => SendReply | undefined,
  ): Promise<Result> {
    const remembered = sending.then(
      (result) => {
        this.inFlight.delete(remembered);
        const reply = replyOf(result);
        if (reply !== undefined) this.remember(send, reply);
        return result;
      },
      (error: unknown) => {
        this.inFlight.delete(remembered);
        throw error;
      },
    );
    this.inFlight.add(remembered);
    return remembered;
  }

  async once(sends: Send[], perform: Perform): Promise<(SendReply | undefined)[]> {
    const sending = this.sendMissing(sends, perform);
    this.inFlight.add(sending);
    const outcome = await sending.finally(() => this.inFlight.delete(sending));
    if (outcome !== "stopped") return outcome;
    // Parked like a step, so that a limiter gets its place back when the run is over.
    return (await this.run.startStepCall(() => this.run.park(this.run.callerScope))) as never;
  }

  onJobLost(topic: string, id: string): void {
    this.digestReplies();
    const key = this.keysOfJobs.get(addressOf(topic, id));
    if (key !== undefined) (this.afterFailure ??= {})[key] = null;
  }

  resend(topic: string, id: string): Promise<unknown> | undefined {
    const resend = this.resends.get(addressOf(topic, id));
    return resend?.(id);
  }

  /** Await this before each call of the job, and before a suspension. Undefined if there is nothing to wait for. */
  store(): Promise<void> | undefined {
    if (this.inFlight.size + this.undigested.length + this.unstoredBytes === 0) {
      this.afterFailure = undefined;
      return this.storing;
    }
    const storing = this.untilSettled()
      .then(() => this.writeUnstored())
      .finally(() => {
        if (this.storing === storing) this.storing = undefined;
      });
    return (this.storing = storing);
  }

  /** Call this when the run has failed, and its delivery is still open. */
  async storeAfterFailure(): Promise<void> {
    await this.untilSettled();
    // The nack reports a lost delivery or an outage.
    if (this.afterFailure)
      await this.getSteps()
        .journal.storeSent(this.afterFailure)
        .catch(() => {});
  }

  private async sendMissing(sends: Send[], perform: Perform): Promise<Outcome> {
    const { run } = this;
    if (run.owner.hasJournal && !this.earlier) await (this.loading ??= this.load());
    if (run.owner.hasJournal && !this.earlier) return "stopped";
    const replies = sends.map((send) => this.earlierReply(send));
    const missing = [...sends.keys()].filter((position) => replies[position] === undefined);
    if (missing.length === 0) return replies;

    if (this.earlier?.mayLackReply() && missing.some((position) => !sends[position]!.hasOwnId)) {
      this.getSteps().misfits.postpone(new Error(TOO_MANY), "Nobody can know what it has sent");
    }
    const checking = this.earlier && this.getSteps().caughtFailures.checkBranchOfSend(run.callerScope);
    if (checking) await checking;
    if (run.misfit) return "stopped";

    const performed = await perform(missing);
    missing.forEach((position, at) => {
      const reply = (replies[position] = performed[at]);
      if (reply !== undefined) this.remember(sends[position]!, reply);
    });
    return replies;
  }

  private earlierReply(send: Send): SendReply | undefined {
    const earlier = this.earlier?.take(this.digestOf(send));
    if (!earlier) return undefined;
    const job = jobIn(send, earlier.reply);
    if (job) this.keysOfJobs.set(job, earlier.key);
    if (job) this.resends.set(job, send.resend!);
    return earlier.reply;
  }

  private untilSettled(): Promise<unknown> {
    return Promise.allSettled([this.storing, ...this.inFlight]);
  }

  private async writeUnstored(): Promise<void> {
    this.digestReplies();
    const { unstored, unstoredBytes } = this;
    this.unstored = {};
    this.unstoredBytes = 0;
    this.afterFailure = undefined;
    if (unstoredBytes > 0) await this.getSteps().journal.storeSent(unstoredBytes < RECORDS_BYTES_MAX ? unstored : null);
  }

  private remember(send: Send, reply: SendReply): void {
    this.undigested.push({ send, reply });
    this.undigestedLength += send.length;
    if (send.outlastsFailure || this.undigestedLength > UNDIGESTED_LENGTH_MAX) this.digestReplies();
  }

  private digestReplies(): void {
    for (const { send, reply } of this.undigested) this.addUnstored(send, reply);
    this.undigested = [];
    this.undigestedLength = 0;
  }

  private addUnstored(send: Send, reply: SendReply): void {
    if (this.unstoredBytes >= RECORDS_BYTES_MAX) return;
    const digest = this.digestOf(send);
    const occurrence = (this.occurrences.get(digest) ?? this.earlier?.occurrencesOf(digest) ?? 0) + 1;
    const key = occurrence === 1 ? digest : `${digest}${occurrence}`;
    this.occurrences.set(digest, occurrence);
    this.unstored[key] = reply;
    this.unstoredBytes += key.length + Buffer.byteLength(JSON.stringify(reply)) + KEY_OVERHEAD_BYTES;
    if (send.outlastsFailure) (this.afterFailure ??= {})[key] = reply;
    const job = jobIn(send, reply);
    if (job) this.keysOfJobs.set(job, key);
  }

  /** The worker of a dead-letter topic gets the journal of the dead job, but sends messages of its own. */
  private digestOf(send: Send): string {
    const sender = this.run.owner.isDeadLetter ? "dead letter" : "";
    return createHash("sha256").update(sender).update(send.identityOf()).digest("base64url").slice(0, DIGEST_CHARS);
  }

  /** Postpones the job instead if a nearly full Redis does not show the journal. */
  private async load(): Promise<void> {
    const { run } = this;
    const { journal, progress } = this.getSteps();
    try {
      const postponeMs = await journal.load();
      if (postponeMs) return run.suspend({ postponeMs });
    } catch (error) {
      // A job that has acknowledged its message itself, or has not awaited this send, has no replay.
      const { code, retry } = asSimpulError(error);
      const mayRunAgain = retry !== "no" || (code === "receipt_expired" && !run.hasHandlerEnded);
      this.loading = undefined;
      if (mayRunAgain) throw error;
    }
    this.earlier = new EarlierReplies(journal.sent, progress);
  }
}

/** The address of the job that a message has become. Undefined for a signal. */
function jobIn({ topic }: Send, reply: SendReply): string | undefined {
  return typeof reply === "boolean" ? undefined : addressOf(topic!, typeof reply === "string" ? reply : reply[0]);
}

function addressOf(topic: string, id: string): string {
  return `${topic}\n${id}`;
}
