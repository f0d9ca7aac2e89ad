// Durable jobs. test_package.py runs this beside the installed package, with a real node.
import assert from "node:assert/strict";
import { test } from "node:test";
import { setTimeout as delay } from "node:timers/promises";

import { currentJob, Simpul } from "simpul";

test("a durable job skips stored steps, and its suspension passes catch and uses no attempt", async (t) => {
  const sp = new Simpul({ timeoutMs: 60_000 });
  t.after(() => sp.close());
  const events = [];
  const tasks = sp.tasks("durable");
  const job = await tasks.enqueue("fulfil", [], { keepMs: 600_000 });
  tasks.worker({
    async fulfil() {
      const { step, sleep, waitFor, attempt } = currentJob();
      const charged = await step("charge", () => (events.push("charge"), new Date(0)));
      const twice = await step("charge", () => 0).catch(({ message }) => /used twice/.test(message));
      await sleep("nap", 20).catch(() => events.push("caught"));
      const timeout = await waitFor("never", { timeoutMs: 20 }).catch(({ code }) => code);
      return [charged, twice, timeout, await waitFor("approved"), attempt];
    },
  });
  while ((await job.status()).journal?.steps.at(-1)?.name !== "approved") await delay(10);
  assert.deepEqual([await job.signal("never"), await job.signal("approved", { by: "ops" })], [false, true]);
  assert.deepEqual(await job.result(), ["1970-01-01T00:00:00.000Z", true, "signal_timeout", { by: "ops" }, 1]);
  assert.deepEqual(events, ["charge"]);
});

test("a run that could not store a step begins no other", async (t) => {
  const sp = new Simpul({ timeoutMs: 60_000 });
  t.after(() => sp.close());
  const events = [];
  const tasks = sp.tasks("replaced");
  const job = await tasks.enqueue("fulfil", [], { keepMs: 600_000 });
  let endFirstRun;
  const firstRun = new Promise((resolve) => (endFirstRun = resolve));
  tasks.worker({
    async fulfil() {
      const { step, attempt, receipt } = currentJob();
      const charge = async () => {
        events.push("charge");
        // As if the visibility timeout had passed.
        if (attempt === 1) await sp.call("/queue/nack", { topic: "replaced", receipt });
      };
      if (attempt > 1) await firstRun;
      await step("charge", charge)
        .catch(() => step("refund", () => events.push("refund")))
        .finally(endFirstRun);
    },
  });
  await job.result();
  assert.deepEqual(events, ["charge", "charge"]);
});
