/**
 * Finds out whether the job's function makes a call or awaits a promise, from V8's async stack traces.
 *
 * V8 follows a promise through `await`, `then`, `Promise.all` and `Promise.race`, for as long as each promise on the way
 * is pending and has one consumer. So the trace ends early at a limiter, and at a race that is already decided.
 */

const FRAMES_MAX = 200;
const LIBRARY_FILE = /node_modules[\\/](?!simpul[\\/]|\.pnpm[\\/])/;

let areTracesReadable: boolean | undefined;

/** Calls the job's function, and passes on its outcome. Its frame marks that function in traces. */
export async function awaitJobFunction(
  work: () => unknown,
  resolve: (result: unknown) => void,
  reject: (error: unknown) => void,
): Promise<void> {
  try {
    resolve(await work());
  } catch (error) {
    reject(error);
  }
}

/** Performs a call of the job, and reports its end. Its frame separates the client from the program in traces. */
export async function awaitStepCall<Result>(
  perform: () => Promise<Result>,
  onError: (error: unknown) => void,
  onEnd: () => void,
): Promise<Result> {
  try {
    return await perform();
  } catch (error) {
    onError(error);
    throw error;
  } finally {
    onEnd();
  }
}

/** Whether the job's function has led to this call without a library in between, which could be a limiter. */
export function isCalledByJob(): boolean {
  const frames = callSites();
  const depth = frames.findIndex((frame) => frame.getFunctionName() === awaitJobFunction.name);
  return depth >= 0 && !frames.slice(0, depth).some((frame) => LIBRARY_FILE.test(frame.getFileName() ?? ""));
}

/** Whether the job's function awaits the caller. Undefined if the runtime does not reveal it. */
export async function isAwaitedByJob(): Promise<boolean | undefined> {
  await untilAwaited();
  const names = await awaitingFunctions();
  return names.includes(isAwaitedByJob.name) ? names.includes(awaitJobFunction.name) : undefined;
}

/** False on Bun, and if the program has frozen Error. */
export function hasAsyncTraces(): boolean {
  return (areTracesReadable ??= callSites().length > 0);
}

/**
 * For code of a step's call that has continued from an `await`: how many functions of the program await that call.
 * Undefined if the job's function is among them, or if the runtime does not reveal it.
 */
export function awaitersUnlessJob(): number | undefined {
  const names = callSites().map((frame) => frame.getFunctionName());
  return names.includes(awaitJobFunction.name) ? undefined : countAfterCall(names);
}

/** For code of a step's call: how many functions await that call. 0 if the runtime does not reveal it. */
export async function countAwaiters(): Promise<number> {
  await untilAwaited();
  return countAfterCall(await awaitingFunctions()) ?? 0;
}

function countAfterCall(names: (string | null)[]): number | undefined {
  const index = names.indexOf(awaitStepCall.name);
  return index < 0 ? undefined : names.length - index - 1;
}

/** A promise that the program has just got is awaited only when the pending microtasks have run. */
async function untilAwaited(): Promise<void> {
  await Promise.resolve();
  await new Promise((resolve) => process.nextTick(resolve));
}

/** Like `isAwaitedByJob` for a pending promise, given by its `resolve` function. It stays pending. */
export function isPromiseAwaitedByJob(resolve: (value: never) => void): Promise<boolean | undefined> {
  return probePromise(resolve, isAwaitedByJob);
}

/** Like `countAwaiters` for a pending promise, given by its `resolve` function. It stays pending. */
export function countPromiseAwaiters(resolve: (value: never) => void): Promise<number> {
  return probePromise(resolve, countAwaiters);
}

/** Runs `inspect` in a call that never ends, and that the awaiters of the promise seem to await. */
function probePromise<Finding>(resolve: (value: never) => void, inspect: () => Promise<Finding>): Promise<Finding> {
  return new Promise((report) => {
    const probe = async (): Promise<never> => {
      report(await inspect());
      return await new Promise<never>(() => {});
    };
    const ignore = () => {};
    void awaitStepCall(probe, ignore, ignore).then(resolve);
  });
}

async function awaitingFunctions(): Promise<(string | null)[]> {
  await Promise.resolve();
  return callSites().map((frame) => frame.getFunctionName());
}

function callSites(): NodeJS.CallSite[] {
  if (process.versions.bun) return []; // it is not V8, and its traces follow fewer links
  const settings = {
    stackTraceLimit: FRAMES_MAX,
    prepareStackTrace: (_: Error, frames: NodeJS.CallSite[]) => frames,
  };
  const previous = Object.keys(settings).map((name) => [name, Reflect.get(Error, name)] as const);
  try {
    // These have no effect if the program has frozen Error.
    for (const [name, value] of Object.entries(settings)) Reflect.set(Error, name, value);
    const frames: unknown = new Error().stack;
    return Array.isArray(frames) ? (frames as NodeJS.CallSite[]) : [];
  } finally {
    for (const [name, value] of previous) Reflect.set(Error, name, value);
  }
}
