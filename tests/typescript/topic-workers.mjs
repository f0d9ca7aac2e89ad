// The warning about two workers of one topic that have different tasks. test_node_programs.py runs this with a real node.
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { test } from "node:test";

import { client, KEEP, range } from "./helpers.mjs";

const [resize, mail] = [() => "resized", () => "mailed"];

/** Starts one worker for each object, as separate modules would, and returns the warnings so far. */
function warningsOf(t, ...objects) {
  const { sp, log } = client(t);
  const topic = randomUUID();
  for (const functions of objects) sp.tasks(topic).worker(functions);
  return log.warnings;
}

class Images {
  resize() {}
}

for (const [title, objects, unshared] of [
  ["separate tasks", [{ resize }, { mail }], "mail, resize"],
  ["an additional task", [{ resize }, { resize, mail }], "mail"],
  ["a missing task", [{ resize, mail }, { resize }], "mail"],
  ["a class instance", [new Images(), { mail }], "mail, resize"],
  ["a third worker", [{}, { resize }, { mail }, { mail }], "mail, resize"],
]) {
  test(`a further worker of a topic warns at once, and only once: ${title}`, (t) => {
    const warnings = warningsOf(t, ...objects);
    assert.equal(warnings.length, 1);
    assert.match(warnings[0], new RegExp(`only one has ${unshared}\\. .*one worker all tasks, or each its own topic`));
  });
}

const anyTask = { get: () => resize, getOwnPropertyDescriptor: () => ({ value: resize, configurable: true }) };
for (const [title, other] of [
  ["the same names in another order", { mail: resize, resize: mail, limit: 5 }],
  ["a Proxy that finds any task", new Proxy({}, anyTask)],
  ["a Proxy that refuses to list", new Proxy({}, { ...anyTask, ownKeys: assert.fail })],
  ["an object that is filled later", {}],
]) {
  test(`a further worker of a topic does not warn: ${title}`, (t) => {
    assert.deepEqual([...warningsOf(t, { resize, mail }, other), ...warningsOf(t, other, { resize, mail })], []);
  });
}

test("a worker that is stopped or still stopping causes no warning", async (t) => {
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
  assert.deepEqual(warningsOf(t, { resize }, Object.defineProperty({}, "resize", { get })), []);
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
