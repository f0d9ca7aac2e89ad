/** A call of a task that is not enqueued yet: a child job, a cleanup, or a job for an outbox. */

import type { PublishOptions } from "../queue/outgoing";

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

export function checkCall(call: TaskCall, of: "child" | "cleanup" | "job of an outbox"): void {
  if (typeof call?.topic !== "string" || typeof call.data?.task !== "string") {
    throw new TypeError(`A ${of} is a call of a task, as in tasks.call("name", [first]).`);
  }
}
