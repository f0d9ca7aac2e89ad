// Jobs whose code changes while they wait. test_package.py runs this beside the installed package, with a real node.
import assert from "node:assert/strict";
import { once } from "node:events";
import { test } from "node:test";

import { currentJob, JobFailed, Reject, SimpulError } from "simpul";

import { client, durable, internals, mockNode, mockWorker, NEVER, range, shorten, until } from "./helpers.mjs";

/** An order that is paid and approved, and has no worker. */
async function approvedOrder(t, { holdsCleanup = true } = {}) {
  shorten(t, "steps/replay/misfits", "MISFIT_DELAY_MS", 1);
  const order = async ({ onFailure, step, waitFor }) => {
    if (holdsCleanup) await onFailure("refund", shop.tasks.call("refund", []));
    await step("charge", () => shop.events.push("charge"));
    await waitFor("approved");
    await step("ship", () => shop.events.push("ship"));
  };
  const shop = await durable(t, order);
  await shop.stopsAt("approved");
  await shop.worker.stop();
  await shop.job.signal("approved");
  const deploy = (code = order, name = "run") =>
    shop.tasks.worker({ [name]: () => code(currentJob()), refund: () => shop.events.push("refund") });
  return { ...shop, deploy };
}

const newKind = ({ sleep }) => sleep("charge", 1);
/** Inside a step, only a wait keeps its name. */
const newWait = ({ waitFor }) => waitFor("charge");
const race = (job) => Promise.race([newWait(job), job.waitFor("approved")]);
const OTHER_KIND = /"charge" is stored as a step/;

for (const [title, code, name, reason = OTHER_KIND] of [
  ["its task is unknown", undefined, "renamed", /unknown task run/],
  ["a step has another kind", newKind],
  ["the function catches errors", (job) => newKind(job).catch(() => Promise.reject(new Reject("no")))],
  ["a retried step encloses the misfit", (job) => job.retrying({ attempts: 1 }).step("pay", () => newWait(job))],
  ["another branch wins a race", (job) => race(job).then(() => job.step("undo", () => 0))],
  ["another branch wins a race in a step", (job) => job.step("pay", () => race(job))],
]) {
  test(`a job with a cleanup waits for the rollback if ${title}`, async (t) => {
    const { job, deploy, events, steps, log } = await approvedOrder(t);
    const worker = deploy(code, name);
    for (const _ of range(6)) assert.equal((await once(worker, "failed"))[0].attempt, 1);
    await worker.stop();
    assert.match((await job.status()).error, reason);
    assert.deepEqual(Object.keys(await steps()), ["charge", "approved"]);
    deploy();
    await job.result();
    assert.deepEqual([events, log.warnings.map((warning) => reason.test(warning))], [["charge", "ship"], [true]]);
  });
}

test("a misfit job outside a saga becomes a dead letter", async (t) => {
  const { job, deploy } = await approvedOrder(t, { holdsCleanup: false });
  deploy(newKind);
  await assert.rejects(job.result(), OTHER_KIND);
});

test("a misfit child that has begun in a saga uses no attempt", async (t) => {
  shorten(t, "steps/replay/misfits", "MISFIT_DELAY_MS", 1);
  const versions = [(job) => job.step("charge", () => 0).then(() => job.sleep("nap", 1)), newKind];
  const pay = () => versions.shift()?.(currentJob()) ?? currentJob().attempt;
  const parent = async ({ onFailure, child }) => {
    await onFailure("refund", tasks.call("refund", []));
    return child("pay", tasks.call("pay", []));
  };
  const { job, tasks } = await durable(t, parent, { pay });
  assert.equal(await job.result(), 1);
});

test("the message of JobFailed has the last error only if that has ended the child", () => {
  assert.doesNotMatch(new JobFailed("t", "a", "no stock", "unknown task").message, /unknown task/);
  assert.match(new JobFailed("t", "a", "max_deliveries", "unknown task").message, /unknown task/);
});

test("a misfit lets running steps finish, and hooks see a return", async (t) => {
  const { sp, deploy, steps, events } = await approvedOrder(t);
  sp.aroundJob((_, run) => run().then(() => events.push("commit")));
  const printLabel = async ({ step }) => {
    for (const page of range(3)) await step(`page ${page}`, () => page);
  };
  const worker = deploy((job) => Promise.all([job.step("label", () => printLabel(job)), newKind(job)]));
  await once(worker, "failed");
  assert.deepEqual([(await steps()).label, events[1]], ["done", "commit"]);
});

