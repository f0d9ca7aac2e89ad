/** Passes the errors of jobs from workers to `simpul/testing`. Nothing is kept unless a test server is running. */

import { shared } from "./shared";

const ERRORS_PER_QUEUE_MAX = 1_000;

interface Queue {
  topic: string;
  subscription?: string;
}

/** By the URL of each test server of this process. */
export const testFailures = shared("testFailures", () => new Map<string, UnreportedFailures>());

export class UnreportedFailures {
  private readonly byQueue = new Map<string, unknown[]>();

  add(queue: Queue, error: unknown): void {
    const errors = this.byQueue.get(keyOf(queue)) ?? [];
    if (errors.length < ERRORS_PER_QUEUE_MAX) errors.push(error);
    this.byQueue.set(keyOf(queue), errors);
  }

  /** Throws the oldest error, if there is one, and forgets it. */
  throwFirst(queue: Queue): void {
    const errors = this.byQueue.get(keyOf(queue)) ?? [];
    if (errors.length > 0) throw errors.shift();
  }
}

/** `urls` are those of the worker. If they name no test server, as behind a proxy, every server gets the error. */
export function recordForTests(urls: readonly string[], queue: Queue, error: unknown): void {
  const isServerKnown = urls.some((url) => testFailures.has(url));
  for (const [url, failures] of testFailures) {
    if (!isServerKnown || urls.includes(url)) failures.add(queue, error);
  }
}

function keyOf({ topic, subscription }: Queue): string {
  return JSON.stringify([topic, subscription]);
}
