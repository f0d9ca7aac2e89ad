/** Notices a job that waits for the result of another job, and itself keeps that job from running. */

import type { Schemas } from "../common/api";
import type { Logger } from "../common/log";
import { shared } from "../common/shared";
import { jobStorage, type Message } from "./message";

/** Workers of other processes have this long to take the awaited job. */
export const CHECK_EVERY_MS = 3_000;

export interface Slots {
  topic: string;
  concurrency: number;
  running(): Message[];
}

/** Those of all workers in this process. */
export const workerSlots = shared("workerSlots", () => new Set<Slots>());
/** For how many results of its own topic each job waits. */
const waitCounts = shared("resultWaits", () => new WeakMap<Message, number>());

export class ResultWait {
  private constructor(private readonly caller: Message) {
    waitCounts.set(caller, (waitCounts.get(caller) ?? 0) + 1);
  }

  /** Undefined unless the calling code is a job of this topic. `end` must follow. */
  static begin(topic: string): ResultWait | undefined {
    const caller = jobStorage.getStore();
    return caller?.topic === topic ? new ResultWait(caller) : undefined;
  }

  end(): void {
    waitCounts.set(this.caller, waitCounts.get(this.caller)! - 1);
  }

  warnIfBlocked(awaited: Schemas["Found"], log: Logger): void {
    const reason = this.whyBlocked(awaited);
    if (!reason) return;
    const { id, task, topic } = this.caller;
    log.warnOnce(
      `Job ${id} of ${topic} waits for the result of job ${awaited.id}, which has not started: ${reason}`,
      `${task} in ${topic} waits for a job that is ${awaited.state}`,
    );
  }

  private whyBlocked({ state, message }: Schemas["Found"]): string | undefined {
    const { topic, key } = this.caller;
    const workers = [...workerSlots].filter((slots) => slots.topic === topic);
    const waiting = workers.flatMap((slots) => slots.running()).filter((job) => waitCounts.get(job));
    if (!waiting.includes(this.caller)) return undefined; // the wait has outlasted its job
    if (state === "waiting" && key !== undefined && message?.key === key) {
      return `both have the same key "${key}", whose jobs run in order. Give it another key.`;
    }
    const concurrency = workers.reduce((sum, slots) => sum + slots.concurrency, 0);
    if (state !== "ready" || waiting.length < concurrency) return undefined;
    return (
      `every slot of its worker waits for a result (concurrency: ${concurrency}). ` +
      "Put the awaited task into another topic, or let it send a signal and use waitFor(), which frees the slot."
    );
  }
}
