/** Checks the stored calls of one topic with the code that a worker uses before it calls a task's function. */

import type { Schemas } from "../../common/api";
import { readTopic } from "../../queue/settings";
import { resolveTask } from "../../tasks/functions";
import type { Transformer } from "../../tasks/transformer";
import type { Transport } from "../../transport/transport";
import { counted, type Kind, MisfitCounts, zeroByKind } from "./misfit-counts";

const PROGRESS_EVERY_MS = 2_000;
const CHILD_TOPICS_MAX = 100;

export interface CheckedTasks {
  transport: Transport;
  topic: string;
  functions: object;
  transformer: Transformer | undefined;
}

export class TopicCheck {
  readonly misfits = new MisfitCounts();
  /** The topics in which the jobs have unfinished children. */
  readonly childTopics = new Set<string>();
  private readonly read = zeroByKind();

  constructor(
    readonly tasks: CheckedTasks,
    private readonly showProgress: (line: string) => void,
  ) {}

  /** Holds one page at a time. A job that changes its state meanwhile may be missed, or come twice. */
  async run(): Promise<void> {
    const { transport, topic } = this.tasks;
    const { ready, delayed, inflight, waiting, dead } = await readTopic(transport, { topic });
    const expected = ready + delayed + inflight + waiting + dead;
    let progressDueAt = 0;
    let cursor: string | null = "";
    while (cursor !== null) {
      if (expected > 0 && performance.now() >= progressDueAt) {
        progressDueAt = performance.now() + PROGRESS_EVERY_MS;
        this.showProgress(`${topic}: checked ${this.read.job + this.read["dead letter"]} of about ${expected} jobs`);
      }
      const page: Schemas["ExportedPage"] = await transport.post("/queue/export", { topic, cursor });
      for (const job of page.messages) {
        if (job.state === "finished") return; // an export ends with these
        this.checkJob(job);
      }
      cursor = page.cursor;
    }
  }

  /** What was read, and what does not fit. */
  lines(): string[] {
    const { job, "held cleanup": cleanups, "dead letter": dead } = this.read;
    const counts = [counted(job, "unfinished job"), counted(cleanups, "held cleanup"), counted(dead, "dead letter")];
    return [`${this.tasks.topic}: ${counts.join(", ")}`, ...this.misfits.lines().map((line) => `  ${line}`)];
  }

  private checkJob({ id, state, data, cancelling, journal }: Schemas["ExportedMessage"]): void {
    if (state === "dead") return this.checkCall("dead letter", id, data);
    if (!cancelling) this.checkCall("job", id, data); // such a job is never delivered again, but its cleanups are
    for (const { message } of journal?.cleanups ?? []) {
      if (message) this.checkCall("held cleanup", id, message.data); // a released cleanup is a job of its own
    }
    for (const step of journal?.steps ?? []) {
      if (step.children && step.state === "waiting" && this.childTopics.size < CHILD_TOPICS_MAX) {
        this.childTopics.add(step.children.topic);
      }
    }
  }

  private checkCall(kind: Kind, jobId: string, data: unknown): void {
    const { functions, topic, transformer } = this.tasks;
    this.read[kind]++;
    try {
      const { task, found, args } = resolveTask(functions, data, topic, transformer);
      requireArguments(task, found.length, args.length);
    } catch (error) {
      const { task } = (data ?? {}) as { task?: unknown };
      this.misfits.add(kind, typeof task === "string" ? task : "no task", jobId, (error as Error).message);
    }
  }
}

/**
 * A worker would pass `undefined` for a new parameter, and so run the task with a wrong value. A function's `length`
 * counts the parameters before the first one with a default. At run time, `note?: string` looks like a required one.
 */
function requireArguments(task: string, required: number, given: number): void {
  if (given >= required) return;
  throw new TypeError(
    `arguments of ${task} do not fit: argument ${given + 1} of ${required} is missing. ` +
      "If it is optional, give it a default, as in `note: string | undefined = undefined`",
  );
}
