// A task's own attempts and backoff. test_node_programs.py runs this.
import assert from "node:assert/strict";
import { test } from "node:test";

import { currentJob, Retry } from "simpul";

import { client, KEEP } from "./helpers.mjs";

let topics = 0;

async function tasksOf(t, settings) {
  const { sp } = client(t);
  const tasks = sp.tasks(`retries ${process.pid} ${++topics}`, KEEP);
  await tasks.topic.configure(settings);
  return { sp, tasks };
}

function fail() {
  throw new Error("down");
}

for (const maxDeliveries of [1, 7]) {
  test(`a task gets its own ${maxDeliveries} attempts, and others get the topic's`, async (t) => {
    const { tasks } = await tasksOf(t, { max_deliveries: 3, backoff_ms: 1 });
    tasks.worker({ own: fail, other: fail }, { tasks: { own: { maxDeliveries } } });
    for (const [name, attempts] of Object.entries({ own: maxDeliveries, other: 3 })) {
      const job = await tasks.enqueue(name, []);
      await assert.rejects(job.result(), { reason: "max_deliveries" });
      assert.equal((await job.status()).attempts, attempts);
    }
  });
}

for (const options of [{ backoffMs: 1 }, { backoffMaxMs: 1 }]) {
  test(`${Object.keys(options)} replaces the topic's long backoff`, async (t) => {
    const { tasks } = await tasksOf(t, { backoff_ms: 3_600_000 });
    tasks.worker({ flaky: () => (currentJob().attempt < 3 ? fail() : "sent") }, { tasks: { flaky: options } });
    assert.equal(await (await tasks.enqueue("flaky", [])).result(), "sent");
  });
}

test("the limit is stored before the function starts, so that a crash counts against it", async (t) => {
  const { sp, tasks } = await tasksOf(t, { max_deliveries: 1 });
  const charge = async () => (await sp.job(tasks.topic.name, currentJob().id).status()).max_deliveries;
  tasks.worker({ charge }, { tasks: { charge: { maxDeliveries: 4 } } });
  assert.equal(await (await tasks.enqueue("charge", [])).result(), 4);
});

test("steps, sleeps and uncounted retries use no attempt beyond the topic's limit", async (t) => {
  const { tasks } = await tasksOf(t, { max_deliveries: 1 });
  const attempts = [];
  const webhook = async () => {
    const job = currentJob();
    attempts.push(job.attempt);
    await job.step("sign", () => 1);
    if (job.attempt < 2) fail();
    if (attempts.length === 2) throw new Retry("busy", { delayMs: 0, countAttempt: false });
    await job.sleep("pause", 5);
  };
  tasks.worker({ webhook }, { tasks: { webhook: { maxDeliveries: 2, backoffMs: 0 } } });
  await (await tasks.enqueue("webhook", [])).result();
  assert.deepEqual(attempts.slice(0, 3), [1, 2, 2]);
});

test("an unknown task or an invalid option throws before the worker starts", async (t) => {
  const { tasks } = await tasksOf(t, { max_deliveries: 1 });
  const mistakes = [
    { chrage: {} },
    { charge: { maxDeliveries: 0 } },
    { charge: { maxDeliveries: 1001 } },
    { charge: { backoffMs: Infinity } },
    { charge: { attempts: 3 } },
    { charge: 3 },
    ["charge"],
  ];
  for (const given of mistakes) assert.throws(() => tasks.worker({ charge: fail }, { tasks: given }), TypeError);
});
