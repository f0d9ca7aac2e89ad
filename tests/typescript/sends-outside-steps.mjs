// A replay does not repeat what an earlier run has enqueued, published or sent outside of steps.
import assert from "node:assert/strict";
import { once } from "node:events";
import { test } from "node:test";
import { setImmediate as nextIteration } from "node:timers/promises";

import pLimit from "p-limit";
import { currentJob, Reject } from "simpul";

import { client, durable, gate, KEEP, mockWorker, range, shorten, until } from "./helpers.mjs";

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
  "publish with a request's id": [
    1,
    ({ topic }, { receipt }) => topic.publish("ada", { headers: { "x-request-id": receipt } }),
  ],
  "equal publishes": [2, ({ topic }) => Promise.all([topic.publish("ada"), topic.publish("ada")])],
  "large integers": [2, ({ topic }) => topic.publishMany([{ data: 2n ** 60n }, { data: 2n ** 60n + 1n }])],
  "publishes of more than 1 MiB": [
    4,
    ({ topic }) => topic.publishMany(range(4).map(() => ({ data: "a".repeat(4e5) }))),
  ],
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

test("a retry that skips one tenant publishes the equal message of the next", async (t) => {
  const [mails, pending] = [mailbox(t), ["ada", "bob"]];
  const { job } = await durable(t, async ({ attempt, step }) => {
    for (const tenant of [...pending]) {
      assert.ok(tenant === "ada" || attempt > 1);
      await mails.topic.publish("invoice", { headers: { tenant } });
      await step(tenant, () => pending.shift());
    }
  });
  await job.result();
  const stored = await mails.topic.peek("ready", { max: 100 });
  assert.deepEqual(
    stored.map(({ message }) => message.headers.tenant),
    ["ada", "bob"],
  );
});

/** Each has the number of its messages, and runs before a wait and a last message. */
const BEFORE_WAIT = {
  "a message that the replay skips": [1, (job, publish, isReplay) => isReplay || publish()],
  "a message in a retry loop": [
    2,
    async ({ step }, publish) => {
      for (let tries = 1, isDone = false; !isDone; tries++) {
        await publish();
        isDone = await step("pay", () => tries > 1 || assert.fail()).catch(() => false);
      }
    },
  ],
  "a message of a branch that is late in the replay": [
    1,
    async ({ step }, publish, isReplay) => {
      const steps = (isReplay ? nextIteration() : publish()).then(() => step("a", () => 1));
      await steps.then(() => isReplay && publish());
    },
  ],
};

for (const [title, [count, program]] of Object.entries(BEFORE_WAIT)) {
  test(`after ${title}, an equal one behind a wait is sent once`, async (t) => {
    const mails = mailbox(t);
    let runs = 0;
    const { job, stopsAt } = await durable(t, async (running) => {
      const publish = () => mails.topic.publish("sync");
      await program(running, publish, runs++ > 0);
      await running.waitFor("first");
      await publish();
      await running.waitFor("second");
    });
    for (const signal of ["first", "second"]) {
      await stopsAt(signal);
      await job.signal(signal);
    }
    await job.result();
    assert.equal((await mails.payloads()).length, count + 1);
  });
}

test("a hook's messages before and after the function are both sent in each run", async (t) => {
  const mails = mailbox(t);
  const { sp, job, stopsAt, worker } = await durable(t, ({ waitFor }) => waitFor("go"));
  const secondRunHasEnded = gate();
  sp.aroundJob(async (_, run) => {
    await mails.topic.publish(+1);
    await run();
    await mails.topic.publish(-1);
  });
  worker.on("completed", secondRunHasEnded.open);
  await stopsAt("go");
  await until(async () => (await mails.payloads()).length === 2);
  await job.signal("go");
  await secondRunHasEnded.opened;
  assert.deepEqual(await mails.payloads(), [1, -1, 1, -1]);
});

