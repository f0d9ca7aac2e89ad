// The TypeScript client under the orders of a test: see programs.py.
import { AsyncLocalStorage } from "node:async_hooks";
import dns from "node:dns";
import { EventEmitter, once } from "node:events";
import { createInterface } from "node:readline";

import { advanced } from "../../client/js/dist/common/clock.js";
import { currentJob, Reject, Retry, Simpul, SimpulError } from "../../client/js/dist/index.js";
import timeouts from "../../client/js/dist/transport/attempt.js";

timeouts.PROBE_EVERY_MS = 500;
const ADDRESSES = ["127.0.0.1", "127.0.0.2", "127.0.0.3"].map((address) => ({ address, family: 4 }));
dns.lookup = (_name, _options, callback) => process.nextTick(callback, null, ADDRESSES); // localhost is the only name
const sp = new Simpul({ timeoutMs: 60_000 });
const tenant = new AsyncLocalStorage();
sp.beforePublish((topic, headers) => void (headers.tenant = topic));
sp.aroundJob((job, run) => tenant.run(job.headers.tenant, run));
const gates = new EventEmitter();
const report = (event, value = null) => console.log(JSON.stringify([event, value]));

const holds = {};

function describeError(error) {
  const names = ["id", "topic", "reason", "error", "state", "resource", "owner", "token", "step", "attempts", "field"];
  const attributes = Object.fromEntries(names.map((name) => [name, error[name] ?? error.fields[name]]));
  report("raised", { class: error.constructor.name, code: error.code, retry: error.retry, ...attributes });
}

class CardDeclined extends Reject {
  name = "CardDeclined";
}
class BankBusy extends Retry {
  name = "BankBusy";
}
class BankError extends Error {}
class Unprintable extends Error {
  get message() {
    throw new TypeError("no text");
  }
}

function throwError(kind) {
  const errors = {
    "named rejection": new CardDeclined("no funds"),
    "long rejection": new Reject("é\n".repeat(10_000)),
    "named retry": new BankBusy("later", { delayMs: 0 }),
    long: new BankError("é".repeat(10_000)),
    empty: new BankError(),
    surrogate: new BankError("\ud83d"),
    unprintable: new Unprintable(),
  };
  throw errors[kind];
}

/** A value whose JSON has this many bytes, or for null one without a form in JSON. */
const sized = (size) => (size === null ? 1n : "é" + "x".repeat(size - 4));

async function act(how, value) {
  const { id, attempt, signal, progress, topic, child, retrying, step } = currentJob();
  report("began", [id, attempt]);
  if (how === "wait") {
    progress("waiting");
    await once(gates, id, { signal });
  }
  if (how === "raise") throwError(value);
  if (how === "sized result") return sized(value);
  if (how === "sized step") await step("load", () => sized(value));
  if (how === "failing step") await retrying({ attempts: 2, backoffMs: 0 }).step("charge", () => throwError(value));
  if (how === "named steps") for (const name of value) await step(name, () => report("step ran", name));
  try {
    if (how === "step") await retrying({ attempts: 1 }).step("charge", () => Promise.reject(new Reject("never")));
    if (how === "result") await sp.job(topic, value).result();
    if (how === "children") {
      const calls = value.map((childHow) => sp.tasks(topic).call("act", [childHow]));
      await Promise.all(calls.map((call, number) => child(`child ${number}`, call)));
    }
  } catch (error) {
    describeError(error);
    throw error;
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
  cached: async (key, length, tags) =>
    (await sp.cache.getOrPut(key, { ttlMs: 60_000, tags }, () => "x".repeat(length))).length,
  advance: (ms) => void (advanced.ms += ms),
  open: (name) => void gates.emit(name),
  timeout: (ms) => void (sp.context.transport.timeoutMs = ms),
  acquire: async (name, ttlMs) => {
    holds[name] = await sp.acquire(name, { ttlMs, waitMs: 0, owner: "driver" });
    return holds[name].token;
  },
  release: (name) => holds[name].release(),
  check: (name) => holds[name].check(),
  "cached burst": async (prefix, count) => {
    const { cache } = new Simpul({ timeoutMs: 60_000, maxConnections: 4 });
    const options = { ttlMs: 600_000, computeMs: 60_000 };
    await Promise.all(Array.from({ length: count }, (_, n) => cache.getOrPut(prefix + n, options, () => n)));
  },
  "result now": (topic, id) => sp.job(topic, id).result({ waitMs: 0 }),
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
    describeError(error);
    report(order, { error: error.code });
  }
});
