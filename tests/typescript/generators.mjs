// Generator functions where the client expects finished work. test_node_programs.py runs this with a real node.
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { test } from "node:test";

import { currentJob } from "simpul";
import superjson from "superjson";

import { client, durable, KEEP } from "./helpers.mjs";

function* plain() {
  yield "a";
}

async function* asynchronous() {
  yield "a";
}

const GENERATOR_FUNCTIONS = [plain, asynchronous, asynchronous.bind(null), new Proxy(plain, {})];

async function resultOf(sp, functions, transformer) {
  const tasks = sp.tasks(randomUUID(), { ...KEEP, transformer });
  tasks.worker(functions);
  return (await tasks.enqueue("run", [])).result();
}

for (const hook of [undefined, (_, run) => run()]) {
  test(`a generator function as a task is rejected at once, ${hook ? "with" : "without"} a hook`, async (t) => {
    const { sp } = client(t);
    if (hook) sp.aroundJob(hook);
    for (const run of GENERATOR_FUNCTIONS) {
      await assert.rejects(resultOf(sp, { run }), /after 1 attempt.*The task run is a generator function/);
    }
  });
}

test("an aroundJob hook can iterate the generator of a task", async (t) => {
  const { sp } = client(t);
  const values = [];
  sp.aroundJob(async (_, run) => {
    for await (const value of await run()) values.push(value);
  });
  for (const run of [plain, asynchronous]) await resultOf(sp, { run });
  assert.deepEqual(values, ["a", "a"]);
});

for (const [subject, taskFor] of [
  ["task", (work) => work],
  ["step", (work) => () => currentJob().step("a", work)],
]) {
  test(`a generator function as a ${subject} works only if the job's transformer iterates it`, async (t) => {
    const { sp } = client(t);
    const iterating = { serialize: (value) => [...value], deserialize: (stored) => stored }; // as seroval does
    assert.deepEqual(await resultOf(sp, { run: taskFor(plain) }, iterating), ["a"]);
    await assert.rejects(resultOf(sp, { run: taskFor(asynchronous) }, iterating), /is a generator function/);
    await assert.rejects(resultOf(sp, { run: taskFor(plain) }, superjson), /is a generator function/);
  });
}

test("a class of tasks may have a generator method as a helper", async (t) => {
  class Reports {
    *rows() {
      yield "a";
    }
    run() {
      return [...this.rows()];
    }
  }
  assert.deepEqual(await resultOf(client(t).sp, new Reports()), ["a"]);
});

test("a wrapper that runs a generator function and has its prototype is accepted", async (t) => {
  const run = Object.setPrototypeOf(() => [...plain()], Object.getPrototypeOf(plain));
  assert.deepEqual(await resultOf(client(t).sp, { run }), ["a"]);
});

test("a generator function as a step throws Reject, and is not stored", async (t) => {
  const { job, steps } = await durable(t, async (running) => {
    for (const { step } of [running, running.retrying(), running.retrying({ timeoutMs: 60_000 })]) {
      await assert.rejects(step("a", plain), { name: "Reject" });
    }
    await running.step("a", asynchronous);
  });
  await assert.rejects(job.result(), /after 1 attempt.*The step "a" is a generator function/);
  assert.deepEqual(await steps(), {});
});

test("worker and bulkWorker refuse a generator function", (t) => {
  const topic = client(t).sp.topic(randomUUID());
  for (const handle of GENERATOR_FUNCTIONS) {
    assert.throws(() => topic.worker(handle), /TypeError: The function of worker is a generator function/);
    assert.throws(() => topic.bulkWorker(handle), /TypeError: The function of bulkWorker is a generator function/);
  }
});

test("getOrPut caches nothing for a generator function, and still returns a cached value", async (t) => {
  const { cache } = client(t).sp;
  const key = randomUUID();
  for (const options of [{}, { refresh: true }]) {
    await assert.rejects(cache.getOrPut(key, options, asynchronous), /TypeError: .* is a generator function/);
  }
  assert.equal(await cache.getOrPut(key, {}, () => "computed"), "computed");
  assert.equal(await cache.getOrPut(key, {}, asynchronous), "computed");
});

for (const [title, wrapper] of [
  ["a function", () => plain()],
  ["an async function", async () => asynchronous()],
]) {
  test(`${title} that returns a generator is rejected at once, as a task and as a handler`, async (t) => {
    const { sp } = client(t);
    await assert.rejects(resultOf(sp, { run: wrapper }), /after 1 attempt.*returns a generator/);
    for (const method of ["worker", "bulkWorker"]) {
      const topic = sp.topic(randomUUID());
      const { id } = await topic.publish(1, KEEP);
      topic[method](wrapper);
      await assert.rejects(sp.job(topic.name, id).result(), /after 1 attempt.*returns a generator/);
    }
  });
}

test("withLock refuses a generator function, and accepts an arrow that returns the generator", async (t) => {
  const { sp } = client(t);
  for (const work of GENERATOR_FUNCTIONS) {
    await assert.rejects(sp.withLock(randomUUID(), work), /TypeError: The function of withLock is a generator/);
  }
  assert.deepEqual([...(await sp.withLock(randomUUID(), () => plain()))], ["a"]);
});

test("a generator function is refused as a hook", (t) => {
  const { sp } = client(t);
  assert.throws(() => sp.beforePublish(plain), /A beforePublish hook is a generator function/);
  assert.throws(() => sp.aroundJob(asynchronous), /An aroundJob hook is a generator function/);
});
