/** The attempts and the backoff that a task has instead of its topic's. */

import { checkOptions, checkPositiveInteger, isOptions, wholeMs } from "../common/options";

const MAX_DELIVERIES_MAX = 1_000;
const DELAY_MS_MAX = 366 * 24 * 3_600_000;

/** What a task does not name comes from its topic. */
export interface TaskRetryOptions {
  /** After this many attempts a job is a dead letter. An attempt whose worker has crashed counts. */
  maxDeliveries?: number;
  /** The delay after the first failure. It doubles with each further one. */
  backoffMs?: number;
  /** The longest delay. */
  backoffMaxMs?: number;
}

/** The fields of a nack. */
export interface TaskRetries {
  max_deliveries: number | undefined;
  backoff_ms: number | undefined;
  backoff_max_ms: number | undefined;
}

/** By the name of the task. */
export type RetriesByTask = ReadonlyMap<string | undefined, TaskRetries>;

/** Throws TypeError, because a node would refuse every nack with an invalid value. */
export function retriesByTask(tasks: Record<string, TaskRetryOptions | undefined>, names: string[]): RetriesByTask {
  if (!isOptions(tasks)) throw new TypeError("tasks: give options by name, as { charge: { maxDeliveries: 3 } }");
  const retries = new Map<string, TaskRetries>();
  for (const [name, options] of Object.entries(tasks)) {
    if (!names.includes(name)) throw new TypeError(`tasks: this worker has no task ${name}, only ${names.join(", ")}`);
    if (options !== undefined) retries.set(name, taskRetries(options));
  }
  return retries;
}

function taskRetries(options: TaskRetryOptions): TaskRetries {
  checkOptions(options, ["maxDeliveries", "backoffMs", "backoffMaxMs"]);
  const { maxDeliveries, backoffMs, backoffMaxMs } = options;
  if (maxDeliveries !== undefined) checkPositiveInteger("maxDeliveries", maxDeliveries);
  return {
    max_deliveries: atMost("maxDeliveries", maxDeliveries, MAX_DELIVERIES_MAX),
    backoff_ms: atMost("backoffMs", wholeMs(backoffMs), DELAY_MS_MAX),
    backoff_max_ms: atMost("backoffMaxMs", wholeMs(backoffMaxMs), DELAY_MS_MAX),
  };
}

function atMost(name: string, value: number | undefined, max: number): number | undefined {
  if (value !== undefined && value > max) throw new TypeError(`${name}: ${value} exceeds the limit of ${max}`);
  return value;
}

/** The tasks' own limits. Each fetch names them, because a worker that crashes sends no nack. */
export function maxDeliveriesByTask(retries: RetriesByTask): Record<string, number> | undefined {
  const limits = new Map<string, number>();
  for (const [name, { max_deliveries }] of retries) {
    if (name !== undefined && max_deliveries !== undefined) limits.set(name, max_deliveries);
  }
  return limits.size > 0 ? Object.fromEntries(limits) : undefined;
}
