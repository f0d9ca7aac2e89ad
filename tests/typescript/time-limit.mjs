// The worker of a saga, or of a job with a key, waits for code that ignores its signal. test_package.py runs this with
// a real node.
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { test } from "node:test";

import { currentJob, Reject } from "simpul";

import {
  client,
  durable,
  gate,
  internals,
  NEVER,
  shorten,
  until,
} from "./helpers.mjs";

const { Run } = internals("steps/lifecycle/run");

/** Runs `order` after it has stored a refund. Each job has one attempt. */
async function shop(t, order, { hasRefund = true } = {}) {
  shorten(t, "steps/lifecycle/run", "UNWIND_MS", 0);
  const runs = new Map();
  const { execute } = Run.prototype;
  t.mock.method(Run.prototype, "execute", function () {
    runs.set(this.owner.message, this);
    return execute.call(this);
  });
  const exceedTimeLimit = () => runs.get(currentJob()).exceedTimeLimit();
  /** Takes several round trips, in which a worker that did not wait would end the delivery. */
  const charge = async () => {
    const { topic, id } = currentJob();
    let status;
    for (let count = 0; count < 10; count++)
      status = await context.sp.job(topic, id).status();
    context.events.push(`charge while ${status.state}`);
  };
  const functions = {
    refund: () => context.events.push("refund"),
    chargeLate: () => (exceedTimeLimit(), charge()),
    hang: () => (exceedTimeLimit(), NEVER),
  };
  const run = async (message) => {
    await context.tasks.topic.configure({ max_deliveries: 1 });
    if (hasRefund)
      await message.onFailure("refund", context.tasks.call("refund", []));
    await order({ ...context, ...message, ...functions, charge });
  };
  const context = await durable(t, run, functions);
  return context;
}

const orders = {
  "a step that exceeds the time limit": ({ step, chargeLate }) =>
    step("charge", chargeLate),
  "a child without steps that exceeds it": ({ child, tasks }) =>
    child("charge", tasks.call("chargeLate", [])),
  "a later cleanup that exceeds it": async ({ onFailure, tasks }) => {
    await onFailure("fee", tasks.call("chargeLate", []));
    throw new Reject("out of stock");
  },
  "a concurrent step that ignores a cancel": async ({
    step,
    signal,
    job,
    charge,
  }) => {
    const cancelled = gate();
    signal.onabort = cancelled.open;
    void step("charge", () =>
      Promise.all([job.cancel(), cancelled.opened]).then(charge),
    );
    await cancelled.opened;
    signal.throwIfAborted();
  },
};

for (const [title, order] of Object.entries(orders)) {
  test(`a cleanup begins after ${title}`, async (t) => {
    const { events } = await shop(t, order);
    await until(() => events.length === 2);
    assert.deepEqual(events, ["charge while inflight", "refund"]);
  });
}

test("a step that outlives the bound is given up with a warning", async (t) => {
  const { events, log } = await shop(t, ({ step, hang }) => {
    t.mock.getter(Run.prototype, "stepWaitMs", () => 1);
    return step("charge", hang);
  });
  await until(() => events.length === 1);
  assert.equal(
    log.warnings.filter((line) =>
      line.includes("may have its effect after a cleanup"),
    ).length,
    1,
  );
});

test("a child outside a saga fails at its time limit while its function runs", async (t) => {
  const { job } = await shop(
    t,
    ({ child, tasks }) => child("scan", tasks.call("hang", [])),
    { hasRefund: false },
  );
  await assert.rejects(job.result(), { message: /TimeLimitExceeded/ });
});

/** A worker with one slot. Its write of "old" exceeds the time limit, and ends only when `mayWrite` opens. */
async function crm(t, kind) {
  const { execute } = Run.prototype;
  t.mock.method(Run.prototype, "execute", function () {
    const running = execute.call(this);
    if (this.owner.message.data === "old")
      queueMicrotask(() => this.exceedTimeLimit());
    return running;
  });
  const { sp, log } = client(t);
  const topic = sp.topic(randomUUID());
  await topic.configure({ max_deliveries: 1 });
  await topic.publishMany(
    ["old", "new"].map((data) => ({ data, key: "acme" })),
  );
  await topic.publish("other", { key: "globex" });
  const [writes, mayWrite] = [[], gate()];
  const write = async ({ data }) => {
    if (data === "old") await mayWrite.opened;
    writes.push(data);
  };
  const options = { concurrency: 1 };
  const worker =
    kind === "bulk"
      ? topic.bulkWorker(([first]) => write(first), { ...options, max: 1 })
      : topic.worker(write, options);
  t.after(() => (mayWrite.open(), worker.stop()));
  return { topic, writes, mayWrite, log };
}

for (const kind of ["single", "bulk"]) {
  test(`after the time limit, a ${kind} call keeps its key until its promise settles, but not its slot`, async (t) => {
    const { topic, writes, mayWrite } = await crm(t, kind);
    await until(() => writes.includes("other"));
    await topic.publish("later", { key: "globex" });
    await until(() => writes.includes("later"));
    const { waiting } = await topic.counts();
    mayWrite.open();
    await until(() => writes.length === 4);
    assert.deepEqual([waiting, ...writes], [1, "other", "later", "old", "new"]);
  });
}

test("a promise that outlasts the grace period loses its key, with a warning", async (t) => {
  t.mock.getter(Run.prototype, "stepWaitMs", () => 10);
  const { writes, log } = await crm(t, "single");
  await until(() => writes.includes("new"));
  assert.match(
    log.warnings.join("\n"),
    /beside the next job of its ordering key/,
  );
});
