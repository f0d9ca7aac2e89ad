/**
 * Orders the events that came while no worker ran the job, as a prompt worker would have seen them.
 *
 * A node orders the sleeps and waits that it has stored. It cannot know which waits the job would have reached
 * meanwhile, nor which children and retries the job still awaits. All times are by the clock of Redis.
 */

import type { Schemas } from "../../common/api";

type Step = Schemas["Step"];
type Call = Pick<Schemas["OpenCall"], "name" | "kind" | "signals">;

export class Backlog {
  /** When a prompt worker would have been where this run is. Infinite once the run has caught up. */
  private reachedMs = Infinity;
  private due = new Map<string, number>();
  /** The earliest of `due` for retries and children. */
  private firstStepMs = Infinity;
  private readonly sent = new Map<string, number>();
  private readonly stored = new Map<string, Step>();
  private readonly started = new Map<string, number>();

  onLoaded({ backlog, steps, signals }: Schemas["RunJournal"]): void {
    if (!backlog) return;
    this.reachedMs = backlog.reached_ms + 1; // new calls follow the other events of that millisecond
    this.due = new Map(Object.entries(backlog.due_ms));
    for (const step of steps) {
      this.stored.set(step.name, step);
      if (step.children || step.failure) this.firstStepMs = Math.min(this.firstStepMs, this.dueMs(step.name));
    }
    // The fraction keeps the order within a millisecond.
    signals.forEach(({ name, at_ms }, index) => this.sent.set(name, at_ms + (index + 1) / 1000));
  }

  onCall(name: string): void {
    this.started.set(name, this.stored.get(name.toWellFormed())?.at_ms ?? this.reachedMs);
  }

  onOutcome({ state, name, signal = name }: Step): void {
    this.advanceTo(state === "received" ? this.sentMs(signal) : this.dueMs(name));
  }

  advanceTo(eventMs: number): void {
    this.reachedMs = Math.max(this.reachedMs, eventMs);
  }

  dueMs(name: string): number {
    return this.due.get(name.toWellFormed()) ?? Infinity;
  }

  /** Whether a signal, other children or another retry came while this step was open, and before it was due. */
  hasEventBefore(name: string): boolean {
    const stored = this.stored.get(name.toWellFormed());
    if (!stored) return false;
    const dueMs = this.dueMs(name);
    return this.firstStepMs < dueMs || [...this.sent.values()].some((ms) => stored.at_ms <= ms && ms < dueMs);
  }

  /**
   * The wait that must return before the other open `calls`, and before the retry or the children of `step`. There is
   * none if a sleep or a timeout was ready first, because late children and retries beat those.
   */
  firstWait(calls: Call[], step: string | undefined): string | undefined {
    const ready = calls.map((call) => this.timesOf(call)).filter(({ readyMs }) => readyMs < Infinity);
    const [first] = ready.sort((left, right) => left.readyMs - right.readyMs || left.startedMs - right.startedMs);
    if (!first?.hasSignal) return undefined;
    if (step !== undefined) return first.readyMs < this.dueMs(step) ? first.name : undefined;
    // Among calls that began together, the node decides.
    return ready.some(({ startedMs }) => startedMs !== first.startedMs) ? first.name : undefined;
  }

  private timesOf(call: Call) {
    const { name, kind } = call;
    const signals = kind === "sleep" ? [] : ((this.stored.get(name.toWellFormed()) ?? call).signals ?? [name]);
    const sentMs = Math.min(...signals.map((signal) => this.sentMs(signal)));
    const startedMs = this.started.get(name)!;
    const dueMs = this.dueMs(name);
    return { name, startedMs, readyMs: Math.max(startedMs, Math.min(sentMs, dueMs)), hasSignal: sentMs < dueMs };
  }

  private sentMs(signal: string): number {
    return this.sent.get(signal.toWellFormed()) ?? Infinity;
  }
}
