// Settings that undo each other, or what an operator has chosen, cause an error or one warning.
import assert from "node:assert/strict";
import { createHash, randomBytes } from "node:crypto";
import { test } from "node:test";

import { client, shorten, until } from "./helpers.mjs";

const LATE = { delayMs: 7_200_000 };
const YEARLY = { cron: "@yearly" };

test("a delay or a moment beyond the TTL is refused", async (t) => {
  const topic = client(t).sp.topic("short-lived");
  for (const due of [LATE, { at: new Date(Date.now() + LATE.delayMs) }]) {
    await assert.rejects(
      async () => topic.publish(1, { ...due, ttlMs: 3_600_000 }),
      /ttlMs: .* before it is due/,
    );
  }
});

test("a delay beyond the retention is refused, and the other messages of its request are stored", async (t) => {
  const { sp } = client(t);
  await sp.call("/queue/settings", { topic: "late", retention_ms: 3_600_000 });
  const topic = sp.topic("late");
  const outcomes = await Promise.allSettled([
    topic.publish(1),
    topic.publish(2, LATE),
    topic.publish(3),
  ]);
  assert.deepEqual(
    outcomes.map(({ reason }) => reason?.code),
    [undefined, "expires_before_due", undefined],
  );
});

test("a worker warns when another program erases an option of its schedule", async (t) => {
  shorten(t, "queue/declarations", "CHECK_EVERY_MS", 1);
  const [current, old] = [client(t), client(t)];
  await current.sp
    .tasks("erased")
    .schedule("sync", "sync", [], {
      ...YEARLY,
      coalesce: true,
      missed: "skip",
    });
  await old.sp
    .tasks("erased")
    .schedule("sync", "sync", [], { ...YEARLY, missed: "skip" });
  current.sp.tasks("erased").worker({ sync() {} });
  await until(() => current.log.warnings.length);
  assert.match(
    current.log.warnings[0],
    /sync of erased no longer has the coalesce that/,
  );
});

test("a restart keeps an operator's rate until the declaration changes", async (t) => {
  const { sp } = client(t);
  const rate = async () =>
    (await sp.topic("throttled").configure({ backoff_ms: 1 })).rate;
  await client(t).sp.topic("throttled").declare({ rate: 10 });
  await sp.topic("throttled").configure({ rate: 1 });
  await client(t).sp.topic("throttled").declare({ rate: 10 });
  assert.equal(await rate(), 1);
  await client(t).sp.topic("throttled").declare({ rate: 20 });
  assert.equal(await rate(), 20);
});

test("a key that may only consume declares its rate, and nothing more", async (t) => {
  const { sp } = client(t);
  const secret = randomBytes(24).toString("hex");
  const digest = createHash("sha256").update(secret).digest("hex");
  await sp.call("/access/create-key", { digest, name: "paced", allow: ["queue:consume:paced"] });
  const consumer = client(t, { key: `simpul_${digest.slice(0, 12)}_${secret}` });
  const topic = consumer.sp.topic("paced");
  await assert.rejects(topic.declare({ rate: 10, max_length: 1 }), { code: "scope_missing" });
  const { rate, max_length } = await sp.topic("paced").configure({ concurrency: 1 });
  assert.deepEqual([rate, max_length], [10, null]);
  await topic.declare({ concurrency: 5 });
  assert.match(consumer.log.errors[0], /keeps the concurrency that an operator has chosen/);
});
