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
import type { Journal } from "../storage/journal";
import type { Misfits } from "./misfits";

/** By the digest of a message, followed by its occurrence unless it is the first. Null voids an earlier reply. */
type Replies = Record<string, SendReply | null>;
type Perform = Parameters<SendMemory["once"]>[1];

interface Entry {
  key: string;
  reply: SendReply;
}

export const RECORDS_BYTES_MAX = 512 * 1024;
const DIGEST_CHARS = 11;
const KEY_OVERHEAD_BYTES = '"":,'.length;
const TOO_MANY =
  "an earlier run has sent more messages outside of steps than its journal can remember, so this run may repeat some. " +
  "Send them inside a step, or give each an id. Either sends the forgotten ones of this job again";

export class SentMessages implements SendMemory {
  /** Whether the records of all earlier runs are known. */
  private isLoaded: boolean;
  private loading: Promise<void> | undefined;
  /** By digest, the replies of earlier runs that this one has not returned yet. The next is the last of its list. */
  private readonly earlier = new Map<string, Entry[]>();
  private areEarlierIncomplete = false;
  private readonly occurrences = new Map<string, number>();
  private readonly keysOfJobs = new Map<string, string>();
  private unstored: Replies = {};
  private unstoredBytes = 0;
  /** What is stored instead of `unstored` if the run fails before its next call. */
  private afterFailure: Replies | undefined;
  private readonly inFlight = new Set<Promise<unknown>>();
  private storing: Promise<void> | undefined;

  constructor(
    private readonly run: Run,
    private readonly journal: Journal,
    private readonly misfits: Misfits,
  ) {
    this.isLoaded = !run.owner.hasJournal;
  }

  async once(sends: Send[], perform: Perform): Promise<(SendReply | undefined)[]> {
    const digests = sends.map(({ identity }) => digestOf(identity));
    if (!this.isLoaded) await (this.loading ??= this.load());
    const earlier = digests.map((digest) => this.earlier.get(digest)?.pop());
    const missing = [...sends.keys()].filter((position) => !earlier[position]);
    if (this.areEarlierIncomplete && missing.some((position) => !sends[position]!.hasOwnId)) {
      this.misfits.postpone(new Error(TOO_MANY), "Nobody can know what it has sent");
      return await this.run.park(this.run.callerScope);
    }
    const replies = earlier.map((entry, position) => entry && this.onReply(sends[position]!, entry));
    if (missing.length === 0) return replies;

    const sending = perform(missing).then((performed) => {
      missing.forEach((position, at) => {
        const reply = (replies[position] = performed[at]);
        if (reply !== undefined) this.remember(sends[position]!, digests[position]!, reply);
      });
    });
    this.inFlight.add(sending);
    await sending.finally(() => this.inFlight.delete(sending));
    return replies;
  }

  onJobLost(topic: string, id: string): void {
    const key = this.keysOfJobs.get(`${topic}\n${id}`);
    if (key !== undefined) (this.afterFailure ??= {})[key] = null;
  }

  /** Await this before each call of the job, and before a suspension. Undefined if there is nothing to wait for. */
  store(): Promise<void> | undefined {
    if (this.inFlight.size === 0 && this.unstoredBytes === 0) {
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
    if (this.afterFailure) await this.journal.storeSent(this.afterFailure).catch(() => {});
  }

  private untilSettled(): Promise<unknown> {
    return Promise.allSettled([this.storing, ...this.inFlight]);
  }

  private async writeUnstored(): Promise<void> {
    const { unstored, unstoredBytes } = this;
    this.unstored = {};
    this.unstoredBytes = 0;
    this.afterFailure = undefined;
    if (unstoredBytes > 0) await this.journal.storeSent(unstoredBytes < RECORDS_BYTES_MAX ? unstored : null);
  }

  private remember(send: Send, digest: string, reply: SendReply): void {
    if (this.unstoredBytes >= RECORDS_BYTES_MAX) return;
    const occurrence = (this.occurrences.get(digest) ?? 0) + 1;
    const key = occurrence === 1 ? digest : `${digest}${occurrence}`;
    this.occurrences.set(digest, occurrence);
    this.unstored[key] = this.onReply(send, { key, reply });
    this.unstoredBytes += key.length + Buffer.byteLength(JSON.stringify(reply)) + KEY_OVERHEAD_BYTES;
    if (send.outlastsFailure) (this.afterFailure ??= {})[key] = reply;
  }

  private onReply({ topic }: Send, { key, reply }: Entry): SendReply {
    if (typeof reply !== "boolean")
      this.keysOfJobs.set(`${topic}\n${typeof reply === "string" ? reply : reply[0]}`, key);
    return reply;
  }

  private async load(): Promise<void> {
    const { run, journal } = this;
    try {
      const postponeMs = await journal.load();
      if (postponeMs) {
        run.suspend({ postponeMs });
        await run.park(run.callerScope);
      }
    } catch (error) {
      // A job that has acknowledged its message itself, or has not awaited this send, has no replay.
      const { code, retry } = asSimpulError(error);
      const mayRunAgain = retry !== "no" || (code === "receipt_expired" && !run.hasHandlerEnded);
      this.loading = undefined;
      if (mayRunAgain) throw error;
    }
    this.onLoaded(journal.sentRecords as (Replies | null)[]);
  }

  private onLoaded(records: (Replies | null)[]): void {
    const replies = new Map(records.flatMap((record) => Object.entries(record ?? {})));
    for (const [key, reply] of [...replies].reverse()) {
      const digest = key.slice(0, DIGEST_CHARS);
      const occurrence = Number(key.slice(DIGEST_CHARS) || 1);
      this.occurrences.set(digest, Math.max(this.occurrences.get(digest) ?? 0, occurrence));
      if (!this.earlier.has(digest)) this.earlier.set(digest, []);
      if (reply !== null) this.earlier.get(digest)!.push({ key, reply });
    }
    this.areEarlierIncomplete = records.includes(null);
    this.isLoaded = true;
  }
}

function digestOf(identity: string): string {
  return createHash("sha256").update(identity).digest("base64url").slice(0, DIGEST_CHARS);
}
