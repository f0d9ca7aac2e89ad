import { setMaxListeners } from "node:events";

/** Turns off Node's warning of a leak for a signal that many concurrent calls listen to. */
export function allowManyListeners(signal: AbortSignal): void {
  try {
    setMaxListeners(0, signal);
  } catch (error) {
    // jsdom replaces AbortController. Node refuses its signals, which have no limit.
    if ((error as NodeJS.ErrnoException).code !== "ERR_INVALID_ARG_TYPE") throw error;
  }
}
