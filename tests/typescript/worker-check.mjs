// Warnings about a missing worker, and about a worker's options. test_package.py runs this with a real node.
import assert from "node:assert/strict";
import { test } from "node:test";

import { client, internals, KEEP, NEVER, shorten, until } from "./helpers.mjs";

const { WorkerChecks } = internals("tasks/worker-check");

function setUp(t) {
  shorten(t, "tasks/worker-check", "CHECK_AFTER_MS", 1);
  const { sp, log } = client(t);
  return { log, tasks: sp.tasks(t.name, KEEP), checks: t.mock.method(WorkerChecks.prototype, "check").mock };
}

test("waits without a worker warn once, when the job is ready", async (t) => {
  const { tasks, log, checks } = setUp(t);
  const first = await tasks.enqueue("work", [], { key: "k" });
  const second = await tasks.enqueue("work", [], { key: "k" });
  const results = Promise.all([second.result(), second.result()]);
  await until(() => checks.callCount());
  await checks.calls[0].result;
  assert.deepEqual(log.warnings, []);
  await first.cancel();
  await until(() => log.warnings.length);
  tasks.worker({ work: () => 7 });
  assert.deepEqual(await results, [7, 7]);
  assert.equal(log.warnings.length, 1);
  assert.match(log.warnings[0], /is ready, but its topic .* has no worker/);
});

test("a reader of a stream without a worker warns", async (t) => {
  const { tasks, log } = setUp(t);
  const next = (await tasks.enqueue("work", [])).stream().next();
  await until(() => log.warnings.length);
  tasks.worker({ work() {} });
  assert.equal((await next).done, true);
  assert.match(log.warnings[0], /has no worker, so stream\(\) keeps waiting/);
});

test("a wait behind a busy worker does not warn", async (t) => {
  const { tasks, log, checks } = setUp(t);
  let finish;
  await tasks.enqueue("busy", []);
  tasks.worker({ busy: () => new Promise((resolve) => (finish = resolve)), work: () => 7 }, { concurrency: 1 });
  await until(() => finish);
  const result = (await tasks.enqueue("work", [])).result();
  await until(() => checks.callCount());
  await checks.calls[0].result.finally(finish);
  assert.deepEqual([await result, log.warnings], [7, []]);
});

for (const [fault, hasWorker] of Object.entries({
  fails: () => Promise.reject(new Error("refused")),
  hangs: () => NEVER,
})) {
  test(`a check that ${fault} does not affect the wait`, async (t) => {
    const { tasks, log } = setUp(t);
    const { mock } = t.mock.method(WorkerChecks.prototype, "hasWorker", hasWorker);
    const result = (await tasks.enqueue("work", [])).result();
    await until(() => mock.callCount());
    tasks.worker({ work: () => 7 });
    assert.deepEqual([await result, log.warnings], [7, []]);
  });
}

test("a worker that names no visibility warns once of a stored one that is not the default", async (t) => {
  const { sp, log } = client(t);
  const checks = t.mock.method(internals("worker/start-checks").StartChecks.prototype, "compareVisibility").mock;
  const topic = sp.topic(t.name);
  const cases = [
    [60_000, {}, 0],
    [600_000, { visibilityMs: 60_000 }, 0],
    [600_000, {}, 1],
    [600_000, {}, 1],
  ];
  for (const [storedMs, options, warnings] of cases) {
    await topic.configure({ visibility_ms: storedMs });
    topic.worker(() => {}, options);
    await Promise.all(checks.calls.map((call) => call.result));
    assert.equal(log.warnings.length, warnings);
  }
  assert.match(log.warnings[0], /visibilityMs: 600000/);
});