test("a misfit in a hook postpones the job", async (t) => {
  const { sp, deploy, events } = await approvedOrder(t);
  sp.aroundJob((job, run) => newKind(job).finally(run));
  const [, error] = await once(deploy(), "failed");
  assert.deepEqual([OTHER_KIND.test(error.message), events], [true, ["charge"]]);
});

test("a parent with a cleanup is postponed if it lacks the calls for its remaining children", async (t) => {
  const step = { name: "scans", state: "waiting", children: { topic: "t", count: 2, published: 1 } };
  const { sent } = await mockWorker(t, ({ children }) => children("scans", []), {
    "/queue/steps": () => [200, { steps: [step], signals: [], cleanups: [{ name: "refund", released: false, message: {} }] }],
    "/queue/children": () => [200, { step, next_offset: 1 }],
  });
  const { delay_ms, count_attempt, error } = (await sent("/queue/nack")).body;
  assert.deepEqual([delay_ms, count_attempt, /2 other calls/.test(error)], [10_000, false, true]);
});

test("an unknown task with an unreadable journal is postponed unless the refusal is final", async () => {
  const { Misfits } = internals("steps/replay/misfits");
  const isPostponed = async (code, retry) => {
    const refusal = Object.assign(new SimpulError(code, "", ""), { retry });
    const run = { owner: { message: {} } };
    const journal = { load: () => Promise.reject(refusal) };
    await new Misfits(run, journal, { warnOnce() {} }).onUnknownTask(new Error("unknown task"));
    return run.misfit !== undefined;
  };
  assert.deepEqual([await isPostponed("script_absent", "later"), await isPostponed("not_found", "no")], [true, false]);
});

const fail = () => Promise.reject(new Reject("no"));
const KINDS = {
  result: (job) => job.step("result", () => ({ at: new Date(0), none: undefined })),
  nothing: (job) => job.step("nothing", () => {}),
  recovered: (job, _, calls = 0) => job.retrying({ backoffMs: 0 }).step("recovered", () => assert.ok(calls++)),
  failure: (job) => job.retrying().step("failure", fail),
  sleep: (job) => job.sleep("sleep", 0),
  signal: (job) => job.waitFor("signal"),
  timeout: (job) => job.waitFor("timeout", { timeoutMs: 0 }),
  any: (job) => job.waitForAny(["other", "first"], { name: "any" }),
  child: (job, tasks) => job.child("child", tasks.call("scan", [])),
  "failed child": (job, tasks) => job.child("failed child", tasks.call("fail", [])),
  children: (job, tasks) => job.children("children", [tasks.call("fail", [])], { returnFailures: true }),
};

async function everyKind(job, tasks, observe = () => {}) {
  for (const [name, call] of Object.entries(KINDS)) {
    observe(name, await call(job, tasks).catch((error) => [error.constructor, error.message, { ...error }]));
  }
}

const unasked = ({ warnings }) =>
  warnings.filter((line) => line.includes("never asked for")).map((line) => line.match(/".+?"/g).map(JSON.parse));

/** Runs `first` until it has returned, and `replay` after a wait. Returns the steps that the warnings name. */
async function runTwice(t, first, replay = first) {
  let body = first;
  const run = (running) => body(running, tasks).then(() => running.waitFor("deployed"));
  const { job, tasks, log, stopsAt } = await durable(t, run, { scan: () => 1, fail });
  for (const name of ["first", "signal"]) await job.signal(name, { by: [1, null] });
  await stopsAt("deployed");
  body = replay;
  await job.signal("deployed");
  await job.result();
  return unasked(log);
}

test("every kind of step has the same outcome in a replay", async (t) => {
  const outcomes = {};
  const observe = (name, outcome) => (outcomes[name] ??= []).push(outcome);
  assert.deepEqual(await runTwice(t, (job, tasks) => everyKind(job, tasks, observe)), []);
  for (const [first, ...replays] of Object.values(outcomes)) assert.deepEqual([first], replays.slice(-1));
});

