/** Reads numbered signals as a queue. Each `receive` is a wait for the next number, with a step name of its own. */

import { createHash } from "node:crypto";

import type { Logger } from "../../common/log";
import type { Journal } from "../storage/journal";

const NAME_BYTES_MAX = 512;
const NUMBERED_BYTES_MAX = 480;
const NAME_OF_RECEIVE = /^.+ \(receive \d+\)$/s;
const NUMBERED = /^(.+) #\d+$/s;

/** A signal is taken only when its call returns, and calls return in the same order in every run. */
export class SignalQueues {
  private readonly calls = new Map<string, number>();
  private readonly taken = new Set<string>();
  private readonly awaitedDirectly = new Set<string>();

  get isUsed(): boolean {
    return this.calls.size > 0;
  }

  /** The step name and the signal of the next call. All clients derive them in this way. */
  nextWait(given: string): { step: string; signal: string } {
    if (typeof given !== "string" || !given || Buffer.byteLength(given) > NAME_BYTES_MAX) {
      throw new TypeError(`The name of a signal is a string of 1 to ${NAME_BYTES_MAX} bytes.`);
    }
    const name = queueName(given);
    const call = (this.calls.get(name) ?? 0) + 1;
    this.calls.set(name, call);
    let number = 1;
    while (this.taken.has(`${name} #${number}`)) number++;
    return { step: `${name} (receive ${call})`, signal: `${name} #${number}` };
  }

  /** Returns false if a concurrent call has taken it. */
  take(signal: string): boolean {
    if (this.taken.has(signal)) return false;
    this.taken.add(signal);
    return true;
  }

  /** Programs may number signals themselves, and need not read all of those. */
  onWait(name: string, signals: readonly string[] = [name]): void {
    if (!isReceive(name)) for (const signal of signals) this.awaitedDirectly.add(signal);
  }

  warnOfUnread(log: Logger, label: string, journal: Journal, loaded: string[]): void {
    const unread = new Map<string, number>();
    for (const signal of loaded) {
      const name = NUMBERED.exec(signal)?.[1];
      if (name && !this.taken.has(signal)) unread.set(name, (unread.get(name) ?? 0) + 1);
    }
    if (unread.size > 0) for (const { name, signals } of journal.earlierSteps) this.onWait(name, signals);
    const numberedByProgram = new Set([...this.awaitedDirectly].map((signal) => NUMBERED.exec(signal)?.[1]));
    for (const [name, count] of unread) {
      if (!loaded.includes(`${name} #1`) || numberedByProgram.has(name)) continue;
      log.warn(
        `${label} has returned without receiving ${count} of its signals "${name}". They are lost. Receive until the ` +
          "sender's last signal, or until a timeout. To discard them, receive with timeoutMs: 0 until that throws.",
      );
    }
  }
}

function isReceive(stepName: string): boolean {
  return NAME_OF_RECEIVE.test(stepName);
}

/** The name as a node stores it, or its hash if it leaves no room for a number. All clients derive it in this way. */
export function queueName(name: string): string {
  if (typeof name !== "string") return name; // it may have a toJSON
  const bytes = Buffer.byteLength(name);
  const isLong = bytes > NUMBERED_BYTES_MAX && bytes <= NAME_BYTES_MAX;
  return isLong ? createHash("sha256").update(name).digest("hex") : name.toWellFormed();
}
