// The programs of payloads/ for Node: `node payloads.cjs PACKAGE URL`. With the URL of Redis, it uses BullMQ and ioredis.
const assert = require("node:assert/strict");
const { createInterface } = require("node:readline");

const KEEP_MS = 60_000;
/** The length of a case's warm-up, in rounds. The CPU time of a process includes V8's compiler threads. */
const WARM_UP_ROUNDS = 20;
const [folder, url] = process.argv.slice(2);
const rowsBySize = new Map();
let lastKey = 0;

function rowsOf(size) {
  const row = (_, id) => {
    const placed = new Date(Date.UTC(2026, 0, 1, 7 * id)).toISOString();
    return { id, customer: `Customer ${id}`, price: id / 7, tags: ["new"], placed, note: null };
  };
  if (!rowsBySize.has(size)) rowsBySize.set(size, Array.from({ length: size }, row));
  return rowsBySize.get(size);
}

function simpul() {
  const { currentJob, Simpul } = require(folder);
  const client = new Simpul(url);
  const tasks = client.tasks("node", { keepMs: KEEP_MS });
  tasks.worker({
    argument: (rows) => rows.length,
    step: async (size) => (await currentJob().step("load", () => rowsOf(size))).length,
    result: (size) => rowsOf(size),
  });
  return {
    perform: async (name, data) => (await tasks.enqueue(name, [data])).result(),
    cached: (key, compute) => client.cache.getOrPut(key, { ttlMs: KEEP_MS }, compute),
    close: () => client.close(),
  };
}

async function peers() {
  const { Queue, QueueEvents, Worker } = require("bullmq");
  const Redis = require("ioredis");
  const connection = { host: "127.0.0.1", port: Number(new URL(url).port), maxRetriesPerRequest: null };
  const redis = new Redis(connection);
  const queue = new Queue("node", { connection, defaultJobOptions: { removeOnComplete: { age: KEEP_MS / 1000 } } });
  const events = new QueueEvents("node", { connection });
  const handlers = {
    argument: ({ data }) => data.length,
    step: async (job) => (await job.updateData(rowsOf(job.data)), job.data.length),
    result: ({ data }) => rowsOf(data),
  };
  const worker = new Worker("node", async (job) => handlers[job.name](job), { connection });
  await events.waitUntilReady();
  return {
    perform: async (name, data) => (await queue.add(name, data)).waitUntilFinished(events),
    async cached(key, compute) {
      const stored = await redis.get(key);
      if (stored !== null) return JSON.parse(stored);
      const value = compute();
      await redis.set(key, JSON.stringify(value), "PX", KEEP_MS);
      return value;
    },
    close: () => Promise.all([worker.close(), events.close(), queue.close(), redis.quit()]),
  };
}

function call(library, use, size) {
  if (use === "argument") return library.perform(use, rowsOf(size));
  if (use === "step" || use === "result") return library.perform(use, size);
  return library.cached(`node:${size}:${use === "miss" ? ++lastKey : 0}`, () => rowsOf(size));
}

async function cpuMsPerCall(work, seconds) {
  const [endsAt, began] = [performance.now() + 1000 * seconds, process.cpuUsage()];
  let calls = 0;
  for (; calls === 0 || performance.now() < endsAt; calls++) await work();
  const { user, system } = process.cpuUsage(began);
  return (user + system) / 1000 / calls;
}

async function main() {
  const library = url.startsWith("redis:") ? await peers() : simpul();
  const warmCases = new Set();
  for await (const line of createInterface({ input: process.stdin })) {
    const [use, , sizeText, seconds] = line.split(" ");
    const size = Number(sizeText);
    assert.deepEqual(await call(library, use, size), use === "argument" || use === "step" ? size : rowsOf(size));
    const work = () => call(library, use, size);
    if (!warmCases.has(line)) await cpuMsPerCall(work, WARM_UP_ROUNDS * Number(seconds));
    warmCases.add(line);
    console.log(String(await cpuMsPerCall(work, Number(seconds))));
  }
  await library.close();
}

main();
