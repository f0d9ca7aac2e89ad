// Arguments that users of other libraries would guess. test_node_programs.py runs this with a real node.
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { EventEmitter } from "node:events";
import { test } from "node:test";
import { inspect } from "node:util";

import { Retry } from "simpul";

import { client, durable, HANG_MS, internals } from "./helpers.mjs";

internals("steps/lifecycle/run").BRIEF_WAIT_MS = HANG_MS; // a slow node would cause gaps

const MISREAD = [30, 0.5, -1, 30n, "30", "5m", "false", "0", "No", " off", () => false, { minutes: 5 }];
const MEANT = [true, 1, "true", "1", "yes", "no-cache", ["changed"], false, 0, "", null, undefined];

function assertWarnings(log, ...patterns) {
  assert.equal(log.warnings.length, patterns.length, inspect(log.warnings));
  patterns.forEach((pattern, at) => assert.match(log.warnings[at], pattern));
}

async function topicWithMessage(t, options) {
  const { sp, log } = client(t);
  const topic = sp.topic(randomUUID());
  await topic.publish(1, { id: "a", ...options });
  return { topic, log };
}

for (const value of MISREAD) {
  test(`refresh and keepTtl of ${inspect(value)} are refused, and change nothing`, async (t) => {
    const [{ cache }, key] = [client(t).sp, randomUUID()];
    await assert.rejects(cache.getOrPut(key, { refresh: value }, assert.fail), /TypeError: refresh: .* count as true/);
    await assert.rejects(cache.put(key, 1, { keepTtl: value, ttlMs: 60_000 }), /TypeError: keepTtl: .* count as true/);
    assert.equal(await cache.get(key), undefined);
  });
}

for (const value of MEANT) {
  test(`refresh and keepTtl of ${inspect(value)} count as ${Boolean(value)}`, async (t) => {
    const [{ cache }, key] = [client(t).sp, randomUUID()];
    await cache.put(key, "old");
    assert.equal(await cache.getOrPut(key, { refresh: value }, () => "new"), value ? "new" : "old");
    const putting = cache.put(`${key}:missing`, 1, { keepTtl: value });
    await (value ? assert.rejects(putting, { code: "key_absent" }) : putting);
  });
}

const STORED = { ttlMs: 60_000 };

for (const [title, flag, call] of [
  ["withLock", "shared", (sp, key, flags) => sp.withLock(key, flags, () => {})],
  ["acquire", "shared", async (sp, key, flags) => (await sp.acquire([key, `${key}:2`], flags)).release()],
  ["put", "evictable", (sp, key, flags) => sp.cache.put(key, 1, { ...STORED, ...flags })],
  ["putMany", "evictable", (sp, key, flags) => sp.cache.putMany({ [key]: 1 }, { ...STORED, ...flags })],
  ["getOrPut", "evictable", (sp, key, flags) => sp.cache.getOrPut(key, { ...STORED, ...flags }, () => 1)],
  ["get", "strong", (sp, key, flags) => sp.cache.get(key, flags)],
  ["getMany", "strong", (sp, key, flags) => sp.cache.getMany([key], flags)],
  ["rateLimit", "failFast", (sp, key, flags) => sp.rateLimit(key, { limit: 1, perMs: 1000, ...flags })],
  ["runWorkers", "burst", runAndClose],
]) {
  test(`${flag} of ${title} refuses only a text that means false`, async (t) => {
    const { sp } = client(t);
    for (const value of [true, false, "true", "1", 2]) await call(sp, randomUUID(), { [flag]: value });
    for (const value of ["False", "0"]) {
      const refusal = new RegExp(`TypeError: ${flag}: '${value}' would count as true`);
      await assert.rejects(call(sp, randomUUID(), { [flag]: value }), refusal);
    }
  });
}

for (const options of [{ stopAfter: 1000 }, { timeout: 5000 }, { timeoutMs: "5s" }, 5000]) {
  test(`runWorkers refuses the options ${JSON.stringify(options)}`, async (t) => {
    await assert.rejects(runAndClose(client(t).sp, randomUUID(), options), TypeError);
  });
}

function runAndClose(sp, topic, options) {
  sp.topic(topic).worker(assert.fail);
  return Promise.all([sp.runWorkers(options), sp.close()]);
}

test("Retry refuses a countAttempt whose text means false", () => {
  assert.throws(() => new Retry("busy", { countAttempt: "false" }), /countAttempt: 'false' would count as true/);
});

for (const [title, call] of [
  ["a delay in place of the options of enqueue", (tasks) => tasks.enqueue("run", [], 5000)],
  ["a Date in place of the options of enqueue", (tasks) => tasks.enqueue("run", [], new Date())],
  ["a second list of arguments", (tasks) => tasks.enqueue("run", [1], [])],
  ["options after those of enqueue", (tasks) => tasks.enqueue("run", [], {}, { delayMs: 5000 })],
  ["options after the jobs of enqueueMany", (tasks) => tasks.enqueueMany("run", [{ args: [] }], { delayMs: 5000 })],
  ["options after the messages of publishMany", ({ topic }) => topic.publishMany([{ data: 1 }], { delayMs: 5000 })],
  ["a Date in place of the options of publish", ({ topic }) => topic.publish(1, new Date())],
  ["a signal in place of the options of publish", ({ topic }) => topic.publish(1, AbortSignal.abort())],
]) {
  test(`a call with ${title} is refused, and stores nothing`, async (t) => {
    const tasks = client(t).sp.tasks(randomUUID());
    await assert.rejects(call(tasks), TypeError);
    assert.equal((await tasks.topic.counts()).ready, 0);
  });
}

