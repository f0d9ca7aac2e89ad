// The application of probe.py, in `cluster` or `worker_threads`.

import cluster from "node:cluster";
import { once } from "node:events";
import { readdirSync, renameSync, writeFileSync } from "node:fs";
import { setTimeout } from "node:timers/promises";
import { isMainThread, threadId, Worker } from "node:worker_threads";
import { Simpul } from "../../../../client/js/dist/index.js";

const NAME = process.env.PROBE_NAME;
const WORKERS_IN_ALL = Number(process.env.PROBE_WORKERS_IN_ALL);
const CALLS = 20;
const LEASE_MS = 6000;
const sp = new Simpul({ timeoutMs: 60_000, localCache: 100 });

if (process.env.PROBE_USES_CLIENT_AT_IMPORT) {
  await sp.withLock(`${NAME}:import`, { waitMs: 60_000 }, () => sp.cache.put(`${NAME}:import`, 1));
}

if (cluster.isPrimary && isMainThread) {
  const start = () => (process.argv[2] === "cluster" ? cluster.fork() : new Worker(new URL(import.meta.url)));
  for (let started = 0; started < WORKERS_IN_ALL; started += 2) {
    await Promise.all([once(start(), "exit"), once(start(), "exit")]);
  }
} else {
  const worker = `${process.pid}-${threadId}`;
  const report = await run(worker).catch((error) => ({ error: String(error) }));
  writeFileSync(`${worker}.new`, JSON.stringify(report));
  renameSync(`${worker}.new`, `${worker}.report`);
  process.exit();
}

async function run(worker) {
  await waitForOtherWorker(worker, "started");
  const report = { counts: [], values: [] };
  for (let number = 0; number < CALLS; number++) {
    report.counts.push(await sp.cache.increment(NAME));
    await sp.topic(NAME).publish(number);
    await sp.cache.put(`${NAME}:${worker}:${number}`, `${worker}:${number}`);
    report.values.push(await sp.cache.get(`${NAME}:${worker}:${number}`));
  }
  const held = await sp.acquire(NAME, { ttlMs: LEASE_MS, waitMs: 0 }).catch((error) => {
    if (error.code !== "lock_held") throw error;
  });
  await waitForOtherWorker(worker, "tried");
  if (countOf("started") === WORKERS_IN_ALL) await setTimeout(LEASE_MS);
  await held?.release();
  return { ...report, has_lock: held !== undefined };
}

async function waitForOtherWorker(worker, stage) {
  writeFileSync(`${worker}.${stage}`, "");
  while (countOf(stage) % 2) await setTimeout(20);
}

function countOf(stage) {
  return readdirSync(".").filter((file) => file.endsWith(`.${stage}`)).length;
}
