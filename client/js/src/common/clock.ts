/** The clock that measures leases, and the client's timers. */

import { uptime } from "node:os";
import { performance } from "node:perf_hooks";
import timers from "node:timers";
import * as timerPromises from "node:timers/promises";

import { shared } from "./shared";

/**
 * The timers at the time of the import. A test's fake timers would stop retries, renewals and `close()`, but not the
 * nodes' clocks. This `setImmediate` must create no promise, because a promise hook calls it.
 */
export const { clearInterval, clearTimeout, setImmediate, setInterval, setTimeout } = timers;

/** The longest delay that Node's timers accept. A longer one would fire at once. */
const TIMER_MS_MAX = 2 ** 31 - 1;

// On Linux, Node's monotonic clock stops while the machine is suspended, but the uptime continues.
const uptimeAheadMs = () => (process.platform === "linux" ? uptime() * 1000 - performance.now() : 0);
const uptimeAheadAtStartMs = uptimeAheadMs();
let suspendedMs = 0;
let wallAheadMs = Date.now() - performance.now();

/** Milliseconds since an arbitrary moment. It never goes back, and continues while the machine is suspended. */
export function now(): number {
  const monotonic = performance.now();
  // The uptime is read from a file, so only after the wall clock has jumped.
  if (Math.abs(Date.now() - monotonic - wallAheadMs) > 100) {
    wallAheadMs = Date.now() - monotonic;
    suspendedMs = Math.max(suspendedMs, uptimeAheadMs() - uptimeAheadAtStartMs);
  }
  return monotonic + suspendedMs;
}

/** How far tests have moved the time of their servers. */
export const advanced = shared("advancedTime", () => ({ ms: 0 }));

/** The clock for times that a node grants, such as leases. Unlike timeouts of requests, they follow a test's server. */
export function leaseNow(): number {
  return now() + advanced.ms;
}

/** A timer for any delay, also a negative or an infinite one. */
export function after(ms: number, callback: () => void): NodeJS.Timeout {
  return setTimeout(callback, Math.min(Math.max(Math.ceil(ms), 0), TIMER_MS_MAX));
}

/** Waits for this time, or until the signal is aborted. Never rejects. With `ref` false, the process may exit. */
export function sleep(ms: number, signal?: AbortSignal, ref = true): Promise<void> {
  return new Promise((resolve) => {
    if (signal?.aborted) return resolve();
    const end = () => {
      clearTimeout(timer);
      signal?.removeEventListener("abort", end);
      resolve();
    };
    const timer = after(ms, end);
    if (!ref) timer.unref();
    signal?.addEventListener("abort", end);
  });
}

/**
 * Node's way to yield, which even fake timers that were installed before the import leave alone. On Bun, it calls the
 * global `setImmediate`, which any fake timers replace.
 *
 * A test's mock of the module may lack the scheduler or its method, or return nothing. Vitest throws if a missing
 * export is read. The method is bound now, so that a later mock of it has no effect.
 */
const nodeYield =
  !process.versions.bun && "scheduler" in timerPromises
    ? timerPromises.scheduler?.yield?.bind(timerPromises.scheduler)
    : undefined;

/** Lets the event loop run its pending callbacks. */
export function nextIteration(): Promise<void> {
  return nodeYield?.() ?? new Promise((resolve) => setImmediate(resolve));
}

/** Waits until the promise settles, but for at most this time. */
export async function waitAtMost(ms: number, promise: Promise<unknown>): Promise<void> {
  let timer: NodeJS.Timeout | undefined;
  const elapsed = new Promise<void>((resolve) => (timer = after(ms, resolve)));
  await Promise.race([promise, elapsed]).finally(() => clearTimeout(timer));
}
