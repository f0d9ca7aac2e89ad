/** Counts the calls that do not fit, by their task and their problem. */

export type Kind = "job" | "held cleanup" | "dead letter";

/** A reason may contain a job's own values, and then each job has another. Further groups are only counted. */
const GROUPS_MAX = 200;
const REASON_CHARS_MAX = 500;

interface Group {
  kind: Kind;
  task: string;
  reason: string;
  jobId: string;
  count: number;
}

export function counted(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? "" : "s"}`;
}

export function zeroByKind(): Record<Kind, number> {
  return { job: 0, "held cleanup": 0, "dead letter": 0 };
}

export class MisfitCounts {
  readonly byKind = zeroByKind();
  private readonly groups = new Map<string, Group>();
  private readonly ungrouped = zeroByKind();

  add(kind: Kind, task: string, jobId: string, fullReason: string): void {
    this.byKind[kind]++;
    const reason = fullReason.slice(0, REASON_CHARS_MAX);
    const key = JSON.stringify([kind, task, reason]);
    const group = this.groups.get(key);
    if (group) group.count++;
    else if (this.groups.size < GROUPS_MAX) this.groups.set(key, { kind, task, reason, jobId, count: 1 });
    else this.ungrouped[kind]++;
  }

  lines(): string[] {
    const lines = Array.from(this.groups.values(), ({ kind, task, reason, jobId, count }) => {
      const job = kind === "held cleanup" ? `in the job ${jobId}` : jobId;
      return `${counted(count, kind)} of ${task}, such as ${job}: ${reason}`;
    });
    for (const [kind, count] of Object.entries(this.ungrouped)) {
      if (count > 0) lines.push(`${counted(count, kind)} with further problems`);
    }
    return lines;
  }
}
