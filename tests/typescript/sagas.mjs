// `retrying`, children and cleanups. test_package.py runs this beside the installed package, with a real node.
import assert from "node:assert/strict";
import { once } from "node:events";
import { test } from "node:test";

import { currentJob, JobFailed, Reject, Retry, StepFailed } from "simpul";

import { client, durable, gate, KEEP, mockWorker, NEVER, range, shorten, until } from "./helpers.mjs";
import "./signals-and-timeouts.mjs";

const HOUR_MS = 3_600_000;
const AT_ONCE = { backoffMs: 0 };
const fail = (error = new Error("down")) => Promise.reject(error);
const failingOnce =
  (result, calls = 0) =>
  () =>
    calls++ === 0 ? fail() : result;
const warningsOf = ({ warnings }, pattern) => warnings.filter((warning) => pattern.test(warning));
const isDelayed = (job) => until(async () => (await job.status()).state === "delayed");

test("retried steps use no attempt of the job, and one entry of the journal each", async (t) => {
  const works = range(6).map((index) => failingOnce(index));
  const { job, steps } = await durable(t, async ({ retrying, attempt }) => {
    const { step } = retrying({ attempts: 2, ...AT_ONCE });
    return [attempt, await Promise.all(works.map((work, index) => step(`${index}`, work)))];
  });
  assert.deepEqual(await job.result(), [1, range(6)]);
  assert.deepEqual(Object.values(await steps()), Array(6).fill("done"));
});

for (const [title, error, expected] of [
  ["a subclass", new (class Refused extends Error {})("no"), ["Refused", "no", 3]],
  ["Reject", new Reject("no"), ["Reject", "no", 1]],
  ["a string", "no", ["String", "no", 3]],
  ["a long text", new Error(`a${"😀".repeat(2_000)}`), ["Error", `a${"😀".repeat(999)}\ufffd`, 3]],
]) {
  test(`every run gets the same StepFailed after ${title}, and uncaught it makes a dead letter`, async (t) => {
    let calls = 0;
    const { job, events } = await durable(t, async ({ retrying, sleep }) => {
      const { step } = retrying({ attempts: 3, ...AT_ONCE });
      const failed = await step("ship", () => (calls++, fail(error))).catch((caught) => caught);
      events.push([failed instanceof StepFailed, failed.errorType, failed.error, failed.attempts, failed.cause]);
      await sleep("nap", 1);
      throw new AggregateError([failed]);
    });
    await assert.rejects(job.result(), /after 1 attempt\(s\): StepFailed: Step "ship" has failed/);
    assert.deepEqual([calls, ...events], [expected[2], [true, ...expected, error], [true, ...expected, undefined]]);
  });
}

test("a long backoff suspends the job, and a signal for another branch does not shorten it", async (t) => {
  const { job, events, log, stopsAt } = await durable(t, ({ retrying, waitFor }) => {
    const ship = () => (events.push("ship"), fail(new Retry("busy", { delayMs: HOUR_MS })));
    return Promise.all([retrying(AT_ONCE).step("ship", ship), waitFor("go").then(() => events.push("go"))]);
  });
  await stopsAt("go");
  await job.signal("go");
  await until(() => events.includes("go"));
  await isDelayed(job);
  assert.deepEqual([events, warningsOf(log, /concurrently/)], [["ship", "go"], []]);
});

test("a long backoff ends in the same run while a step beside it is running", async (t) => {
  shorten(t, "steps/calls/step-runner", "SHORT_BACKOFFS_MS", 0);
  const [shipped, ship] = [gate(), failingOnce(1)];
  const { job } = await durable(t, async ({ retrying, step }) => {
    void retrying({ backoffMs: 20 }).step("ship", ship).then(shipped.open);
    return await step("slow", () => shipped.opened);
  });
  assert.equal(await job.result(), 1);
});

test("the next attempt of a step replays the steps inside it", async (t) => {
  const ship = failingOnce(2);
  const { job, events } = await durable(t, ({ retrying, step, attempt }) =>
    retrying(AT_ONCE).step("outer", async () => [await step("inner", () => events.push(0)), await ship(), attempt]),
  );
  assert.deepEqual(await job.result(), [1, 2, 1]);
});

