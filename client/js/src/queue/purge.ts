/** Removes messages, with as many requests as that takes. */

import type { Schemas } from "../common/api";
import { newRequestId } from "../common/names";
import type { Transport } from "../transport/transport";
import { messagesOfKey } from "./by-key";
import { logHints } from "./hints";
import { partsOf, withProgress } from "./id-parts";

/** Waiting messages go first, because removing the one that holds the key would start the next. */
export async function purgeKey(transport: Transport, request: Schemas["PurgeRequest"], key: string): Promise<number> {
  if (request.ids || request.group !== undefined) throw new TypeError("purge takes ids, a group or a key.");
  const { topic, subscription, state } = request;
  const messages = await messagesOfKey(transport, "purge", { topic, subscription, state, key });
  messages.sort((match, other) => Number(other.state === "waiting") - Number(match.state === "waiting"));
  return await purge(transport, { ...request, ids: messages.map(({ id }) => id) });
}

export async function purge(transport: Transport, request: Schemas["PurgeRequest"]): Promise<number> {
  let purged = 0;
  const send = async (part: Schemas["PurgeRequest"]) => {
    const response = await transport.post("/queue/purge", { ...part, request_id: newRequestId() });
    purged += response.purged;
    return response;
  };
  try {
    for (const part of partsOf(request)) {
      let response = await send(part);
      logHints(transport.log, "purge", part, response); // later requests also miss the ids that this one has removed
      while (response.more) response = await send(part);
    }
  } catch (error) {
    throw withProgress(error, "purged", purged);
  }
  return purged;
}
