// One program for two job queues: `node node_queues.cjs bullmq|simpul PORT`.
// Reads lines of "WORK QUEUE TIMES", and prints a figure for each.

const { once } = require("node:events");
const { createInterface } = require("node:readline");
const { setTimeout: sleep } = require("node:timers/promises");

const DATA = { text: "x".repeat(117) };
const CALLERS = 32;
const BATCH_CALLERS = 4;
const BATCH = 1000;
const PAUSE_MS = 3;
const [library, port] = process.argv.slice(2);

// Each library opens a queue. `prepareWorker` resolves to a function that starts a worker and returns it.
// Both remove completed jobs, and both emit "completed" when Redis has stored the end of a job.
const LIBRARIES = {
  async bullmq(name) {
    const { Queue, Worker } = require("bullmq");
    const connection = { host: "127.0.0.1", port: Number(port), maxRetriesPerRequest: null };
    const queue = new Queue(name, { connection, defaultJobOptions: { removeOnComplete: true } });
    await queue.waitUntilReady();
    let worker;
    return {
      add: () => queue.add("job", DATA),
      addMany: (length) => queue.addBulk(Array.from({ length }, () => ({ name: "job", data: DATA }))),
      count: () => queue.getJobCountByTypes("waiting", "active"),
      async prepareWorker(job, concurrency) {
        worker = new Worker(name, job, { connection, concurrency, autorun: false });
        await worker.waitUntilReady();
        return () => (worker.run(), worker);
      },
      close: () => Promise.all([worker?.close(), queue.close()]),
    };
  },

  async simpul(name) {
    const { Simpul } = require("../../client/js");
    const sp = new Simpul(`127.0.0.1:${port}`);
    const tasks = sp.tasks(name);
    await tasks.topic.counts();
    return {
      add: () => tasks.enqueue("job", [DATA]),
      addMany: (length) => tasks.enqueueMany("job", Array(length).fill({ args: [DATA] })),
      count: () => tasks.topic.counts().then(({ ready, inflight }) => ready + inflight),
      prepareWorker: async (job, concurrency) => () => tasks.worker({ job }, { concurrency }),
      close: () => sp.close(),
    };
  },
};

async function perSecond(times, work) {
  const began = performance.now();
  await work();
  return (times / (performance.now() - began)) * 1000;
}

async function expectCount(queue, expected) {
  const count = await queue.count();
  if (count !== expected) throw new Error(`${library} has ${count} jobs instead of ${expected}`);
}

async function publish(queue, times, callers, batch = 1) {
  let left = times;
  const caller = async () => {
    while (left > 0) {
      const length = Math.min(batch, left);
      left -= length;
      await (batch === 1 ? queue.add() : queue.addMany(length));
    }
  };
  const figure = await perSecond(times, () => Promise.all(Array.from({ length: callers }, caller)));
  await expectCount(queue, times);
  return figure;
}

async function consume(queue, times, concurrency) {
  await publish(queue, times, BATCH_CALLERS, BATCH);
  const start = await queue.prepareWorker(async () => {}, concurrency);
  let left = times;
  const figure = await perSecond(times, () => new Promise((done) => start().on("completed", () => --left || done())));
  await expectCount(queue, 0);
  return figure;
}

async function delivery(queue, times) {
  const took = [];
  let began;
  const worker = (await queue.prepareWorker(async () => void took.push(performance.now() - began), 1))();
  while (took.length < times) {
    await sleep(PAUSE_MS);
    const completed = once(worker, "completed");
    began = performance.now();
    await queue.add();
    await completed;
  }
  return took.sort((a, b) => a - b)[times >> 1];
}

const WORKS = {
  delivery,
  publish: (queue, times) => publish(queue, times, CALLERS),
  publish_serially: (queue, times) => publish(queue, times, 1),
  publish_batches: (queue, times) => publish(queue, times, BATCH_CALLERS, BATCH),
  consume: (queue, times) => consume(queue, times, CALLERS),
  consume_serially: (queue, times) => consume(queue, times, 1),
  // A worker of BullMQ fetches no batches. It has more jobs in flight instead.
  consume_batches: (queue, times) => consume(queue, times, 100),
};

(async () => {
  for await (const line of createInterface({ input: process.stdin })) {
    const [work, name, times] = line.split(" ");
    const queue = await LIBRARIES[library](name);
    const figure = await WORKS[work](queue, Number(times));
    await queue.close();
    console.log(String(figure));
  }
})();
