/**
 * The process's listeners for errors that no code handles. They keep the errors of a job's calls from ending the
 * process. Any other error has its usual effect, and the log names the job that it came from.
 */

import { nextIteration, setImmediate } from "../../common/clock";
import { causesOf, traceLines } from "../../common/error-text";
import type { Logger } from "../../common/log";
import { currentScope, type Scope } from "../../common/scope";
import { shared } from "../../common/shared";

const LENIENT_FLAG = /--unhandled[-_]rejections[= ]"?(warn|none)/;

interface Registry {
  /** The errors that fail nothing, each with the function that reports it. */
  harmless: WeakMap<object, () => void>;
  /** By rejected promise, by error, and by the outermost scope of the run. */
  owners: WeakMap<object, CallErrors>;
  isListening: boolean;
  /** Puts a removed listener back. A timer does so too, but Cloudflare cancels it when its request ends. */
  restoreListener?: () => void;
}

const registry = shared<Registry>("unhandledRejections", () => ({
  harmless: new WeakMap(),
  owners: new WeakMap(),
  isListening: false,
}));

/** The errors of the steps, waits and children of one run. The job may await a call long after it has failed. */
export class CallErrors {
  private readonly errors = new Set<unknown>();
  private readonly unhandled = new Map<Promise<unknown>, unknown>();
  private isRunOver = false;
  /** Bun reports rejections without their async context, and a callback of the job may have lost it. */
  private lacksContext = Boolean(process.versions.bun);

  constructor(
    root: Scope,
    private readonly job: { label: string; interruption: unknown },
    private readonly log: Logger,
  ) {
    registry.owners.set(root, this);
  }

  /** Call this before `call` rejects. The promises that the job derives from it are recognized by the error. */
  add(call: Promise<unknown>, error: unknown, lacksContext: boolean): void {
    if (programHandlesRejections()) return;
    listen();
    this.lacksContext ||= lacksContext;
    if (!this.isRunOver) this.errors.add(error);
    registry.owners.set(call, this);
    if (typeof error === "object" && error !== null) registry.owners.set(error, this);
  }

  /** Whether a promise outside the context of any job may belong to this run. */
  get mayOwnAnyPromise(): boolean {
    return this.lacksContext && !this.isRunOver;
  }

  has(error: unknown): boolean {
    return this.errors.has(error);
  }

  onUnhandled(promise: Promise<unknown>, error: unknown): void {
    registry.owners.set(promise, this);
    if (this.isRunOver) this.warn(error);
    else this.unhandled.set(promise, error);
  }

  onHandled(promise: Promise<unknown>): void {
    this.unhandled.delete(promise);
  }

  /** For a job that has returned. */
  async throwIfUnhandled(): Promise<void> {
    if (this.errors.size === 0) return;
    await nextIteration(); // Node emits its events about rejections after the pending continuations
    const [first] = this.unhandled.values();
    if (this.unhandled.size > 0) throw first;
  }

  /** Logs the errors that stay unhandled, unless the job is suspended: its next run may still await those calls. */
  onRunOver(isSuspended: boolean): void {
    setImmediate(() => {
      if (!isSuspended) new Set(this.unhandled.values()).forEach((error) => this.warn(error));
      this.isRunOver = true;
      this.errors.clear();
      this.unhandled.clear();
    });
  }

  private warn(error: unknown): void {
    const { label, interruption } = this.job;
    if (interruption && causesOf(error).includes(interruption)) return;
    this.log.warn(`${label} has ended without awaiting a step that failed:`, traceLines(error));
  }
}

/** Calls `report` if `error` becomes an unhandled rejection, which then ends neither the process nor the attempt. */
export function reportIfUnawaited(error: Error, report: () => void): void {
  listen();
  registry.harmless.set(error, report);
}

/** Lets a job log its name if its code ends the process. A monitor does not change what Node does. */
export function monitorCrashes(): void {
  shared("crashMonitor", () =>
    process.on("uncaughtExceptionMonitor", (error) => {
      if (!programHandlesExceptions()) currentRoot()?.onCrash?.(error);
    }),
  );
}

function listen(): void {
  if (registry.isListening) return registry.restoreListener?.();
  registry.isListening = true;
  prependRejectionListener();
  process.on("rejectionHandled", onRejectionHandled);
}

/** It comes first, so that it still sees a listener that the program has added with `once`. */
function prependRejectionListener(): void {
  if (process.listeners("unhandledRejection").includes(onUnhandledRejection)) return;
  process.prependListener("unhandledRejection", onUnhandledRejection);
}

function onRejectionHandled(promise: Promise<unknown>): void {
  const owner = registry.owners.get(promise);
  if (owner) return owner.onHandled(promise);
  if (process.listenerCount("rejectionHandled") > 1 || process.versions.bun) return;
  // Node emits this warning only if the event has no listener. Bun does not emit it.
  process.emitWarning("Promise rejection was handled asynchronously", "PromiseRejectionHandledWarning");
}

function onUnhandledRejection(reason: unknown, promise: Promise<unknown>): void {
  const report = registry.harmless.get(reason as Error);
  if (report) return report();
  const owner = ownerOf(promise, reason);
  if (owner && !programHandlesRejections()) return owner.onUnhandled(promise, reason);
  if (process.listenerCount("unhandledRejection") > 1) return;
  // If the listener were removed now, Node would raise the other rejections of this tick before this one.
  process.nextTick(rejectWithoutListener, reason);
}

function rejectWithoutListener(reason: unknown): void {
  process.off("unhandledRejection", onUnhandledRejection);
  void Promise.reject(reason as Error);
  registry.restoreListener = prependRejectionListener;
  setImmediate(prependRejectionListener);
}

/**
 * The steps of several jobs may throw the same value, so the promise and its async context decide first. Code outside
 * of jobs may also reject with a step's error, and that rejection is the program's own.
 */
function ownerOf(promise: Promise<unknown>, reason: unknown): CallErrors | undefined {
  const { owners } = registry;
  if (owners.has(promise)) return owners.get(promise);
  const causes = causesOf(reason);
  const root = currentRoot();
  const current = root && owners.get(root);
  if (causes.some((cause) => current?.has(cause))) return current;
  const candidates = causes.map((cause) => owners.get(cause as object));
  return candidates.find((owner) => owner && (root || owner.mayOwnAnyPromise));
}

function currentRoot(): Scope | undefined {
  return currentScope()?.path.at(-1);
}

/** Whether the program has replaced Node's default, with a listener or with a flag. */
function programHandlesRejections(): boolean {
  const ourListeners = registry.isListening ? 1 : 0;
  if (process.listenerCount("unhandledRejection") > ourListeners || programHandlesExceptions()) return true;
  return LENIENT_FLAG.test([process.env.NODE_OPTIONS, ...process.execArgv].join(" "));
}

function programHandlesExceptions(): boolean {
  return process.listenerCount("uncaughtException") > 0 || hasCaptureCallback();
}

/** Other runtimes than Node may lack this function, or have one that throws, as Cloudflare Workers do. */
function hasCaptureCallback(): boolean {
  try {
    return process.hasUncaughtExceptionCaptureCallback();
  } catch {
    return false;
  }
}
