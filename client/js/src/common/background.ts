/**
 * The async context of work that outlives its caller: workers, relays and watches. By a caller's context, a library
 * may choose a tenant or a trace, or route a query into the caller's open transaction.
 */

import { AsyncResource } from "node:async_hooks";

/** The symbols under which a resource keeps the stores of `AsyncLocalStorage`: up to Node 22, and in later ones. */
const STORE_SYMBOLS = ["kResourceStore", "context_frame"];

const background = new AsyncResource("SimpulBackground");

// A lazy route loads this package inside a request, and no public call leaves the stores of other libraries.
for (const symbol of Object.getOwnPropertySymbols(background)) {
  if (STORE_SYMBOLS.includes(symbol.description ?? "")) Reflect.set(background, symbol, undefined);
}

export function inBackground<Result>(work: () => Result): Result {
  return background.runInAsyncScope(work);
}
