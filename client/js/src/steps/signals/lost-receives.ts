/**
 * Refuses a call of `receive` beside an earlier one that has lost a race. JavaScript cannot cancel the loser, so that
 * would take the next signal, and nobody would read it.
 *
 * The order of calls decides: a call has lost if it is still open when a sleep or a wait returns that began with it.
 */

import { mistake } from "../../common/refusal";

interface OpenWait {
  /** Only for a call of `receive`. */
  queue: string | undefined;
  /** How many calls of the run had returned when it began. */
  position: number;
  /** It is "shared" once another call has received from its queue: several branches read that queue on purpose. */
  state: "open" | "lost" | "shared";
}

export class LostReceives {
  private readonly receives = new Set<OpenWait>();

  constructor(private readonly order: { returnedCount: number }) {}

  /**
   * Records a sleep, a wait, or a call of `receive` for `queue`. Await the result instead of `call`, because a second
   * listener would cut the trace that `awaiters.ts` reads.
   */
  async watch<Outcome>(call: Promise<Outcome>, queue?: string): Promise<Outcome> {
    const wait: OpenWait = { queue, position: this.order.returnedCount, state: "open" };
    if (queue !== undefined) this.receives.add(wait);
    try {
      return await call;
    } finally {
      this.end(wait);
    }
  }

  /** Throws TypeError if the loser of a race would take the signal that a new call waits for. */
  check(queue: string): void {
    if (![...this.receives].some((wait) => wait.queue === queue && wait.state === "lost")) return;
    const call = `receive(${JSON.stringify(queue)}`;
    throw mistake(
      `An earlier ${call}) has lost a race and is still open, so it would take the next signal. ` +
        `Use ${call}, { timeoutMs }) instead of a sleep, or keep its promise and race that again.`,
    );
  }

  private end(ended: OpenWait): void {
    this.receives.delete(ended);
    for (const wait of this.receives) {
      if (wait.queue === ended.queue) wait.state = "shared";
      else if (wait.position === ended.position && wait.state === "open") wait.state = "lost";
    }
  }
}
