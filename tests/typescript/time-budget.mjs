// `stopAfterMs`: no job or step begins after the budget, nothing is interrupted, and every job advances.
import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate as nextIteration } from "node:timers/promises";

import { currentJob, Reject } from "simpul";

import { client, closedAddress, gate, internals, KEEP, mockNode, NEVER, range, shorten, until } from "./helpers.mjs";

let topics = 0;

/** `invoke` runs a worker with `run` as its task, until it is idle or `endBudget` has been called. */
function timerFunction(t, run, options = {}) {
  const { sp, log } = client(t);
  const tasks = sp.tasks(`budget ${process.pid} ${++topics}`, KEEP);
  const ledger = [];
  let hasEnded = false;
  shorten(t, "worker/budget", "CHECK_EVERY_MS", 5);
  t.mock.getter(internals("worker/budget").Budget.prototype, "hasEnded", () => hasEnded);
  const endBudget = () => void (hasEnded = true);
  const step = (name) => currentJob().step(name, () => void ledger.push(name));
  const tools = { sp, log, tasks, ledger, endBudget, step };
  async function invoke() {
    hasEnded = false;
    tasks.worker({ run: (...args) => run({ ...tools, job: currentJob() }, ...args) }, options);
    await sp.runWorkers({ burst: true, stopAfterMs: 600_000, timeoutMs: 0 });
    return ledger;
  }
  return { ...tools, invoke };
}

async function letOthersRun() {
  for (let count = 0; count < 50; count++) await nextIteration();
}

test("the running job ends after the budget, and prefetched ones are requeued", async (t) => {
  const { tasks, invoke, log } = timerFunction(t, async ({ job, tasks, ledger, endBudget }, number) => {
    if (number === 20) {
      endBudget();
      await until(async () => (await tasks.topic.status()).inflight === 1);
      job.signal.throwIfAborted();
    }
    ledger.push(number);
  });
  for (const number of range(60)) await tasks.enqueue("run", [number]);
  assert.deepEqual(await invoke(), range(21));
  assert.equal((await tasks.topic.status()).ready, 39);
  assert.deepEqual(log.warnings, []);
});

test("a worker without burst returns after its budget", async (t) => {
  const { sp } = client(t);
  const worker = sp.topic("budget idle").worker(assert.fail);
  await sp.runWorkers({ stopAfterMs: 20 });
  assert.deepEqual(worker.health().problems, ["stopped"]);
});

test("a durable job advances by one step in each run, and uses no attempt", async (t) => {
  const { tasks, invoke, log } = timerFunction(t, async ({ job, endBudget, step }) => {
    endBudget();
    for (const name of "abc") await step(name);
    return job.attempt;
  });
  await tasks.topic.configure({ max_deliveries: 1 });
  const job = await tasks.enqueue("run", []);
  for (const expected of ["a", "ab", "abc"]) assert.equal((await invoke()).join(""), expected);
  assert.equal(await job.result(), 1);
  assert.deepEqual(log.warnings, []);
});

test("a step whose error is caught is no progress", async (t) => {
  const { tasks, invoke } = timerFunction(t, async ({ job, endBudget, step }) => {
    await job.step("primary", () => assert.fail(endBudget())).catch(() => step("fallback"));
    await step("next");
  });
  await tasks.enqueue("run", []);
  assert.deepEqual(await invoke(), ["fallback"]);
});

test("a job is not requeued inside a step or under a lock", async (t) => {
  const { tasks, invoke } = timerFunction(t, async ({ sp, job, endBudget, step }) => {
    await job.step("first", endBudget);
    await sp.withLock("budget lock", { shared: true }, async () => {
      await step("locked 1");
      await step("locked 2");
    });
    await step("later");
    await job.step("outer", async () => {
      await step("inner 1");
      endBudget();
      await step("inner 2");
    });
    await step("last");
  });
  await tasks.enqueue("run", []);
  assert.deepEqual(await invoke(), ["locked 1", "locked 2"]);
  assert.deepEqual((await invoke()).slice(2), ["later", "inner 1", "inner 2"]);
});

for (const hasLock of [false, true]) {
  test(`a concurrent step ${hasLock ? "with a lock " : ""}ends before the requeue`, async (t) => {
    const [running, refused] = [gate(), gate()];
    const { tasks, invoke } = timerFunction(t, async ({ sp, job, ledger, endBudget, step }) => {
      async function slow() {
        running.open();
        await refused.opened;
        await letOthersRun();
        job.signal.throwIfAborted();
        ledger.push("slow");
      }
      async function quick() {
        await job.step("1", () => running.opened.then(endBudget));
        refused.open();
        await step("2");
      }
      await Promise.all([job.step("slow", () => (hasLock ? sp.withLock("budget inner", slow) : slow())), quick()]);
    });
    await tasks.enqueue("run", []);
    assert.deepEqual(await invoke(), ["slow"]);
    assert.deepEqual(await invoke(), ["slow", "2"]);
  });
}

