// topic.bulkWorker. test_package.py runs this with a real node.
import assert from "node:assert/strict";
import { AsyncLocalStorage } from "node:async_hooks";
import { once } from "node:events";
import { test } from "node:test";

import { currentJob, Reject, Retry } from "simpul";

import { advanceLeases, client, gate, internals, NEVER, range, until } from "./helpers.mjs";

const HOUR_MS = 3_600_000;
const NONE = { ready: 0, delayed: 0, inflight: 0, waiting: 0, dead: 0 };
let topics = 0;

/** A topic with the messages "0", "1" and so on. `start` records the ids of each call, and never ends its linger. */
async function backlog(t, count, settings = {}) {
  const { sp, log } = client(t);
  const topic = sp.topic(`bulk ${process.pid} ${++topics}`);
  await topic.configure({ max_deliveries: 2, backoff_ms: HOUR_MS, ...settings });
  await topic.publishMany(range(count).map((number) => ({ id: `${number}`, data: { number } })));
  const calls = [];
  const start = (handle, options) => {
    const recording = (messages) => {
      calls.push(messages.map(({ id }) => id).join(" "));
      return handle?.(messages);
    };
    return topic.bulkWorker(recording, { max: count, lingerMs: HOUR_MS, visibilityMs: 600_000, ...options });
  };
  const reaches = (counts) =>
    until(async () => JSON.stringify(await topic.counts()) === JSON.stringify({ ...NONE, ...counts }));
  const nextAttempts = async () => {
    const { messages } = await sp.call("/queue/consume", { topic: topic.name, max: 100 });
    return messages.map(({ attempt }) => attempt);
  };
  return { sp, log, topic, calls, start, reaches, nextAttempts };
}

test("a bulk worker gets full lists, and the rest after the linger", async (t) => {
  const { log, calls, start, reaches } = await backlog(t, 7);
  const completed = [];
  const worker = start(undefined, { max: 3, lingerMs: 1 }).on("completed", ({ id }) => completed.push(id));
  await reaches({});
  await worker.stop();
  assert.deepEqual([calls, completed.length, log.warnings], [["0 1 2", "3 4 5", "6"], 7, []]);
});

test("a lingering list is extended, and starts when it is full", async (t) => {
  const { topic, calls, start, reaches } = await backlog(t, 2);
  const { mock } = t.mock.method(internals("worker/leases").Leases.prototype, "sendExtension");
  start(undefined, { max: 3 });
  await reaches({ inflight: 2 });
  advanceLeases(300_000);
  await until(() => mock.callCount() >= 2);
  await topic.publish({}, { id: "late" });
  await reaches({});
  assert.deepEqual(calls, ["0 1 late"]);
});

test("messages with an ordering key do not linger, and keep their order", async (t) => {
  const { topic, calls, start, reaches } = await backlog(t, 0);
  await topic.publishMany(["a", "b"].map((id) => ({ id, key: "k", data: 1 })));
  start(undefined, { max: 10 });
  await reaches({});
  assert.deepEqual(calls, ["a", "b"]);
});

for (const [error, left] of [
  [new Error("poison"), { delayed: 1 }],
  [undefined, { delayed: 1 }],
  [new Retry(), { delayed: 1 }],
  [new Reject("poison"), { dead: 1 }],
]) {
  test(`after ${error?.name} each message runs alone with its original data, and only the poison fails`, async (t) => {
    const { calls, start, reaches } = await backlog(t, 3);
    start((messages) => {
      const numbers = messages.splice(0).map(({ data }) => (data.number += 10));
      if (numbers.includes(11)) throw error;
    });
    await reaches(left);
    assert.deepEqual(calls, ["0 1 2", "0", "1", "2"]);
  });
}

test("a Retry with a delay applies to all messages at once", async (t) => {
  const { calls, start, reaches } = await backlog(t, 3);
  start(() => Promise.reject(new Retry("busy", { delayMs: HOUR_MS })));
  await reaches({ delayed: 3 });
  assert.deepEqual(calls, ["0 1 2"]);
});

