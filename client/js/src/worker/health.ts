/** Whether a worker can fetch messages. `health.py` has the same rules. */

import type { SimpulError } from "../common/errors";

export interface WorkerHealth {
  /** False if the nodes refuse the worker's key. A restart loads a new key, but does not end an outage. */
  live: boolean;
  /** Whether the worker can fetch messages. */
  ready: boolean;
  /** Why it is not ready: "starting", "stopped", or the codes of errors. */
  problems: string[];
}

type Reporter = "fetcher" | "heartbeat";

/** The latest outcome for each reporter. */
export class Health {
  private readonly problems = new Map<Reporter, string>([["fetcher", "starting"]]);
  private readonly unauthenticated = new Set<Reporter>();

  constructor(private readonly stopping: AbortSignal) {}

  /** False if the nodes refuse the worker's key. */
  get isLive(): boolean {
    return this.unauthenticated.size === 0;
  }

  isOk(reporter: Reporter): boolean {
    return !this.problems.has(reporter);
  }

  onSuccess(reporter: Reporter): void {
    this.problems.delete(reporter);
    this.unauthenticated.delete(reporter);
  }

  onError(reporter: Reporter, { code, status }: SimpulError): void {
    this.problems.set(reporter, code);
    if (status === 401) this.unauthenticated.add(reporter);
    else if (status === 403) this.unauthenticated.delete(reporter);
  }

  snapshot(): WorkerHealth {
    if (this.stopping.aborted) return { live: true, ready: false, problems: ["stopped"] };
    const problems = [...new Set(this.problems.values())].sort();
    return { live: this.isLive, ready: problems.length === 0, problems };
  }
}
