// Limits of single ordering keys. test_package.py runs this with a real node.
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { test } from "node:test";

import { client } from "./helpers.mjs";

test("configureKey changes the limits of a key that has messages, and keyLimits lists them", async (t) => {
  const topic = client(t).sp.topic(randomUUID());
  await topic.configure({ key_concurrency: 2 });
  await topic.publishMany([1, 2, 3, 4, 5].map((data) => ({ data, key: "gold" })));
  await topic.configureKey("gold", { key_concurrency: 4, key_rate: 9 });
  assert.equal((await topic.counts()).ready, 4);
  await topic.configureKey("gold", { key_concurrency: undefined, key_rate: null });
  await topic.configureKey("free", { key_rate: 1 });
  const free = { key: "free", key_concurrency: null, key_rate: 1 };
  assert.deepEqual(await topic.keyLimits(), [free, { key: "gold", key_concurrency: 4, key_rate: null }]);
  assert.deepEqual(await topic.keyLimits("free"), [free]);
  assert.equal((await topic.configure({ key_concurrency: 3 })).key_concurrency, 3);
});

test("configureKey refuses a limit that is misspelt or not finite", async (t) => {
  const topic = client(t).sp.topic(randomUUID());
  for (const limits of [{ keyRate: 1 }, { key_rate: Infinity }, { key_concurrency: NaN }, 3]) {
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
    await assert.rejects(topic.configure({ ...refused, ...applied }), { code: "topic_in_use" });
    await topic.declare({ ...refused, ...applied });
    assert.deepEqual((await topic.status()).settings, { ...settings, ...applied });
    assert.match(log.warnings.join("\n"), new RegExp(`keeps its ${Object.keys(refused).join(" and ")} until`));
    await assert.rejects(topic.declare({ ...refused, max_deliveries: 0 }), { code: "field_invalid" });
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
