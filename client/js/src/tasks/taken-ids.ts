/** Decides whether an enqueue under an id that is in use is a harmless repeat. `taken_ids.py` has the same rules. */

import { createHash } from "node:crypto";
import { IdTaken } from "../common/errors";
import { refusal } from "../common/refusal";
import { currentScope } from "../common/scope";
import type { EncodingContext, Enqueued } from "../queue/outgoing";
import { addIfItFits, PLAIN } from "../queue/publish-span";
import { jobStorage } from "./message";

/**
 * By this header, a retry of a job recognizes its own call, even if an argument such as a timestamp has changed.
 * It names the job, and after a dot the step, if any.
 */
export const PUBLISHED_BY = "published-by";
const ENDED_WITHOUT_RESULT = ["cancelled", "expired", "dead"];

interface Conflict {
  reason: string;
  /** Who has the id. */
  owner: string;
}

/** How often each run of a job has enqueued under each topic and id. */
const idUses = new WeakMap<object, Map<string, number>>();

const OWN_ID: Conflict = { reason: "own_id", owner: "the calling job itself" };

/**
 * The context for encoding a job with this id. It adds the header PUBLISHED_BY after those of the hooks, if a job makes
 * the call and the header fits. It also counts that job's use of the id.
 */
export function withPublisher(context: EncodingContext, topic: string, id: string | undefined): EncodingContext {
  const job = jobStorage.getStore();
  if (!job || id === undefined) return context;
  const uses = idUses.get(job) ?? new Map<string, number>();
  idUses.set(job, uses.set(`${topic}\n${id}`, (uses.get(`${topic}\n${id}`) ?? 0) + 1));
  const name = nameOfCaller(job);
  const { hooks, log } = context;
  const headersFor: typeof hooks.headersFor = (topic, given) => {
    const fromHooks = hooks.headersFor(topic, given) ?? {};
    if (typeof fromHooks !== "object" || Array.isArray(fromHooks)) return fromHooks; // a node reports that
    const headers = { ...fromHooks };
    addIfItFits(headers, PUBLISHED_BY, name, PLAIN);
    return headers;
  };
  return { hooks: { headersFor, tracing: hooks.tracing }, log };
}

/** Throws `IdTaken` if the job that has this id will not do the work of the call. */
export function checkId(topic: string, task: string, enqueued: Enqueued): void {
  const conflict = conflictOf(topic, enqueued);
  if (conflict) throw idTaken(topic, task, enqueued.id, conflict);
}

/** Like `checkId`, for the first taken id of a batch. The error lists all of them. */
export function checkIds(topic: string, task: string, batch: Enqueued[]): void {
  const taken = batch.flatMap((enqueued, index) => {
    const conflict = conflictOf(topic, enqueued);
    return conflict ? [{ id: enqueued.id, index, conflict }] : [];
  });
  if (!taken[0]) return;
  const { id, index, conflict } = taken[0];
  const progress = ` ${taken.length} of ${batch.length} jobs have a taken id, and all others were enqueued.`;
  throw idTaken(topic, task, id, conflict, progress, { index, ids: taken.map(({ id }) => id) });
}

export function isIdTaken(topic: string, enqueued: Enqueued): boolean {
  return conflictOf(topic, enqueued) !== undefined;
}

/** For an outbox, which sends no request: the id of the calling job is always in use. */
export function refuseOwnId(topic: string, task: string, id: string): void {
  if (isOwnId(topic, id)) throw idTaken(topic, task, id, OWN_ID);
}

export function isOwnId(topic: string, id: string): boolean {
  const job = jobStorage.getStore();
  return job?.topic === topic && job.id === id;
}

/** Whether two values of PUBLISHED_BY name one job. */
export function isSamePublisher(first: string | undefined, second: string | undefined): boolean {
  return first !== undefined && first.split(".")[0] === second?.split(".")[0];
}

/** The value of PUBLISHED_BY. It has hashes, because names can be long. */
function nameOfCaller(job: { topic: string; id: string }): string {
  const step = currentScope()?.step;
  const parts = [`${job.topic}\n${job.id}`, ...(step ? [step.name] : [])];
  return parts.map((part) => createHash("sha256").update(part).digest("hex").slice(0, 16)).join(".");
}

/** A job without a result does no work, so only the very call that has enqueued it counts, in a later run. */
function isOwnCall(topic: string, id: string, state: string, publishedBy: string | undefined): boolean {
  const job = jobStorage.getStore();
  if (!job) return false;
  if (ENDED_WITHOUT_RESULT.includes(state)) {
    return publishedBy === nameOfCaller(job) && idUses.get(job)?.get(`${topic}\n${id}`) === 1;
  }
  // The calls of a worker of 0.19.0 or earlier have no header.
  if (publishedBy === undefined) return currentScope()?.path.at(-1)!.hasOlderCalls ?? false;
  return isSamePublisher(publishedBy, nameOfCaller(job));
}

function conflictOf(topic: string, { id, existing }: Enqueued): Conflict | undefined {
  if (!existing) return undefined;
  const { state, task, same_task, same_call, published_by } = existing;
  if (isOwnId(topic, id)) return OWN_ID;
  if (!same_task) {
    return { reason: "other_task", owner: task ? `a job of the task ${task}` : "a plain message or another task" };
  }
  if (!same_call && !isOwnCall(topic, id, state, published_by)) {
    const reason = ENDED_WITHOUT_RESULT.includes(state) ? state : "other_arguments";
    return { reason, owner: `a job with other arguments, which is ${state}` };
  }
  // A job repeats its enqueues in each run, and one of them may have been cancelled on purpose since.
  if (state === "cancelled" && !jobStorage.getStore()) return { reason: state, owner: "a job that was cancelled" };
  return undefined;
}

function idTaken(
  topic: string,
  task: string,
  id: string,
  { reason, owner }: Conflict,
  progress = "",
  fields: IdTaken["fields"] = {},
): IdTaken {
  const detail = `${task} was not enqueued, because the id "${id}" of ${topic} belongs to ${owner}.${progress}`;
  return refusal(new IdTaken(topic, id, reason, detail, fields));
}
