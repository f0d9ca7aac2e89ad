/** One call of `children`: enqueues the child jobs, and reads their outcomes from the parent's journal. */

import type { Schemas } from "../../common/api";
import { JobFailed } from "../../common/errors";
import { toJson } from "../../common/json";
import { stringifyJson } from "../../common/large-integers";
import type { Logger } from "../../common/log";
import { type EncodingContext, prepareCall } from "../../queue/outgoing";
import { childOf } from "../../queue/publish-span";
import { checkCall, type TaskCall } from "../../tasks/task-call";
import { isTransformedJob, type Transformer, unwrap } from "../../tasks/transformer";
import { digestOf, hasPlaces, haveSameCalls, placesOf } from "../replay/child-places";
import { MissingCalls } from "../replay/misfits";
import type { Journal, Step } from "../storage/journal";
import { sha256 } from "../storage/names";
import type { RunOwner } from "../lifecycle/run-owner";

const CHILDREN_MAX = 10_000;
const BATCH_MAX = 1_000;
const BATCH_BYTES_MAX = 512 * 1024;

export class Children {
  private readonly log: Logger;
  private readonly topic: string;
  private readonly calls: readonly TaskCall[];
  private readonly messages: (() => string)[];
  /** It has a part for each call. */
  private readonly digest: string;
  /** For each call. */
  private readonly isTransformed: boolean[];
  private readonly needsKeyOfParent: boolean;

  constructor(
    context: EncodingContext,
    private readonly parent: RunOwner,
    private readonly name: string,
    calls: readonly TaskCall[],
    private readonly returnFailures: boolean,
  ) {
    this.log = context.log;
    this.topic = checkedTopic(calls, parent);
    const { topic, id, key } = parent.message;
    const role = childOf(topic, parent.subscription, id);
    this.messages = calls.map((call) => prepareCall(context, call, role));
    this.isTransformed = calls.map(({ data }) => isTransformedJob(data));
    this.needsKeyOfParent =
      this.topic === topic && key !== undefined && calls.some(({ options }) => options.key === key);
    this.calls = [...calls];
    this.digest = digestOf(calls);
  }

  /** A node's refusal would end the job at once. This error may be caught, and leaves retries for a fix. */
  checkKeys(journal: Journal, name: string): void {
    if (!this.needsKeyOfParent || journal.childrenMayShareKey || journal.hasBegunChildren(name)) return;
    const { key } = this.parent.message;
    throw new TypeError(
      `A child with its parent's topic and key "${key}" would wait for the parent forever. Use another key, such as ` +
        `"${key}/children". Or set key_hold=while_running, which allows it.`,
    );
  }

  /** Enqueues the children that are missing, and collects the outcomes if all have ended. */
  async advance(journal: Journal, name: string, stored: Step | undefined, beside: () => string[]) {
    const { topic = this.topic, count = this.messages.length } = stored?.children ?? {};
    const digest = stored?.children?.digest ?? (journal.isScoped ? this.digest : this.wholeDigest);
    const request = { name, children_topic: topic, count, return_failures: this.returnFailures };
    const places = placesOf(digest, this.digest, count);
    let offset = stored ? undefined : 0;
    let progress: Schemas["ChildrenProgress"] | undefined;
    do {
      const messages = offset === undefined ? [] : this.batchOf(places.slice(offset), count, topic);
      // Only the digest of the first request is stored.
      const fields = this.encode({ ...request, digest: stored || progress ? "" : digest, offset });
      const members = `${fields},"messages":[${messages.join()}]`;
      progress = await journal.storeChildren(name, members, this.returnFailures ? () => [] : beside);
      offset = progress.next_offset;
    } while (offset !== undefined && !this.parent.interruption);
    if (progress.refused)
      this.warn("refused", `are not all enqueued yet (${progress.refused}). The rest follow later.`);
    if (progress.blocked) {
      const { id, key, holder } = progress.blocked;
      this.log.warn(
        `${this.parent.label} may be in a deadlock: its child ${id} of ${topic} waits for the ordering key "${key}". ` +
          `That key is held by the job ${holder}, which also waits for children. ` +
          "If they wait for each other, cancel one of them, and give such children another key.",
      );
    }
    return progress;
  }

