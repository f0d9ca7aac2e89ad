// The refusal of two workers of one topic that have different tasks. test_node_programs.py runs this with a real node.
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { test } from "node:test";

import { client, KEEP, range } from "./helpers.mjs";

const [resize, mail] = [() => "resized", () => "mailed"];

/** Starts one worker for each object, as separate modules would. */
function start(sp, ...objects) {
  const topic = randomUUID();
  for (const functions of objects) sp.tasks(topic).worker(functions);
}

class Images {
  resize() {}
}

for (const [title, objects, unshared] of [
  ["separate tasks", [{ resize }, { mail }], "mail, resize"],
  ["an additional task", [{ resize }, { resize, mail }], "mail"],
  ["a missing task", [{ resize, mail }, { resize }], "mail"],
  ["a class instance", [new Images(), { mail }], "mail, resize"],
  ["a third worker", [{}, { resize }, { mail }], "mail, resize"],
]) {
  test(`a further worker of a topic throws before it starts: ${title}`, (t) => {
    const { sp } = client(t);
    assert.throws(() => start(sp, ...objects), new RegExp(`only one has ${unshared}\\. .*one worker all tasks`));
    assert.equal(sp.context.workers.size, objects.length - 1);
  });
}

const anyTask = { get: () => resize, getOwnPropertyDescriptor: () => ({ value: resize, configurable: true }) };
for (const [title, other] of [
  ["the same names in another order", { mail: resize, resize: mail, limit: 5 }],
  ["a Proxy that finds any task", new Proxy({}, anyTask)],
  ["a Proxy that refuses to list", new Proxy({}, { ...anyTask, ownKeys: assert.fail })],
  ["an object that is filled later", {}],
]) {
  test(`a further worker of a topic starts: ${title}`, (t) => {
    start(client(t).sp, { resize, mail }, other);
    start(client(t).sp, other, { resize, mail });
  });
}

test("a worker that is stopped or still stopping can be replaced", async (t) => {
  const { sp, log } = client(t);
  const tasks = sp.tasks(randomUUID());
  await tasks.worker({ resize }).stop();
  const stopping = tasks.worker({ mail }).stop();
  tasks.worker({ resize, mail });
  await stopping;
  assert.deepEqual(log.warnings, []);
});

test("the comparison calls no getter", (t) => {
  const get = t.mock.fn(() => resize);
  start(client(t).sp, { resize }, Object.defineProperty({}, "resize", { get }));
  assert.equal(get.mock.callCount(), 0);
});

test("with the advised topic for each worker, all jobs succeed without a warning", async (t) => {
  const { sp, log } = client(t);
  const results = Object.entries({ resize, mail }).map(async ([name, task]) => {
    const tasks = sp.tasks(randomUUID(), KEEP);
    tasks.worker({ [name]: task });
    const jobs = await tasks.enqueueMany(
      name,
      range(10).map(() => ({ args: [] })),
    );
    return [...new Set(await Promise.all(jobs.map((job) => job.result())))];
  });
  assert.deepEqual(await Promise.all(results), [["resized"], ["mailed"]]);
  assert.deepEqual(log.warnings, []);
});
