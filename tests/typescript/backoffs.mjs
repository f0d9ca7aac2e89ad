// What a backoff or a suspension does to `finally`, locks and slots. test_node_programs.py runs this with a real node.
import assert from "node:assert/strict";
import { test } from "node:test";

import PQueue from "p-queue";
import { currentJob, Retry } from "simpul";

import { client, durable, gate, internals, KEEP, shorten, until } from "./helpers.mjs";

const MINUTE_MS = 60_000;
const hasState = (job, state) => until(async () => (await job.status()).state === state);
const isFree = (sp, name) => sp.withLock(name, { waitMs: 0 }, () => true).catch(() => false);

function busyOnce(delayMs, calls = 0) {
  return () => (calls++ === 0 ? Promise.reject(new Retry("busy", { delayMs })) : "done");
}

function semaphore(last = Promise.resolve()) {
  return async (work) => {
    const [previous, released] = [last, gate()];
    last = released.opened;
    await previous;
    try {
      return await work();
    } finally {
      released.open();
    }
  };
}

test("jobs that share a semaphore around a backoff finish with one slot", async (t) => {
  shorten(t, "steps/calls/step-runner", "SHORT_BACKOFFS_MS", 0);
  shorten(t, "steps/lifecycle/run", "BRIEF_WAIT_MS", 20);
  const [limited, ship] = [semaphore(), busyOnce(300)];
  const { job, tasks } = await durable(t, ({ retrying }) => limited(() => retrying().step("ship", ship)));
  const second = await tasks.enqueue("run", []);
  assert.deepEqual(await Promise.all([job.result(), second.result()]), ["done", "done"]);
});

test("a backoff in memory frees the job's slot, and a stop suspends the job", async (t) => {
  const ship = busyOnce(MINUTE_MS);
  const { job, tasks, worker } = await durable(t, ({ retrying }) => retrying().step("ship", ship), { other: () => 1 });
  await (await tasks.enqueue("other", [])).result();
  assert.equal((await job.status()).state, "inflight");
  await worker.stop();
  await hasState(job, "delayed");
});

test("a job whose backoff has ended waits for a slot", async (t) => {
  shorten(t, "steps/calls/step-runner", "SHORT_BACKOFFS_MS", 0);
  shorten(t, "steps/lifecycle/run", "BRIEF_WAIT_MS", 1);
  const [isQueued, attempt] = [gate(), busyOnce(100)];
  const ship = () => isQueued.opened.then(() => (events.push("attempt"), attempt()));
  const other = async () => {
    events.push("other begins");
    await new Promise((resolve) => setTimeout(resolve, 300)); // outlasts the backoff
    events.push("other ends");
  };
  const { job, tasks, events } = await durable(t, ({ retrying }) => retrying().step("ship", ship), { other });
  const second = await tasks.enqueue("other", []);
  isQueued.open();
  await Promise.all([job.result(), second.result()]);
  assert.equal(events[events.indexOf("other begins") + 1], "other ends");
});

for (const [work, isInStep, longestMs] of [
  ["long steps", true, 0],
  ["work outside of steps", false, MINUTE_MS],
]) {
  test(`jobs whose backoffs have ended exceed the concurrency by one at most beside ${work}`, async () => {
    const slots = new (internals("worker/slots").Slots)(1, () => {});
    const [running, ...waiting] = [0, 1, 2].map(() => ({ message: { task: "run" }, isInStep }));
    slots.take(running);
    const reclaimed = waiting.map((job) => slots.reclaim(job, 1, longestMs));
    await Promise.race(reclaimed);
    await new Promise((resolve) => setTimeout(resolve, 20)); // the other job checks again
    assert.equal(slots.users.size, 2);
    [...slots.users].forEach((job) => slots.free(job));
    await Promise.all(reclaimed);
  });
}

test("a backoff inside withLock suspends the job, so that others get the lock", async (t) => {
  const ship = busyOnce(MINUTE_MS);
  const { sp, job } = await durable(t, ({ topic, retrying }) =>
    sp.withLock(topic, {}, () => retrying().step("ship", ship)),
  );
  await hasState(job, "delayed");
  await until(() => isFree(sp, job.topic));
});

