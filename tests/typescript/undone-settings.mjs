// Settings that undo each other, or what an operator has chosen, cause one warning.
import assert from "node:assert/strict";
import { test } from "node:test";

import { client, durable, shorten, until } from "./helpers.mjs";

const LATE = { delayMs: 7_200_000, ttlMs: 3_600_000 };
const MESSAGE = { data: 1, delay_ms: LATE.delayMs, ttl_ms: LATE.ttlMs };
const YEARLY = { cron: "@yearly" };

test("a delay beyond the TTL is logged once for each topic, however the message is published", async (t) => {
  const { sp, log } = client(t);
  await sp.topic("in time").publish(1, { ...LATE, delayMs: 1 });
  for (const data of [1, 2]) {
    await sp.tasks("late job").enqueue("run", [data], LATE);
    await sp.topic("late many").publishMany([{ data }, { data, ...LATE }]);
    await sp.call("/queue/batch", { topic: "late batch", messages: [MESSAGE] });
    await sp.call("/atomic", { operations: [{ op: "queue.publish", topic: "late group", ...MESSAGE }] });
  }
  const topics = log.warnings.map((warning) => /'late (\w+)' expires before it is due/.exec(warning)?.[1]);
  assert.deepEqual(topics, ["job", "many", "batch", "group"]);
});

test("a child whose delay is beyond its TTL causes a warning", async (t) => {
  const { log, tasks, stopsAt } = await durable(t, (job) => job.child("late", tasks.call("other", [], LATE)));
  await stopsAt("late");
  await until(() => log.warnings.length);
  assert.match(log.warnings[0], /expires before it is due/);
});

test("a worker warns when another program erases an option of its schedule", async (t) => {
  shorten(t, "queue/declarations", "CHECK_EVERY_MS", 1);
  const [current, old] = [client(t), client(t)];
  await current.sp.tasks("erased").schedule("sync", "sync", [], { ...YEARLY, coalesce: true, missed: "skip" });
  await old.sp.tasks("erased").schedule("sync", "sync", [], { ...YEARLY, missed: "skip" });
  current.sp.tasks("erased").worker({ sync() {} });
  await until(() => current.log.warnings.length);
  assert.match(current.log.warnings[0], /sync of erased no longer has the coalesce that/);
});
