/** Repeats a request about a job that the cluster does not know, because the job may still be in an outbox. */

import { now, sleep } from "../common/clock";
import { SimpulError } from "../common/errors";
import type { Finding, RowFinder } from "./row-finder";
import type { Row } from "./rows";

/** Long enough for the next sweep of a relay. */
export const RELAY_WAIT_MS = 1_000;
const FIRST_RETRY_MS = 100;
const RETRY_MS_MAX = 1_000;

type JobName = Pick<Row, "topic" | "id">;

export interface Wait {
  /** Until when the caller waits for a row that cannot be published. */
  deadline: number;
  /** Whether the caller waits for the job itself, as `result` and `stream` do. */
  awaitsJob?: boolean;
  signal?: AbortSignal;
}

/** The wait of a method that normally returns at once. */
export function shortWait(): Wait {
  return { deadline: now() + RELAY_WAIT_MS };
}

export class UnknownJobs {
  private readonly finders: RowFinder[] = [];

  get hasOutbox(): boolean {
    return this.finders.length > 0;
  }

  add(finder: RowFinder): void {
    this.finders.push(finder);
  }

  /** Returns the response of `send`, which must throw if the wait's signal is aborted. */
  request<Response>(job: JobName, send: () => Promise<Response>, wait: Wait): Promise<Response> {
    return this.hasOutbox ? this.sendUntilKnown(job, send, wait) : send();
  }

  private async sendUntilKnown<Response>(job: JobName, send: () => Promise<Response>, wait: Wait): Promise<Response> {
    let findings: Finding[] = [];
    let relayDeadline: number | undefined;
    let isLastAttempt = false;
    for (let delayMs = FIRST_RETRY_MS; ; delayMs = Math.min(2 * delayMs, RETRY_MS_MAX)) {
      try {
        return await send();
      } catch (error) {
        if (!(error instanceof SimpulError) || error.code !== "message_unknown") throw error;
        if (isLastAttempt) throw explained(error, job, findings, wait);
        findings = (await unlessAborted(this.search(job, findings), wait.signal)) ?? findings;
        if (!wait.awaitsJob && findings.every(({ kind }) => kind === "unused")) {
          throw explained(error, job, findings, wait);
        }
      }
      relayDeadline ??= now() + RELAY_WAIT_MS;
      const leftMs = retryDeadline(findings, wait, relayDeadline) - now();
      // Even without a row there is one more attempt, because a relay may have published it before the search.
      isLastAttempt = leftMs <= 0;
      if (!isLastAttempt) await sleep(Math.min(delayMs, leftMs), wait.signal);
    }
  }

  /** While a database is unavailable, its previous finding stands, so that an outage does not end a wait. */
  private async search({ topic, id }: JobName, previous: Finding[]): Promise<Finding[]> {
    const findings = await Promise.all(this.finders.map((finder) => finder.findAndPublish(topic, id)));
    return findings.map((finding, index) => (finding.kind === "unavailable" ? (previous[index] ?? finding) : finding));
  }
}

/** Resolves to undefined as soon as the signal is aborted. */
export function unlessAborted<Result>(work: Promise<Result>, signal?: AbortSignal): Promise<Result | undefined> {
  return new Promise((resolve, reject) => {
    const onAbort = () => resolve(undefined);
    if (signal?.aborted) onAbort();
    signal?.addEventListener("abort", onAbort);
    void work.then(resolve, reject).finally(() => signal?.removeEventListener("abort", onAbort));
  });
}

/** Until when to repeat the request. If an outbox was not searched, a relay may still publish a row from it. */
function retryDeadline(findings: Finding[], { deadline, awaitsJob }: Wait, relayDeadline: number): number {
  if (findings.some(({ kind }) => kind === "waiting")) return deadline;
  const mayHaveRow = findings.some(({ kind }) => kind === "unused" || kind === "unavailable");
  if (awaitsJob && mayHaveRow) return Math.min(deadline, relayDeadline);
  return -Infinity;
}

function explained(error: SimpulError, { topic, id }: JobName, findings: Finding[], wait: Wait): SimpulError {
  const waiting = findings.find((finding) => finding.kind === "waiting");
  const action = waiting
    ? `Try again later. The job waits in the outbox, and could not be published yet: ${waiting.reason}`
    : `${error.action} A job of an outbox is unknown until its transaction has committed and its row is published.`;
  if (waiting && wait.awaitsJob) {
    const detail = `The job ${id} of ${topic} has not finished.`;
    return Object.assign(new SimpulError("job_pending", detail, action, { state: "waiting" }), { retry: "later" });
  }
  return Object.assign(new SimpulError(error.code, error.detail, action, error.fields), { isRepeat: error.isRepeat });
}
