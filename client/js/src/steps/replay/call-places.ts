/**
 * Finds the step that a call belongs to, and so the name under which it is stored.
 *
 * The async context shows that step. But a limiter such as p-queue starts a queued function in the context of the one
 * that has just ended, which may belong to another step or another job. So each place says how far it can be trusted.
 */

import { nextIteration } from "../../common/clock";
import { currentScope, type Scope } from "../../common/scope";
import type { CallKind } from "../lifecycle/admission";
import type { Run } from "../lifecycle/run";
import type { Journal } from "../storage/journal";
import { nameBelow } from "../storage/names";
import type { Doubt } from "../storage/step-notes";

/** One call of a step's function. */
interface StepFunction {
  state: "synchronous" | "pending" | "returned" | "failed";
  lastCall?: Scope;
}

export interface Place {
  /** The name that the program has given. */
  readonly given: string;
  /** The step below which it is stored. */
  parent: Scope | undefined;
  /**
   * - `certain`: outside of steps, or before the first `await` of its parent's function
   * - `inherited`: later in that function, or queued in a limiter that this function has used
   * - `lost`: it has no parent, but may belong to a step that is running
   */
  context: "certain" | "inherited" | "lost";
  /** The position of the last stored outcome that had returned before the call. */
  readonly replayedUpTo: number;
  /** The last sleep or wait that had returned before the call. */
  readonly lastPause: string | undefined;
  /** Whether an outcome has led to the call. */
  readonly followsOutcome: boolean;
  /** Whether the parent's previous call was still open. */
  overlaps: boolean;
}

export class CallPlaces {
  private readonly functions = new WeakMap<Scope, StepFunction>();
  private readonly places = new WeakMap<Scope, Place>();
  private runningCount = 0;
  private lastPause: string | undefined;

  constructor(
    private readonly run: Run,
    private readonly journal: Journal,
  ) {}

  /** Call `work` of the result in place of the step's function, and `end` when that has settled. */
  watch(step: Scope, work: (...args: unknown[]) => unknown) {
    const watched: StepFunction = { state: "pending" };
    this.functions.set(step, watched);
    this.runningCount++;
    return {
      work: (...args: unknown[]) => {
        watched.state = "synchronous";
        try {
          return work(...args);
        } finally {
          watched.state = "pending";
        }
      },
      end: (state: "returned" | "failed") => {
        watched.state = state;
        this.runningCount--;
      },
    };
  }

  /** The place of a call that is being made. The journal is loaded if it is inside a step. */
  find(kind: CallKind, given: string): Place {
    const { lastReplayed, isResuming } = this.run.order;
    // A spread of these fields would take a quarter of the time of a replayed step.
    const place: Place = {
      given,
      parent: undefined,
      context: "certain",
      replayedUpTo: lastReplayed,
      lastPause: this.lastPause,
      followsOutcome: isResuming,
      overlaps: false,
    };
    if (this.runningCount === 0 || !this.journal.isScoped || isNamedAfterSignals(kind, given)) return place;
    const caller = this.run.callerScope;
    return Object.assign(place, this.contextOf(caller, caller === currentScope()));
  }

  onOpened(call: Scope, place: Place): void {
    this.places.set(call, place);
    const parent = place.parent && this.functions.get(place.parent)!;
    if (!parent) return;
    place.overlaps = parent.lastCall?.isClosed === false;
    parent.lastCall = call;
  }

  onPauseReturned(name: string): void {
    this.lastPause = name.toWellFormed();
  }

  of(call: Scope): Place {
    return this.places.get(call)!;
  }

  /** A limiter starts its next function just before the function of the previous step returns. */
  async confirm(call: Scope): Promise<void> {
    const place = this.of(call);
    await nextIteration();
    if (this.functions.get(place.parent!)!.state !== "returned") return;
    Object.assign(place, this.contextOf(call.parent!, true));
  }

  /** For a step whose function has ended: why it may not belong to its parent. */
  doubtAbout(step: Scope): Doubt | undefined {
    const { parent, context, followsOutcome, overlaps } = this.of(step);
    if (context !== "inherited") return undefined;
    const around = this.functions.get(parent!)!;
    const isBesideParent = followsOutcome && (overlaps || around.lastCall !== step);
    return isBesideParent || !isRunning(around) ? "detached" : "inherited";
  }

  private contextOf(caller: Scope, isOwnContext: boolean): Pick<Place, "parent" | "context"> {
    const steps = caller.path.filter((scope) => this.functions.has(scope));
    const parent = steps.find((step) => isRunning(this.functions.get(step)!));
    if (parent) {
      const isSynchronous = parent === steps[0] && this.functions.get(parent)!.state === "synchronous";
      return { parent, context: isSynchronous ? "certain" : "inherited" };
    }
    const isOutsideSteps = isOwnContext && steps.length === 0;
    return { parent, context: isOutsideSteps || this.runningCount === 0 ? "certain" : "lost" };
  }
}

export function nameAt({ parent, given }: Place): string {
  return parent ? nameBelow(parent.name, given) : given;
}

/** Such a wait keeps its name inside a step. */
export function isNamedAfterSignals(kind: CallKind, name: string): boolean {
  return kind === "wait" || (kind === "wait for any" && name.startsWith("any:"));
}

function isRunning({ state }: StepFunction): boolean {
  return state === "synchronous" || state === "pending";
}
