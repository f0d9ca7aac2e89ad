// What workers report about their tasks. test_package.py runs this beside the installed package, with a real node.
import assert from "node:assert/strict";
import { test } from "node:test";

import { currentJob, Reject, Retry } from "simpul";

import { client, gate, mockWorker, until } from "./helpers.mjs";

test("a worker that stops has reported its runs by task", async (t) => {
  const { sp } = client(t);
  const tasks = sp.tasks("reported");
  const fail = (error) => () => Promise.reject(error);
  const functions = {
    ["😀".repeat(201)]: () => {},
    rejected: fail(new Reject("no")),
    postponed: fail(new Retry("later", { delayMs: 3_600_000, countAttempt: false })),
    asleep: () => currentJob().sleep("nap", 3_600_000),
  };
  for (const task of Object.keys(functions)) await sp.topic("reported").publish({ task, args: [] });
  const worker = tasks.worker(functions);
  await until(async () => (await sp.topic("reported").counts()).delayed === 2);
  await worker.stop();
  const rows = (await sp.context.transport.get("/tasks", { topic: "reported" })).tasks;
  assert.deepEqual(
    rows.map(({ task, done, failed, dead, median_ms }) => [task, done, failed, dead, typeof median_ms]),
    [
      ["rejected", 0, 1, 1, "number"],
      ["😀".repeat(200), 1, 0, 0, "number"],
      ["asleep", 0, 0, 0, "number"],
      ["postponed", 0, 0, 0, "number"],
    ],
  );
});

test("a run that is suspended for the backoff of its failed steps counts as one failure", async (t) => {
  const { sp } = client(t);
  const topic = sp.topic("backoffs");
  const fail = () => Promise.reject(new Error("the carrier is down"));
  const step = (name, work, backoffMs = 3_600_000) => currentJob().retrying({ backoffMs }).step(name, work);
  let calls = 0;
  const functions = {
    single: () => step("ship", fail),
    nested: () => step("ship", () => currentJob().step("label", String).then(fail)),
    woken: () => Promise.all([step("a", fail), step("b", fail), currentJob().waitFor("paid")]),
    recovered: async () => {
      await step("ship", () => calls++ || fail(), 1);
      await currentJob().sleep("nap", 3_600_000);
    },
  };
  for (const task of Object.keys(functions)) await topic.publish({ task, args: [] }, { id: task });
  const worker = sp.tasks("backoffs").worker(functions);
  const areSuspended = async () => (await topic.counts()).delayed === 4;
  await until(areSuspended);
  await sp.context.transport.post("/queue/signal", { topic: "backoffs", id: "woken", name: "paid" });
  await until(areSuspended);
  await worker.stop();
  const rows = (await sp.context.transport.get("/tasks", { topic: "backoffs" })).tasks;
  const failures = Object.fromEntries(rows.map(({ task, failed }) => [task, failed]));
  assert.deepEqual(failures, { single: 1, nested: 1, woken: 1, recovered: 0 });
});

test("the field `task` of a message that is no job is not reported", async (t) => {
  const [{ sp }, handled] = [client(t), gate()];
  await sp.topic("to-do").publish({ task: "call the doctor", user: 7 });
  const worker = sp.topic("to-do").worker(() => handled.open());
  await handled.opened;
  await worker.stop();
  const [{ task, done }] = (await sp.context.transport.get("/tasks", { topic: "to-do" })).tasks;
  assert.deepEqual([task, done], ["", 1]);
});

test("a report is repeated unchanged, and left out for a node that does not know it", async (t) => {
  const [reports, fallback] = [[], gate()];
  const heartbeat = ({ task_reports }) => {
    if (task_reports)
      return reports.push(task_reports) === 1
        ? [404, { code: "any", retry: "later" }]
        : [422, { code: "field_unknown", retry: "no" }];
    if (reports.length > 0) fallback.open();
    return [200, {}];
  };
  await mockWorker(t, () => {}, { "/queue/heartbeat": heartbeat });
  await fallback.opened;
  assert.deepEqual(reports[1], reports[0]);
});
