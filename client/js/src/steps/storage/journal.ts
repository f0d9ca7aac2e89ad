/** The stored steps and signals of a durable job, and the requests with which one run reads and extends them. */

import type { Answer, Path, Schemas } from "../../common/api";
import { nextIteration, now, sleep } from "../../common/clock";
import { errorSummary } from "../../common/error-text";
import { asSimpulError, Reject, SimpulError } from "../../common/errors";
import { toJson } from "../../common/json";
import { newRequestId } from "../../common/names";
import { refusal } from "../../common/refusal";
import type { WorkerRequests } from "../../queue/worker-requests";
import { encodeResult } from "../../tasks/transformer";
import { Backlog } from "../waiting/backlog";
import { FailureWriter } from "./failure-writer";
import { JournalSize } from "./journal-size";
import type { Run } from "../lifecycle/run";
import type { RunOwner } from "../lifecycle/run-owner";
import { type Doubt, StepNotes } from "./step-notes";

export type Step = Schemas["Step"];
/** A step of an earlier run, with its position among the concluded ones. Its backoff ends at `dueAt`, by `now()`. */
export type StoredStep = Step & { position: number; dueAt: number };
export type StepKind = "step" | "sleep" | "wait" | "wait for any" | "call of children";
export type Pause = Pick<Schemas["SuspendRequest"], "name" | "kind" | "signals" | "duration_ms">;
export type OpenCall = Pause & { kind: "sleep" | "wait" };

interface ResultOptions {
  /** Whether the job's cleanups are dropped with it. */
  isPivot?: boolean;
  doubt?: Doubt;
}

/** A result that waits to be stored. */
interface PendingResult {
  name: string;
  /** Its name and result, encoded. */
  members: string;
  runMs: number;
  isPivot: boolean;
  resolve: (step: Step) => void;
  reject: (error: unknown) => void;
}

