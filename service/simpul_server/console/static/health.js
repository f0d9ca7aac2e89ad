// What is wrong with the node, the cluster, the API key or the parts of the page.

import { useEffect, useState } from "./vendor/htm-preact.js";
import { Refusal, abandonRequests, get, needsKey } from "./api.js";
import { EVERY_MS, isResting, live, parts, sleep } from "./live.js";

const PROBE_TIMEOUT_MS = 5000;
const SECOND_PROBE_TIMEOUT_MS = 2000;
const OVERDUE_MS = 15_000;
const REVIEW_EVERY_MS = 500;
const SERVICES = ["locks", "queues", "caches"];

/** The latest `value` or `error` of each check. */
const checks = { readiness: {}, cluster: {} };

async function outcomeOf(request) {
  try {
    return { value: await request };
  } catch (error) {
    if (!(error instanceof Refusal)) throw error;
    return { error };
  }
}

/** A frozen node keeps its connections open. So the requests of the page end when it does not respond to a probe. */
async function probe() {
  const ask = (timeoutMs) => outcomeOf(get("/readyz", {}, AbortSignal.timeout(timeoutMs)));
  const first = await ask(PROBE_TIMEOUT_MS);
  if (!first.error?.isTimeout) return first;
  abandonRequests();
  // The first probe may only have waited for one of the browser's few connections.
  return ask(SECOND_PROBE_TIMEOUT_MS);
}

async function repeat(name, check) {
  for (;;) {
    checks[name] = await check();
    do await sleep(EVERY_MS);
    while (isResting());
  }
}

export function startHealthChecks() {
  repeat("readiness", probe);
  repeat("cluster", () => outcomeOf(get("/cluster")));
}

/** The faults that a node reports to everybody, in the form of those of the cluster. */
function faultsOfNode({ value, error }) {
  if (error) return error.isOutage ? [{ ...error, concerns: SERVICES }] : [];
  const faults = new Map();
  for (const service of SERVICES.filter((name) => value?.[name]?.ok === false)) {
    const fault = value[service];
    faults.set(fault.detail, { ...fault, concerns: [...(faults.get(fault.detail)?.concerns ?? []), service] });
  }
  return [...faults.values()];
}

/** `error`: a failure of requests. `faults`: what the cluster reports. A failure that follows from another is left out. */
function troubles() {
  const { readiness, cluster } = checks;
  if (readiness.error?.isOutage && !readiness.error.code) return { error: readiness.error, faults: [] };
  const errors = [...parts].map((part) => part.error).filter(Boolean);
  const refusalOfKey = [...errors, cluster.error].find(needsKey);
  if (refusalOfKey) return { error: refusalOfKey, faults: [] };
  const faults = cluster.value?.wrong.length ? cluster.value.wrong : faultsOfNode(readiness);
  const failsWholly = faults.some((fault) => fault.concerns.length === SERVICES.length);
  return { error: failsWholly ? undefined : errors[0], faults };
}

function review() {
  const { error, faults } = troubles();
  const isOverdue = (part) => Date.now() - part.pendingSinceMs > OVERDUE_MS;
  const isSlow = !error && !faults.length && [...parts].some(isOverdue);
  const shown = [...parts].filter((part) => part.loadedAtMs !== undefined);
  const failing = shown.filter((part) => part.error || isOverdue(part));
  const times = (some) => some.map((part) => part.loadedAtMs);
  // A part that is loaded once a minute is not late while the others are up to date.
  const loadedAtMs = failing.length ? Math.min(...times(failing)) : Math.max(...times(shown));
  const isWell = !error && !faults.length && !isSlow && !live.isPaused;
  return { isWell, error, faults, isSlow, isPaused: live.isPaused, loadedAtMs: shown.length ? loadedAtMs : undefined };
}

/** The present health. The component is rendered again while anything is wrong, and when that ends. */
export function useHealth() {
  const [health, setHealth] = useState(review);
  useEffect(() => {
    const timer = setInterval(() => {
      const next = review();
      setHealth((before) => (before.isWell && next.isWell ? before : next));
    }, REVIEW_EVERY_MS);
    return () => clearInterval(timer);
  }, []);
  return health;
}
