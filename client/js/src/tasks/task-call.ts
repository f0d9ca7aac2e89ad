/** A call of a task that is not enqueued yet: a child job, a cleanup, or a job for an outbox. */

import { bigIntNotes, withBigInts } from "../common/bigint-notes";
import { toJson } from "../common/json";
import { parseJson, stringifyJson } from "../common/large-integers";
import type { Logger } from "../common/log";
import { isCollection } from "../common/options";
import type { PublishOptions } from "../queue/outgoing";
import { refuseChangedArguments } from "./changed-arguments";

declare const resultType: unique symbol;

/** What `Tasks.call` returns. */
export interface TaskCall<Result = unknown> {
  readonly topic: string;
  readonly data: { task: string; args: unknown[]; kwargs?: Record<string, unknown> };
  /** The cluster chooses the job's id. */
  readonly options: Omit<PublishOptions, "id" | "coalesce" | "maxDelayMs">;
  readonly [resultType]?: Result;
}

/** The results of these calls, each of which may also be a `Failure`. */
export type ResultsOf<Calls extends readonly TaskCall[], Failure = never> = {
  -readonly [Index in keyof Calls]: Calls[Index] extends TaskCall<infer Result> ? Result | Failure : never;
};

/**
 * @internal Encodes the data now, and gives the call what a worker would read. So it shares nothing with its caller,
 * who may reuse an array for the next call. Throws TypeError for data that has no form in JSON.
 */
export function newCall<Result>(
  topic: string,
  data: TaskCall["data"],
  options: TaskCall["options"],
  log: Logger,
): TaskCall<Result> {
  const json = toJson(data, log, `A call of ${data.task}`, { whole: true, exactBigInts: true });
  const ownOptions = { ...options };
  if (options.at instanceof Date) ownOptions.at = new Date(options.at);
  if (typeof options.headers === "object" && !isCollection(options.headers))
    ownOptions.headers = { ...options.headers };
  return { topic, data: withBigInts(parseJson(json) as TaskCall["data"], bigIntNotes(data)), options: ownOptions };
}

/** @internal The JSON that identifies a call, as Python writes it: `{"task":…,"args":[…],"kwargs":{…}}`. */
export function callJson({ data }: TaskCall): string {
  return stringifyJson({ task: data.task, args: data.args, kwargs: data.kwargs ?? {} });
}

/** Throws TypeError for anything but a call, and for a call into which the program has put what JSON would change. */
export function checkCall(call: TaskCall, of: "child" | "cleanup" | "job of an outbox"): void {
  if (typeof call?.topic !== "string" || typeof call.data?.task !== "string") {
    throw new TypeError(`A ${of} is a call of a task, as in tasks.call("name", [first]).`);
  }
  refuseChangedArguments(call.data, call.data.task);
}
