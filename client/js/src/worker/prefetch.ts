/** How many messages a worker fetches in advance. */

const PREFETCH_MAX = 1_000;
/** Fast functions never wait for messages, and other workers still get their share. */
const PREFETCH_MS = 100;
/** The speed is averaged over this much work, so that one pause among many quick jobs does not make it jump. */
const WINDOW_MS = 200;

export class Prefetch {
  private jobsPerMs = 0;
  private measuredMs = 0;
  /** Jobs that finished since the topic last ran dry. Without a backlog, there is nothing to gain by prefetching. */
  private streak = 0;

  get count(): number {
    return Math.min(Math.floor(this.jobsPerMs * PREFETCH_MS), 2 * this.streak, PREFETCH_MAX);
  }

  /** `costMs`: for how long the job occupied the whole worker. */
  onFinished(costMs: number): void {
    const earlierMs = Math.max(Math.min(this.measuredMs, WINDOW_MS - costMs), 0);
    this.measuredMs = earlierMs + Math.max(costMs, 0.001);
    this.jobsPerMs = (this.jobsPerMs * earlierMs + 1) / this.measuredMs;
    this.streak++;
  }

  reset(): void {
    this.streak = 0;
  }
}
