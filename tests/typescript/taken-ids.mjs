// An enqueue under an id that is in use. test_package.py runs this with a real node.
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { test } from "node:test";

import { IdTaken, Retry, SimpulError } from "simpul";

import { client, durable, KEEP, until } from "./helpers.mjs";

const id = "order-7";

/** A topic whose job `invoice(1)` has the id, and is in this state. */
async function topicWithJob(t, state) {
  const { sp, log } = client(t);
  const tasks = sp.tasks(randomUUID(), KEEP);
  const topic = tasks.topic.name;
  const job = await tasks.enqueue("invoice", [1], {
    id,
    ttlMs: state === "expired" ? 1 : undefined,
  });
  if (state === "cancelled") await job.cancel();
  if (state === "done" || state === "dead") {
    const { receipt } = await sp.call("/queue/consume", { topic });
    await sp.call(state === "done" ? "/queue/ack" : "/queue/bury", {
      topic,
      receipt,
    });
  }
  await until(async () => (await job.status()).state === state);
  return { tasks, log };
}

async function outcomeOf(enqueuing) {
  try {
    return (await enqueuing).isDuplicate ? "repeat" : "new";
  } catch (error) {
    assert.ok(error instanceof IdTaken && error instanceof SimpulError, error);
    assert.deepEqual([error.code, error.id], ["id_taken", id]);
    return error.reason;
  }
}

for (const [state, sameCall, otherArguments] of [
  ["ready", "repeat", "other_arguments"],
  ["done", "repeat", "other_arguments"],
  ["dead", "repeat", "dead"],
  ["expired", "repeat", "expired"],
  ["cancelled", "cancelled", "cancelled"],
]) {
  test(`the id of a job that is ${state}: the same call is ${sameCall}, and another is ${otherArguments}`, async (t) => {
    const { tasks } = await topicWithJob(t, state);
    const calls = [
      () => outcomeOf(tasks.enqueue("invoice", [1], { id })),
      () => outcomeOf(tasks.enqueue("invoice", [2], { id })),
      () => outcomeOf(tasks.enqueue("ship", [1], { id })),
    ];
    const expected = [sameCall, otherArguments, "other_task"];
    for (const [index, call] of calls.entries())
      assert.equal(await call(), expected[index]);
    assert.deepEqual(await Promise.all(calls.map((call) => call())), expected); // in one request
  });
}

test("concurrent enqueues of two tasks under a new id store the first, and refuse the other task", async (t) => {
  const tasks = client(t).sp.tasks(randomUUID());
  const outcomes = ["invoice", "ship", "invoice"].map((task) =>
    outcomeOf(tasks.enqueue(task, [], { id })),
  );
  assert.deepEqual(await Promise.all(outcomes), [
    "new",
    "other_task",
    "repeat",
  ]);
});

test("the id of a plain message is taken", async (t) => {
  const tasks = client(t).sp.tasks(randomUUID());
  await tasks.topic.publish("text", { id });
  await assert.rejects(
    tasks.enqueue("ship", [], { id }),
    /IdTaken: .*belongs to a plain message/,
  );
});

test("publish returns a duplicate, also in one request with a refused enqueue", async (t) => {
  const { tasks } = await topicWithJob(t, "cancelled");
  const both = [
    tasks.topic.publish({ task: "ship" }, { id }),
    outcomeOf(tasks.enqueue("ship", [], { id })),
  ];
  assert.deepEqual(await Promise.all(both), [
    { id, duplicate: true },
    "other_task",
  ]);
});

test("enqueueMany stores the other jobs, and its IdTaken lists the taken ids", async (t) => {
  const { tasks } = await topicWithJob(t, "ready");
  const jobs = ["first", id, "last"].map((id) => ({ args: [], id }));
  const fields = {
    topic: tasks.topic.name,
    id,
    reason: "other_task",
    index: 1,
    ids: [id],
  };
  await assert.rejects(tasks.enqueueMany("ship", jobs), {
    name: "IdTaken",
    fields,
  });
  assert.equal((await tasks.topic.counts()).ready, 3);
});

test("a job may repeat the enqueue of a cancelled job, but not use its own id", async (t) => {
  const other = await topicWithJob(t, "cancelled");
  const { job, tasks } = await durable(t, async (running) => [
    await outcomeOf(other.tasks.enqueue("invoice", [1], { id })),
    await tasks
      .enqueue("run", [], { id: running.id })
      .catch(({ reason }) => reason),
    (await other.tasks.enqueue("run", [], { id: running.id })).isDuplicate,
  ]);
  assert.deepEqual(await job.result(), ["repeat", "own_id", false]);
});

test("a job that publishes its own id gets a warning", async (t) => {
  const { job, tasks, log } = await durable(t, ({ id }) =>
    tasks.topic.publish(1, { id }),
  );
  assert.equal((await job.result()).duplicate, true);
  assert.match(log.warnings.join(), /published its own id/);
});

test("concurrent enqueues under a new id compare their arguments, in any order of keys", async (t) => {
  const tasks = client(t).sp.tasks(randomUUID());
  const filters = [{ month: 5, year: 1 }, { year: 1, month: 5 }, { month: 6, year: 1 }]; // prettier-ignore
  const outcomes = filters.map((filter) =>
    outcomeOf(tasks.enqueue("export", [filter], { id })),
  );
  assert.deepEqual(await Promise.all(outcomes), [
    "new",
    "repeat",
    "other_arguments",
  ]);
});

test("a retry may repeat its enqueue with other arguments, and another job may not", async (t) => {
  const exports = client(t).sp.tasks(randomUUID());
  const { job } = await durable(t, async ({ attempt }) => {
    const outcome = await outcomeOf(
      exports.enqueue("export", [attempt], { id }),
    );
    if (attempt === 1) throw new Retry("once more", { delayMs: 0 });
    return outcome;
  });
  assert.equal(await job.result(), "repeat");
  const other = await durable(t, () =>
    outcomeOf(exports.enqueue("export", [3], { id })),
  );
  assert.equal(await other.job.result(), "other_arguments");
});

test("a retry may repeat an enqueue that it has cancelled, but a second call cannot reuse the id", async (t) => {
  const timers = client(t).sp.tasks(randomUUID(), { keepMs: 60_000 });
  const { job } = await durable(t, async (running) => {
    const timer = await timers.enqueue("timer", [running.attempt], { id });
    await timer.cancel();
    if (running.attempt === 1) throw new Retry("once more", { delayMs: 0 });
    const reuse = () => outcomeOf(timers.enqueue("timer", [3], { id }));
    return [timer.isDuplicate, await reuse()];
  });
  assert.deepEqual(await job.result(), [true, "cancelled"]);
});
