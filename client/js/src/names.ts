/** Names that this process generates for owners, consumers and requests. */

import { randomBytes } from "node:crypto";
import { hostname } from "node:os";

export const HOST = hostname().slice(0, 200);
// The random part distinguishes processes, even if every container has the process id 1.
const PROCESS = `${HOST}:${process.pid}:${randomBytes(3).toString("hex")}`;
const REQUEST_PREFIX = randomBytes(9).toString("base64url");
let count = 0;

/** The name of one holder or worker. It has host and process, so that people can find it. */
export function newName(kind: string): string {
  return `${PROCESS}:${kind}-${++count}`;
}

/** A node recognizes a repeated request by its id, and executes it only once. */
export function newRequestId(): string {
  return `${REQUEST_PREFIX}${++count}`;
}
