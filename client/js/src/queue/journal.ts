/** The stored steps and signals of a durable job, and the requests with which one run reads and extends them. */

import type { Schemas } from "../api";
import { nextIteration, now, sleep } from "../clock";
import { errorSummary } from "../error-text";
import { asSimpulError, explainOldNodes, Reject, SimpulError } from "../errors";
import { resultToJson } from "../jsonified";
import { newRequestId } from "../names";
import type { WorkerRequests } from "./worker-requests";
import type { RunOwner } from "./run";
import type { StepOrder } from "./step-order";

export type Step = Schemas["Step"];
/** A step of an earlier run, with its position in the journal. */
export type StoredStep = Step & { position: number };
export type StepKind = "step" | "sleep" | "wait" | "wait for any";
export type Pause = Pick<Schemas["SuspendRequest"], "name" | "kind" | "signals" | "duration_ms">;

/** A result that waits to be stored. */
interface PendingResult {
  name: string;
  /** Its name and result, encoded. */
  members: string;
  resolve: (step: Step) => void;
  reject: (error: unknown) => void;
}

const STEPS_MAX = 1_000;
const BATCH_STEPS_MAX = 101;
const BATCH_BYTES_MAX = 256 * 1024;
const RETRY_DELAY_MS = 500;
const KIND_OF_STATE: Record<Step["state"], StepKind> = {
  done: "step",
  sleeping: "sleep",
  slept: "sleep",
  waiting: "wait",
  received: "wait",
  timed_out: "wait",
};
/** A retry of the job would get these refusals again, after repeating the step. */
const FINAL_REFUSALS = ["journal_full", "payload_too_large", "field_invalid"];

export class Journal {
  /**
   * Why a step could not be stored. This run then begins no other: a handler would take the error for a failure of the
   * step, and undo its work while another worker continues the job.
   */
  failure: SimpulError | undefined;
  private readonly steps = new Map<string, StoredStep>();
  private readonly signals = new Map<string, unknown>();
  /** The names of the stored steps, and of those that this run has begun. */
  private readonly allNames = new Set<string>();
  private readonly usedNames = new Set<string>();
  private loading: Promise<number | undefined> | undefined;
  /** The first of them are in the only request in flight, so steps are stored in the order in which they ended. */
  private readonly pending: PendingResult[] = [];
  private batchStepsMax = BATCH_STEPS_MAX;
  private storedCount = 0;

  /** `retryMs`: for how long a write is retried during an outage. */
  constructor(
    private readonly requests: WorkerRequests,
    private readonly owner: RunOwner,
    private readonly order: StepOrder,
    private readonly retryMs: number,
  ) {}

  /** Reads the journal once. Returns a delay if the job must not begin now, because Redis is nearly full. */
  load(): Promise<number | undefined> {
    return (this.loading ??= this.read());
  }

  /** Reserves a name for this run, and returns its stored step. */
  reserveName(given: string, kind: StepKind): StoredStep | undefined {
    const name = given.toWellFormed(); // as a node stores it
    if (this.usedNames.has(name)) {
      const advice = kind === "wait for any" ? "Give each wait a `name`" : "In a loop, add the item's id to the name";
      throw new Error(`The step "${name}" is used twice in this job. ${advice}.`);
    }
    const step = this.steps.get(name);
    if (!step && this.allNames.size >= STEPS_MAX) {
      throw new Reject(`step ${name} did not run: a job can have ${STEPS_MAX} steps. Continue the work in a new job`);
    }
    const storedKind = step && (step.signals ? "wait for any" : KIND_OF_STATE[step.state]);
    if (step && storedKind !== kind) {
      throw new Error(`"${name}" is stored as a ${storedKind}. Give the ${kind} another name.`);
    }
    this.usedNames.add(name);
    this.allNames.add(name);
    return step;
  }

  /** For a step that was not stored. */
  releaseName(name: string): void {
    this.usedNames.delete(name.toWellFormed());
    this.allNames.delete(name.toWellFormed());
  }

  signalData(name: string): unknown {
    return this.signals.get(name.toWellFormed());
  }

  /** Resolves after the concurrent steps that were stored before this one. */
  replay(step: StoredStep): Promise<Step> {
    return new Promise((resolve) => this.order.add(step.position, () => resolve(step)));
  }

