// Limits of single ordering keys. test_package.py runs this with a real node.
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { test } from "node:test";

import { Retry } from "simpul";

import { client, until } from "./helpers.mjs";

test("configureKey changes the limits of a key that has messages, and keyLimits lists them", async (t) => {
  const topic = client(t).sp.topic(randomUUID());
  await topic.configure({ key_concurrency: 2 });
  await topic.publishMany(
    [1, 2, 3, 4, 5].map((data) => ({ data, key: "gold" })),
  );
  await topic.configureKey("gold", { key_concurrency: 4, key_rate: 9 });
  assert.equal((await topic.counts()).ready, 4);
  await topic.configureKey("gold", {
    key_concurrency: undefined,
    key_rate: null,
  });
  await topic.configureKey("free", { key_rate: 1 });
  const free = { key: "free", key_concurrency: null, key_rate: 1 };
  assert.deepEqual(await topic.keyLimits(), [
    free,
    { key: "gold", key_concurrency: 4, key_rate: null },
  ]);
  assert.deepEqual(await topic.keyLimits("free"), [free]);
  assert.equal(
    (await topic.configure({ key_concurrency: 3 })).key_concurrency,
    3,
  );
});

test("configureKey refuses a limit that is misspelt or not finite", async (t) => {
  const topic = client(t).sp.topic(randomUUID());
  for (const limits of [
    { keyRate: 1 },
    { key_rate: Infinity },
    { key_concurrency: NaN },
    3,
  ]) {
    await assert.rejects(topic.configureKey("gold", limits), TypeError);
  }
  assert.deepEqual(await topic.keyLimits(), []);
});

for (const [refused, applied] of [
  [{ key_concurrency: 4 }, { max_deliveries: 20, max_length: 9 }],
  [
    { max_length: 1, overflow: "drop_oldest" },
    { key_hold: "while_running", key_concurrency: 4 },
  ],
]) {
  test(`declare skips a refused ${Object.keys(refused)}, where configure throws`, async (t) => {
    const { sp, log } = client(t);
    const topic = sp.topic(randomUUID());
    await topic.publishMany([1, 2].map((data) => ({ data, key: "acme" })));
    const { settings } = await topic.status();
    await assert.rejects(topic.configure({ ...refused, ...applied }), {
      code: "topic_in_use",
    });
    await topic.declare({ ...refused, ...applied });
    assert.deepEqual((await topic.status()).settings, {
      ...settings,
      ...applied,
    });
    assert.match(
      log.warnings.join("\n"),
      new RegExp(`keeps its ${Object.keys(refused).join(" and ")} until`),
    );
    await assert.rejects(topic.declare({ ...refused, max_deliveries: 0 }), {
      code: "field_invalid",
    });
  });
}

test("declare lowers key_concurrency to 1 only if that can be undone", async (t) => {
  const { sp } = client(t);
  for (const [key_hold, isBusy, expected] of [
    ["until_end", true, 4],
    ["until_end", false, 1],
    ["while_running", true, 1],
  ]) {
    const topic = sp.topic(randomUUID());
    await topic.configure({ key_concurrency: 4, key_hold });
    if (isBusy) await topic.publish(1, { key: "acme" });
    await topic.declare({ key_concurrency: 1 });
    assert.equal((await topic.status()).settings.key_concurrency, expected);
  }
});

test("configureKey pauses and resumes one key", async (t) => {
  const topic = client(t).sp.topic(randomUUID());
  await topic.configureKey("open", { paused: true });
  await topic.configureKey("timed", { paused_for_ms: 600_000 });
  const [open, timed] = await topic.keyLimits();
  assert.deepEqual(open, {
    key: "open",
    key_concurrency: null,
    key_rate: null,
    paused: true,
  });
  assert.ok(timed.paused && timed.paused_until_ms > Date.now());
  await assert.rejects(
    topic.configureKey("open", { paused_for_ms: Infinity }),
    /paused: true/,
  );
  await assert.rejects(
    topic.configureKey("open", { paused: false, paused_for_ms: 1 }),
    { code: "field_invalid" },
  );
  await topic.configureKey("open", { paused: false });
  assert.deepEqual(await topic.keyLimits(), [timed]);
});

for (const [where, fail] of [
  ["the handler", (_job, error) => Promise.reject(error)],
  [
    "a retried step",
    (job, error) => job.retrying().step("send", () => Promise.reject(error)),
  ],
]) {
  test(`Retry with pauseKey from ${where} holds back the key's jobs, also the prefetched ones`, async (t) => {
    const topic = client(t).sp.topic(randomUUID());
    await topic.configure({ key_concurrency: 30 });
    const numbers = [...Array(30).keys()];
    // Quick jobs make the worker prefetch.
    await topic.publishMany(
      Array.from({ length: 200 }, () => ({ data: "quick" })),
    );
    await topic.publishMany([
      ...numbers.map((data) => ({ data, key: "acme" })),
      { data: "other", key: "globex" },
    ]);
    const calls = [];
    const send = async (job) => {
      if (job.data !== "quick" && calls.push(job.data) === 1) {
        await fail(job, new Retry("429", { delayMs: 600_000, pauseKey: true }));
      }
    };
    const worker = topic.worker(send, { concurrency: 1 });
    t.after(() => worker.stop());
    await until(
      async () =>
        calls.includes("other") &&
        ((await topic.counts()).delayed === 30 || calls.length > 2),
    );
    assert.deepEqual(calls, [0, "other"]);
    await topic.configureKey("acme", { paused: false });
    await until(() => calls.length === 32);
    assert.deepEqual(calls.slice(2), numbers);
  });
}
