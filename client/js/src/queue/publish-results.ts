/** What the response to a publish says about each message. */

import type { Schemas } from "../common/api";
import { parseJson } from "../common/large-integers";
import { type ComparableCall, comparableCall } from "./comparable-call";
import type { Enqueued, Outgoing } from "./outgoing";

/** One result for each message that was sent. */
export function resultsOf(response: Schemas["Published"] | Schemas["PublishedBatch"]): Enqueued[] {
  if (!("ids" in response)) return [resultOf(response.id, response.duplicate, response.dead, response.existing)];
  const [duplicates, dead] = [new Set(response.duplicates), new Set(response.dead)];
  const existing = new Map(response.existing?.map((message) => [message.id, message]));
  return response.ids.map((id) => resultOf(id, duplicates.has(id), dead.has(id), existing.get(id)));
}

/** For a plain message that has shared its request with a job. */
export function withoutOwner(result: Enqueued): Enqueued {
  return result.existing ? resultOf(result.id, result.duplicate, result.dead) : result;
}

/** The result of a message that was not sent, because an earlier one of its batch has the same id. */
export function resultOfRepeat(repeat: Outgoing, first: Outgoing, ofFirst: Enqueued): Enqueued {
  const { id, dead } = ofFirst;
  if (!repeat.checksId) return resultOf(id, true, dead);
  const [call, firstCall] = [callOf(repeat), callOf(first)];
  const owner = ofFirst.existing ?? { id, state: "unfinished", task: firstCall.task, same_task: true, same_call: true };
  const same_task = owner.state === "gone" || owner.task === call.task;
  const same_call = owner.same_call && call.task === firstCall.task && call.digest === firstCall.digest;
  return resultOf(id, true, dead, { ...owner, same_task, same_call });
}

function resultOf(id: string, duplicate = false, dead = false, existing?: Enqueued["existing"]): Enqueued {
  const result: Enqueued = dead ? { id, duplicate, dead } : { id, duplicate };
  if (existing) result.existing = existing;
  return result;
}

function callOf({ json }: Outgoing): ComparableCall {
  return comparableCall((parseJson(json) as { data: unknown }).data);
}
