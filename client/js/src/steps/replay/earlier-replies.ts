/**
 * Decides whether an earlier run has sent a message, and finds the reply that it has stored.
 *
 * A replay may skip a message, as one behind a condition or in a retry loop. Its reply must not go to a later message
 * with the same content, which would then be lost. So a reply whose record the replay has passed is used only while the
 * run has stored calls left to make, as when a concurrent branch is late, or a loop takes another order.
 */

import type { Schemas } from "../../common/api";
import type { SendReply } from "../../common/send-memory";
import type { ReplayProgress } from "./replay-progress";

export const DIGEST_CHARS = 11;

/** By the digest of a message, followed by its occurrence unless it is the first. Null voids an earlier reply. */
export type Replies = Record<string, SendReply | null>;

export interface EarlierReply {
  key: string;
  reply: SendReply;
  /** How many entries of the journal precede its record. */
  stepsBefore: number;
}

export class EarlierReplies {
  /** By digest, the replies that this run has not returned yet, oldest first. */
  private readonly unused = new Map<string, EarlierReply[]>();
  private readonly occurrences = new Map<string, number>();
  /** Of the record which says that replies are missing for lack of room. */
  private stepsBeforeGap: number | undefined;

  constructor(
    records: Schemas["SentRecord"][],
    private readonly progress: ReplayProgress,
  ) {
    const byKey = new Map<string, { reply: SendReply | null; stepsBefore: number }>();
    for (const { replies, steps_before: stepsBefore } of records) {
      if (replies === null) this.stepsBeforeGap = stepsBefore;
      else for (const [key, reply] of Object.entries(replies as Replies)) byKey.set(key, { reply, stepsBefore });
    }
    for (const [key, { reply, stepsBefore }] of byKey) {
      const digest = key.slice(0, DIGEST_CHARS);
      const occurrence = Number(key.slice(DIGEST_CHARS) || 1);
      this.occurrences.set(digest, Math.max(this.occurrencesOf(digest), occurrence));
      if (!this.unused.has(digest)) this.unused.set(digest, []);
      if (reply !== null) this.unused.get(digest)!.push({ key, reply, stepsBefore });
    }
  }

  occurrencesOf(digest: string): number {
    return this.occurrences.get(digest) ?? 0;
  }

  take(digest: string): EarlierReply | undefined {
    const replies = this.unused.get(digest);
    if (!replies?.length) return undefined;
    const index = replies.findIndex(({ stepsBefore }) => stepsBefore >= this.progress.passedCount);
    if (index >= 0) return replies.splice(index, 1)[0];
    return this.progress.hasCallsLeft() ? replies.shift() : undefined;
  }

  /** Whether an earlier run may have sent a message here whose reply did not fit into the journal. */
  mayLackReply(): boolean {
    if (this.stepsBeforeGap === undefined) return false;
    return this.stepsBeforeGap >= this.progress.passedCount || this.progress.hasCallsLeft();
  }
}