for (const fails of [false, true]) {
  test(`nack and bury apply to one message if the call ${fails ? "throws" : "returns"}`, async (t) => {
    const { topic, calls, start, reaches } = await backlog(t, 3);
    start(([first, second]) => {
      if (!second) return;
      first.nack({ delayMs: HOUR_MS });
      second.bury("invalid");
      if (fails) throw new Error("later");
    });
    await reaches({ delayed: 1, dead: 1 });
    assert.deepEqual(calls, fails ? ["0 1 2", "2"] : ["0 1 2"]);
    const [{ id, reason }] = await topic.peek("dead");
    assert.deepEqual([id, reason], ["1", "invalid"]);
  });
}

test("a call that exceeds its time limit is aborted, and each message runs alone", async (t) => {
  const { calls, start, reaches } = await backlog(t, 2);
  const signals = [];
  start(([{ signal }]) => signals.push(signal) && NEVER, { timeLimitMs: 10 });
  await reaches({ delayed: 2 });
  assert.deepEqual([calls, signals[0].reason.code], [["0 1", "0", "1"], "time_limit_exceeded"]);
});

test("reruns that wait long for a slot are not requeued", async (t) => {
  const { calls, start, reaches } = await backlog(t, 3);
  const worker = start((messages) => {
    if (messages.length > 1) throw new Error("too many");
    assert.deepEqual(worker.dispatcher.buffer.takeSurplus(0, Infinity), []);
  });
  await reaches({});
  assert.deepEqual(calls, ["0 1 2", "0", "1", "2"]);
});

test("a stop requeues lingering messages without using an attempt", async (t) => {
  const { calls, start, reaches, nextAttempts } = await backlog(t, 2);
  const worker = start(undefined, { max: 3 });
  await reaches({ inflight: 2 });
  await worker.stop();
  assert.deepEqual([calls, await nextAttempts()], [[], [1, 1]]);
});

for (const timeoutMs of [undefined, 0]) {
  test(`a stop with the timeout ${timeoutMs} requeues an unfinished call without using an attempt`, async (t) => {
    const { calls, start, nextAttempts } = await backlog(t, 2);
    const stopping = gate();
    const worker = start(async ([{ signal }]) => {
      await (timeoutMs === 0 ? once(signal, "abort") : stopping.opened);
      throw new Error("the database is closed");
    });
    await until(() => calls.length > 0);
    await Promise.all([worker.stop({ timeoutMs }), stopping.open()]);
    assert.deepEqual([calls, await nextAttempts()], [["0 1"], [1, 1]]);
  });
}

test("a message that is cancelled while it lingers does not run", async (t) => {
  const { sp, topic, calls, start, reaches } = await backlog(t, 2);
  start(undefined, { max: 3 });
  await reaches({ inflight: 2 });
  await sp.job(topic.name, "1").cancel();
  await reaches({});
  assert.deepEqual(calls, ["0"]);
});

test("concurrency counts calls", async (t) => {
  const { calls, start, reaches } = await backlog(t, 6);
  start(() => NEVER, { max: 2, concurrency: 2 });
  await until(() => calls.length === 2);
  await reaches({ ready: 2, inflight: 4 });
});

test("a burst runs hooks once for each call, with the shared headers, and refuses steps", async (t) => {
  const { sp, topic, start } = await backlog(t, 0);
  await topic.publishMany(["a", "b"].map((tenant) => ({ data: 1, headers: { tenant, region: "eu" } })));
  const seen = [];
  sp.aroundJob((job, run) => seen.push(job.headers) && run());
  const handle = async () => {
    assert.throws(() => currentJob().step("charge", () => 1), /bulk worker has no steps/);
    seen.push(await sp.withLock(topic.name, () => "locked"));
  };
  start(handle, { max: 2 });
  await sp.runWorkers({ burst: true });
  assert.deepEqual(seen, [{ region: "eu" }, "locked"]);
});

function tenantDespiteErrors(job) {
  try {
    return job.headers.tenant ?? "nobody";
  } catch {
    return "nobody";
  }
}

