/** Finds the messages of one ordering key, for a kick, a redrive or a purge. */

import type { Schemas } from "../common/api";
import type { Transport } from "../transport/transport";
import { logHints } from "./hints";

type Match = Schemas["SearchMatch"];
type Selection = Pick<Schemas["SearchRequest"], "topic" | "subscription" | "state"> & { key: string };

/** An id that a node has generated. Its number rises with each message of a request. */
const GENERATED_ID = /^(?:[0-9a-f]{20}|[a-z2-7]{16})-(\d+)$/;

const positionOf = ({ id }: Match): number => Number(GENERATED_ID.exec(id)?.[1] ?? 0);
const deathOf = ({ state, until_ms }: Match): number => (state === "dead" ? (until_ms ?? 0) : 0);

/** The messages of one request have the same publish time. Those of one key die in their order. */
function compareAges(match: Match, other: Match): number {
  return (
    match.message.ts - other.message.ts ||
    positionOf(match) - positionOf(other) ||
    deathOf(match) - deathOf(other) ||
    (match.id < other.id ? -1 : 1)
  );
}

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
  return [...matches.values()].filter(({ finished_ms }) => selection.state || !finished_ms).sort(compareAges);
}
