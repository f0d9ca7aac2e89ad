/** Decides whether an enqueue under an id that is in use is a harmless repeat. `taken_ids.py` has the same rules. */

import { createHash } from "node:crypto";
import { IdTaken } from "../common/errors";
import { refusal } from "../common/refusal";
import type { EncodingContext, Enqueued } from "../queue/outgoing";
import { addIfItFits, PLAIN } from "../queue/publish-span";
import { jobStorage } from "./message";

/** By this header, a retry of a job recognizes its own call, even if an argument such as a timestamp has changed. */
export const PUBLISHED_BY = "published-by";
const ENDED_WITHOUT_RESULT = ["cancelled", "expired", "dead"];

interface Conflict {
  reason: string;
  /** Who has the id. */
  owner: string;
}

const OWN_ID: Conflict = { reason: "own_id", owner: "the calling job itself" };

/**
 * The context for encoding a job with this id. It adds the header PUBLISHED_BY after those of the hooks, if a job makes
 * the call and the header fits.
 */
export function withPublisher(context: EncodingContext, id: string | undefined): EncodingContext {
  const name = id === undefined ? undefined : nameOfCallingJob();
  if (!name) return context;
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

/** Undefined outside a job. It is a hash, because names can be long. */
function nameOfCallingJob(): string | undefined {
  const job = jobStorage.getStore();
  if (!job) return undefined;
  return createHash("sha256").update(`${job.topic}\n${job.id}`).digest("hex").slice(0, 16);
}

function conflictOf(topic: string, { id, existing }: Enqueued): Conflict | undefined {
  if (!existing) return undefined;
  const { state, task, same_task, same_call, published_by } = existing;
  if (isOwnId(topic, id)) return OWN_ID;
  if (!same_task) {
    return { reason: "other_task", owner: task ? `a job of the task ${task}` : "a plain message or another task" };
  }
  const owner = `a job with other arguments, which is ${state}`;
  if (!same_call && ENDED_WITHOUT_RESULT.includes(state)) return { reason: state, owner };
  if (!same_call && !(published_by && published_by === nameOfCallingJob())) return { reason: "other_arguments", owner };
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
