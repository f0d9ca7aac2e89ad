/** What a run of a job has started and not finished: steps, sleeps, waits and `withLock` calls, as a tree. */

import { AsyncLocalStorage } from "node:async_hooks";

import { now } from "./clock";
import { Condition } from "./condition";
import type { SendMemory } from "./send-memory";
import { shared } from "./shared";

/** A "phase" is the job's function, or the hooks around it. An "attempt" of a step is open only after its timeout. */
export type ScopeKind = "phase" | "step" | "attempt" | "sleep" | "wait" | "cleanup" | "lock";

/** A lock that no other owner can hold at the same time. */
export interface ExclusiveHold {
  readonly name: string;
  /** 0 once it is released or lost. */
  readonly leftMs: number;
}

/** What `acquire()` has granted. */
export interface AcquiredHold extends ExclusiveHold {
  revoke(reason: string): Promise<void>;
}

const storage = shared("currentScope", () => new AsyncLocalStorage<Scope>());

/** The innermost scope of the calling code. Undefined outside of jobs. */
export function currentScope(): Scope | undefined {
  return storage.getStore();
}

/** Whether the caller is the function of a running step. */
export function isInStep(): boolean {
  return currentScope()?.step !== undefined;
}

export class Scope {
  /** The scopes of the whole run that have not ended, without its phases. */
  readonly open: Set<Scope>;
  /** Notified when a scope of the run ends or becomes blocked. */
  readonly changed: Condition;
  /** This scope and those around it, from the inside out. */
  readonly path: Scope[];
  /** A nested scope is a part of its step, and has the same time. Each attempt of a step starts anew. */
  startedAt: number;
  /** Whether a call in it has used a name of the journal. */
  hasNestedSteps = false;
  /** Whether its work has settled. A suspension closes it before that. */
  hasEnded = false;
  /** The run has stopped waiting for it. */
  isAbandoned = false;
  /** A step that is being stored, or a lock that is being released, does not wait for the loser of a race in it. */
  isFinishing = false;
  /** For an attempt that has timed out: what the calls in it throw. */
  timeoutError: Error | undefined;
  /** For a lock: the names that it acquires together. */
  lockNames: readonly string[] = [];
  /** For a lock: it is being tried without waiting, and no node has refused it yet. */
  mayBeFree = false;
  /** For a lock that is held: releases it without waiting for its function. */
  release: (() => Promise<void>) | undefined;
  /** For a lock that is held exclusively. */
  exclusiveHold: ExclusiveHold | undefined;
  /** For the outermost scope: called by `acquire()`, which awaits what the returned function returns for its hold. */
  onAcquire: ((isExclusive: boolean) => (hold: AcquiredHold) => Promise<void> | undefined) | undefined;
  /** For a lock that is held or requested: asks its function to stop, and keeps the lock. */
  abortWork: ((reason: Error) => void) | undefined;
  /** For the scope of the job's function: what it has sent outside of steps, while a replay may follow. */
  sendMemory: (() => SendMemory | undefined) | undefined;
  /** For the outermost scope: called when an error of code that the run has started ends the process. */
  onCrash: ((error: unknown) => void) | undefined;
  /** For the outermost scope: returns what a request of `sp.call` must wait for, if anything. */
  beforeCall: ((path: string, request: object) => Promise<unknown> | undefined) | undefined;
  /** For the outermost scope: called when a call is refused. Only other code can correct a mistake. */
  onRefusal: ((error: Error, isMistake: boolean) => void) | undefined;
  /** For the outermost scope: whether the loaded journal shows that 0.19.0 or an earlier release has begun the job. */
  hasOlderCalls = false;
  /** For a phase whose function has ended. */
  outcome: "returned" | "failed" | undefined;
  private blockedCalls = 0;

  constructor(
    readonly kind: ScopeKind,
    /** For a call: its name in the journal, which is final only when that is loaded. */
    public name: string,
    readonly parent?: Scope,
  ) {
    this.open = parent?.open ?? new Set();
    this.changed = parent?.changed ?? new Condition();
    this.path = parent ? [this, ...parent.path] : [this];
    this.startedAt = parent?.step?.startedAt ?? now();
  }

  /** The innermost running step that this scope is, or is in. */
  get step(): Scope | undefined {
    return this.kind === "step" && !this.isClosed ? this : this.parent?.step;
  }

  /** The error of an attempt around this scope that has timed out. */
  get enclosingTimeout(): Error | undefined {
    return this.timeoutError ?? this.parent?.enclosingTimeout;
  }

  /** How the function that started this scope has ended, if it has. */
  get phaseOutcome(): Scope["outcome"] {
    return this.outcome ?? this.parent?.phaseOutcome;
  }

  /** Whether a step may begin here. To refuse a nested step would be to interrupt the step around it. */
  get admitsSteps(): boolean {
    if (this.kind === "step" && !this.isClosed) return true;
    return !this.outcome && (this.parent?.admitsSteps ?? true);
  }

  get isClosed(): boolean {
    return !this.open.has(this);
  }

  /** Whether a call in it cannot return before the run has ended or was suspended. Waiting for it would deadlock. */
  get isBlocked(): boolean {
    return this.blockedCalls > 0 && !this.isFinishing;
  }

  enter<Result>(work: () => Result): Result {
    return storage.run(this, work);
  }

  /** Runs `work` in a new scope inside this one. */
  async child<Result>(kind: ScopeKind, name: string, work: (scope: Scope) => Promise<Result>): Promise<Result> {
    const scope = new Scope(kind, name, this);
    this.open.add(scope);
    try {
      return await scope.enter(() => work(scope));
    } finally {
      scope.end();
    }
  }

  end(): void {
    this.hasEnded = true;
    this.close();
  }

  /** Sockets and timers that were created in it keep it alive, so it drops the lock and its signal's listeners. */
  close(): void {
    this.release = undefined;
    this.abortWork = undefined;
    this.exclusiveHold = undefined;
    this.open.delete(this);
    this.changed.notify();
  }

  /** Marks this scope and those around it as blocked. Returns a function that undoes it. */
  block(): () => void {
    const { path } = this;
    path.forEach((scope) => scope.blockedCalls++);
    this.changed.notify();
    return () => path.forEach((scope) => scope.blockedCalls--);
  }
}