for (const [how, tenantOf] of [
  ["reads", (job) => job.headers.tenant ?? "nobody"],
  ["tests for", (job) => ("tenant" in job.headers ? job.headers.tenant : "nobody")],
  ["uses hasOwn on", (job) => (Object.hasOwn(job.headers, "tenant") ? job.headers.tenant : "nobody")],
  ["catches the errors of", tenantDespiteErrors],
]) {
  test(`a hook that ${how} a header gets lists with one value of it, in their first attempt`, async (t) => {
    const { sp, log, topic, start, calls, reaches } = await backlog(t, 0);
    const headersOf = (tenant, index) => ({ ...(tenant && { tenant }), traceparent: `${index}`, requestId: `${index}` });
    const tenants = ["a", "b", "a", undefined, "b"];
    await topic.publishMany(
      tenants.map((name, index) => ({ id: `${index}`, data: 1, headers: headersOf(name, index) })),
    );
    const [tenant, seen] = [new AsyncLocalStorage(), []];
    sp.aroundJob((job, run) => {
      assert.ok((job.headers.traceparent ?? job.headers.requestId) === undefined || job.id === "3");
      return tenant.run(tenantOf(job), run);
    });
    start(([{ attempt }]) => seen.push(`${tenant.getStore()} ${attempt}`), { max: 5 });
    await reaches({});
    assert.deepEqual([calls, seen, log.warnings], [["0 2", "1 4", "3"], ["a 1", "b 1", "nobody 1"], []]);
  });
}

test("the function of a mixed list sees the shared headers as a plain object", async (t) => {
  const { sp, topic } = await backlog(t, 0);
  await topic.publishMany(["a", "b"].map((tenant) => ({ data: 1, headers: { tenant, region: "eu" } })));
  sp.aroundJob((_, run) => run());
  const headers = await new Promise((resolve) => topic.bulkWorker(() => resolve(currentJob().headers)));
  assert.deepEqual(structuredClone(headers), { region: "eu" });
});

test("a bulk worker gets the BigInts of a task's call", async (t) => {
  const { sp, topic } = await backlog(t, 0);
  await sp.tasks(topic.name).enqueue("run", [5n]);
  const [message] = await new Promise((resolve) => topic.bulkWorker(resolve));
  assert.deepEqual(message.data.args, [5n]);
});

for (const [what, result] of [
  ["some of its messages", (messages) => messages.slice(1)],
  ["a status", () => "INSERT 0 2"],
]) {
  test(`a function that returns ${what} acknowledges all`, async (t) => {
    const { log, calls, start, reaches } = await backlog(t, 4);
    start(result, { max: 2 });
    await reaches({});
    assert.deepEqual([calls.length, log.warnings.length], [2, 0]);
  });
}

test("bulkWorker refuses invalid options", (t) => {
  const topic = client(t).sp.topic("bulk");
  for (const options of [{ max: 0 }, { max: 1001 }, { max: "5" }, { linger: 1 }, { lingerMs: Infinity }]) {
    assert.throws(() => topic.bulkWorker(() => {}, options), new RegExp(`^TypeError: ${Object.keys(options)}`));
  }
});

test("nack takes the error that the function has caught", async (t) => {
  const { topic, start, reaches } = await backlog(t, 1, { max_deliveries: 1 });
  start(([message]) => message.nack({ error: new RangeError("too long") }));
  await reaches({ dead: 1 });
  assert.match(JSON.stringify(await topic.peek("dead")), /RangeError: too long/);
});

test("the list of workers has a bulk worker's concurrency in messages", async (t) => {
  const { sp, topic, start } = await backlog(t, 0);
  start(undefined, { max: 5, concurrency: 2 });
  const listed = async () => (await sp.workers(topic.name))[0]?.concurrency;
  await until(listed);
  assert.equal(await listed(), 10);
});

test("a message on its last delivery after a timeout runs alone, and does not linger", async (t) => {
  const { sp, topic, start, reaches } = await backlog(t, 2, { backoff_ms: 1 });
  await sp.call("/queue/consume", { topic: topic.name, max: 2, visibility_ms: 100 });
  const seen = [];
  start(async ({ length }) => seen.push([length, (await topic.counts()).inflight]), { concurrency: 2 });
  await reaches({});
  assert.deepEqual(seen, Array(2).fill([1, 1]));
});
