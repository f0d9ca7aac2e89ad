/** Redrives dead letters, and reports those that the cluster skips. */

import type { Schemas } from "../common/api";
import { newRequestId } from "../common/names";
import type { Transport } from "../transport/transport";
import { messagesOfKey } from "./by-key";
import { logHints } from "./hints";
import { IDS_MAX, partsOf, withProgress } from "./id-parts";

const SKIPPED_SHOWN = 100;

export interface Redriven {
  redriven: number;
  left: number;
  /** How many stay dead letters, because their work may have been undone or may be outdated. */
  skipped: number;
  /** The first 100 of them, with the reasons. */
  skippedJobs: Schemas["SkippedJob"][];
}

/** Redrives the oldest `max` letters of an ordering key. Letters that other topics sent here are not dead here. */
export async function redriveKey(
  transport: Transport,
  { max, ...request }: Schemas["RedriveRequest"],
  key: string,
): Promise<Redriven> {
  if (request.ids || request.group !== undefined) throw new TypeError("redrive takes ids, a group or a key.");
  const { topic, subscription } = request;
  const messages = await messagesOfKey(transport, "redrive", { topic, subscription, key });
  const letters = messages.filter(
    ({ state, message }) => state === "dead" || Object.hasOwn(message.headers ?? {}, "dead-reason"),
  );
  return await redrive(transport, { ...request, ids: letters.slice(0, max).map(({ id }) => id) });
}

export async function redrive(transport: Transport, request: Schemas["RedriveRequest"]): Promise<Redriven> {
  const total: Redriven = { redriven: 0, left: 0, skipped: 0, skippedJobs: [] };
  const send = async (part: Schemas["RedriveRequest"]) => {
    const response = await transport.post("/queue/redrive", { ...part, request_id: newRequestId() });
    total.redriven += response.redriven;
    total.left = response.left;
    // A program may redrive thousands of letters one by one.
    const isOnlyAboutOverflow = !response.refused && !response.blocked && !response.child_topics;
    logHints(transport.log, "redrive", part, response, { warnsOnce: Boolean(part.ids) && isOnlyAboutOverflow });
    return response;
  };
  try {
    for (const part of partsOf(request)) {
      let response = await send(part);
      // Continues while a node runs out of time, up to the number of letters that there were at first.
      let wanted = Math.min((part.ids?.length ?? part.max ?? IDS_MAX) - response.redriven, response.left);
      while (response.more && wanted > 0) {
        response = await send({ ...part, max: wanted });
        wanted -= response.redriven;
      }
      total.skipped += response.skipped ?? 0;
      total.skippedJobs = [...total.skippedJobs, ...(response.skipped_jobs ?? [])].slice(0, SKIPPED_SHOWN);
    }
  } catch (error) {
    throw withProgress(error, "redriven", total.redriven);
  }
  return total;
}