  /** Resolves in the same order. Results that are ready together share a request. */
  store(name: string, result: unknown): Promise<Step> {
    const { task, topic } = this.owner.message;
    let members = `"name":${JSON.stringify(name.toWellFormed())},"result":`;
    try {
      const source = `a step of ${task ?? topic}`;
      members += resultToJson(
        result ?? null,
        this.requests.log,
        source,
        `The result of step "${name}" of ${task ?? topic}`,
      );
    } catch (error) {
      throw new Reject(`result of step ${name} cannot be stored: ${errorSummary(error)}`);
    }
    return new Promise((resolve, reject) => {
      if (this.pending.push({ name, members, resolve, reject }) === 1) void this.storePending();
    });
  }

  /** Returns the step if it is over. Otherwise the delivery has ended. */
  async suspend(pause: Pause): Promise<Step | undefined> {
    const request = { ...pause, receipt: this.owner.message.receipt, request_id: newRequestId() };
    const send = () => {
      const response = this.requests.post("/queue/suspend", request);
      return pause.signals ? response.catch(explainOldNodes("waitForAny")) : response;
    };
    const { suspended, step, data } = await this.write(send).catch((error: unknown) => {
      throw this.onWriteFailed(error, `${pause.kind} ${pause.name}`);
    });
    if (suspended) return undefined;
    if (step.state === "received") this.signals.set(step.signal ?? step.name, data);
    return step;
  }

  private async storePending(): Promise<void> {
    while (this.pending.length > 0) {
      await nextIteration();
      const batch = this.nextBatch();
      try {
        const steps = await this.storeBatch(batch);
        batch.forEach(({ resolve }, index) =>
          this.order.add(this.steps.size + this.storedCount++, () => resolve(steps[index]!)),
        );
      } catch (error) {
        if (batch.length > 1 && error instanceof SimpulError && error.retry === "no") {
          // Either the cluster is older than 0.7.0, or single requests show which result it refuses.
          this.batchStepsMax = 1;
          continue;
        }
        for (const { name, reject } of batch) reject(this.onWriteFailed(error, `result of step ${name}`));
      }
      this.pending.splice(0, batch.length);
    }
  }

  private nextBatch(): PendingResult[] {
    const batch = this.pending.slice(0, this.batchStepsMax);
    let bytes = 0;
    const end = batch.findIndex(({ members }) => (bytes += Buffer.byteLength(members)) > BATCH_BYTES_MAX);
    return end < 0 ? batch : batch.slice(0, Math.max(end, 1));
  }

  private async storeBatch([first, ...others]: PendingResult[]): Promise<Step[]> {
    if (this.failure) throw this.failure;
    let members = `"receipt":${JSON.stringify(this.owner.message.receipt)},${first!.members}`;
    if (others.length > 0) members += `,"following":[${others.map((other) => `{${other.members}}`).join()}]`;
    const { following = [], ...step } = await this.write(() => this.requests.postMembers("/queue/step", members));
    return [step, ...following];
  }

  private async read(): Promise<number | undefined> {
    try {
      const { receipt } = this.owner.message;
      const { steps, signals, postpone_ms } = await this.requests.post("/queue/steps", { receipt });
      steps.forEach((step, position) => this.steps.set(step.name, Object.assign(step, { position })));
      for (const { name } of steps) this.allNames.add(name);
      for (const { name, data } of signals) this.signals.set(name, data);
      return postpone_ms;
    } catch (error) {
      this.loading = undefined;
      throw error;
    }
  }

  private async write<Response>(send: () => Promise<Response>): Promise<Response> {
    for (const deadline = now() + this.retryMs; ; await sleep(RETRY_DELAY_MS, this.requests.signal)) {
      try {
        return await send();
      } catch (thrown) {
        const error = asSimpulError(thrown);
        const isTransient = error.retry !== "no" && error.code !== "script_absent";
        if (!isTransient || now() >= deadline || this.owner.interruption) throw error;
      }
    }
  }

  /** Returns the error for the job's function. */
  private onWriteFailed(error: unknown, what: string): unknown {
    if (!(error instanceof SimpulError)) return error;
    if (FINAL_REFUSALS.includes(error.code)) return new Reject(`${what} cannot be stored: ${errorSummary(error)}`);
    return (this.failure = error);
  }
}
