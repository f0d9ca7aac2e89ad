// What a run's end, a refusal and a result do to the calls of a job. test_node_programs.py runs this.
import assert from "node:assert/strict";
import { once } from "node:events";
import { test } from "node:test";
import { setTimeout as timer } from "node:timers/promises";

import pLimit from "p-limit";
import PQueue from "p-queue";
import { currentJob, IdTaken, Reject, Retry } from "simpul";

import { client, durable, gate, KEEP, NEVER, range, shorten, until } from "./helpers.mjs";

const HOUR_MS = 3_600_000;
const busy = () => Promise.reject(new Retry("busy", { delayMs: HOUR_MS }));
const isDelayed = (job) => until(async () => (await job.status()).state === "delayed");

function failsOnce(calls = 0) {
  return () => (calls++ === 0 ? Promise.reject(new Error("down")) : "done");
}

const LIMITERS = {
  "p-limit": () => pLimit(1),
  "p-queue": (queue = new PQueue({ concurrency: 1 })) => queue.add.bind(queue),
};

for (const [name, makeLimiter] of Object.entries(LIMITERS)) {
  test(`${name} gets its places back after a step has failed, and no handler runs a step`, async (t) => {
    const limit = makeLimiter();
    const { job, events, log } = await durable(t, ({ step, attempt }) => {
      const charge = (item) => step(`charge ${item}`, () => (assert.ok(attempt > 1), events.push(item)));
      const orRefund = (item) => charge(item).catch(() => step(`refund ${item}`, () => events.push("refund")));
      return Promise.all(range(4).map((item) => limit(() => (item === 0 ? charge(item) : orRefund(item)))));
    });
    await job.result();
    assert.deepEqual([events, log.warnings.length], [range(4), 1]);
  });

  for (const [title, call] of Object.entries({
    "a long backoff beside a wait": (job) => (void job.waitFor("go"), job.retrying().step("ship", busy)),
    "a sleep inside a step": (job) => job.step("ship", () => job.sleep("nap", HOUR_MS)),
  })) {
    test(`${name} gets its place back when ${title} suspends the job`, async (t) => {
      const limit = makeLimiter();
      const { job, events, log } = await durable(t, (job) =>
        limit(() => call(job)).catch(({ code }) => (events.push(code), job.step("refund", assert.fail))),
      );
      await isDelayed(job);
      await limit(() => {});
      await until(() => events.length > 0);
      assert.deepEqual([events, log.errors], [["job_suspended"], []]);
    });
  }
}

for (const [name, makeLimiter] of Object.entries(LIMITERS)) {
  for (const [title, program] of Object.entries({
    alone: (_, ship) => ship(),
    "beside a sleep": (job, ship) => Promise.all([job.sleep("nap", 30), ship()]),
    "beside a backoff outside of it": (job, ship) =>
      Promise.all([job.retrying({ backoffMs: 1 }).step("mail", failsOnce()), ship()]),
  })) {
    test(`a backoff in ${name}, ${title}, shows in no catch and loses no place`, async (t) => {
      shorten(t, "steps/calls/step-runner", "SHORT_BACKOFFS_MS", 0);
      const [limit, work] = [makeLimiter(), failsOnce()];
      const { job, events } = await durable(t, (job) =>
        program(job, async () => {
          try {
            events.push(await limit(() => job.retrying({ backoffMs: 300 }).step("ship", work)));
          } catch {
            events.push("mark failed");
          }
        }),
      );
      await job.result();
      await limit(() => {});
      assert.deepEqual(new Set(events), new Set(["done"]));
    });
  }
}

test("a worker that stops suspends a long backoff in a limiter, and no catch shows it", async (t) => {
  const { job, events, worker } = await durable(t, ({ retrying }) =>
    pLimit(1)(() => retrying().step("ship", busy)).catch(() => events.push("mark failed")),
  );
  await until(async () => (await job.status()).journal?.steps[0]?.failure);
  assert.equal((await job.status()).state, "inflight");
  await worker.stop();
  await isDelayed(job);
  await job.status();
  assert.deepEqual(events, []);
});

