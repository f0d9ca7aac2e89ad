/**
 * Finds the entry of a call that an earlier run has stored in another place, so that the call is not repeated.
 *
 * A deploy may wrap a stored call in a new step, or unwrap it. And a limiter may give a call another async context in
 * each run (`call-places.ts`). Where the journal cannot show whose entry it is, the job stops.
 */

import { now, waitAtMost } from "../../common/clock";
import { refusal } from "../../common/refusal";
import type { Scope } from "../../common/scope";
import type { Run } from "../lifecycle/run";
import { controlName, readControlEntry } from "../storage/control-entries";
import { isConcluded, type Journal, kindOf, type StepKind, type StoredStep } from "../storage/journal";
import { lastPartOf, namesAround, partsOf } from "../storage/names";
import { type Doubt, doubtIn } from "../storage/step-notes";
import { type CallPlaces, nameAt } from "./call-places";
import type { CalledNames } from "./called-names";
import type { RefusedSteps } from "./refused-steps";

const BIND_ADVICE =
  "A limiter such as p-queue runs a function in the async context of another. Queue the function as " +
  "AsyncResource.bind(() => …), or put the limiter inside the innermost step";
const MOVE_ADVICE =
  "If it is not, give it another name. If it is, keep it in its old place until the older jobs have ended";

/** A call of an earlier run. */
interface EarlierCall {
  name: string;
  kind: StepKind;
  /** Its own entry, or else that of its first failure. */
  entry: StoredStep;
}

/** A "dropped" call is one that the job no longer makes. Only a limiter leads to "unknown". */
type Verdict = "same call" | "another call" | "same or dropped call" | "unknown";

export class MovedCalls {
  private index: Map<string, EarlierCall[]> | undefined;
  /** By the name of each entry, the calls that have taken it over. */
  private readonly takers = new Map<string, string[]>();
  private graceEndsAt: number | undefined;

  constructor(
    private readonly run: Run,
    private readonly journal: Journal,
    private readonly places: CallPlaces,
    private readonly called: CalledNames,
    private readonly refusedSteps: RefusedSteps,
  ) {}

  /** Whether a call may be waiting for other branches to ask for an entry. */
  get isWaiting(): boolean {
    return this.graceEndsAt !== undefined && now() < this.graceEndsAt;
  }

  /** The call's stored name. It is returned at once for a stored call, which so keeps its place in the replay. */
  storedName(call: Scope, kind: StepKind): string | Promise<string> {
    const known = this.knownName(call);
    if (known !== undefined) return known;
    const isSettled = this.places.of(call).context === "certain" && this.candidates(call).length === 0;
    return isSettled ? call.name : this.search(call, kind);
  }

  /** Whether a call inside a step has taken over this entry, so that no run need ask for it. */
  isTakenOver(name: string): boolean {
    this.byLastPart();
    return this.takers.has(name);
  }

  /** For a step whose function has ended. A name that the job uses in several places is never taken over. */
  doubtAbout(step: Scope): Doubt | undefined {
    const doubt = this.places.doubtAbout(step);
    return doubt && this.namesakeOf(step.name.toWellFormed()) === undefined ? doubt : undefined;
  }

  private knownName(call: Scope): string | undefined {
    const name = call.name.toWellFormed();
    const hasMoves = this.journal.hasNestedSteps || this.takers.size > 0; // the entry of a move is nested
    if (!hasMoves && this.journal.earlierStep(name)) return call.name;
    if (this.byLastPart().size === 0) return undefined;
    const moved = this.journal.earlierStep(controlName({ kind: "moved", step: name }));
    if (moved && readControlEntry(moved)) return moved.result as string;
    const failure = controlName({ kind: "failure", step: name, number: 1 });
    if (!this.journal.earlierStep(name) && !this.journal.earlierStep(failure)) return undefined;
    const takers = this.takers.get(name) ?? [];
    if (takers.some((taker) => this.called.hasStepAround(taker, call) && this.isSkipped(taker))) {
      throw refusal(new Error(`The step "${name}" is used twice in this job: a call inside a step has taken it over.`));
    }
    return call.name;
  }

  private async search(call: Scope, kind: StepKind): Promise<string> {
    const place = this.places.of(call);
    const earlier = await this.match(call, kind);
    if (!earlier && place.context === "inherited") {
      await this.places.confirm(call);
      if (nameAt(place) !== call.name) {
        this.called.rename(call, nameAt(place));
        return await this.storedName(call, kind);
      }
    }
    if (!earlier && place.context === "lost") this.refuseSharedName(call);
    if (!earlier) return call.name;
    if (place.parent) this.journal.storeMarker(controlName({ kind: "moved", step: call.name }), earlier.name);
    this.addTaker(earlier.name, call.name);
    return earlier.name;
  }