test("removed steps of every kind are named", async (t) => {
  assert.deepEqual(await runTwice(t, everyKind, async () => {}), [Object.keys(KINDS)]);
});

test("a renamed step is named, and nested steps are not", async (t) => {
  const order = (name) => (job, tasks) =>
    Promise.all([job.step("outer", () => everyKind(job, tasks)), job.step(name, () => 0)]);
  assert.deepEqual(await runTwice(t, order("charge"), order("pay")), [["charge"]]);
});

test("a branch on the cause of a StepFailed is reported", async (t) => {
  const ship = (job) => KINDS.failure(job).catch(({ cause }) => job.step(cause ? "other carrier" : "refund", () => 0));
  assert.deepEqual(await runTwice(t, ship), [["other carrier"]]);
});

test("the loser of a race that got further in an earlier run is not reported", async (t) => {
  const { job, log } = await durable(t, async ({ step, attempt }) => {
    const lose = async () => {
      for (const number of range(5)) await step(`slow ${number}`, () => 0);
    };
    const branches = [step("fast", () => 0), lose()];
    await (attempt === 1 ? Promise.all(branches).then(() => assert.fail()) : Promise.race(branches));
  });
  await job.result();
  assert.deepEqual(unasked(log), []);
});

test("the error for a repeated wait shows how to keep the name of the signal", async (t) => {
  const { job } = await durable(t, ({ waitFor }) => {
    const wait = () => waitFor("approved", { timeoutMs: 0 });
    return wait().catch(wait).catch(String);
  });
  assert.match(await job.result(), /waitForAny\(\["approved"\], \{ timeoutMs, name:/);
});

test("a job that undoes its work on JobFailed does not undo it on an error of result()", async (t) => {
  const quote = () => (events.push("quote") === 1 ? Promise.reject(new Reject("down")) : 5);
  const order = async ({ step, sleep }) => {
    try {
      await step("price", async () => (await quotes.enqueue("quote", [])).result());
      await step("ship", () => events.push("ship"));
    } catch (error) {
      if (!(error instanceof JobFailed)) throw error;
      await step("refund", () => events.push("refund"));
      await sleep("before the apology", 1);
    }
  };
  const { sp, job, events } = await durable(t, order);
  const quotes = sp.tasks(`quotes ${process.pid}`, { keepMs: 3_600_000 });
  quotes.worker({ quote });
  await job.result();
  assert.deepEqual(events, ["quote", "quote", "ship"]);
});

test("a child in a saga waits for a worker that knows its task", async (t) => {
  shorten(t, "steps/replay/misfits", "MISFIT_DELAY_MS", 1);
  const parent = async ({ onFailure, child }) => {
    await onFailure("refund", tasks.call("refund", []));
    return child("label", tasks.call("label", []));
  };
  const { job, tasks, worker } = await durable(t, parent);
  for (const _ of range(2)) assert.equal((await once(worker, "failed"))[0].attempt, 1);
  await worker.stop();
  tasks.worker({ run: () => parent(currentJob()), label: () => "printed" });
  assert.equal(await job.result(), "printed");
});

for (const [title, in_saga, now_ms, isPostponed] of [
  ["in a saga is postponed within an hour of its enqueueing", true, 3_604_000, true],
  ["in a saga is not postponed after that hour", true, 3_605_000, false],
  ["outside a saga is postponed within that hour", undefined, 3_604_000, true],
  ["outside a saga is not postponed after that hour", undefined, 3_605_000, false],
]) {
  test(`a job with an unknown task ${title}`, async (t) => {
    const deliveries = [{ id: "a", receipt: "r", attempt: 1, message: { ts: 5, data: { task: "new", args: [] } } }];
    const { address, requests } = await mockNode(t, ({ path, body }) => {
      if (path === "/queue/consume" && deliveries.length > 0) return [200, deliveries.pop()];
      if (body.wait_ms) return NEVER;
      return [200, { steps: [], signals: [], refused: [], in_saga, now_ms }];
    });
    client(t, { urls: address })
      .sp.tasks("t")
      .worker({ old() {} });
    const ending = () => requests.find(({ path }) => ["/queue/nack", "/queue/bury"].includes(path));
    await until(ending);
    assert.equal(ending().body.count_attempt === false, isPostponed);
  });
}