test("a limiter gets back the places of steps and cleanups that it starts after the suspension", async (t) => {
  const [limit, otherJob] = [pLimit(1), gate()];
  void limit(() => otherJob.opened);
  const { stopsAt, steps, tasks, worker } = await durable(t, ({ step, waitFor, onFailure }) =>
    Promise.all([
      waitFor("go"),
      limit(() => onFailure("undo", tasks.call("undo", []))),
      limit(() => step("late", assert.fail)),
    ]),
  );
  await stopsAt("go");
  await worker.stop();
  otherJob.open();
  await limit(() => {});
  assert.deepEqual(await steps(), { go: "waiting" });
});

for (const [title, awaited] of Object.entries({
  directly: (call) => call,
  "in Promise.all": (call) => Promise.all([call.then(String)]),
  "in Promise.race": (call) => Promise.race([call, NEVER]),
  "beside another listener": (call) => (call.catch(() => {}), call),
  "through a promise with two listeners": (call) => {
    const derived = call.then(String);
    derived.catch(() => {});
    return derived;
  },
  "through a promise of its own": (call) => new Promise((resolve, reject) => call.then((value) => resolve(value), reject)),
  "only after a wait": async (call, events) => {
    const handled = call.catch(() => events.push("refund"));
    await currentJob().waitFor("go");
    await handled;
  },
})) {
  test(`a backoff enters no catch of a function that awaits its step ${title}`, async (t) => {
    const limit = pLimit(1);
    const { job, events } = await durable(t, async ({ retrying, step, sleep }) => {
      void limit(() => step("limited", () => sleep("nap", HOUR_MS))).catch(() => {});
      try {
        await awaited(retrying().step("ship", busy), events);
      } catch {
        events.push("refund");
      }
    });
    await isDelayed(job);
    await limit(() => {});
    await job.status();
    assert.deepEqual(events, []);
  });
}

/** A saga whose charge times out, and takes effect when `late` is opened. */
async function lateCharge(t, next, holdsCleanup = true) {
  const late = gate();
  const run = async (job) => {
    if (holdsCleanup) await job.onFailure("refund", saga.tasks.call("refund", []));
    const charge = () => late.opened.then(() => saga.events.push("charge"));
    await next(job, (options) => job.retrying({ timeoutMs: 1, ...options }).step("charge", charge));
  };
  const saga = await durable(t, run, { refund: () => saga.events.push("refund") });
  await until(async () => (await saga.job.status()).journal?.steps[0]?.failure);
  return { ...saga, late };
}

const backOff = (_, charge) => charge({ backoffMs: HOUR_MS });

for (const [title, next] of Object.entries({
  "a backoff": backOff,
  "a wait": (job, charge) => charge({ attempts: 1 }).catch(() => job.waitFor("review")),
})) {
  test(`${title} does not suspend a saga while a timed-out attempt runs`, async (t) => {
    const { job, events, late } = await lateCharge(t, next);
    for (const _ of range(10)) assert.equal((await job.status()).state, "inflight");
    late.open();
    await isDelayed(job);
    await job.cancel();
    await until(() => events.length === 2);
    assert.deepEqual(events, ["charge", "refund"]);
  });
}

test("a job without cleanups is suspended beside a timed-out attempt", async (t) => {
  await isDelayed((await lateCharge(t, backOff, false)).job);
});

test("a saga is suspended after the grace period, although its timed-out attempt still runs", async (t) => {
  shorten(t, "steps/lifecycle/run", "STEP_WAIT_MS_MIN", 1);
  const { sp, log } = client(t);
  const tasks = sp.tasks(`grace period ${process.pid}`, KEEP);
  const job = await tasks.enqueue("run", []);
  const run = async ({ onFailure, retrying }) => {
    await onFailure("refund", tasks.call("refund", []));
    await retrying({ timeoutMs: 1, backoffMs: HOUR_MS }).step("charge", () => NEVER);
  };
  tasks.worker({ run: () => run(currentJob()) }, { visibilityMs: 1_000 });
  await until(async () => (await job.status()).state === "delayed" && /still running/.test(log.warnings.join()));
});

const takeId = (tasks) => tasks.enqueue("refund", [], { id: currentJob().id });
const giveUp = () => Promise.reject(new Reject("gave up"));

