/** Names that this process generates for owners, consumers, requests and rate limits. */

import { createHash, randomBytes } from "node:crypto";
import { hostname } from "node:os";
import { StringDecoder } from "node:string_decoder";

export const HOST = hostname().slice(0, 200);
// The random part distinguishes processes, even if every container has the process id 1.
const PROCESS = `${HOST}:${process.pid}:${randomBytes(3).toString("hex")}`;
const REQUEST_PREFIX = randomBytes(9).toString("base64url");
const NAME_BYTES_MAX = 512;
/** How much of a name stays readable when it is shortened. */
const KEPT_BYTES = 300;
const CONTROL = /\p{Cc}/gu;
let count = 0;

/** The name of one holder or worker. It has host and process, so that people can find it. */
export function newName(kind: string): string {
  return `${PROCESS}:${kind}-${++count}`;
}

/** A node recognizes a repeated request by its id, and executes it only once. */
export function newRequestId(): string {
  return `${REQUEST_PREFIX}${++count}`;
}

/**
 * The name itself if nodes accept it. One that is empty, too long or has control characters keeps its beginning, and
 * ends with a hash of the whole. It must equal the key of the Python client's `rate_limit`.
 */
export function fitted(name: string): string {
  if (typeof name !== "string") return name; // it may have a toJSON
  if (name && Buffer.byteLength(name) <= NAME_BYTES_MAX && name.search(CONTROL) < 0) return name;
  const kept = new StringDecoder().write(Buffer.from(name.replace(CONTROL, "?")).subarray(0, KEPT_BYTES));
  return `${kept}%#${createHash("sha256").update(name).digest("hex")}`;
}
