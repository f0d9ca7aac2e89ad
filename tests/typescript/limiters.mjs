// Steps in real limiters, which may run a function in another async context. test_node_programs.py runs this.
import assert from "node:assert/strict";
import { AsyncResource } from "node:async_hooks";
import { once } from "node:events";
import { test } from "node:test";
import { setImmediate as nextIteration } from "node:timers/promises";

import pLimit from "p-limit";
import PQueue from "p-queue";

import { durable, gate, shorten } from "./helpers.mjs";

const CUSTOMERS = ["ada", "bob", "eve"];
const pQueue = (queue = new PQueue({ concurrency: 1 })) => queue.add.bind(queue);
const KEEPING_CONTEXT = {
  "p-limit": () => pLimit(1),
  "p-queue with AsyncResource.bind": (add = pQueue()) => (work) => add(AsyncResource.bind(work)),
};
const LIMITERS = { ...KEEPING_CONTEXT, "p-queue": pQueue };

/** `program` gets the job, and a function that runs a step for a customer. */
async function shop(t, program) {
  shorten(t, "steps/lifecycle/run", "BRIEF_WAIT_MS", 50);
  const context = await durable(t, (job) =>
    program(job, (name, customer) => job.step(name, () => (context.events.push(customer), customer))),
  );
  return context;
}

for (const [title, makeLimiter] of Object.entries(LIMITERS)) {
  for (const ending of ["ends with it", "outlasts it"]) {
    test(`a top-level step in ${title} runs once if it is queued behind a step that ${ending}`, async (t) => {
      const { job, events, steps, stopsAt } = await shop(t, async (job, charge) => {
        const limit = makeLimiter();
        const [isQueued, isCharged] = [gate(), gate()];
        const fetch = async () => {
          await limit(() => (isQueued.open(), nextIteration()));
          if (ending === "outlasts it") await isCharged.opened;
        };
        const fetching = job.step("fetch", fetch);
        if (!isReplay) await isQueued.opened;
        await Promise.all([fetching, limit(() => charge("charge", "ada")).then(isCharged.open)]);
        await job.waitFor("go");
      });
      let isReplay = false;
      await stopsAt("go");
      if (ending === "ends with it") assert.deepEqual(Object.keys(await steps()).sort(), ["charge", "fetch", "go"]);
      isReplay = true;
      await job.signal("go");
      await job.result();
      assert.deepEqual(events, ["ada"]);
    });
  }

  test(`steps with names of their own in ${title} inside steps run once after a retry`, async (t) => {
    const limit = makeLimiter();
    const { job, events } = await shop(t, (job, charge) => {
      const bill = async (customer) => {
        const receipt = await limit(() => charge(`charge ${customer}`, customer));
        assert.ok(customer !== "eve" || job.attempt > 1);
        return receipt;
      };
      return Promise.all(CUSTOMERS.map((customer) => job.step(`bill ${customer}`, () => bill(customer))));
    });
    assert.deepEqual([await job.result(), events], [CUSTOMERS, CUSTOMERS]);
  });

  test(`a step in ${title} that another job shares runs once after a retry`, async (t) => {
    const [limit, otherJob] = [makeLimiter(), gate()];
    void limit(() => otherJob.opened);
    const { job, events } = await shop(t, (job, charge) =>
      job.step("bill", async () => {
        const charging = limit(() => charge("charge", "ada"));
        otherJob.open();
        const receipt = await charging;
        assert.ok(job.attempt > 1);
        return receipt;
      }),
    );
    assert.deepEqual([await job.result(), events], ["ada", ["ada"]]);
  });
}

const billAll = (limit) => (job, charge) =>
  Promise.all(CUSTOMERS.map((customer) => job.step(`bill ${customer}`, () => limit(() => charge("charge", customer)))));

for (const [title, makeLimiter] of Object.entries(KEEPING_CONTEXT)) {
  test(`a helper's step in ${title} is stored below the step that has queued it`, async (t) => {
    const { job, events } = await shop(t, billAll(makeLimiter()));
    assert.deepEqual([await job.result(), events], [CUSTOMERS, CUSTOMERS]);
  });
}

test("a helper's step that has lost its context in p-queue is refused, and gets no other customer's result", async (t) => {
  const { job, events, worker } = await shop(t, billAll(pQueue()));
  const [, error] = await once(worker, "failed");
  assert.match(error.message, /lost its async context.*AsyncResource\.bind/);
  assert.deepEqual([await job.result(), events], [CUSTOMERS, CUSTOMERS]);
});

test("a job waits if a limiter may have stored its step below a sibling", async (t) => {
  const limit = pQueue();
  const { job, events, worker } = await shop(t, (job, charge) => {
    const bobIsCharged = gate();
    const ada = async () => {
      await limit(() => charge("charge ada", "ada"));
      await job.step("mail ada", () => bobIsCharged.opened);
    };
    const bob = async () => {
      await limit(() => charge("charge bob", "bob")).then(bobIsCharged.open);
      assert.ok(job.attempt > 1);
    };
    return Promise.all([job.step("bill ada", ada), job.step("bill bob", bob)]);
  });
  await once(worker, "failed");
  await Promise.race([once(worker, "failed"), once(worker, "completed")]);
  assert.deepEqual(events, ["ada", "bob"]);
  assert.match((await job.status()).error, /"bill bob > charge bob" may be .* "bill ada > charge bob"/);
});

const QUEUED = {
  step: (job, customer, { events }) => job.step(`charge ${customer}`, () => void events.push(customer)),
  "step with a prefix": (job, customer, { events }) => job.step(`${customer}:pay`, () => void events.push(customer)),
};

for (const [title, charge] of Object.entries(QUEUED)) {
  test(`a ${title} that p-queue has put below a sibling with plain work is not repeated`, async (t) => {
    const [limit, bobIsCharged] = [pQueue(), gate()];
    const context = await shop(t, (job) => {
      const bill = async (customer) => {
        await limit(() => charge(job, customer, context));
        if (customer === "ada") return await bobIsCharged.opened;
        bobIsCharged.open();
        assert.ok(job.attempt > 1);
      };
      return Promise.all(["ada", "bob"].map((customer) => job.step(`bill ${customer}`, () => bill(customer))));
    });
    const { job, events, worker } = context;
    await once(worker, "failed");
    await Promise.race([once(worker, "failed"), once(worker, "completed")]);
    assert.deepEqual(events, ["ada", "bob"]);
    assert.match((await job.status()).error, /"bill bob > .*" may be .* "bill ada > /);
  });
}

test("a step that p-queue starts in the context of another branch's lock is not refused", async (t) => {
  const limit = pQueue();
  const context = await shop(t, (job, charge) => {
    const isQueued = gate();
    const locked = () => limit(() => (isQueued.open(), charge("a", "ada")));
    return Promise.all([context.sp.withLock(job.topic, locked), isQueued.opened.then(() => limit(() => charge("b", "bob")))]);
  });
  assert.deepEqual([await context.job.result(), context.log.warnings], [["ada", "bob"], []]);
});
