/**
 * The async context of work that outlives its caller: workers, relays and watches. By a caller's context, a library
 * may choose a tenant or a trace, or route a query into the caller's open transaction.
 *
 * The context in which this file is loaded will not do, because a lazy route loads the package inside a request.
 */

import { AsyncResource } from "node:async_hooks";

import { runtime } from "./runtime";

/** The WebAssembly module `(module (import "a" "b" (func)) (start 0))`, which only calls its import. */
const CALLS_ITS_IMPORT = "AGFzbQEAAAABBAFgAAACBwEBYQFiAAAIAQA=";

interface Globals {
  WebAssembly?: { instantiate(module: Uint8Array, imports: object): Promise<unknown> };
  Deno?: { internal: symbol } & Record<symbol, { core?: DenoCore } | undefined>;
}

interface DenoCore {
  getAsyncContext(): unknown;
  setAsyncContext?(context: unknown): void;
}

const { WebAssembly, Deno } = globalThis as Globals;

let background = newResource();
/** Set until `background` is replaced by one without a context. */
let replacing: Promise<unknown> | undefined;

if (Deno) replaceOnDeno(Deno[Deno.internal]?.core);
else if (runtime.runsInBackground) replacing = replaceInNewTask().finally(() => (replacing = undefined));

/** Work begins at once, except in the first milliseconds after the package was loaded. */
export function inBackground<Result>(work: () => Promise<Result>): Promise<Result> {
  return replacing ? replacing.then(() => background.runInAsyncScope(work)) : background.runInAsyncScope(work);
}

function newResource(): AsyncResource {
  return new AsyncResource("SimpulBackground");
}

/**
 * Timers, promises and events all pass their caller's context on, and no call leaves the stores of other libraries.
 * But Node and Bun start a WebAssembly module in a task of the engine, which has no context.
 */
async function replaceInNewTask(): Promise<void> {
  const imports = { a: { b: () => void (background = newResource()) } };
  try {
    await WebAssembly?.instantiate(Buffer.from(CALLS_ITS_IMPORT, "base64"), imports);
  } catch {
    // A sandbox may forbid WebAssembly. The manual says to load the package at the program's start there.
  }
}

/** Deno passes the context on to the engine's tasks too, so it has no public way. */
function replaceOnDeno(core: DenoCore | undefined): void {
  if (!core?.setAsyncContext) return;
  const ofCaller = core.getAsyncContext();
  core.setAsyncContext(undefined);
  background = newResource();
  core.setAsyncContext(ofCaller);
}
