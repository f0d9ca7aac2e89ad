// Search and redrive. test_package.py runs this beside the installed package, with a real node.
import assert from "node:assert/strict";
import { test } from "node:test";

import { client, range } from "./helpers.mjs";

test("search yields the matches of all pages, reports progress and can be aborted", async (t) => {
  const topic = client(t).sp.topic("searched");
  // Redis scans a hash of up to 512 small fields in one step.
  await topic.publishMany(range(600).map((n) => ({ data: { task: "greet", args: [n ? "Zoë" : "Bob"] } })));
  const [calls, progress] = [[], []];
  for await (const { call } of topic.search("zoë", { onProgress: (...at) => progress.push(at) })) calls.push(call);
  assert.deepEqual(calls, Array(599).fill('greet("Zoë")'));
  assert.deepEqual([progress.length > 1, progress.at(-1)], [true, [600, 600]]);
  await assert.rejects(topic.search("zoë", { signal: AbortSignal.abort() }).next(), { name: "AbortError" });
});

test("redrive says why it skips a job, and restart takes it", async (t) => {
  const { sp } = client(t);
  const topic = sp.topic("redriven");
  await topic.publish(0, { id: "saga" });
  const delivery = { topic: topic.name, receipt: (await sp.call("/queue/consume", { topic: topic.name })).receipt };
  await sp.call("/queue/on-failure", { ...delivery, name: "refund", message: { data: 1 } });
  await sp.call("/queue/bury", delivery);
  const { skipped, skippedJobs } = await topic.redrive();
  assert.deepEqual([skipped, skippedJobs[0].id, skippedJobs[0].reason], [1, "saga", "cleanup_released"]);
  assert.deepEqual(await topic.redrive({ restart: true }), { redriven: 1, left: 0, skipped: 0, skippedJobs: [] });
});
