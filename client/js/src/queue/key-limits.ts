/** The limits of single ordering keys, which override those of their topic, and their pauses. */

import type { Schemas } from "../common/api";
import { newRequestId } from "../common/names";
import { checkOptions, checkPositiveInteger } from "../common/options";
import type { Transport } from "../transport/transport";
import type { Source } from "./source";

/** A limit that is left out stays as it is. null resets it, so that the topic's setting applies. */
export type KeyLimits = Omit<Schemas["KeyLimitsChange"], "key">;

const NAMES = ["key_concurrency", "key_rate"] as const;
const PAUSE_ENDS = ["paused_for_ms", "paused_until_ms"] as const;

/** @internal */
export async function configureKey(
  transport: Transport,
  source: Source,
  key: string,
  limits: KeyLimits,
): Promise<void> {
  checkOptions(limits, [...NAMES, "paused", ...PAUSE_ENDS]);
  for (const name of PAUSE_ENDS) {
    if (limits[name] === Infinity)
      throw new TypeError(`${name} must be finite. For a pause without an end, write paused: true`);
  }
  for (const name of NAMES) {
    const value = limits[name];
    // JSON would turn NaN and Infinity into null, which resets the limit.
    if (value !== undefined && value !== null) checkPositiveInteger(name, value);
  }
  await transport.post("/queue/configure-keys", {
    ...source,
    limits: [{ ...limits, key }],
    request_id: newRequestId(),
  });
}

/** @internal All keys that have limits or are paused, sorted; or only `key`. */
export async function listKeyLimits(
  transport: Transport,
  source: Source,
  key: string | undefined,
): Promise<Schemas["LimitedKey"][]> {
  const found = new Map<string, Schemas["LimitedKey"]>();
  let cursor: string | null = "";
  while (cursor !== null) {
    const page: Schemas["KeyLimitsPage"] = await transport.post("/queue/key-limits", { ...source, key, cursor });
    for (const limited of page.limits) found.set(limited.key, limited);
    cursor = page.cursor;
  }
  return [...found.values()].sort((first, second) => (first.key < second.key ? -1 : 1));
}