test("a signal beats a short backoff in a race", async (t) => {
  const { job, stopsAt } = await durable(t, ({ retrying, waitFor }) =>
    Promise.race([retrying().step("ship", busyOnce(5 * MINUTE_MS)), waitFor("stop")]),
  );
  await stopsAt("stop");
  await job.signal("stop", "stopped");
  assert.equal(await job.result(), "stopped");
});

test("a backoff beyond half of the time limit suspends the job", async (t) => {
  const tasks = client(t).sp.tasks(`time limit ${process.pid}`, KEEP);
  const run = () => currentJob().retrying().step("ship", busyOnce(3 * MINUTE_MS));
  tasks.worker({ run }, { visibilityMs: 10 * MINUTE_MS, timeLimitMs: 5 * MINUTE_MS });
  await hasState(await tasks.enqueue("run", []), "delayed");
});

test("a backoff in memory postpones the time limit, which still ends the job", async (t) => {
  shorten(t, "steps/calls/step-runner", "SHORT_BACKOFFS_MS", 0);
  const [timeLimitMs, backoffMs] = [1_500, 500];
  const tasks = client(t).sp.tasks(`postponed time limit ${process.pid}`, KEEP);
  const [attempt, stopped] = [busyOnce(backoffMs), gate()];
  let failedAt;
  const ship = () => {
    failedAt ??= performance.now();
    return attempt();
  };
  const run = async () => {
    const { retrying, signal } = currentJob();
    await retrying().step("ship", ship);
    await until(() => signal.aborted);
    stopped.open({ stoppedAt: performance.now(), code: signal.reason.code });
  };
  await tasks.enqueue("run", []);
  const other = await tasks.enqueue("other", []);
  const startedAt = performance.now();
  tasks.worker({ run, other: () => performance.now() }, { visibilityMs: 10 * MINUTE_MS, timeLimitMs });
  const slotWasFreeAt = await other.result();
  const { stoppedAt, code } = await stopped.opened;
  const idleMs = failedAt + backoffMs - slotWasFreeAt;
  assert.equal(code, "time_limit_exceeded");
  assert.ok(stoppedAt - startedAt >= timeLimitMs + idleMs, `${stoppedAt - startedAt} ms, of which ${idleMs} were idle`);
});

for (const [place, around] of Object.entries({
  "the job's function": (_, work) => work(),
  "a step": (job, work) => job.step("ask", work),
})) {
  test(`a suspension releases the lock that ${place} has taken with acquire`, async (t) => {
    const { sp, job, stopsAt } = await durable(t, (job) =>
      around(job, async () => {
        const lock = await sp.acquire(job.topic);
        try {
          await job.waitFor("go");
        } finally {
          await lock.release();
        }
      }),
    );
    await stopsAt("go");
    await until(() => isFree(sp, job.topic));
    await job.signal("go");
    await job.result();
  });
}

test("a suspension releases an acquired lock only when an abandoned step has stopped", async (t) => {
  const stopped = gate();
  const { sp, job, stopsAt, worker } = await durable(t, async (job) => {
    await sp.acquire(job.topic);
    await job.retrying({ attempts: 1, timeoutMs: 1 }).step("slow", () => stopped.opened).catch(String);
    await job.waitFor("go");
  });
  await stopsAt("go");
  await worker.stop();
  assert.equal(await isFree(sp, job.topic), false);
  stopped.open();
  await until(() => isFree(sp, job.topic));
});

test("a suspension leaves a lock that other code has taken in the job's context through a limiter", async (t) => {
  const queue = new PQueue({ concurrency: 1 });
  const [isQueued, isLocked] = [gate(), gate()];
  const { sp, job, stopsAt, worker } = await durable(t, async ({ waitFor }) => {
    await queue.add(() => isQueued.opened);
    await isLocked.opened;
    await waitFor("go");
  });
  await until(() => queue.pending === 1);
  const locking = queue.add(() => sp.acquire(job.topic));
  isQueued.open();
  const lock = await locking;
  isLocked.open();
  await stopsAt("go");
  await worker.stop();
  await lock.release();
});
