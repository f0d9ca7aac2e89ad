/** Warns if two workers of one client have different tasks for the same topic: each gets the jobs of the other. */

import type { Logger } from "../common/log";
import { taskNames } from "./functions";

interface Served {
  topic: string;
  functions: object;
  isStopped: () => boolean;
}

export class TopicWorkers {
  /** It is weak, so that the functions of a stopped worker can be collected. */
  private readonly served = new WeakMap<object, Served>();

  /** `workers` are those of the client that have not ended, the oldest first. */
  constructor(
    private readonly log: Logger,
    private readonly workers: Iterable<object>,
  ) {}

  /** Compares a new worker with the oldest running one of its topic, which the others have been compared with. */
  add(worker: object, served: Served): void {
    const earlier = this.earlierNames(served.topic);
    this.served.set(worker, served);
    const own = earlier && listedNames(served.functions);
    if (!own) return;
    const unshared = [
      ...own.filter((name) => !earlier.includes(name)),
      ...earlier.filter((name) => !own.includes(name)),
    ];
    if (unshared.length === 0) return;
    this.log.warnOnce(
      `Two workers of ${served.topic} have different tasks: only one has ${unshared.join(", ")}. Both get jobs of all ` +
        "tasks, so good jobs fail and can become dead letters. Give one worker all tasks, or each its own topic.",
    );
  }

  private earlierNames(topic: string): string[] | undefined {
    for (const worker of this.workers) {
      const served = this.served.get(worker);
      const names = served?.topic === topic && !served.isStopped() && listedNames(served.functions);
      if (names) return names;
    }
    return undefined;
  }
}

/** Undefined if the names cannot be listed, as for a Proxy that finds any task, or an object that is filled later. */
function listedNames(functions: object): string[] | undefined {
  try {
    const names = taskNames(functions);
    return names.length > 0 ? names : undefined;
  } catch {
    return undefined;
  }
}
