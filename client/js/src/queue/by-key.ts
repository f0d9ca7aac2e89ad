/** Finds the messages of one ordering key, for a kick, a redrive or a purge. */

import type { Schemas } from "../common/api";
import type { Transport } from "../transport/transport";
import { logHints } from "./hints";

type Match = Schemas["SearchMatch"];
type Selection = Pick<Schemas["SearchRequest"], "topic" | "subscription" | "state"> & { key: string };

/** Oldest first. Without a `state`, this leaves out the jobs that are kept after their end. */
export async function messagesOfKey(
  transport: Transport,
  operation: "kick" | "purge" | "redrive",
  selection: Selection,
): Promise<Match[]> {
  const matches = new Map<string, Match>();
  let cursor: string | null = "";
  while (cursor !== null) {
    const page: Schemas["SearchPage"] = await transport.post("/queue/search", { ...selection, cursor });
    for (const match of page.messages) matches.set(match.id, match);
    logHints(transport.log, operation, selection, page);
    cursor = page.cursor;
  }
  return [...matches.values()]
    .filter(({ finished_ms }) => selection.state || !finished_ms)
    .sort((match, other) => match.message.ts - other.message.ts || (match.id < other.id ? -1 : 1));
}
