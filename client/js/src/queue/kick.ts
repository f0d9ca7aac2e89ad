/** Makes delayed messages ready now. */

import { newRequestId } from "../common/names";
import type { Transport } from "../transport/transport";
import { messagesOfKey } from "./by-key";
import { logHints } from "./hints";
import { partsOf, withProgress } from "./id-parts";
import type { Source } from "./source";

export async function kickKey(transport: Transport, source: Source, key: string): Promise<number> {
  const delayed = await messagesOfKey(transport, "kick", { ...source, key, state: "delayed" });
  const ids = delayed.map(({ id }) => id);
  return await kick(transport, source, ids);
}

export async function kick(transport: Transport, source: Source, ids: string[]): Promise<number> {
  let kicked = 0;
  try {
    for (const part of partsOf({ ...source, ids })) {
      const response = await transport.post("/queue/kick", { ...part, request_id: newRequestId() });
      kicked += response.kicked;
      logHints(transport.log, "kick", source, response);
    }
  } catch (error) {
    throw withProgress(error, "kicked", kicked);
  }
  return kicked;
}