  /** Parks the call if an entry may or may not be its own. */
  private async match(call: Scope, kind: StepKind): Promise<EarlierCall | undefined> {
    const isPossible = (earlier: EarlierCall) => earlier.kind === kind && this.judge(earlier, call) !== "another call";
    let doubtful: EarlierCall | undefined;
    for (const earlier of this.candidates(call)) {
      if (!isPossible(earlier)) continue;
      await this.letOwnerAsk(earlier, call, () => !isPossible(earlier));
      const verdict = this.judge(earlier, call);
      if (verdict === "same or dropped call") doubtful ??= earlier;
      if (verdict === "same call") {
        this.called.add(earlier.name); // before a concurrent call can take it, too
        return earlier;
      }
      if (verdict === "unknown") {
        await this.stop(
          call,
          earlier,
          `${BIND_ADVICE}, and then rerun the job from that entry if its work may be repeated`,
        );
      }
    }
    if (doubtful) await this.stop(call, doubtful, MOVE_ADVICE);
    return undefined;
  }

  private stop(call: Scope, earlier: EarlierCall, advice: string): Promise<never> {
    const problem = `The call "${call.name}" may be the one that an earlier run has stored as "${earlier.name}"`;
    return this.refusedSteps.stop(call, new Error(`${problem}. ${advice}`));
  }

  private judge(earlier: EarlierCall, call: Scope): Verdict {
    const isTaken = [...namesAround(earlier.name), earlier.name].some((name) => this.isTakenByOther(name, call));
    if (isTaken || this.called.has(earlier.name)) return "another call";
    if (this.called.hasStepAround(earlier.name, call)) return this.judgeBelowOtherStep(earlier, call);
    const { parent } = this.places.of(call);
    const [stored, current] = [partsOf(earlier.name), partsOf(call.name.toWellFormed())];
    if (!earlier.entry.nested && !parent) return "another call";
    if (earlier.entry.nested && stored.length === 1) {
      // Its context was lost, so it belongs to one of the steps that were running then.
      return this.wasConcurrent(earlier, call) && !this.hasNamesakes(earlier, call) ? "same call" : "unknown";
    }
    if (!isProperSubsequence(stored, current) && !isProperSubsequence(current, stored)) return "another call";
    return this.precedesPause(earlier, call) || this.isOneOfSeveral(earlier, call)
      ? "same or dropped call"
      : "same call";
  }

  /** Whether the call's branch has begun after a stored sleep or wait that follows the entry. */
  private precedesPause({ entry }: EarlierCall, call: Scope): boolean {
    let place = this.places.of(call);
    while (place.parent) place = this.places.of(place.parent);
    const { lastPause } = place;
    return lastPause !== undefined && this.journal.stepsAfter(entry).some(({ name }) => name === lastPause);
  }

  /** Whether the call could just as well have left another step: `charge` either `bill ada` or `bill bob`. */
  private isOneOfSeveral(earlier: EarlierCall, call: Scope): boolean {
    const name = call.name.toWellFormed();
    const depth = partsOf(earlier.name).length;
    const isAlike = (other: string) =>
      other !== earlier.name && partsOf(other).length === depth && isProperSubsequence(partsOf(name), partsOf(other));
    return this.namesakeOf(name, isAlike) !== undefined;
  }

  /** Only a limiter can have put this call below another step that the run has called. */
  private judgeBelowOtherStep(earlier: EarlierCall, call: Scope): Verdict {
    if (this.hasNamesakes(earlier, call)) return "another call";
    const { parent, context } = this.places.of(call);
    if (context === "lost" && !this.isSkipped(earlier.name)) return "same call";
    const doubt = doubtIn(earlier.entry);
    const mayBeQueued = doubt !== undefined || earlier.kind !== "step"; // only a step has a note of its doubt
    if (!mayBeQueued || !this.wasConcurrent(earlier, call)) return "another call";
    if (!parent) return doubt ? "same call" : "another call";
    const isSuspect = doubt === "detached" || isNamedAfterOwnStep(call.name.toWellFormed(), earlier.name);
    // Concurrent steps that share a helper make the same calls.
    return isSuspect && !this.repeatsOtherNames(call) ? "unknown" : "another call";
  }

  /** Another branch may be about to ask for the entry. All calls of a run share one brief wait for that. */
  private async letOwnerAsk(earlier: EarlierCall, call: Scope, isOver: () => boolean): Promise<void> {
    if (this.called.hasStepAround(earlier.name, call) && this.isSkipped(earlier.name)) return;
    this.graceEndsAt ??= now() + this.run.briefWaitMs;
    if (now() >= this.graceEndsAt) return;
    const { entry } = earlier;
    const release = isConcluded(entry) ? this.run.order.holdFrom(entry.position) : undefined;
    const isNeedless = () => isOver() || now() >= this.graceEndsAt! || Boolean(this.run.owner.interruption);
    await waitAtMost(this.graceEndsAt - now(), call.changed.until(isNeedless));
    release?.();
  }