  /** Cancels the children of this open entry. */
  cancel(journal: Journal, { name, children }: Step): Promise<Schemas["ChildrenProgress"]> {
    const { topic, count } = children!;
    const fields = this.encode({ name, children_topic: topic, count, digest: "", messages: [], cancel: true });
    return journal.storeChildren(name, fields, () => []);
  }

  /** The results of the concluded step, each at the place of its call. Throws its first failure, unless failures are returned. */
  outcomes({ result, children }: Step): unknown[] {
    const { topic, stem, digest, failures = [] } = children!;
    // An earlier run of a plain job may have enqueued the same calls before the transformer was deployed.
    const mayPredateTransformer = !this.parent.transformer && this.isTransformed.includes(true);
    if (!this.hasSameCalls(digest) && !mayPredateTransformer) {
      this.warn("changed", "were enqueued with other calls, whose outcomes it gets. Compute the arguments in a step.");
    }
    const stored = result as unknown[];
    const places = placesOf(digest, this.digest, stored.length);
    const outcomes = [...stored];
    places.forEach((place, index) => (outcomes[place] = stored[index]));
    for (const { index, state, reason = state, error } of failures) {
      const failure = new JobFailed(topic, `${stem}-${index}`, reason, error);
      if (!this.returnFailures) throw failure;
      outcomes[places[index]!] = failure;
    }
    return outcomes;
  }

  /** Reads the results of transformed children. If the calls have changed, only a result's form identifies those. */
  unwrapResults(outcomes: unknown[], { children }: Step, transformers: ReadonlyMap<string, Transformer>): unknown[] {
    const { topic, digest } = children!;
    const hasSameCalls = this.hasSameCalls(digest);
    return outcomes.map((outcome, index) => {
      const isPlain = hasSameCalls && !this.isTransformed[index];
      return isPlain ? outcome : unwrap(transformers.get(topic), outcome, topic);
    });
  }

  private hasSameCalls(stored: string): boolean {
    return haveSameCalls(stored, hasPlaces(stored) ? this.digest : this.wholeDigest);
  }

  /** The digest in a journal that is not scoped. It is the same in Python. */
  private get wholeDigest(): string {
    const json = stringifyJson([this.topic, this.calls.map(({ data }) => ({ ...data, kwargs: data.kwargs ?? {} }))]);
    return sha256(json).slice(0, 32);
  }

  /** The members of a request, without its braces. */
  private encode(fields: object): string {
    return toJson(fields, this.log, "A call of children").slice(1, -1);
  }

  /** The next messages of those at these places. */
  private batchOf(places: number[], count: number, topic: string): string[] {
    if (places.some((place) => place >= this.messages.length) || topic !== this.topic) {
      throw new MissingCalls(
        `children ${this.name} began with ${count} other calls on ${topic}. Compute them in a step`,
      );
    }
    const batch = places.slice(0, BATCH_MAX).map((place) => this.messages[place]!());
    let bytes = 0;
    const end = batch.findIndex((message) => (bytes += Buffer.byteLength(message)) > BATCH_BYTES_MAX);
    return end < 0 ? batch : batch.slice(0, Math.max(end, 1));
  }

  private warn(kind: string, text: string): void {
    const { label, message } = this.parent;
    const mistake = `${kind} children of ${message.task} in ${message.topic}`;
    this.log.warnOnce(`${label}: its children "${this.name}" ${text}`, mistake);
  }
}

function checkedTopic(calls: readonly TaskCall[], { message: parent }: RunOwner): string {
  if (typeof calls?.map !== "function" || calls.length > CHILDREN_MAX) {
    throw new TypeError(`children takes a name and an array of at most ${CHILDREN_MAX} calls.`);
  }
  const topic = calls[0]?.topic ?? parent.topic;
  for (const call of calls) {
    checkCall(call, "child");
    if (call.topic !== topic) {
      throw new TypeError(`These children have the topics ${topic} and ${call.topic}. Call children for each topic.`);
    }
  }
  return topic;
}
