/** The heartbeat of a worker: it keeps the worker in the cluster's list, and receives cancels. */

import type { Schemas } from "../api";
import { sleep } from "../clock";
import { asSimpulError } from "../errors";
import { HOST } from "../names";
import { CLEANUP_TIMEOUT_MS } from "../transport/transport";
import type { WorkerRequests } from "./worker-requests";

const WAIT_MS = 20_000;
/** The wait while a cancel is pending. Each response repeats it, so it also reaches a message that was in flight. */
const WAIT_WHILE_CANCELLING_MS = 500;
const RETRY_DELAY_MS = 500;
/** The delay after a permanent refusal, such as that of an older node. Extensions report cancels, too. */
const REFUSED_DELAY_MS = 10_000;

/** Sends heartbeats until the signal is aborted, and then removes the worker from the list. */
export async function sendHeartbeats(
  { transport, source: { topic, subscription }, signal: gaveUp }: WorkerRequests,
  worker: { consumer: string; concurrency: number },
  cancel: (id: string) => void,
  signal: AbortSignal,
): Promise<void> {
  const identity = { ...worker, topics: [topic], subscription, host: HOST || undefined, pid: process.pid };
  let known: Schemas["MessageName"][] = [];
  while (!signal.aborted) {
    try {
      const request = { ...identity, known, wait_ms: known.length > 0 ? WAIT_WHILE_CANCELLING_MS : WAIT_MS };
      known = (await transport.post("/queue/heartbeat", request, { signal, lane: "unlimited" })).cancelling;
      known.forEach(({ id }) => cancel(id));
      await sleep(RETRY_DELAY_MS / 10, signal); // a node that is stopping responds at once
    } catch (thrown) {
      if (signal.aborted) break;
      const { retry, code } = asSimpulError(thrown);
      await sleep(retry === "no" || code === "script_absent" ? REFUSED_DELAY_MS : RETRY_DELAY_MS, signal);
    }
  }
  // If this fails, the entry expires.
  const options = { timeoutMs: CLEANUP_TIMEOUT_MS, signal: gaveUp, lane: "unlimited" } as const;
  await transport.post("/queue/heartbeat", { ...identity, leaving: true }, options).catch(asSimpulError);
}
