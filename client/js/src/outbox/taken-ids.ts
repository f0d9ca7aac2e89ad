/**
 * What becomes of a row whose id belongs to another job. Its caller has committed, so nobody can get `IdTaken`.
 * The job of another task gets a new id. A job of the same task is a duplicate, whatever its arguments.
 * `taken_ids.py` has the same rules.
 */

import { createHash } from "node:crypto";
import type { Logger } from "../common/log";
import { isSamePublisher, PUBLISHED_BY } from "../tasks/taken-ids";
import { labelOf, type Row, type StoredJob } from "./rows";

const ID_BYTES_MAX = 512;
const DIGEST_DIGITS = 32;

/** Every relay must choose the same id, so that the job runs once. */
export function idWithTask(task: string, id: string): string {
  const whole = `${task}:${id}`;
  if (Buffer.byteLength(whole) <= ID_BYTES_MAX) return whole;
  const { read } = new TextEncoder().encodeInto(whole, new Uint8Array(ID_BYTES_MAX - DIGEST_DIGITS));
  return whole.slice(0, read) + createHash("sha256").update(whole).digest("hex").slice(0, DIGEST_DIGITS);
}

/**
 * The id that the job of `task` has under the chosen `id`, or will get because another task has that one.
 * `find` resolves to undefined for an id that the cluster lacks.
 */
export async function idOfJob(
  task: string,
  id: string,
  find: (id: string) => Promise<{ task?: unknown } | undefined>,
): Promise<string> {
  const newId = idWithTask(task, id);
  const owner = await find(id);
  if (owner) return owner.task === task ? id : newId;
  return (await find(newId)) ? newId : id; // the other task's job may have ended
}

export function logNewId(log: Logger, row: Row, newId: string): void {
  log.warn(`${labelOf(row)} is published as ${newId}, because its id belongs to another task or a message.`);
}

/** `publishedBy` is that of the existing job. A retry that repeats its own call is no error. */
export function logOtherArguments(log: Logger, row: Row, job: StoredJob, publishedBy: string | undefined): void {
  if (isSamePublisher(publishedBy, job.headers[PUBLISHED_BY])) return;
  log.error(
    `${labelOf(row)} is dropped from the outbox, because a job of ${job.task} with other arguments has its id. ` +
      "Give each call its own id.",
  );
}
