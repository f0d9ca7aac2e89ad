// A warning that can hit a correct program names a change that ends it. Each program here runs without that change,
// and with it. test_node_programs.py runs this with a real node.
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { test } from "node:test";

import { client, HANG_MS } from "./helpers.mjs";

/** `program` returns its log. */
function testAdvice(title, advice, program) {
  test(`the warning of ${title} names a change that ends it`, async (t) => {
    assert.match((await program(t, false)).warnings.join(), advice);
    assert.deepEqual((await program(t, true)).warnings, []);
  });
}

testAdvice("a nested getOrPut", /calls getOrPut with the same key, remove that call/, async (t, isChanged) => {
  const { sp, log } = client(t);
  const key = randomUUID();
  if (isChanged) await sp.cache.getOrPut(key, { computeMs: HANG_MS }, () => 1);
  else await sp.cache.getOrPut(key, { computeMs: 200 }, () => sp.cache.getOrPut(key, { computeMs: HANG_MS }, () => 1));
  return log;
});

testAdvice("a topic's subscriptions", /call topic\.status\(\) first/, async (t, isChanged) => {
  const { sp, log } = client(t);
  const topic = sp.topic(randomUUID());
  await sp.call("/queue/subscribe", { topic: topic.name, subscription: "audit" });
  if (isChanged) await topic.status();
  await topic.purge();
  return log;
});
