/**
 * The rows of signals. `signal_rows.py` has the same format.
 *
 * A signal's row has no `task`, so a relay that knows only jobs leaves it in the table. Its id is not that of its job,
 * or such a relay would delete it with the job's row. All signals to one job share an id, so one lookup finds them.
 */

import { createHash } from "node:crypto";
import { toJson, withMembers } from "../common/json";
import type { Logger } from "../common/log";
import { uniqueBytes } from "../common/names";
import { type Transformer, wrap } from "../tasks/transformer";
import { DEPTH_MAX, epochS, isTooDeep, problemOfNames, rawMembers, type Row, SIGNAL_ID_PREFIX } from "./rows";

const ID_DIGITS = 39;
const DATA_BYTES_MAX = 256 * 1024;

/** The JSON in the row of a signal. `data` and `transformed` are JSON texts, which a relay passes on unread. */
export interface StoredSignal {
  name: string;
  jobId: string;
  subscription: string | undefined;
  /** The task of a job whose row may get a new id, so that the signal can follow it. */
  jobTask: string | undefined;
  /** It is missing if only the transformer could write the data. */
  data: string | undefined;
  /** The data for a job that was enqueued with a transformer. */
  transformed: string | undefined;
}

interface SignalledJob extends Pick<Row, "topic" | "id"> {
  task: string | undefined;
}

interface SignalContext {
  log: Logger;
  transformers: ReadonlyMap<string, Transformer>;
}

/** The id of the rows of all signals to this job. It leaves out the topic, which an operator may rename. */
export function signalRowId(jobId: string): string {
  const digest = createHash("sha256").update(jobId).digest("hex");
  const number = BigInt(`0x${digest.slice(0, 32)}`);
  return SIGNAL_ID_PREFIX + number.toString().padStart(ID_DIGITS, "0");
}

/** Throws TypeError for a signal that the cluster would never accept, while the caller can still roll back. */
export function newSignalRow(context: SignalContext, job: SignalledJob, name: string, data: unknown): Row {
  const { topic, id, task } = job;
  const problem = problemOfNames({ topic, "job's id": id, name });
  if (problem) throw new TypeError(`signal: ${problem}`);
  const members = dataMembers(context, topic, name, data);
  const text = withMembers(JSON.stringify({ signal: name, job: id, job_task: task }), members.join(","));
  return { topic, id: signalRowId(id), nonce: uniqueBytes(8).toString("hex"), job: text, enqueuedAt: epochS() };
}

/** Throws if the row cannot be read. */
export function storedSignal(row: Row): StoredSignal {
  const { signal, job, subscription, job_task } = JSON.parse(row.job) as Record<string, unknown>;
  if (typeof signal !== "string" || typeof job !== "string") throw new TypeError("the row names no signal or no job");
  const raw = rawMembers(row.job);
  return {
    name: signal,
    jobId: job,
    subscription: typeof subscription === "string" ? subscription : undefined,
    jobTask: typeof job_task === "string" ? job_task : undefined,
    data: raw.get("data"),
    transformed: raw.get("transformed"),
  };
}

/** With a transformer, the row has both forms of the data: only the cluster knows whether the job is a plain one. */
function dataMembers({ log, transformers }: SignalContext, topic: string, name: string, data: unknown): string[] {
  const subject = `A signal to a job of ${topic}`;
  const transformer = transformers.get(topic);
  if (!transformer) return [`"data":${checked(name, toJson(data, log, subject))}`];
  const transformed = `"transformed":${checked(name, toJson(wrap(transformer, data), log, subject))}`;
  try {
    // What plain JSON loses is no reason for a warning, because the job normally gets the transformed data.
    return [`"data":${checked(name, toJson(data, { warnOnce: () => {} }, subject))}`, transformed];
  } catch {
    return [transformed]; // the relay warns if the job is a plain one
  }
}

function checked(name: string, json: string): string {
  const bytes = Buffer.byteLength(json);
  if (bytes > DATA_BYTES_MAX) {
    throw new TypeError(
      `The signal ${name} has ${bytes} bytes as JSON, and the limit is ${DATA_BYTES_MAX}. Store large data elsewhere.`,
    );
  }
  if (isTooDeep(JSON.parse(json), DEPTH_MAX)) {
    throw new TypeError(`The signal ${name} is nested deeper than ${DEPTH_MAX} levels. Flatten its data.`);
  }
  return json;
}