for (const [title, refused, reason = /was not enqueued/] of [
  ["IdTaken", (_, tasks) => takeId(tasks)],
  ["IdTaken that a handler replaces", (_, tasks) => takeId(tasks).catch(giveUp)],
  ["IdTaken in a step", (job, tasks) => job.step("a", () => takeId(tasks)).catch(() => job.step("b", giveUp))],
  ["IdTaken in a retrying step", (job, tasks) => job.retrying({ attempts: 1 }).step("a", () => takeId(tasks))],
  ["a Date for a child", async (job, tasks) => job.child("a", tasks.call("refund", [new Date()])), /Date/],
  ["a Date for a cleanup", async (job, tasks) => job.onFailure("a", tasks.call("refund", [new Date()])), /Date/],
  ["an ambiguous pause", (_, tasks) => tasks.topic.pause({ consume: true }), /ambiguous/],
  [
    "a Date whose error is caught",
    (job, tasks) => (async () => tasks.enqueue("refund", [new Date()]))().catch(() => job.step("b", giveUp)),
    /Date/,
  ],
]) {
  for (const isChild of [false, true]) {
    test(`${title} makes ${isChild ? "the child of a saga" : "a saga"} wait without an attempt`, async (t) => {
      shorten(t, "steps/replay/misfits", "MISFIT_DELAY_MS", 1);
      let isCorrected = false;
      const notify = async () => isCorrected || (await refused(currentJob(), tasks));
      const run = async ({ onFailure, step, child }) => {
        await onFailure("refund", tasks.call("refund", []));
        await step("ship", () => events.push("ship"));
        await (isChild ? child("notify", tasks.call("notify", [])) : notify());
      };
      const { job, tasks, events, worker } = await durable(t, run, { notify, refund: () => events.push("refund") });
      for (const _ of range(2)) {
        const [{ attempt }, error, { dead }] = await once(worker, "failed");
        assert.deepEqual([attempt, dead], [1, false]);
        assert.match(error.message, reason);
      }
      isCorrected = true;
      await job.result();
      assert.deepEqual(events, ["ship"]);
    });
  }
}

test("a job that passes a Date to its first cleanup after a charge waits without an attempt", async (t) => {
  shorten(t, "steps/replay/misfits", "MISFIT_DELAY_MS", 1);
  let paidAt = new Date();
  const run = async ({ onFailure, step }) => {
    await step("charge", () => events.push("charge"));
    await onFailure("refund", tasks.call("refund", [paidAt]));
    await step("ship", giveUp);
  };
  const { tasks, events, worker } = await durable(t, run, { refund: () => events.push("refund") });
  for (const _ of range(2)) assert.equal((await once(worker, "failed"))[0].attempt, 1);
  paidAt = paidAt.toISOString();
  await until(() => events.length === 2);
  assert.deepEqual(events, ["charge", "refund"]);
});

test("a saga may catch IdTaken, and its own later failure still runs its cleanups", async (t) => {
  const run = async ({ onFailure, step }) => {
    await onFailure("refund", tasks.call("refund", []));
    events.push(await takeId(tasks).catch((error) => error instanceof IdTaken));
    await step("ship", giveUp);
  };
  const { job, tasks, events } = await durable(t, run, { refund: () => events.push("refund") });
  await assert.rejects(job.result(), /gave up/);
  await until(() => events.length === 2);
  assert.deepEqual(events, [true, "refund"]);
});

test("a refusal outside a saga is an ordinary failure", async (t) => {
  const { job, tasks } = await durable(t, ({ step }) => step("a", () => takeId(tasks)));
  await assert.rejects(job.result(), { code: "job_failed" });
});

test("steps and children return undefined, null and BigInts unchanged, also in a replay", async (t) => {
  const values = [undefined, null, { id: 2n ** 63n + 1n }];
  const run = async ({ step, retrying, child }) => {
    const plain = await Promise.all(values.map((value, index) => step(`${index}`, () => value)));
    events.push([...plain, await retrying().step("retried", () => {})]);
    events.push(await child("echo", tasks.call("echo", [values[2]])));
  };
  const { job, tasks, events } = await durable(t, run, { echo: (value) => timer(1, value) });
  await job.result();
  assert.deepEqual(events, [[...values, undefined], [...values, undefined], values[2]]);
});
