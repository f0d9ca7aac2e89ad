// A job with cleanups whose function returns after a cancel. test_package.py runs this with a real node.
import assert from "node:assert/strict";
import { test } from "node:test";
import { setTimeout as delay } from "node:timers/promises";

import { durable, until } from "./helpers.mjs";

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
