// A job with cleanups that returns after a cancel, and progress after one.
// test_package.py runs this with a real node.
import assert from "node:assert/strict";
import { once } from "node:events";
import { test } from "node:test";
import { setTimeout as delay } from "node:timers/promises";

import { client, durable, gate, KEEP, until } from "./helpers.mjs";

for (const [title, storedIn, state, react] of [
  ["catches it from progress", "this run", "cancelled", ({ progress }) => progress(1)],
  ["checks the signal", "this run", "cancelled", ({ signal }) => signal.aborted],
  ["catches it from the signal", "this run", "cancelled", ({ signal }) => signal.throwIfAborted()],
  ["catches it from a library", "this run", "cancelled", ({ signal }) => delay(1, 0, { signal })],
  ["catches it from a step", "an earlier run", "cancelled", ({ step }) => step("ship", assert.fail)],
  ["does not notice it", "this run", "done", () => {}],
  ["checks the signal", "no run", "done", ({ signal }) => signal.aborted],
]) {
  test(`after a cancel, a job with a cleanup of ${storedIn} that ${title} and returns is ${state}`, async (t) => {
    let runs = 0;
    const run = async (message) => {
      if (storedIn !== "no run" && runs++ === 0) {
        await message.onFailure("undo", tasks.call("undo", []));
        if (storedIn === "an earlier run") await message.waitFor("go");
      }
      await Promise.all([new Promise((resolve) => (message.signal.onabort = resolve)), job.cancel()]);
      await Promise.allSettled([Promise.resolve(message).then(react)]);
    };
    const { job, tasks, events, stopsAt } = await durable(t, run, { undo: () => events.push("undo") });
    if (storedIn === "an earlier run") await stopsAt("go").then(() => job.signal("go"));
    await Promise.allSettled([job.result()]);
    assert.equal((await job.status()).state, state);
    if (state === "cancelled") await until(() => events.length === 1);
  });
}

for (const code of ["job_cancelled", "time_limit_exceeded"]) {
  test(`progress throws the signal's ${code}, whose text shows the guard for event handlers`, async (t) => {
    const tasks = client(t).sp.tasks(`progress after ${code}`, KEEP);
    await tasks.topic.configure({ max_deliveries: 1 });
    const job = await tasks.enqueue("run", []);
    const isCancel = code === "job_cancelled";
    const { progress, signal } = await new Promise((report) => {
      const run = async (message) => {
        await Promise.all([once(message.signal, "abort"), isCancel && job.cancel()]);
        report(message);
      };
      tasks.topic.worker(run, isCancel ? {} : { timeLimitMs: 1 });
    });
    for (const value of [1, 2])
      assert.throws(
        () => progress(value),
        (error) => error === signal.reason,
      );
    assert.equal(signal.reason.code, code);
    for (const text of [signal.reason.message, signal.reason.stack]) {
      assert.equal(text.split("if (!job.signal.aborted)").length, 2);
    }
  });
}

test("the status of a cancelled job names the step that its finally has skipped", async (t) => {
  const started = gate();
  const { job } = await durable(t, async ({ step, signal }) => {
    try {
      await step("render", () => new Promise((_, reject) => (started.open(), signal.addEventListener("abort", reject))));
    } finally {
      await step("destroy machine", () => {});
    }
  });
  await started.opened;
  await job.cancel();
  await assert.rejects(job.result(), { code: "job_cancelled" });
  assert.match((await job.status()).error, /skipped step "destroy machine".*onFailure/);
});