export const STEPS_MAX = 1_000;
const STEP_BYTES_MAX = 256 * 1024;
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
  /** Whether a call inside a step is named below it. A job that 0.19.0 or an earlier release has begun keeps its names. */
  isScoped = false;
  /** The cleanups as this run has found them. */
  earlierCleanups: Schemas["Cleanup"][] = [];
  /** The names of the cleanups that a failure of the job would release. */
  heldCleanups: string[] = [];
  /** The steps whose children this run need not check. */
  stillWaiting = new Set<string>();
  /** Whether a child may have the topic and the ordering key of this job. */
  childrenMayShareKey = false;
  /** Whether a failure of the job would undo its work. */
  wouldBeUndone = false;
  /** Whether a request of this job has had `others`, so that all must. */
  concurrentWaits = false;
  /** When the journal was read, by the clock of Redis. */
  loadedAtMs = 0;
  /** Whether an earlier run has stored a nested step, or the ending of a step. */
  hasNestedSteps = false;
  /** The replies to what earlier runs have sent outside of steps. */
  sent: Schemas["SentRecord"][] = [];
  readonly backlog = new Backlog();
  readonly notes = new StepNotes();
  private readonly steps = new Map<string, StoredStep>();
  private readonly signals = new Map<string, unknown>();
  /** The names of the stored steps, and of those that this run has begun. A sleep or a wait counts at its end. */
  private readonly allNames = new Set<string>();
  private readonly usedNames = new Set<string>();
  private readonly nestedNames = new Set<string>();
  private loading: Promise<number | undefined> | undefined;
  /** In the order in which the steps ended. The first of them are in flight. */
  private readonly pending: PendingResult[] = [];
  private batchStepsMax = BATCH_STEPS_MAX;
  private readonly failures: FailureWriter;
  private readonly size: JournalSize;
  private storedCount = 0;
  /** The last write that may conclude a step. These are sent one at a time, so their order is that of the journal. */
  private lastWrite: Promise<unknown> = Promise.resolve();
  private readonly owner: RunOwner;

  constructor(
    private readonly requests: WorkerRequests,
    private readonly run: Run,
  ) {
    this.owner = run.owner;
    this.failures = new FailureWriter(requests);
    this.size = new JournalSize(run.owner, requests.log);
  }

  get allEarlierSteps(): Iterable<StoredStep> {
    return this.steps.values();
  }

  /** Without the open sleeps and waits of a job that has waited for several at once. */
  get earlierSteps(): Iterable<Step> {
    return [...this.steps.values()].filter((step) => !(this.concurrentWaits && isOpenPause(step)));
  }

  /** Whether an earlier run has started this sleep, or the timeout of this wait. */
  hasStartedTimer(name: string): boolean {
    return Boolean(this.steps.get(name.toWellFormed())?.until_ms);
  }

  /** Whether an earlier run has begun this call of children. */
  hasBegunChildren(name: string): boolean {
    return Boolean(this.steps.get(name.toWellFormed())?.children);
  }

  /** Reads the journal once. Returns a delay if the job must not begin now, because Redis is nearly full. */
  load(): Promise<number | undefined> {
    return (this.loading ??= this.read());
  }

  /** The error for a name that an earlier run has used for another kind of step. */
  kindMismatch(given: string, kind: StepKind): Error | undefined {
    const name = given.toWellFormed();
    const step = this.steps.get(name);
    if (!step || this.usedNames.has(name) || kindOf(step) === kind) return undefined;
    return new Error(`"${name}" is stored as a ${kindOf(step)}. Give the ${kind} another name.`);
  }

  earlierStep(name: string): StoredStep | undefined {
    return this.steps.get(name.toWellFormed());
  }

  /** The entries that earlier runs have stored after this one, including the open sleeps and waits. */
  stepsAfter(step: StoredStep): StoredStep[] {
    const steps = [...this.steps.values()];
    return steps.slice(steps.indexOf(step) + 1);
  }

  earlierCleanup(given: string): Schemas["Cleanup"] | undefined {
    const name = given.toWellFormed();
    return this.earlierCleanups.find((cleanup) => cleanup.name === name);
  }

  /** Whether the job's failure would fail an ancestor that holds cleanups. */
  get isChildInSaga(): boolean {
    return this.owner.isInSaga && this.earlierCleanups.length === 0;
  }

  /** Whether any run has stored the outcome of a step, or is storing one. */
  get hasResults(): boolean {
    return this.steps.size + this.storedCount + this.pending.length > 0;
  }

  /** Reserves a name for this run, and returns its stored step. */
  reserveName(given: string, kind: StepKind, isNested: boolean): StoredStep | undefined {
    const name = given.toWellFormed(); // as a node stores it
    if (this.usedNames.has(name)) throw refusal(usedTwice(name, kind));
    const step = this.steps.get(name);
    if (!step && this.allNames.size >= STEPS_MAX) {
      throw new Reject(`step ${name} did not run: a job can have ${STEPS_MAX} steps. Continue the work in a new job`);
    }
    this.usedNames.add(name);
    if (isNested) this.nestedNames.add(given);
    if (kind === "step" || kind === "call of children") this.allNames.add(name);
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
    return new Promise((resolve) => this.run.order.add(step.position, () => resolve(step), kindOf(step)));
  }

  /** Like `replay`, at the place directly after the step `previous`, or else before all steps. */
  replayAfter(step: StoredStep, previous: string | undefined): Promise<Step> {
    const position = previous === undefined ? -1 : (this.earlierStep(previous)?.position ?? step.position - 1);
    return this.replay({ ...step, position: position + (step.position + 1) / (STEPS_MAX + 1) });
  }

  /** Resolves in the same order. Results that are ready together share a request. */
  store(name: string, result: unknown, runMs: number, { isPivot = false, doubt }: ResultOptions = {}): Promise<Step> {
    const { task, topic } = this.owner.message;
    let json: string;
    let bytes: number;
    try {
      const subject = `The result of step "${name}" of ${task ?? topic}`;
      json = encodeResult(this.owner.transformer, result, this.requests.log, `a step of ${task ?? topic}`, subject);
      bytes = Buffer.byteLength(json);
      if (bytes > STEP_BYTES_MAX) {
        const advice = "Store it elsewhere, and return a reference";
        throw new RangeError(`it has ${bytes} bytes, and the limit is ${STEP_BYTES_MAX}. ${advice}`);
      }
      this.size.add(name, bytes);
    } catch (error) {
      const advice = error instanceof TypeError ? " Let the step return plain data, such as the rows of a query." : "";
      throw new Reject(`result of step ${name} cannot be stored: ${errorSummary(error)}${advice}`);
    }
    const notes = this.notes.encode(name, result, STEP_BYTES_MAX - bytes, doubt);
    return this.storeEncoded(name, json + notes, runMs, isPivot);
  }

  /** Drops held cleanups, by default all, for a pivot whose result is stored already, or cannot be stored. */
  async dropCleanups(name: string, cleanups?: string[]): Promise<void> {
    let members = `"name":${JSON.stringify(name.toWellFormed())},"result":null,"pivot_only":true`;
    if (cleanups) members += `,"cleanups":${JSON.stringify(cleanups)}`;
    await this.writeInOrder(() => this.post("/queue/step", members)).catch((error: unknown) => {
      throw this.onWriteFailed(error, `pivot ${name}`);
    });
    this.heldCleanups = cleanups ? this.heldCleanups.filter((held) => !cleanups.includes(held)) : [];
  }

  /**
   * Begins to store a control entry that matters only once the step around it is stored. That step's result follows it,
   * and meets the same refusal. So no call waits for it, which could change the winner of a race.
   */
  storeMarker(name: string, result: string | null): void {
    this.reserveName(name, "step", true);
    this.size.addStored(name, result);
    this.storeEncoded(name, JSON.stringify(result), 0).catch(() => {});
  }

  /** Stores how a step has ended without a result. The entry is nested, because no call of the job has its name. */
  storeEnding(name: string, ending: object): Promise<Step> {
    this.reserveName(name, "step", true);
    const json = toJson(ending, this.requests.log, `The entry "${name}"`);
    const bytes = Buffer.byteLength(json);
    this.size.add(name, bytes);
    return this.storeEncoded(name, json + this.notes.encode(name, ending, STEP_BYTES_MAX - bytes), 0);
  }

  /** `result` is its JSON, which further members of the request may follow. */
  private storeEncoded(name: string, result: string, runMs: number, isPivot = false): Promise<Step> {
    const members = `"name":${JSON.stringify(name.toWellFormed())},"result":${result}`;
    return new Promise((resolve, reject) => {
      if (this.pending.push({ name, members, runMs, isPivot, resolve, reject }) === 1) void this.storePending();
    });
  }

  /** Stores a failed attempt. The step that it returns may have been concluded earlier. */
  async storeFailure(failure: Omit<Schemas["FailStepRequest"], "receipt">): Promise<Step> {
    const request = { ...failure, receipt: this.owner.message.receipt, nested: this.nestedMark(failure.name) };
    const send = () => this.afterFlush((stream_gap) => this.failures.writeAttempt({ ...request, stream_gap }));
    return this.conclude(send, `failure of step ${failure.name}`);
  }

  /** `members` are the encoded fields of the request. */
  storeChildren(name: string, members: string, beside: () => string[]): Promise<Schemas["ChildrenProgress"]> {
    const send = async () => {
      const progress = await this.failures.writeChildren(this.withReceipt(this.withMark(name, members)), beside);
      if (isConcluded(progress.step)) this.size.addStored(name, progress.step.result);
      return progress;
    };
    return this.conclude(send, `children ${name}`);
  }

  /** Stores an encoded message. Cleanups have their own names, and no position. */
  async storeCleanup(name: string, message: () => string): Promise<void> {
    this.heldCleanups.push(name);
    this.wouldBeUndone = true;
    const members = `"name":${JSON.stringify(name)},"message":${message()}`;
    const send = () => this.post("/queue/on-failure", members);
    await this.write(send).catch((error: unknown) => {
      throw this.onWriteFailed(error, `cleanup ${name}`);
    });
  }

  /** Stores a record of replies, which is no step. Null records that replies are missing. */
  async storeSent(replies: object | null): Promise<void> {
    const request = { receipt: this.owner.message.receipt, name: newRequestId(), result: replies, sent: true };
    await this.writeInOrder(() => this.requests.post("/queue/step", request)).catch((error: unknown) => {
      throw this.onWriteFailed(error, "sent messages");
    });
  }

  /** Returns the step that is over, which may be one of `calls`. Otherwise the delivery has ended. */
  async suspend(pause: Pause, calls: OpenCall[] | undefined, prefer: string | undefined): Promise<Step | undefined> {
    const others = calls?.map((call) => ({ ...call, nested: this.nestedMark(call.name) }));
    const { receipt } = this.owner.message;
    const nested = this.nestedMark(pause.name);
    const request = { ...pause, others, receipt, request_id: newRequestId(), prefer, nested };
    const send = () => this.requests.post("/queue/suspend", request);
    if (this.run.emitter) await this.run.flushStream();
    const { suspended, step, data } = await this.write(send).catch((error: unknown) => {
      throw this.onWriteFailed(error, `${pause.kind} ${pause.name}`);
    });
    if (suspended) return undefined;
    if (step.state === "received") this.signals.set(step.signal ?? step.name, data);
    this.allNames.add(step.name);
    return step;
  }

  /** Resolves with an outcome that was just stored, after the steps that were stored before it. */
  inOrder<Outcome>(outcome: Outcome): Promise<Outcome> {
    return new Promise((resolve) => this.resumeLast(() => resolve(outcome)));
  }

  /** Sends a write that may conclude a step, and resolves after the steps that were stored before it. */
  private async conclude<Response>(send: () => Promise<Response>, what: string): Promise<Response> {
    const response = await this.writeInOrder(send).catch((error: unknown) => {
      throw this.onWriteFailed(error, what);
    });
    return this.inOrder(response);
  }

  private resumeLast(resume: () => void): void {
    this.run.order.add(this.steps.size + this.storedCount++, resume);
  }

  private async storePending(): Promise<void> {
    while (this.pending.length > 0) {
      await nextIteration();
      const batch = this.nextBatch();
      try {
        const steps = await this.storeBatch(batch);
        batch.forEach(({ resolve }, index) => this.resumeLast(() => resolve(steps[index]!)));
      } catch (error) {
        if (batch.length > 1 && error instanceof SimpulError && error.retry === "no") {
          // Single requests show which result the node refuses.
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
    const isNested = this.nestedNames.has(batch[0]!.name); // a request marks all of its steps, or none
    const end = batch.findIndex(({ name, members, isPivot }, index) => {
      bytes += Buffer.byteLength(members);
      // Only the first step of a request can be a pivot.
      return bytes > BATCH_BYTES_MAX || this.nestedNames.has(name) !== isNested || (isPivot && index > 0);
    });
    return end < 0 ? batch : batch.slice(0, Math.max(end, 1));
  }

  private async storeBatch([first, ...others]: PendingResult[]): Promise<Step[]> {
    const encode = ({ members, runMs }: PendingResult) => `"run_ms":${runMs},${members}`;
    let members = this.withMark(first!.name, encode(first!));
    if (first!.isPivot) members += `,"pivot":true`;
    if (others.length > 0) members += `,"following":[${others.map((other) => `{${encode(other)}}`).join()}]`;
    const post = (hasGap?: true) => this.post("/queue/step", hasGap ? `"stream_gap":true,${members}` : members);
    const { following = [], ...step } = await this.writeInOrder(() => this.afterFlush(post));
    if (first!.isPivot) this.heldCleanups = [];
    return [step, ...following];
  }

  private async read(): Promise<number | undefined> {
    try {
      const { receipt } = this.owner.message;
      const response = await this.requests.post("/queue/steps", { receipt, scoped: true });
      const { steps, signals, cleanups = [], postpone_ms, now_ms = 0 } = response;
      this.backlog.onLoaded(response);
      this.size.onLoaded(response);
      this.loadedAtMs = now_ms;
      this.sent = response.sent ?? [];
      this.isScoped = response.scoped ?? false;
      if (!this.isScoped && !postpone_ms) this.run.onOlderJournal();
      this.earlierCleanups = cleanups;
      this.heldCleanups = cleanups.filter(({ message }) => message).map(({ name }) => name);
      this.owner.isInSaga = response.in_saga ?? false;
      this.wouldBeUndone = this.heldCleanups.length > 0 || (response.in_saga === true && steps.length > 0);
      this.stillWaiting = new Set(response.still_waiting);
      this.childrenMayShareKey = response.children_may_share_key ?? false;
      const clockOffset = now() - now_ms;
      let position = 0;
      for (const step of steps) {
        this.steps.set(step.name, Object.assign(step, { position, dueAt: (step.until_ms ?? 0) + clockOffset }));
        if (isConcluded(step)) position++;
        if (step.nested) this.hasNestedSteps = true;
        this.notes.onLoaded(step);
      }
      this.concurrentWaits = response.concurrent_waits ?? false;
      for (const { name } of this.earlierSteps) this.allNames.add(name);
      for (const { name, data } of signals) this.signals.set(name, data);
      if (response.has_stream) this.run.openStream().voidStale(response.stale_steps ?? []);
      return postpone_ms;
    } catch (error) {
      this.loading = undefined;
      throw error;
    }
  }

  private post<P extends Path>(path: P, members: string): Promise<Answer<P>> {
    return this.requests.postMembers(path, this.withReceipt(members));
  }

  /** A stored step emits nothing again. So if its items may be lost, the same request stores a gap. */
  private async afterFlush<Response>(post: (hasGap?: true) => Promise<Response>): Promise<Response> {
    const isFlushed = !this.run.emitter || (await this.run.flushStream());
    return isFlushed ? post() : post(true);
  }

  /** The field `nested` of a request about this step. */
  private nestedMark(name: string): true | undefined {
    return this.nestedNames.has(name) || undefined;
  }

  /** Adds the mark of a nested step to the encoded fields of a request. */
  private withMark(name: string, members: string): string {
    return this.nestedNames.has(name) ? `"nested":true,${members}` : members;
  }

  private withReceipt(members: string): string {
    return `"receipt":${JSON.stringify(this.owner.message.receipt)},${members}`;
  }

  private writeInOrder<Response>(send: () => Promise<Response>): Promise<Response> {
    const response = this.lastWrite.then(() => (this.failure ? Promise.reject(this.failure) : this.write(send)));
    this.lastWrite = response.catch(() => {});
    return response;
  }

  private async write<Response>(send: () => Promise<Response>): Promise<Response> {
    for (const deadline = now() + this.run.stepWaitMs; ; await sleep(RETRY_DELAY_MS, this.requests.signal)) {
      try {
        return await send();
      } catch (thrown) {
        const error = asSimpulError(thrown);
        if (error.retry === "no" || now() >= deadline || this.owner.interruption) throw error;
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

/** Whether the step has its outcome. */
export function isConcluded({ state }: Step): boolean {
  return state !== "sleeping" && state !== "waiting";
}

function isOpenPause(step: Step): boolean {
  return !isConcluded(step) && !step.children && !step.failure;
}

export function usedTwice(name: string, kind: StepKind): Error {
  return new Error(`The step "${name}" is used twice in this job. ${adviceForLoop(name, kind)}.`);
}

function adviceForLoop(name: string, kind: StepKind): string {
  if (kind !== "wait" && kind !== "wait for any") return "In a loop, add the item's id to the name";
  const signals = kind === "wait" ? JSON.stringify([name]) : "names";
  return (
    "To wait again after a timeout, give each wait a `name`: " +
    `waitForAny(${signals}, { timeoutMs, name: "wait " + round }). ` +
    "If each round has its own signal, put the round into the signal's name"
  );
}

export function kindOf({ state, signals, children, failure }: Step): StepKind {
  if (children) return "call of children";
  if (failure) return "step";
  return signals ? "wait for any" : KIND_OF_STATE[state];
}
