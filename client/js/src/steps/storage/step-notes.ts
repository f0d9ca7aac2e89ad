/**
 * The notes beside the results of steps: that a result was `undefined`, and which steps may have lost a race.
 *
 * A suspicion goes with the next result that the run stores, so it needs neither a request nor an entry of its own.
 */

import type { Schemas } from "../../common/api";

/** The most that the suspicions of one job may take of its journal. */
const SUSPECTS_BYTES_MAX = 32 * 1024;
const DOUBT_BYTES_MAX = 64;

/** The job has gone on to a call, and no stored outcome had led to it. */
export interface Overtaking {
  next: string;
  /** The calls of concurrent branches that may also have overtaken the step. */
  others?: string[];
  /** How long the run had lasted by then. */
  run_ms: number;
}

/** A step has returned after the job's function had stopped awaiting it. */
export interface LeftStep {
  /** How many functions still awaited it. */
  awaiters: number;
  step_ms: number;
  run_ms: number;
}

/**
 * Why a step may not belong to the step below which it is stored. `inherited`: only its async context says so.
 * `detached`: it has also outlasted that step's function, or run beside its other calls.
 */
export type Doubt = "inherited" | "detached";

interface Notes {
  context?: Doubt;
  /** JSON has only null. */
  undefined?: true;
  /** By the name of the step. Null withdraws an earlier suspicion. */
  suspects?: [string, Overtaking | null][];
  /** Like `suspects`. */
  left?: [string, LeftStep | null][];
}

export class StepNotes {
  /** Those of earlier runs. */
  readonly suspects = new Map<string, Overtaking | null>();
  readonly left = new Map<string, LeftStep | null>();
  private readonly unsent = new Map<string, Overtaking | null>();
  private readonly unsentLeft = new Map<string, LeftStep | null>();
  /** The last call beside each running suspect. */
  private readonly lastCalls = new Map<string, Overtaking>();
  private bytesLeft = SUSPECTS_BYTES_MAX;

  onLoaded({ notes }: Schemas["Step"]): void {
    const { suspects, left } = (notes ?? {}) as Notes;
    if (!suspects && !left) return;
    this.bytesLeft -= Buffer.byteLength(JSON.stringify(notes));
    for (const [step, overtaking] of suspects ?? []) this.suspects.set(step, overtaking);
    for (const [step, note] of left ?? []) this.left.set(step, note);
  }

  addSuspect(step: string, overtaking: Overtaking | null): void {
    this.unsent.set(step.toWellFormed(), overtaking);
  }

  isUnsent(step: string): boolean {
    return this.unsent.has(step.toWellFormed());
  }

  /** Such notes leave half of the space to the suspects. */
  addLeft(step: string, note: LeftStep | null): void {
    if (this.bytesLeft > SUSPECTS_BYTES_MAX / 2 || note === null) this.unsentLeft.set(step.toWellFormed(), note);
  }

  forgetLeft(step: string): void {
    this.unsentLeft.delete(step.toWellFormed());
  }

  isLeftUnsent(step: string): boolean {
    return this.unsentLeft.has(step.toWellFormed());
  }

  /** Of the many calls that may begin beside a step, it stores the first at once, and the last with that step. */
  addRunningSuspect(step: string, overtaking: Overtaking): void {
    if (!this.lastCalls.has(step) || this.unsent.has(step)) this.addSuspect(step, overtaking);
    this.lastCalls.set(step, overtaking);
  }

  /** The member of a request that follows this result, if any. Suspicions that do not fit wait for the next result. */
  encode(step: string, result: unknown, roomBytes: number, doubt?: Doubt): string {
    const lastCall = this.lastCalls.get(step);
    if (lastCall) this.addSuspect(step, lastCall);
    const notes: Notes = result === undefined ? { undefined: true } : {};
    if (doubt && roomBytes > DOUBT_BYTES_MAX) notes.context = doubt;
    if (this.unsent.size + this.unsentLeft.size > 0) {
      const json = JSON.stringify({ ...notes, suspects: listOf(this.unsent), left: listOf(this.unsentLeft) });
      const bytes = Buffer.byteLength(json);
      if (bytes > this.bytesLeft) this.clearUnsent();
      else if (bytes < roomBytes) {
        this.bytesLeft -= bytes;
        this.clearUnsent();
        return `,"notes":${json}`;
      }
    }
    return notes.undefined || notes.context ? `,"notes":${JSON.stringify(notes)}` : "";
  }

  private clearUnsent(): void {
    this.unsent.clear();
    this.unsentLeft.clear();
  }
}

function listOf<Note>(notes: Map<string, Note>): [string, Note][] | undefined {
  return notes.size > 0 ? [...notes] : undefined;
}

export function doubtIn({ notes }: Schemas["Step"]): Doubt | undefined {
  return (notes as Notes | undefined)?.context;
}

/** Whether the step's function has returned `undefined`. */
export function hasReturnedUndefined({ notes }: Schemas["Step"]): boolean {
  return (notes as Notes | undefined)?.undefined === true;
}
