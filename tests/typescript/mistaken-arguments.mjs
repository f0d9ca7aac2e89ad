// Arguments that users of other libraries would guess. test_node_programs.py runs this with a real node.
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { EventEmitter } from "node:events";
import { test } from "node:test";
import { inspect } from "node:util";

import { Retry } from "simpul";

import { client, durable, HANG_MS, internals } from "./helpers.mjs";

internals("steps/run").BRIEF_WAIT_MS = HANG_MS; // a slow node would cause gaps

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

for (const value of [...MISREAD, ...MEANT]) {
  const warnings = MISREAD.includes(value) ? [/^refresh: .* counts as true/, /^keepTtl: .* counts as true/] : [];
  test(`refresh and keepTtl of ${inspect(value)} keep their effect, with ${warnings.length} warnings`, async (t) => {
    const { sp, log } = client(t);
    for (const key of [randomUUID(), randomUUID()]) {
      await sp.cache.put(key, "old");
      assert.equal(await sp.cache.getOrPut(key, { refresh: value }, () => "new"), value ? "new" : "old");
      const putting = sp.cache.put(`${key}:missing`, 1, { keepTtl: value });
      await (value ? assert.rejects(putting, { code: "key_absent" }) : putting);
    }
    assertWarnings(log, ...warnings);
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
  test(`${flag} of ${title} gets one warning, and only for a text that means false`, async (t) => {
    const { sp, log } = client(t);
    for (const value of [true, false, "true", "1", 2]) await call(sp, randomUUID(), { [flag]: value });
    assertWarnings(log);
    for (const value of ["False", "0"]) await call(sp, randomUUID(), { [flag]: value });
    assertWarnings(log, new RegExp(`^${flag}: 'False' counts as true`));
  });
}

function runAndClose(sp, topic, options) {
  sp.topic(topic).worker(assert.fail);
  return Promise.all([sp.runWorkers(options), sp.close()]);
}

for (const place of ["task", "step"]) {
  test(`countAttempt of a Retry in a ${place} gets a warning for a text that means false`, async (t) => {
    const errors = [new Retry("busy", { countAttempt: "false", delayMs: 1 })];
    const work = () => (errors.length > 0 ? Promise.reject(errors.pop()) : undefined);
    const { job, log } = await durable(t, ({ retrying }) => (place === "step" ? retrying().step("a", work) : work()));
    await job.result();
    assert.match(log.warnings.join(), /countAttempt: 'false' counts as true/);
  });
}

for (const options of [{ olderThanMs: 0 }, { ids: ["b"] }, { limit: null, signal: AbortSignal.abort() }, ["b"]]) {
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

test("purge ignores an age, a date or a second state with one warning", async (t) => {
  for (const second of [60_000, new Date(), "dead"]) {
    const { topic, log } = await topicWithMessage(t);
    assert.deepEqual([await topic.purge("ready", second), await topic.purge("ready", second)], [1, 0]);
    assertWarnings(log, /^purge ignores.*=> topic\.purge/);
  }
});

test("kick and redrive ignore options after the ids with a warning", async (t) => {
  const { topic, log } = await topicWithMessage(t, { delayMs: 600_000 });
  assert.equal(await topic.kick(["a"], { delayMs: 5000 }), 1);
  assert.equal((await topic.redrive([], { restart: true })).redriven, 0);
  assertWarnings(log, /^kick ignores.*=> topic\.kick\(ids\)/, /^redrive ignores.*=> topic\.redrive\(ids\)/);
});

test("kick and redrive accept a callback's index without a warning", async (t) => {
  const { topic, log } = await topicWithMessage(t, { delayMs: 600_000 });
  for (const method of [topic.kick, topic.redrive]) await Promise.all(Array.from([[], []], method, topic));
  assertWarnings(log);
});

test("getOrPut ignores options after its function with a warning", async (t) => {
  const { sp, log } = client(t);
  await sp.cache.put("late options", "old");
  assert.equal(await sp.cache.getOrPut("late options", {}, assert.fail, { refresh: true }), "old");
  assertWarnings(log, /^getOrPut ignores.*=> cache\.getOrPut/);
});

test("stream warns of a listener and of a signal in place of its options", (t) => {
  const { sp, log } = client(t);
  const { signal } = new AbortController();
  for (const options of [undefined, { signal }, assert.fail, signal, signal]) sp.job("a", "j").stream(options);
  assertWarnings(log, /^stream calls no listener/, /^stream ignores a signal/);
});

function sendText(listener, second) {
  new EventEmitter().on("text", listener).emit("text", "token", second);
}

for (const [what, run, warnings] of [
  ["an event's text", (job) => job.emit("token", "Hello"), [/^emit ignores.*=> job\.emit\(value\)/]],
  ["an event's object", (job) => job.emit("token", { text: "Hello" }), [/^emit ignores/]],
  ["the arguments of forEach", (job) => ["token"].forEach(job.emit, job), []],
  ["an SDK's text so far", (job) => sendText(job.emit.bind(job), "the token"), []],
  ["a callback's index", (job) => void Array.from(["token"], job.emit), []],
  ["a listener's metadata", (job) => sendText(job.emit, { index: 0 }), []],
  ["a listener's flag", (job) => sendText(job.emit, false), []],
]) {
  test(`emit ignores ${what} after its value, with ${warnings.length} warnings`, async (t) => {
    const { job, log } = await durable(t, run);
    const values = [];
    for await (const { kind, value } of job.stream()) if (kind === "value") values.push(value);
    assert.deepEqual(values, ["token"]);
    assertWarnings(log, ...warnings);
  });
}
