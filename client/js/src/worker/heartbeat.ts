/** The heartbeat of a worker: it keeps the worker in the cluster's list, reports its runs, and receives cancels. */

import type { Request, Schemas } from "../common/api";
import { sleep } from "../common/clock";
import { asSimpulError } from "../common/errors";
import { HOST } from "../common/names";
import type { WorkerRequests } from "../queue/worker-requests";
import { CLEANUP_TIMEOUT_MS, type SendOptions } from "../transport/transport";
import type { Health } from "./health";
import type { TaskReports } from "./task-reports";

const WAIT_MS = 20_000;
/** The wait of a worker that is new or busy, so that its runs are reported soon. */
const WAIT_WHILE_REPORTING_MS = 5_000;
/**
 * The wait after the key was refused, and while a cancel is pending. Each response repeats the cancel, so it also
 * reaches a message that was in flight.
 */
const SHORT_WAIT_MS = 500;
const RETRY_DELAY_MS = 500;
/** The delay after a permanent refusal, such as that of a proxy. Extensions report cancels, too. */
const REFUSED_DELAY_MS = 10_000;
/** With these statuses, a proxy or a firewall may have refused only the reports. */
const isContentRefused = (status: number) => status >= 400 && status < 500 && ![401, 404, 408, 429].includes(status);

/** Sends heartbeats until the signal is aborted, and then removes the worker from the list. */
export async function sendHeartbeats(
  { transport, source: { topic, subscription }, signal: gaveUp }: WorkerRequests,
  worker: { consumer: string; concurrency: number },
  reports: TaskReports,
  health: Health,
  cancel: (id: string) => void,
  signal: AbortSignal,
): Promise<void> {
  const identity = { ...worker, topics: [topic], subscription, host: HOST || undefined, pid: process.pid };
  const send = async (request: Request<"/queue/heartbeat">, options: SendOptions) => {
    const runs = reports.toSend(request.leaving);
    // Tasks in TypeScript declare no schedules. Without this report, the worker would count as declaring all of them.
    const optional = { registered_tasks: [{ topic }], task_reports: runs.length > 0 ? runs : undefined };
    try {
      return await transport.post("/queue/heartbeat", { ...request, ...optional }, options);
    } catch (thrown) {
      if (options.signal?.aborted || !isContentRefused(asSimpulError(thrown).status)) throw thrown;
    }
    return transport.post("/queue/heartbeat", request, options);
  };
  let idleWaitMs = WAIT_WHILE_REPORTING_MS;
  let known: Schemas["MessageName"][] = [];
  while (!signal.aborted) {
    try {
      const waitMs = reports.toSend().length > 0 ? WAIT_WHILE_REPORTING_MS : idleWaitMs;
      const isSteady = known.length === 0 && health.isOk("heartbeat");
      const request = { ...identity, known, wait_ms: isSteady ? waitMs : SHORT_WAIT_MS };
      known = (await send(request, { signal, lane: "unlimited" })).cancelling;
      health.onSuccess("heartbeat");
      reports.forgetSent();
      idleWaitMs = WAIT_MS;
      known.forEach(({ id }) => cancel(id));
      await sleep(RETRY_DELAY_MS / 10, signal); // a node that is stopping responds at once
    } catch (thrown) {
      if (signal.aborted) break;
      const error = asSimpulError(thrown);
      // A busy worker fetches nothing, so only its heartbeat notices a revoked key.
      if (error.status === 401) health.onError("heartbeat", error);
      await sleep(error.retry === "no" ? REFUSED_DELAY_MS : RETRY_DELAY_MS, signal);
    }
  }
  // If this fails, the entry expires.
  const options = { timeoutMs: CLEANUP_TIMEOUT_MS, signal: gaveUp, lane: "unlimited" } as const;
  await send({ ...identity, leaving: true }, options).catch(asSimpulError);
}