test("the failure of a concurrent step counts", async (t) => {
  const refused = gate();
  const { tasks, invoke } = timerFunction(t, async ({ job, endBudget, step }) => {
    async function charge() {
      await refused.opened;
      await letOthersRun();
      throw new Reject("declined");
    }
    async function ship() {
      await job.step("reserve", endBudget);
      refused.open();
      await step("ship");
    }
    await Promise.all([job.step("charge", charge), ship()]);
  });
  await tasks.enqueue("run", []);
  assert.deepEqual(await invoke(), []);
  assert.equal((await tasks.topic.status()).dead, 1);
});

test("a step that waits for later steps does not hang", async (t) => {
  t.mock.getter(internals("steps/lifecycle/run").Run.prototype, "harmlessWaitMs", () => 10);
  const done = gate();
  const { tasks, invoke, log } = timerFunction(t, async ({ job, endBudget, step }) => {
    async function work() {
      await job.step("1", endBudget);
      await step("2");
      await job.step("3", done.open);
    }
    await Promise.all([job.step("watch", () => done.opened), work()]);
    await step("4");
  });
  await tasks.enqueue("run", []);
  assert.deepEqual(await invoke(), ["2"]);
  assert.match(log.warnings.join(), /its step "watch" is still running/);
});

test("a sleep beside a refused step does not hold it back", async (t) => {
  const { tasks, invoke } = timerFunction(t, async ({ job, endBudget, step }) => {
    await Promise.all([job.sleep("nap", 3_600_000), job.step("1", endBudget).then(() => step("2"))]);
  });
  await tasks.enqueue("run", []);
  assert.deepEqual(await invoke(), []);
  assert.deepEqual(await invoke(), ["2"]);
});

test("a burst throws at its budget if no node has responded", async (t) => {
  shorten(t, "transport/transport", "CLEANUP_TIMEOUT_MS", 100);
  const { sp } = client(t, { urls: await closedAddress() });
  sp.topic("t").worker(assert.fail);
  await assert.rejects(sp.runWorkers({ burst: true, stopAfterMs: 50 }), { code: "no_answer" });
});

/** Runs a worker without `burst` against a mock. Resolves once the first fetch has arrived there. */
async function runUntilFirstFetch(t, respond, before = () => {}) {
  shorten(t, "transport/transport", "CLEANUP_TIMEOUT_MS", 100);
  shorten(t, "worker/budget", "CHECK_EVERY_MS", 5);
  let hasEnded = false;
  t.mock.getter(internals("worker/budget").Budget.prototype, "hasEnded", () => hasEnded);
  const { address, requests } = await mockNode(t, respond, () => "<html>");
  const { sp } = client(t, { urls: address });
  await before(sp);
  sp.topic("t").worker(assert.fail);
  const running = sp.runWorkers({ stopAfterMs: 600_000 });
  await until(() => requests.some(({ path }) => path === "/queue/consume"));
  return { address, running, endBudget: () => void (hasEnded = true) };
}

const NOT_NODES = { hangs: NEVER, "is a web site": [200, "<html>"], "is a proxy without a route": [404, "<html>"] };

for (const [kind, response] of Object.entries(NOT_NODES)) {
  test(`a worker throws at its budget if the server at its address ${kind}`, async (t) => {
    const { address, running, endBudget } = await runUntilFirstFetch(t, () => response);
    endBudget();
    await assert.rejects(running, { code: "no_answer", detail: new RegExp(`${address} within its stopAfterMs`) });
  });
}

test("a worker returns after its budget if a node responded before an outage", async (t) => {
  const respond = ({ path }) => (path === "/cache/put" ? [200, {}] : NEVER);
  const { running, endBudget } = await runUntilFirstFetch(t, respond, (sp) => sp.cache.put("key", 1));
  endBudget();
  assert.equal(await running, undefined);
});

test("a worker without a response returns if a signal follows its budget", async (t) => {
  const { running, endBudget } = await runUntilFirstFetch(t, () => NEVER);
  t.mock.method(internals("worker/dispatcher").Dispatcher.prototype, "drain", () => {
    process.kill(process.pid, "SIGTERM");
    return NEVER;
  });
  endBudget();
  assert.equal(await running, undefined);
});

test("a budget that ends before the first response is no error", async (t) => {
  for (const stopAfterMs of [1e-6, 1]) {
    const { sp } = client(t);
    sp.topic("budget short").worker(assert.fail);
    assert.equal(await sp.runWorkers({ stopAfterMs }), undefined);
  }
});

test("a budget that is not above 0 is refused, and the workers stop", async (t) => {
  const { sp } = client(t);
  for (const stopAfterMs of [0, -1, NaN, "5", null]) {
    const worker = sp.topic("budget refused").worker(assert.fail);
    await assert.rejects(sp.runWorkers({ stopAfterMs }), /stopAfterMs: .* is not a number above 0/);
    assert.deepEqual(worker.health().problems, ["stopped"]);
  }
});
