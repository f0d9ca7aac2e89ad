// A replay does not repeat what an earlier run has enqueued, published or sent outside of steps.
import assert from "node:assert/strict";
import { test } from "node:test";

import { client, durable, KEEP, mockWorker, range, shorten, until } from "./helpers.mjs";

let targets = 0;

/** Another client than the worker's, and a topic without a worker. */
function mailbox(t) {
  const { sp } = client(t);
  const tasks = sp.tasks(`mails ${process.pid} ${++targets}`, KEEP);
  const { topic } = tasks;
  const payloads = async () => (await topic.peek("ready", { max: 100 })).map(({ message }) => message.data);
  return { sp, tasks, topic, payloads };
}

async function signalsOf(job) {
  return (await job.status()).journal.signals.map(({ name }) => name);
}

const SENDS = {
  enqueue: [1, async ({ tasks }) => (await tasks.enqueue("send", ["ada"])).id],
  "enqueue with an id": [1, async ({ tasks }) => (await tasks.enqueue("send", [], { id: "welcome" })).isDuplicate],
  enqueueMany: [
    2,
    async ({ tasks }) => (await tasks.enqueueMany("send", [{ args: [1] }, { args: [1] }])).map(({ id }) => id),
  ],
  "publish with a header": [1, ({ topic }, { receipt }) => topic.publish("ada", { headers: { receipt } })],
  "equal publishes": [2, ({ topic }) => Promise.all([topic.publish("ada"), topic.publish("ada")])],
  "large integers": [2, ({ topic }) => topic.publishMany([{ data: 2n ** 60n }, { data: 2n ** 60n + 1n }])],
  duplicate: [1, ({ topic }) => topic.publishMany(range(2).map((data) => ({ data, id: "welcome" })))],
};

for (const [name, [count, send]] of Object.entries(SENDS)) {
  test(`${name} before two waits happens once, and each run gets its reply`, async (t) => {
    const [mails, replies] = [mailbox(t), []];
    const { job, stopsAt } = await durable(t, async (running) => {
      replies.push(await send(mails, running));
      await running.waitFor("first");
      await running.waitFor("second");
    });
    for (const signal of ["first", "second"]) {
      await stopsAt(signal);
      await job.signal(signal);
    }
    await job.result();
    assert.equal((await mails.payloads()).length, count);
    assert.deepEqual(replies, [replies[0], replies[0], replies[0]]);
  });
}

test("a replay with another list publishes only the new messages, in order", async (t) => {
  const [mails, lists] = [
    mailbox(t),
    [
      ["ada", "bob"],
      ["eve", "bob", "joe", "ada"],
    ],
  ];
  const { job, stopsAt } = await durable(t, async ({ waitFor }) => {
    await Promise.all(lists.shift().map((guest) => mails.topic.publish(guest)));
    await waitFor("go");
  });
  await stopsAt("go");
  await job.signal("go");
  await job.result();
  assert.deepEqual(await mails.payloads(), ["ada", "bob", "eve", "joe"]);
});

for (const isWaitFirst of [false, true]) {
  test(`a publish that is not awaited ${isWaitFirst ? "after" : "before"} a wait is remembered`, async (t) => {
    const mails = mailbox(t);
    const { job, stopsAt } = await durable(t, async ({ step, waitFor }) => {
      await step("load", () => 1);
      const calls = [() => mails.topic.publish("ada"), () => waitFor("go")];
      await Promise.all((isWaitFirst ? calls.reverse() : calls).map((call) => call()));
    });
    await stopsAt("go");
    await job.signal("go");
    await job.result();
    assert.deepEqual(await mails.payloads(), ["ada"]);
  });
}

for (const hasStep of [false, true]) {
  test(`a retry ${hasStep ? "after a step sends nothing again" : "without a call publishes again, but sends no signal twice"}`, async (t) => {
    const mails = mailbox(t);
    const basket = await mails.tasks.enqueue("fill", [], { delayMs: 3_600_000 });
    const { job } = await durable(t, async ({ attempt, step }) => {
      await mails.topic.publish("ada");
      const replies = [await basket.send("item"), await basket.send("item"), await basket.signal("open")];
      if (hasStep) await step("pay", () => 1);
      if (attempt === 1) throw new Error("down");
      return replies;
    });
    assert.deepEqual(await job.result(), [true, true, hasStep]);
    assert.deepEqual(await signalsOf(basket), ["item #1", "item #2", "open"]);
    assert.equal((await mails.payloads()).length, hasStep ? 1 : 2);
  });
}

for (const isHandled of [false, true]) {
  test(`a retry ${isHandled ? "keeps a job whose end was handled" : "enqueues again a job whose end has failed the run"}`, async (t) => {
    const [mails, ids] = [mailbox(t), new Set()];
    const { job } = await durable(t, async ({ attempt, step }) => {
      const part = await mails.tasks.enqueue("render", []);
      ids.add(part.id);
      await step("cancel", () => part.cancel());
      if (attempt > 1) return;
      await part.result().catch(() => isHandled && step("apologize", () => 1));
      throw new Error("down");
    });
    await job.result();
    assert.equal(ids.size, isHandled ? 1 : 2);
  });
}

test("a replay throws IdTaken where the first run did", async (t) => {
  const [mails, codes] = [mailbox(t), []];
  await mails.tasks.enqueue("other", [], { id: "welcome" });
  const { job, stopsAt } = await durable(t, async ({ waitFor }) => {
    await mails.tasks
      .enqueueMany("send", [{ args: [1] }, { args: [2], id: "welcome" }])
      .catch(({ code }) => codes.push(code));
    await waitFor("go");
  });
  await stopsAt("go");
  await job.signal("go");
  await job.result();
  assert.deepEqual(codes, ["id_taken", "id_taken"]);
  assert.equal((await mails.payloads()).length, 2);
});

test("a job without a journal does not ask for one", async (t) => {
  const { sp, requests, sent } = await mockWorker(t, () => sp.topic("mails").publish("ada"));
  await sent("/queue/ack");
  assert.ok(!requests.some(({ path }) => path.startsWith("/queue/step")));
});

test("a replay stops at a message that did not fit into the records", async (t) => {
  shorten(t, "steps/replay/sent-messages", "RECORDS_BYTES_MAX", 200);
  const mails = mailbox(t);
  const { job, log, stopsAt } = await durable(t, async ({ waitFor }) => {
    await mails.topic.publishMany(range(20).map((data) => ({ data })));
    await waitFor("go");
  });
  await stopsAt("go");
  await job.signal("go");
  await until(async () => /than its journal can remember/.test((await job.status()).error));
  assert.deepEqual(await mails.payloads(), range(20));
  assert.match(log.warnings.join(), /Send them inside a step/);
});
