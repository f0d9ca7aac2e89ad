// `simpul/testing`. test_package.py runs this beside the installed package.
import assert from "node:assert/strict";
import { after, test } from "node:test";

import { currentJob, Reject, Retry } from "simpul";
import { startServer } from "simpul/testing";

import { client, HANG_MS, shorten, until } from "./helpers.mjs";

const DAY_MS = 86_400_000;
const server = await startServer();
after(() => server.stop());

test("advance ends sleeps and timeouts, and idle waits for the runs between them", async (t) => {
  const { sp, log } = client(t, { urls: server.url });
  const [tasks, events] = [sp.tasks("orders", { keepMs: 30 * DAY_MS }), []];
  tasks.worker({
    async fulfil() {
      const { step, sleep, waitFor } = currentJob();
      await sleep("cool-off", DAY_MS);
      await sp.withLock("stock", () => step("ship", () => events.push("ship")));
      events.push(await waitFor("paid", { timeoutMs: 7 * DAY_MS }).catch(({ code }) => code));
    },
  });
  await tasks.enqueue("fulfil", []);
  const seen = [];
  for (const ms of [DAY_MS / 2, DAY_MS / 2, 7 * DAY_MS]) {
    await server.idle("orders");
    await server.advance(ms);
    await server.idle("orders");
    seen.push([...events]);
  }
  assert.deepEqual([seen, log.warnings], [[[], ["ship"], ["ship", "signal_timeout"]], []]);
});

test("idle waits for children, their parent and its cleanup, and advance ends a step's backoff", async (t) => {
  const { sp } = client(t, { urls: server.url });
  const [tasks, events] = [sp.tasks("sagas"), []];
  tasks.worker({
    record: (event) => events.push(event),
    async saga() {
      const { onFailure, child, retrying } = currentJob();
      await onFailure("undo", tasks.call("record", ["undo"]));
      for (const name of ["first", "second"]) await child(name, tasks.call("record", [name]));
      await retrying({ attempts: 2, backoffMs: 3_600_000 }).step("ship", () => assert.fail(`${events.push("ship")}`));
    },
  });
  await tasks.enqueue("saga", []);
  await server.idle("sagas");
  assert.deepEqual(events.splice(0), ["first", "second", "ship"]);
  await server.advance(3_600_000);
  await server.idle("sagas");
  assert.deepEqual(events, ["ship", "undo"]);
});

test("advance to a moment ends leases, values and their local copies", async (t) => {
  const { sp } = client(t, { urls: server.url, localCache: 10 });
  await sp.cache.put("a", 1, { ttlMs: DAY_MS });
  await sp.cache.get("a");
  const [short, long] = await Promise.all([600_000, 3_600_000].map((ttlMs) => sp.acquire(`${ttlMs}`, { ttlMs })));
  await server.advance(1_200_000);
  await assert.rejects(short.release(), { code: "lock_lost" });
  await long.release();
  const moment = new Date((await server.now()).getTime() + DAY_MS);
  await server.advance(moment);
  assert.deepEqual([await sp.cache.get("a"), (await server.now()) >= moment], [undefined, true]);
  for (const invalid of [-1, NaN, "1s", new Date(0)]) await assert.rejects(server.advance(invalid), TypeError);
});

test("idle with throwOnFailure throws each error of its topic's jobs once", async (t) => {
  const tasks = client(t, { urls: server.url }).sp.tasks("failing");
  const errors = [new Error("retried"), new Reject("dead")];
  await tasks.topic.configure({ backoff_ms: 600_000 });
  await tasks.enqueueMany("fail", [{ args: [0] }, { args: [1] }]);
  tasks.worker({ fail: (index) => Promise.reject(errors[index]) });
  const idle = (topic) => server.idle(topic, { throwOnFailure: true }).catch((error) => error);
  assert.equal(await idle("failing"), errors[0]);
  await server.idle("failing");
  assert.equal(await idle("another"), undefined);
  assert.equal(await idle("failing"), errors[1]);
  assert.equal(await idle("failing"), undefined);
});

test("idle with throwOnFailure ignores Retry, cancels and retried steps", async (t) => {
  const { sp } = client(t, { urls: server.url });
  const tasks = sp.tasks("expected");
  const functions = {
    retry: () => Promise.reject(new Retry("busy", { delayMs: DAY_MS })),
    step: () => currentJob().retrying({ backoffMs: DAY_MS }).step("busy", assert.fail),
    async cancel() {
      const { topic, id, signal } = currentJob();
      await sp.job(topic, id).cancel();
      await until(() => signal.aborted);
      signal.throwIfAborted();
    },
  };
  for (const name of Object.keys(functions)) await tasks.enqueue(name, []);
  tasks.worker(functions);
  await assert.doesNotReject(server.idle("expected", { throwOnFailure: true }));
});

test("idle with throwOnFailure throws a bulk worker's error once, and ignores nack and bury", async (t) => {
  const topic = client(t, { urls: server.url }).sp.topic("bulk");
  await topic.configure({ max_deliveries: 1 });
  await topic.publishMany(["bury", "nack", "good", "poison"].map((data) => ({ data })));
  topic.bulkWorker((messages) => {
    for (const { data, bury, nack } of messages) {
      if (data === "bury") bury("invalid");
      if (data === "nack") nack();
      if (data === "poison") throw new Error("poison");
    }
  });
  await assert.rejects(server.idle("bulk", { throwOnFailure: true }), /poison/);
  await server.idle("bulk", { throwOnFailure: true });
});

test("a reader follows a stream across a sleep that advance ends", async (t) => {
  shorten(t, "steps/lifecycle/run", "BRIEF_WAIT_MS", HANG_MS);
  const tasks = client(t, { urls: server.url }).sp.tasks("streams", { keepMs: 30 * DAY_MS });
  tasks.worker({
    async talk() {
      const { step, sleep, emit } = currentJob();
      await step("a", () => emit("today"));
      await sleep("night", DAY_MS);
      emit("tomorrow");
    },
  });
  const seen = [];
  for await (const { kind, value } of (await tasks.enqueue("talk", [])).stream()) {
    seen.push(value ?? kind);
    if (value === "today") await server.idle("streams").then(() => server.advance(DAY_MS));
  }
  assert.deepEqual(seen, ["begin", "today", "begin", "tomorrow"]);
});

test("idle and advance skip a backoff that would wait in memory", async (t) => {
  const tasks = client(t, { urls: server.url }).sp.tasks("backoffs", { keepMs: DAY_MS });
  let attempts = 0;
  const ship = () => (++attempts === 1 ? Promise.reject(new Retry("busy", { delayMs: 300_000 })) : attempts);
  tasks.worker({ run: () => currentJob().retrying().step("ship", ship) }, { visibilityMs: 600_000 });
  const job = await tasks.enqueue("run", []);
  await server.idle("backoffs");
  assert.equal(attempts, 1);
  await server.advance(300_000);
  assert.equal(await job.result(), 2);
});
