/** Reads numbered signals as a queue. Each `receive` is a wait for the next number, with a step name of its own. */

import { createHash } from "node:crypto";

const NAME_BYTES_MAX = 512;
const NUMBERED_BYTES_MAX = 480;

/** A signal is taken only when its call returns, and calls return in the same order in every run. */
export class SignalQueues {
  private readonly calls = new Map<string, number>();
  private readonly taken = new Set<string>();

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
}

/** The name as a node stores it, or its hash if it leaves no room for a number. All clients derive it in this way. */
export function queueName(name: string): string {
  if (typeof name !== "string") return name; // it may have a toJSON
  const bytes = Buffer.byteLength(name);
  const isLong = bytes > NUMBERED_BYTES_MAX && bytes <= NAME_BYTES_MAX;
  return isLong ? createHash("sha256").update(name).digest("hex") : name.toWellFormed();
}
