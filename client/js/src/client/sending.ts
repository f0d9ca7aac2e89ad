/**
 * Publishes and signals as a client makes them: outside of a job's steps, a replay gets the earlier reply.
 * Delays, priorities and the headers of traces do not identify a message, because they may differ in each run.
 */

import { SimpulError } from "../common/errors";
import { parseJson, stringifyJson } from "../common/large-integers";
import { currentScope, isInStep, type Scope } from "../common/scope";
import type { Send, SendMemory, SendReply } from "../common/send-memory";
import type { Enqueued, Outgoing } from "../queue/outgoing";
import type { Publishers } from "../queue/publisher";
import { TRACING_HEADER } from "../tasks/shared-headers";
import { isIdTaken } from "../tasks/taken-ids";
import type { Context } from "./context";
import { currentFamilyJob } from "./family-job";

/** @internal */
export function publishOnce({ publishers }: Context, topic: string, message: Outgoing): Promise<Enqueued> {
  const memory = memoryOutsideSteps();
  const familyJob = currentFamilyJob();
  const publish = () => publishers.publish(topic, message, familyJob);
  if (!memory) return publish();
  const send = sendOf(publishers, topic, message);
  if (memory.maySendAtOnce) return memory.remembering(send, publish(), (result) => replyOf(topic, result));
  return remembered(memory, topic, [send], async () => [await publish()]).then(([result]) => result!);
}

/** @internal */
export function publishManyOnce({ publishers }: Context, topic: string, messages: Outgoing[]): Promise<Enqueued[]> {
  const memory = memoryOutsideSteps();
  const familyJob = currentFamilyJob();
  if (!memory) return publishers.publishMany(topic, messages, familyJob);
  const sends = messages.map((message) => sendOf(publishers, topic, message));
  return remembered(memory, topic, sends, async (missing) => {
    const unsent = missing.map((position) => messages[position]!);
    try {
      return await publishers.publishMany(topic, unsent, familyJob);
    } catch (error) {
      if (error instanceof SimpulError) Object.assign(error.fields, { index: missing[error.fields.index as number] });
      throw error;
    }
  });
}

/** @internal A retry may repeat a signal that is not `numbered`, because its job keeps only the first. */
export async function signalOnce(
  contentOf: () => unknown,
  { numbered }: { numbered: boolean },
  post: () => Promise<boolean>,
): Promise<boolean> {
  const memory = memoryOutsideSteps();
  if (!memory) return await post();
  const identity = stringifyJson(["signal", numbered, contentOf()]);
  const send = { identityOf: () => identity, length: identity.length, hasOwnId: !numbered, outlastsFailure: numbered };
  const [isStored] = await memory.once([send], async () => [await post()]);
  return isStored === true;
}

/** @internal Call this when a job turns out to have no result. */
export function onJobFailed(topic: string, id: string): void {
  memoryOf(currentScope())?.onJobLost(topic, id);
}

/** @internal For an unknown job. If an earlier run has enqueued it, its result has expired, so it must run again. */
export function enqueueAgain(topic: string, id: string): Promise<unknown> | undefined {
  return memoryOf(currentScope())?.resend(topic, id);
}

/** @internal A cancel inside a step is not repeated, so it must not lead to a new job. */
export function onJobCancelled(topic: string, id: string): void {
  if (!isInStep()) onJobFailed(topic, id);
}

/** Undefined in a hook, which runs around each run, and may send a message both before and after it. */
function memoryOf(scope: Scope | undefined): SendMemory | undefined {
  return scope?.path.find(({ sendMemory }) => sendMemory)?.sendMemory!();
}

/** A replay skips a step anyway. */
function memoryOutsideSteps(): SendMemory | undefined {
  const scope = currentScope();
  return scope?.path.some(({ kind }) => kind === "step") ? undefined : memoryOf(scope);
}

async function remembered(
  memory: SendMemory,
  topic: string,
  sends: Send[],
  publish: (missing: number[]) => Promise<Enqueued[]>,
): Promise<Enqueued[]> {
  const published = new Map<number, Enqueued>();
  const replies = await memory.once(sends, async (missing) => {
    const results = await publish(missing);
    results.forEach((result, at) => published.set(missing[at]!, result));
    return results.map((result) => replyOf(topic, result));
  });
  return replies.map((reply, position) => published.get(position) ?? resultIn(reply as string | [string, boolean]));
}

function sendOf(publishers: Publishers, topic: string, message: Outgoing): Send {
  const hasOwnId = message.id !== undefined;
  const resend = (storedId: string) => publishers.publish(topic, withId(message, storedId), currentFamilyJob());
  return { identityOf: () => identityOf(topic, message), length: message.json.length, hasOwnId, topic, resend };
}

/** A message with an id cannot coalesce. */
function withId({ json }: Outgoing, id: string): Outgoing {
  const fields = { ...(parseJson(json) as object), id, coalesce: undefined, max_delay_ms: undefined };
  return { id, json: stringifyJson(fields) };
}

/** Headers tell apart the equal messages of two tenants, unless ids do. */
function identityOf(topic: string, { id, json }: Outgoing): string {
  const { key, data, headers } = parseJson(json) as { key?: string; data: unknown; headers?: object | null };
  const ownHeaders = Object.entries(headers ?? {}).filter(([name]) => id === undefined && !TRACING_HEADER.test(name));
  return stringifyJson(["publish", topic, id, key, data, ownHeaders.sort()]);
}

/** Undefined for a result that must not be remembered. */
function replyOf(topic: string, result: Enqueued): SendReply | undefined {
  if (isIdTaken(topic, result)) return undefined;
  const { id, duplicate, dead } = result;
  return duplicate ? [id, dead === true] : id;
}

function resultIn(reply: string | [string, boolean]): Enqueued {
  if (typeof reply === "string") return { id: reply, duplicate: false };
  const [id, isDead] = reply;
  return isDead ? { id, duplicate: true, dead: true } : { id, duplicate: true };
}
