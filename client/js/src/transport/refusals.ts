/** The error for a node's refusal, with advice in the terms of this client. */

import type { Schemas } from "../api";
import { SimpulError } from "../errors";

/** What to do after a refusal, by its code, where the node's advice is about HTTP. */
const ACTIONS: Record<string, string> = {
  key_expired: "Create a new key, and set it in SIMPUL_KEY or pass it as `key`.",
  key_missing: "Set a key in SIMPUL_KEY, or pass it as `key`. `simpul keys create` creates one.",
  key_unknown: "Compare the value of SIMPUL_KEY or `key` with the output of `simpul keys create`.",
  lock_held: "Wait longer with a larger `waitMs`: waiters are served in order.",
  message_not_kept: "Enqueue it with `keepMs`, or give its topic the setting `keep_finished_ms`.",
  message_unknown: "Check the topic and the id. A finished job is kept only for `keepMs`.",
};

/** The object in the body of a response, if it has one. */
export function parseObject(text: string): Record<string, unknown> | undefined {
  try {
    return text.startsWith("{") ? (JSON.parse(text) as Record<string, unknown>) : undefined;
  } catch {
    return undefined;
  }
}

export function refusalOf(status: number, text: string, node: string): SimpulError {
  const fields = parseObject(text);
  if (typeof fields?.code !== "string") {
    // Another program listens at this address, or a proxy responds while the node restarts.
    const detail = `${node} does not respond like a Simpul node: HTTP ${status}, ${text.slice(0, 200).split("\n")[0]}`;
    const retry = status >= 400 && status < 500 ? "no" : "same-id";
    return new SimpulError("not_a_node", detail, "Check what is listening at this address.", { status, retry });
  }
  const { code, detail = "", action = "" } = fields as Schemas["Problem"];
  return new SimpulError(code, detail, ACTIONS[code] ?? action, { ...fields, status });
}
