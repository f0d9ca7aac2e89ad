/** Predicts whether a node accepts a put. Only the node refuses one, so a doubt merely keeps it out of a group. */

import { isValidName } from "../common/names";

const TTL_MS_MAX = 365 * 24 * 60 * 60 * 1000;
const PAYLOAD_DEPTH_MAX = 128;
const OPENING_BRACKET = /[[{]/g;

export interface PutFields {
  key: string;
  ttl_ms: number | undefined;
}

/** `item` is the request of a small put without options. */
export function looksValid({ key, ttl_ms }: PutFields, item: string): boolean {
  if (ttl_ms !== undefined && (ttl_ms < 1 || ttl_ms > TTL_MS_MAX)) return false;
  const mayBeTooDeep = item.length > 2 * PAYLOAD_DEPTH_MAX && item.match(OPENING_BRACKET)!.length > PAYLOAD_DEPTH_MAX;
  return isValidName(key) && !mayBeTooDeep;
}
