// Settings that undo each other, or what an operator has chosen, cause an error or one warning.
import assert from "node:assert/strict";
import { test } from "node:test";

import { client, shorten, until } from "./helpers.mjs";

const LATE = { delayMs: 7_200_000 };
const YEARLY = { cron: "@yearly" };

test("a delay or a moment beyond the TTL is refused", async (t) => {
  const topic = client(t).sp.topic("short-lived");
  for (const due of [LATE, { at: new Date(Date.now() + LATE.delayMs) }]) {
    await assert.rejects(async () => topic.publish(1, { ...due, ttlMs: 3_600_000 }), /ttlMs: .* before it is due/);
  }
});

test("a delay beyond the retention is refused, and the other messages of its request are stored", async (t) => {
  const { sp } = client(t);
  await sp.call("/queue/settings", { topic: "late", retention_ms: 3_600_000 });
  const topic = sp.topic("late");
  const outcomes = await Promise.allSettled([topic.publish(1), topic.publish(2, LATE), topic.publish(3)]);
  assert.deepEqual(
    outcomes.map(({ reason }) => reason?.code),
    [undefined, "expires_before_due", undefined],
  );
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
