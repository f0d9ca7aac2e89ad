/** Warns if two workers of this process take jobs from one topic, but have different tasks. */

import type { Logger } from "../common/log";
import { shared } from "../common/shared";
import { taskNames } from "../tasks/functions";

interface TaskSet {
  /** Equal for clients with the same addresses and key. */
  cluster: string;
  topic: string;
  functions: object;
}

const running = shared("taskSets", () => new Set<TaskSet>());

/** Returns the function to call when the worker takes no more jobs. */
export function registerTasks(added: TaskSet, log: Logger): () => void {
  for (const other of running) {
    if (other.cluster !== added.cluster || other.topic !== added.topic) continue;
    const unshared = namesInOnlyOne(taskNames(other.functions), taskNames(added.functions));
    if (unshared.length === 0) continue;
    log.warnOnce(
      `Two workers of ${added.topic} in this program have different tasks: only one has ${unshared.join(", ")}. ` +
        "Each worker gets jobs of all tasks, and a job that keeps reaching the wrong one becomes a dead letter. " +
        "Pass all tasks to one worker, or give each worker its own topic.",
    );
    break;
  }
  running.add(added);
  return () => void running.delete(added);
}

/** An object without names says nothing: it may be a Proxy, or get its functions later. */
function namesInOnlyOne(left: string[], right: string[]): string[] {
  if (left.length === 0 || right.length === 0) return [];
  return [...left, ...right].filter((name) => left.includes(name) !== right.includes(name)).sort();
}
