// Durable jobs that await several calls at once. steps.mjs imports this.
import assert from "node:assert/strict";
import { test } from "node:test";

import { durable, output, until } from "./helpers.mjs";

test("a repeated sleep stays pending beside a wait, and throws with nothing else to await", async (t) => {
  const { job, log } = await durable(t, async ({ sleep, waitFor, attempt }) => {
    let tick;
    do tick = sleep("tick", 1);
    while (!(await Promise.race([tick, waitFor("paid")])));
    await assert.rejects(tick, /used twice/);
    return attempt;
  });
  await until(() => log.warnings.length > 0);
  await job.signal("paid", true);
  assert.equal(await job.result(), 1);
  assert.match(log.warnings.join(), /calls its sleep "tick" a second time/);
});

test("a repeated sleep that nobody awaits does not end the process, but other rejections still do", async () => {
  const printed = await output(`
    const { Simpul, currentJob } = require("simpul");
    const tasks = new Simpul().tasks("ticks " + process.pid);
    process.on("uncaughtException", ({ message }) => {
      console.log(message);
      process.exit();
    });
    async function run() {
      const { sleep, step } = currentJob();
      await sleep("tick", 0);
      void sleep("tick", 0).then(() => {});
      await step("ship", () => {});
      void Promise.reject(new Error("another error"));
    }
    tasks.worker({ run });
    void tasks.enqueue("run", []);
  `);
  assert.equal(printed, "another error");
});
