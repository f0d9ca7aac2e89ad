// Mistakes with signals, and timeouts of steps beside locks. sagas.mjs imports this.
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { once } from "node:events";
import { test } from "node:test";

import { block, durable, gate, HANG_MS, internals, NEVER, shorten, until } from "./helpers.mjs";

const HOUR_MS = 3_600_000;

test("a checkout that overtakes items of the last run leaves them in a dead letter", async (t) => {
  const add = async (item) => {
    for (const late of ["rice", "salt"]) await job.send("item", late);
    await job.signal("checkout");
    return item;
  };
  const { job, tasks } = await durable(t, async ({ receive, step, waitFor }) => {
    const checkout = waitFor("checkout");
    const items = [];
    for (;;) {
      const item = await Promise.race([receive("item"), checkout]);
      if (!item) return items;
      items.push(await step(`add ${items.length}`, () => add(item)));
    }
  });
  await job.send("item", "tea");
  assert.deepEqual(await job.result(), ["tea"]);
  const [letter] = await tasks.topic.peek("dead");
  assert.equal(letter.reason, "unread_signals");
  assert.deepEqual((await job.status()).history.map(({ name }) => name).sort(), ["checkout", "item #1", "item #2", "item #3"]);
});

test("the longest name of a signal can be sent and received, under the name that Python derives", async (t) => {
  const name = "ä".repeat(256);
  const { job } = await durable(t, async ({ receive }) => [await receive(name), await receive(name)]);
  await job.send(name, 1);
  await job.send(createHash("sha256").update(name).digest("hex"), 2);
  assert.deepEqual(await job.result(), [1, 2]);
});

test("a step that blocks the event loop beyond its timeout keeps its result, with a warning", async (t) => {
  const { job, log } = await durable(t, ({ retrying }) =>
    retrying({ timeoutMs: 1 }).step("ship", async () => (block(200), "road")),
  );
  assert.equal(await job.result(), "road");
  assert.match(log.warnings.join(), /exceeded the timeout of its step "ship"/);
});

/** Returns a function that fires the latest timeout of an hour. */
function manualTimeout(t) {
  const { after } = internals("common/clock");
  let expire;
  shorten(t, "common/clock", "after", (ms, callback) => {
    if (ms === HOUR_MS) expire = callback;
    return after(ms, callback);
  });
  return () => expire();
}

for (const ending of ["done", "delayed"]) {
  test(`a timeout aborts held.signal, and the function keeps its lock while the job is ${ending}`, async (t) => {
    shorten(t, "steps/lifecycle/run", "UNWIND_MS", HANG_MS);
    const [timeOut, mayEnd, name] = [manualTimeout(t), gate(), `account ${ending}`];
    let locked, hold;
    const charge = async (held) => {
      hold = held;
      timeOut();
      await mayEnd.opened;
      held.check();
      return "not lost";
    };
    const { sp, job } = await durable(t, async ({ retrying, waitFor }) => {
      const steps = retrying({ attempts: 1, timeoutMs: HOUR_MS });
      await assert.rejects(steps.step("charge", () => (locked = sp.withLock(name, { ttlMs: 600_000 }, charge))));
      if (ending === "delayed") await waitFor("go");
    });
    try {
      await until(async () => (await job.status()).state === ending);
      assert.equal(hold.signal.reason?.name, "TimeoutError");
      await assert.rejects(sp.withLock(name, { waitMs: 0 }, assert.fail), { code: "lock_held" });
    } finally {
      mayEnd.open();
    }
    assert.equal(await locked, "not lost");
    assert.equal(await sp.withLock(name, { waitMs: 0 }, () => "free"), "free");
  });
}

test("a retry gets the lock of the attempt that timed out, and a lock around the step is not aborted", async (t) => {
  const timeOut = manualTimeout(t);
  const { sp, job, events } = await durable(t, ({ retrying }) => {
    const charge = async ({ signal }) => {
      if (events.push("charge") === 1) await Promise.all([once(signal, "abort"), timeOut()]);
      return signal.aborted;
    };
    const steps = retrying({ attempts: 2, backoffMs: 0, timeoutMs: HOUR_MS });
    return sp.withLock("outer", async ({ signal }) => [
      await steps.step("charge", () => sp.withLock("inner", { waitMs: HANG_MS }, charge)),
      signal.aborted,
    ]);
  });
  assert.deepEqual(await job.result(), [false, false]);
});

test("a lock that is granted after the timeout has an aborted signal", async (t) => {
  const [timeOut, granted] = [manualTimeout(t), gate()];
  const { sp } = await durable(t, ({ retrying }) =>
    retrying({ attempts: 1, timeoutMs: HOUR_MS }).step("charge", () =>
      Promise.all([sp.withLock("late", granted.open), timeOut()]),
    ),
  );
  assert.equal((await granted.opened).signal.reason?.name, "TimeoutError");
});

test("a suspension releases the lock of a timed-out function that ignores its signal", async (t) => {
  shorten(t, "steps/lifecycle/run", "UNWIND_MS", 1);
  const timeOut = manualTimeout(t);
  const { sp, stopsAt } = await durable(t, async ({ retrying, waitFor }) => {
    const steps = retrying({ attempts: 1, timeoutMs: HOUR_MS });
    await assert.rejects(steps.step("charge", () => sp.withLock("ignored", () => (timeOut(), NEVER))));
    await waitFor("go");
  });
  await stopsAt("go");
  assert.equal(await sp.withLock("ignored", { waitMs: HANG_MS }, () => "free"), "free");
});