  /** Without its step, a call whose name the job uses in several places could get the outcome of any of them. */
  private refuseSharedName(call: Scope): void {
    const name = call.name.toWellFormed();
    const other = this.namesakeOf(name, (other) => other.endsWith(name));
    if (other === undefined) return;
    const problem = `The call "${name}" has lost its async context, and the job also has "${other}"`;
    throw refusal(new Error(`${problem}. ${BIND_ADVICE}.`));
  }

  /** Whether the call's branch has begun before the replay has passed the entry. */
  private wasConcurrent({ entry }: EarlierCall, call: Scope): boolean {
    const { replayedUpTo } = this.places.of(this.places.of(call).parent ?? call);
    return replayedUpTo < entry.position;
  }

  /** Whether a step around the entry is replayed, and so never asks for it. */
  private isSkipped(name: string): boolean {
    const around = namesAround(name).map((step) => this.journal.earlierStep(step));
    return around.some((step) => step !== undefined && isConcluded(step));
  }

  private isTakenByOther(name: string, call: Scope): boolean {
    return (this.takers.get(name) ?? []).some((taker) => this.called.hasStepAround(taker, call));
  }

  /** Whether the job has a third call with the same last part. */
  private hasNamesakes(earlier: EarlierCall, call: Scope): boolean {
    return this.namesakeOf(call.name.toWellFormed(), (other) => other !== earlier.name) !== undefined;
  }

  private repeatsOtherNames(call: Scope): boolean {
    const lastParts = new Set([...this.byLastPart().keys(), ...this.called.lastParts]);
    lastParts.delete(lastPartOf(call.name.toWellFormed()));
    return [...lastParts].some((lastPart) => new Set(this.namesEndingIn(lastPart)).size > 1);
  }

  /** The first other call of any run whose name has the same last part. A helper in a loop may have hundreds. */
  private namesakeOf(name: string, counts: (other: string) => boolean = () => true): string | undefined {
    for (const other of this.namesEndingIn(lastPartOf(name))) if (other !== name && counts(other)) return other;
    return undefined;
  }

  private *namesEndingIn(lastPart: string): Iterable<string> {
    for (const { name } of this.byLastPart().get(lastPart) ?? []) yield name;
    yield* this.called.endingIn(lastPart);
  }

  private candidates(call: Scope): EarlierCall[] {
    const index = this.byLastPart();
    return index.size === 0 ? [] : (index.get(lastPartOf(call.name.toWellFormed())) ?? []);
  }

  private addTaker(name: string, taker: string): void {
    this.takers.set(name, [...(this.takers.get(name) ?? []), taker.toWellFormed()]);
  }

  /** The calls of earlier runs. */
  private byLastPart(): Map<string, EarlierCall[]> {
    if (this.index) return this.index;
    const index = (this.index = new Map<string, EarlierCall[]>());
    const add = (call: EarlierCall) => {
      const namesakes = index.get(lastPartOf(call.name));
      if (namesakes) namesakes.push(call);
      else index.set(lastPartOf(call.name), [call]);
    };
    for (const entry of this.journal.allEarlierSteps) {
      const control = readControlEntry(entry);
      if (!control) add({ name: entry.name, kind: kindOf(entry), entry });
      else if (control.kind === "moved") this.addTaker(entry.result as string, control.step);
      else if (control.kind === "failure" && control.number === 1 && !this.journal.earlierStep(control.step)) {
        add({ name: control.step, kind: "step", entry: { ...entry, nested: partsOf(control.step).length > 1 } });
      }
    }
    return index;
  }
}

/**
 * Whether the call's own name has a word that tells its steps from those around the entry. So `bill bob > charge bob`
 * may be stored as `bill ada > charge bob`, whereas `bill bob > charge` and `bill ada > charge` are calls of a helper.
 */
function isNamedAfterOwnStep(call: string, entry: string): boolean {
  const wordsIn = (text = ""): string[] => text.match(/[\p{L}\p{N}]+/gu) ?? [];
  const [ownWords, otherWords] = [wordsIn(namesAround(call).at(-1)), wordsIn(namesAround(entry).at(-1))];
  return wordsIn(lastPartOf(call)).some((word) => ownWords.includes(word) && !otherWords.includes(word));
}

function isProperSubsequence(parts: string[], whole: string[]): boolean {
  let found = 0;
  for (const part of whole) if (part === parts[found]) found++;
  return found === parts.length && parts.length < whole.length;
}
