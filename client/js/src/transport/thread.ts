/** Sends requests from a thread of their own, so that they reach a node while the event loop is blocked. */

import { Worker as Thread } from "node:worker_threads"; // a bundler would rename the public class Worker

import type { Endpoint } from "./connection";

/** Source text, because a bundle has no file for it. The thread ends with its last request, or at the timeout. */
const SOURCE = `
const { url, headers, ca, bodies, timeoutMs } = require("node:worker_threads").workerData;
const { Agent, request } = require(url.startsWith("https:") ? "node:https" : "node:http");
const secureContext = ca && require("node:tls").createSecureContext({ ca });
const agent = new Agent({ keepAlive: true, maxSockets: 32, ca, secureContext });
for (const body of bodies) {
  request(url, { method: "POST", headers, agent }, (response) => response.resume()).on("error", () => {}).end(body);
}
setTimeout(() => process.exit(), timeoutMs).unref();
`;

/** Makes one attempt for each body, and ignores the outcomes. `onError` is called if the thread cannot run. */
export function postFromThread(
  { url, basePath, authorization, ca }: Endpoint,
  path: string,
  bodies: string[],
  timeoutMs: number,
  onError: (error: unknown) => void,
): void {
  const headers = { "content-type": "application/json", ...(authorization && { authorization }) };
  const workerData = { url: url.origin + basePath + path, headers, ca, bodies, timeoutMs };
  try {
    // Without the program's flags and variables, it does not load the program's preloaded modules.
    new Thread(SOURCE, { eval: true, workerData, execArgv: [], env: {} }).on("error", onError).unref();
  } catch (error) {
    onError(error);
  }
}