test("attempts that time out are aborted, and every run gets the same StepFailed", async (t) => {
  const signals = [];
  const { job, events } = await durable(t, async ({ retrying, sleep }) => {
    const road = ({ signal }) => (signals.push(signal), NEVER);
    const failed = await retrying({ attempts: 2, timeoutMs: 5, ...AT_ONCE })
      .step("road", road)
      .catch((error) => error);
    events.push([failed instanceof StepFailed, failed.errorType, failed.attempts]);
    await sleep("transit", 100);
    return [
      await retrying({ timeoutMs: HOUR_MS }).step("timed", ({ signal }) => signal.aborted),
      await retrying().step("untimed", (...args) => args),
    ];
  });
  assert.deepEqual(await job.result(), [false, []]);
  assert.deepEqual(events, Array(2).fill([true, "TimeoutError", 2]));
  assert.deepEqual(
    signals.map(({ reason }) => reason.name),
    ["TimeoutError", "TimeoutError"],
  );
});

test("an attempt that has timed out starts no further step, and a cleanup waits for it", async (t) => {
  const late = gate();
  const run = async ({ onFailure, retrying, step }) => {
    await onFailure("refund", tasks.call("refund", []));
    await retrying({ attempts: 1, timeoutMs: -1 }).step("charge", async () => {
      await late.opened;
      events.push(await step("nested", assert.fail).catch(({ name }) => name));
    });
  };
  const { job, tasks, events } = await durable(t, run, { refund: () => void events.push("refund") });
  await until(async () => (await job.status()).journal?.steps[0]?.failure);
  for (let count = 0; count < 3; count++) assert.equal((await job.status()).state, "inflight");
  late.open();
  await until(() => events.length === 2);
  assert.deepEqual(events, ["TimeoutError", "refund"]);
});

test("a cancel aborts the signal of a step with a timeout, and uses none of its attempts", async (t) => {
  const { job, events, steps } = await durable(t, ({ retrying }) =>
    retrying({ timeoutMs: HOUR_MS }).step("charge", async ({ signal }) => {
      events.push("began");
      await once(signal, "abort");
      events.push(signal.reason.code);
      signal.throwIfAborted();
    }),
  );
  await until(() => events.length > 0);
  await job.cancel();
  await assert.rejects(job.result(), { code: "job_cancelled" });
  assert.deepEqual([events, await steps()], [["began", "job_cancelled"], {}]);
});

test("children run once on their parent's only slot, and return their results in order", async (t) => {
  const run = async ({ child, children }) => {
    const calls = range(1_001).map((number) => tasks.call("double", [number]));
    return Promise.all([children("many", calls), children("none", []), child("single", calls[7])]);
  };
  const double = (number) => (events.push(currentJob().headers.tenant), 2 * number);
  const { sp, job, tasks, events, log } = await durable(t, run, { double });
  sp.beforePublish((_, headers) => void (headers.tenant = "acme"));
  assert.deepEqual(await job.result(), [range(1_001).map((number) => 2 * number), [], 14]);
  assert.deepEqual([events, log.warnings], [Array(1_002).fill("acme"), []]);
});

test("the failure of a child is returned on request, and otherwise makes its parent a dead letter", async (t) => {
  const { sp, job, events } = await durable(t, async ({ children }) => {
    const calls = [true, false].map((isValid) => scans.call("scan", [isValid]));
    events.push(await children("returned", calls, { returnFailures: true }));
    await children("thrown", calls);
  });
  const scans = sp.tasks(`scans ${process.pid}`);
  scans.worker({ scan: (isValid) => isValid || fail(new Reject("blurred")) });
  await assert.rejects(job.result(), /after 1 attempt\(s\): JobFailed: .*\(blurred\)/);
  const [[result, failed]] = events;
  assert.deepEqual([result, failed instanceof JobFailed], [true, true]);
  assert.equal((await sp.job(failed.topic, failed.id).status()).state, "dead");
});

test("a replay with other calls warns, and returns the stored outcomes", async (t) => {
  const run = ({ child }) => child("echo", tasks.call("echo", [events.push(0)]));
  const { job, tasks, events, log } = await durable(t, run, { echo: (value) => value });
  assert.deepEqual([await job.result(), warningsOf(log, /other calls/).length], [1, 1]);
});

test("a failure among many concurrent children does not prevent a plain redrive", async (t) => {
  const run = async ({ step, child }) => {
    const photos = await step("list", () => range(40));
    await Promise.all(photos.map((photo) => child(`scan ${photo}`, tasks.call("scan", [photo]))));
  };
  const { job, tasks, events } = await durable(t, run, {
    scan: (photo) => (events.push(photo) === 1 ? fail(new Reject("blurred")) : photo),
  });
  await assert.rejects(job.result(), /blurred/);
  await tasks.topic.redrive();
  await job.result();
  assert.equal(events.length, 41);
});

