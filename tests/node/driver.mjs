// The TypeScript client under the orders of a test: see programs.py. driver.py is its twin.
import { AsyncLocalStorage } from "node:async_hooks";
import { EventEmitter, once } from "node:events";
import { createInterface } from "node:readline";

import { advanced } from "../../client/js/dist/clock.js";
import { currentJob, Reject, Simpul, SimpulError } from "../../client/js/dist/index.js";
import timeouts from "../../client/js/dist/transport/attempt.js";

timeouts.PROBE_EVERY_MS = 500;
const sp = new Simpul({ timeoutMs: 60_000 });
const tenant = new AsyncLocalStorage();
sp.beforePublish((topic, headers) => void (headers.tenant = topic));
sp.aroundJob((job, run) => tenant.run(job.headers.tenant, run));
const gates = new EventEmitter();
const report = (event, value = null) => console.log(JSON.stringify([event, value]));

async function act(how, value) {
  const { id, attempt, signal, progress } = currentJob();
  report("began", [id, attempt]);
  if (how === "wait") {
    progress("waiting");
    await once(gates, id, { signal });
  }
  if (how === "fail" && attempt === 1) throw new Error("not yet");
  if (how === "tenant") return tenant.getStore();
  if (how === "reject") throw new Reject("never");
  return how === "by keyword" ? value.value : value;
}

const orders = {
  hold: (name, ttlMs) =>
    sp.withLock(name, { ttlMs, waitMs: 300_000 }, async ({ token, signal }) => {
      report("held", token);
      await once(gates, name, { signal });
    }),
  work: (topic, visibilityMs, concurrency = 1) => {
    sp.tasks(topic).worker({ act }, { visibilityMs, concurrency });
    return sp.runWorkers();
  },
  enqueue: async (topic, id, args, kwargs) =>
    (await sp.tasks(topic).enqueue("act", args, { id, kwargs, keepMs: 600_000 })).id,
  burst: async (topic, count) =>
    void (await Promise.all(Array.from({ length: count }, (_, n) => sp.topic(topic).publish(n)))),
  schedule: async (topic) => void (await sp.topic(topic).schedule("yearly", 1, { cron: "@yearly" })),
  configure: async (topic, settings) => void (await sp.topic(topic).configure(settings)),
  cached: async (key, length) => (await sp.cache.getOrPut(key, { ttlMs: 60_000 }, () => "x".repeat(length))).length,
  advance: (ms) => void (advanced.ms += ms),
  open: (name) => void gates.emit(name),
  increment: (key) => sp.cache.increment(key),
  result: (topic, id) => sp.job(topic, id).result(),
  cancel: (topic, id) => sp.job(topic, id).cancel(),
};

createInterface(process.stdin).on("line", async (line) => {
  const [order, ...args] = JSON.parse(line);
  try {
    report(order, await orders[order](...args));
  } catch (error) {
    if (!(error instanceof SimpulError)) throw error;
    report(order, { error: error.code });
  }
});
