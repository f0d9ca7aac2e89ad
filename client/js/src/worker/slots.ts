/** Counts the slots of a worker. A job frees its slot while it waits for a backoff in memory. */

import { now, waitAtMost } from "../common/clock";
import type { Message } from "../tasks/message";

export interface SlotUser {
  readonly message: Message;
  readonly interruption: Error | undefined;
  /** Whether one of its steps is running. */
  readonly isInStep: boolean;
}

export class Slots {
  private readonly holders = new Set<SlotUser>();
  /** The jobs whose backoff has ended, oldest first. They get a slot before any new job. */
  private readonly waiting = new Map<SlotUser, () => void>();

  constructor(
    private readonly concurrency: number,
    private readonly onFreed: () => void,
  ) {}

  get freeCount(): number {
    return Math.max(this.concurrency - this.holders.size, 0);
  }

  get users(): ReadonlySet<SlotUser> {
    return this.holders;
  }

  take(job: SlotUser): void {
    this.holders.add(job);
    this.endWait(job);
  }

  free(job: SlotUser): void {
    this.holders.delete(job);
    this.endWait(job);
    const [next] = this.waiting.keys();
    if (next && this.freeCount > 0) this.take(next);
    else this.onFreed();
  }

  /**
   * The jobs in the slots may be waiting for a semaphore that this one holds. So one job may exceed the concurrency
   * after `longestMs`, or after `briefMs` if they are all of its own task and none of them runs a step. A further job
   * may do so only after `longestMs`, and while none of them runs a step.
   */
  async reclaim(job: SlotUser, briefMs: number, longestMs: number): Promise<void> {
    if (this.freeCount > 0) return this.take(job);
    const ended = new Promise<void>((resolve) => this.waiting.set(job, resolve));
    const endsAt = now() + longestMs;
    const mayBeBlocked = (holder: SlotUser) => holder.message.task === job.message.task && !holder.isInStep;
    for (;;) {
      await waitAtMost(briefMs, ended);
      if (!this.waiting.has(job)) return;
      if (job.interruption) return this.endWait(job);
      const holders = [...this.holders];
      const isOverdue = now() >= endsAt;
      const isFirstAbove = holders.length <= this.concurrency;
      if (isFirstAbove && (isOverdue || holders.every(mayBeBlocked))) return this.take(job);
      if (isOverdue && holders.every(({ isInStep }) => !isInStep)) return this.take(job);
    }
  }

  private endWait(job: SlotUser): void {
    this.waiting.get(job)?.();
    this.waiting.delete(job);
  }
}