for (const [title, optionsOf] of Object.entries({
  "plain jobs": () => ({}),
  "jobs with ids": (value) => ({ id: `part ${value}` }),
  "coalescing jobs": (value) => ({ key: `part ${value}`, coalesce: true }),
})) {
  test(`a replay gets the results of ${title} that are no longer kept`, async (t) => {
    const [mails, results] = [mailbox(t), []];
    mails.tasks.worker({ double: (value) => 2 * value });
    const { job, stopsAt } = await durable(t, async ({ waitFor }) => {
      const enqueue = (value) => mails.tasks.enqueue("double", [value], optionsOf(value));
      const parts = await Promise.all(range(7).map(enqueue));
      results.push(await Promise.all(parts.map((part) => part.result())));
      await waitFor("go");
    });
    await stopsAt("go");
    assert.equal(await mails.topic.purge("finished"), 7);
    await job.signal("go");
    await job.result();
    assert.deepEqual(
      results,
      [0, 1].map(() => [0, 2, 4, 6, 8, 10, 12]),
    );
  });
}

test("a job goes on after its messages, although the loser of a race is open", async (t) => {
  const mails = mailbox(t);
  const { job } = await durable(t, async ({ sleep, step, waitFor }) => {
    await Promise.race([waitFor("paid"), sleep("deadline", 20)]);
    for (const customer of ["ada", "bob", "eve"]) await mails.topic.publish(customer);
    return await step("close", () => "closed");
  });
  await until(async () => {
    const { state, journal } = await job.status();
    assert.ok(state !== "delayed" || !journal.sent, "the job is suspended after a message");
    return state === "done";
  });
  assert.deepEqual([await job.result(), await mails.payloads()], ["closed", ["ada", "bob", "eve"]]);
});

test("the worker of a dead-letter topic sends a message that the dead job has sent", async (t) => {
  const [mails, isHandled] = [mailbox(t), gate()];
  const failed = mails.sp.topic(`${mails.topic.name} failed`);
  const tasks = mails.sp.tasks(`${mails.topic.name} orders`);
  await tasks.topic.configure({ dead_letter_topic: failed.name });
  await tasks.enqueue("order", []);
  const order = async () => {
    await mails.topic.publish("order changed");
    await currentJob().step("pay", () => 1);
    throw new Reject("sold out");
  };
  tasks.worker({ order });
  failed.worker(() => mails.topic.publish("order changed").then(isHandled.open));
  await isHandled.opened;
  assert.deepEqual(await mails.payloads(), ["order changed", "order changed"]);
});

for (const isRemovedFirst of [false, true]) {
  test(`the worker of a dead-letter topic may remove a header ${isRemovedFirst ? "before" : "after"} it sends`, async (t) => {
    const [mails, isHandled] = [mailbox(t), gate()];
    const failed = mails.sp.topic(`${mails.topic.name} failed`);
    const tasks = mails.sp.tasks(`${mails.topic.name} orders`);
    await tasks.topic.configure({ dead_letter_topic: failed.name });
    await tasks.enqueue("order", []);
    const order = async () => {
      await mails.topic.publish("order changed");
      await currentJob().step("pay", () => 1);
      throw new Reject("sold out");
    };
    tasks.worker({ order });
    await failed.configure({ backoff_ms: 1 });
    failed.worker(async ({ headers, attempt, step }) => {
      if (isRemovedFirst) delete headers["dead-topic"];
      await mails.topic.publish("order changed");
      delete headers["dead-topic"];
      await step("review", () => 1);
      if (attempt === 1) throw new Error("once more");
      isHandled.open();
    });
    await isHandled.opened;
    assert.deepEqual(await mails.payloads(), ["order changed", "order changed"]);
  });
}

class Gone {
  message = "gone";
}

const MISSES = {
  "has lost its class": [new Gone(), (error) => error instanceof Gone],
  "lacks a field": [Object.assign(new Error("gone"), { token: "a" }), (error) => error.token],
};

for (const [title, [thrown, isExpected]] of Object.entries(MISSES)) {
  test(`a replay whose error ${title} sends no message of another branch, and frees its limiter`, async (t) => {
    shorten(t, "steps/lifecycle/run", "BRIEF_WAIT_MS", 1);
    const [mails, limit] = [mailbox(t), pLimit(1)];
    const { job, stopsAt, worker } = await durable(t, async ({ step, waitFor }) => {
      const outcome = await step("ship", () => Promise.reject(thrown))
        .catch((error) => (isExpected(error) ? "refunded" : "shipped"))
        .catch(() => "failed");
      await limit(() => mails.topic.publish(outcome));
      await step(outcome, () => {});
      await waitFor("go");
    });
    await stopsAt("go");
    await Promise.all([once(worker, "failed"), job.signal("go")]);
    assert.match((await job.status()).error, /is replayed without/);
    assert.deepEqual(await limit(mails.payloads), ["refunded"]);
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