test("a parent that is woken for one child still gets the result of another", async (t) => {
  const run = ({ child }) => Promise.all(["fast", "slow"].map((name) => child(name, tasks.call(name, []))));
  const slow = () => (events.push(currentJob().id), currentJob().waitFor("go"));
  const { sp, job, tasks, events, steps } = await durable(t, run, { fast: () => 1, slow });
  await until(async () => events.length > 0 && (await steps()).fast === "done");
  await isDelayed(job);
  await sp.job(job.topic, events[0]).signal("go", 2);
  assert.deepEqual(await job.result(), [1, 2]);
});

test("results of children that do not fit the journal make a dead letter", async (t) => {
  const run = ({ children }) => children("large", Array(6).fill(tasks.call("large", [])));
  const { job, tasks } = await durable(t, run, { large: () => "x".repeat(200_000) });
  await assert.rejects(job.result(), /after 1 attempt\(s\): children large cannot be stored: .*limit of \d+ bytes/);
});

test("invalid calls and options throw before anything is sent", async (t) => {
  const keyed = async () => {
    const { child, children, onFailure, retrying } = currentJob();
    const [own, other] = [tasks, sp.tasks("other")].map((topic) => topic.call("a", []));
    for (const [call, message] of [
      [() => child("a", tasks.call("a", [], { key: "k" })), /parent's topic and key/],
      [() => child("a", () => 1), /is a call of a task/],
      [() => children("a", own), /an array/],
      [() => children("a", [own, other]), /for each topic/],
      [() => tasks.call("a", [], { id: "1" }), /id is not a valid option/],
      [() => onFailure("a", other), /of its job's topic/],
      [() => onFailure("a", tasks.call("a", [], { delayMs: 1 })), /Remove delayMs/],
      [() => retrying({ attempts: 0 }), /1 or more/],
      [() => retrying({ backoff: 1 }), /not a valid option/],
    ]) {
      await assert.rejects(async () => call(), { name: "TypeError", message });
    }
  };
  const { sp, tasks } = await durable(t, () => {}, { keyed });
  const job = await tasks.enqueue("keyed", [], { key: "k" });
  await job.result();
  assert.deepEqual((await job.status()).journal?.steps ?? [], []);
});

test("the cleanups of a job that is cancelled in its sleep run in reverse order", async (t) => {
  const run = async ({ onFailure, sleep, waitFor }) => {
    for (const name of ["stock", "payment"]) await onFailure(name, tasks.call("undo", [name]));
    await assert.rejects(onFailure("stock", tasks.call("undo", [])), /used twice/);
    await sleep("replay", 1);
    await waitFor("never");
  };
  const { job, tasks, events, stopsAt } = await durable(t, run, { undo: (name) => events.push(name) });
  await stopsAt("never");
  await job.cancel();
  await until(() => events.length === 2);
  assert.deepEqual(events, ["payment", "stock"]);
});

test("the log of a failed saga does not advise a redrive, which would skip it", async (t) => {
  const run = async ({ onFailure }) => {
    await onFailure("undo", tasks.call("undo", []));
    throw new Reject("sold out");
  };
  const { job, tasks, log } = await durable(t, run, { undo() {} });
  await until(() => log.errors.length === 1);
  assert.equal((await tasks.topic.redrive([job.id])).skippedJobs.length, 1);
  assert.match(log.errors[0], /on attempt 1 and is now a dead letter, which is not retried: Reject: sold out/);
});

const cancelled = (job, { signal, progress }) =>
  Promise.all([once(signal, "abort"), job.cancel().then(() => signal.aborted || progress(1))]);

test("a cancelled job still stores a cleanup, which runs although the function swallows the cancel", async (t) => {
  const run = async (message) => {
    await message.step("reserve", () => cancelled(job, message).then(() => 1));
    await message.onFailure("release", tasks.call("release", []));
    await message.step("ship", assert.fail).catch(() => {});
  };
  const { job, tasks, events, log } = await durable(t, run, { release: () => events.push("release") });
  await assert.rejects(job.result(), { code: "job_cancelled" });
  await until(() => events.length === 1);
  assert.deepEqual(log.warnings, []);
});

test("a step is skipped after a cancel", async (t) => {
  const { job } = await durable(t, (message) =>
    cancelled(job, message).finally(() => message.step("release", assert.fail)),
  );
  await assert.rejects(job.result(), { code: "job_cancelled" });
});

for (const [feature, path, use] of [
  ["retrying", "/queue/fail-step", (job) => job.retrying().step("a", fail)],
  ["children", "/queue/children", (job, call) => job.child("a", call)],
  ["onFailure", "/queue/on-failure", (job, call) => job.onFailure("a", call)],
]) {
  test(`no handler takes a refused write of ${feature} for a failure`, async (t) => {
    const handle = (job) => use(job, sp.tasks("t").call("a", [])).catch(() => job.step("refund", assert.fail));
    const { sp, sent } = await mockWorker(t, handle, {
      [path]: () => [404, { code: "not_found", detail: "No such path.", retry: "no" }],
    });
    assert.match((await sent("/queue/nack")).body.error, /No such path/);
  });
}

test("a parent warns if its child waits for the key of a job that waits for children", async (t) => {
  const blocked = { id: "child-0", key: "b", holder: "transfer-2" };
  const progress = { step: { name: "credit", state: "waiting" }, check_in_ms: HOUR_MS, blocked };
  const transfer = ({ child }) => child("credit", sp.tasks("t").call("credit", [], { key: "b" }));
  const { sp, log, sent } = await mockWorker(t, transfer, { "/queue/children": () => [200, progress] });
  await sent("/queue/suspend");
  assert.match(log.warnings.join(), /deadlock: its child child-0 of t .* key "b".* the job transfer-2/);
});

test("a cleanup enqueues into the topic that its job's parent fills, and borrows only that place", async (t) => {
  const { sp } = client(t);
  const [trips, hotels] = ["trips", "hotels"].map((name) => sp.tasks(`${name} ${process.pid}`, KEEP));
  assert.equal((await trips.topic.configure({ max_length: 1, saga_wait: "always" })).saga_wait, "always");
  let outcomes;
  hotels.worker({
    async hotel() {
      await currentJob().onFailure("free", hotels.call("free", []));
      throw new Reject("no room");
    },
    async free() {
      outcomes = await Promise.allSettled(range(3).map(() => trips.enqueue("note", [], { delayMs: HOUR_MS })));
    },
  });
  trips.worker({ trip: () => currentJob().child("hotel", hotels.call("hotel", [])) });
  await assert.rejects((await trips.enqueue("trip", [])).result(), /no room/);
  const codes = outcomes.map(({ reason }) => reason?.code);
  assert.deepEqual(codes, [undefined, "topic_full", "topic_full"]);
});

test("a cleanup gets the result of a job with the key of its job's parent", async (t) => {
  const { sp, tasks, events } = await durable(t, () => {}, {
    order: () => currentJob().child("pay", payments.call("pay", [])),
    note: () => "noted",
  });
  const payments = sp.tasks(`payments ${process.pid}`);
  payments.worker({
    async pay() {
      await currentJob().onFailure("refund", payments.call("refund", []));
      throw new Reject("declined");
    },
    async refund() {
      const note = await tasks.enqueue("note", [], { key: "customer" });
      events.push(await note.result());
    },
  });
  await tasks.enqueue("order", [], { key: "customer" });
  await until(() => events.includes("noted"));
});

test("children with their parent's key run if the topic frees the slots of waiting jobs", async (t) => {
  const { tasks } = await durable(t, () => {}, {
    page: (number) => number,
    scan: () =>
      currentJob().children(
        "pages",
        [1, 2].map((number) => tasks.call("page", [number], { key: "acme" })),
      ),
  });
  await assert.rejects((await tasks.enqueue("scan", [], { key: "acme" })).result(), /key_hold=while_running/);
  await tasks.topic.configure({ key_hold: "while_running" });
  assert.deepEqual(await (await tasks.enqueue("scan", [], { key: "acme" })).result(), [1, 2]);
});

const LARGE = "x".repeat(200_000);

for (const [title, grow] of [
  ["steps", (job, name) => job.step(name, () => LARGE)],
  ["steps of several runs", (job, name) => job.step(name, () => LARGE).then(() => job.sleep(`after ${name}`, 100))],
  ["children", (job, name, tasks) => job.child(name, tasks.call("large", []))],
]) {
  test(`a task gets one warning when ${title} fill half of the journal, and the error names the way out`, async (t) => {
    const warningsBefore = [];
    const run = async (job) => {
      for (const turn of range(6)) {
        warningsBefore[turn] ??= log.warnings.length;
        await grow(job, `turn ${turn}`, tasks);
      }
    };
    const { job, tasks, log } = await durable(t, run, { large: () => LARGE });
    await assert.rejects(job.result(), /reference/);
    assert.deepEqual(warningsBefore, [0, 0, 0, 1, 1, 1]);
    assert.match(log.warnings[0], /half of its journal.*reference/);
  });
}