test("enqueue and publishMany accept what map passes to a callback", async (t) => {
  const tasks = client(t).sp.tasks(randomUUID());
  await Promise.all([[1], [2]].map(tasks.enqueue.bind(tasks, "run")));
  await Promise.all([[{ data: 1 }]].map(tasks.topic.publishMany, tasks.topic));
  assert.equal((await tasks.topic.counts()).ready, 3);
});

test("a state beside ids narrows a purge, and purges nothing without ids", async (t) => {
  const { topic } = await topicWithMessage(t);
  assert.equal(await topic.purge({ state: "dead", ids: ["a"] }), 0);
  await assert.rejects(topic.purge({ state: "ready", ids: undefined }), TypeError);
  assert.equal(await topic.purge({ state: "ready", ids: ["a"] }), 1);
});

test("redrive refuses a max below the number of its ids", async (t) => {
  const { topic } = await topicWithMessage(t);
  await assert.rejects(topic.redrive({ ids: ["a", "b"], max: 1 }), /max is below the number of ids/);
});

for (const options of [
  { olderThanMs: 0 },
  { ids: ["b"] },
  { limit: null, signal: AbortSignal.abort() },
  ["b"],
  60_000,
  new Date(0),
  "dead",
]) {
  test(`purge refuses the second argument ${JSON.stringify(options)} and removes nothing`, async (t) => {
    const { topic } = await topicWithMessage(t);
    await assert.rejects(topic.purge("ready", options), /TypeError: purge takes one argument.*Nothing was removed/);
    assert.equal((await topic.counts()).ready, 1);
  });
}

test("the refusal of a bound purge names an arrow function for the same state", async (t) => {
  const { topic } = await topicWithMessage(t);
  const tick = { date: new Date() }; // as node-cron passes it
  await assert.rejects(topic.purge.bind(topic, "ready")(tick), /write \(\) => topic\.purge\("ready"\)\./);
  await assert.rejects(topic.purge.bind(topic, "dead")(tick), /write \(\) => topic\.purge\("dead"\)\./);
});

test("purge accepts a signal, undefined options and the arguments of map without a warning", async (t) => {
  const { signal } = new AbortController();
  for (const extra of [[{ signal }], [signal], [{ olderThanMs: undefined }], [null], [1, ["dead", "ready"]]]) {
    const { topic, log } = await topicWithMessage(t);
    assert.equal(await topic.purge("ready", ...extra), 1);
    assertWarnings(log);
  }
});

test("kick and redrive refuse options after the ids", async (t) => {
  const { topic } = await topicWithMessage(t, { delayMs: 600_000 });
  await assert.rejects(topic.kick(["a"], { delayMs: 5000 }), /TypeError: kick takes no second argument/);
  await assert.rejects(topic.redrive(["a"], { restart: true }), /TypeError: redrive takes no second argument/);
  assert.equal((await topic.counts()).delayed, 1);
});

test("kick and redrive accept a callback's index without a warning", async (t) => {
  const { topic, log } = await topicWithMessage(t, { delayMs: 600_000 });
  for (const method of [topic.kick, topic.redrive]) await Promise.all(Array.from([[], []], method, topic));
  assertWarnings(log);
});

test("getOrPut refuses options after its function", async (t) => {
  await assert.rejects(
    client(t).sp.cache.getOrPut(randomUUID(), {}, () => 1, { refresh: true }),
    TypeError,
  );
});

test("stream refuses a listener and a signal in place of its options", (t) => {
  const job = client(t).sp.job("a", "j");
  for (const options of [assert.fail, new AbortController().signal])
    assert.throws(() => job.stream(options), TypeError);
});

test("emit refuses an event name before its value", async (t) => {
  const { job } = await durable(t, (running) => running.emit("token", "Hello"));
  await assert.rejects(job.result(), /emit takes one value, and no event name/);
});

function sendText(listener, second) {
  new EventEmitter().on("text", listener).emit("text", "token", second);
}

for (const [what, run] of [
  ["the arguments of forEach", (job) => ["token"].forEach(job.emit, job)],
  ["an SDK's text so far", (job) => sendText(job.emit.bind(job), "the token")],
  ["a callback's index", (job) => void Array.from(["token"], job.emit)],
  ["a listener's metadata", (job) => sendText(job.emit, { index: 0 })],
  ["a listener's flag", (job) => sendText(job.emit, false)],
]) {
  test(`emit ignores ${what} after its value`, async (t) => {
    const { job, log } = await durable(t, run);
    const values = [];
    for await (const { kind, value } of job.stream()) if (kind === "value") values.push(value);
    assert.deepEqual(values, ["token"]);
    assertWarnings(log);
  });
}
