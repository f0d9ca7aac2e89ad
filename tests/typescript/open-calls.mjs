// Durable jobs that await several calls at once. steps.mjs imports this.
import assert from "node:assert/strict";
import { test } from "node:test";

import { currentJob } from "simpul";

import {
  client,
  durable,
  gate,
  HANG_MS,
  KEEP,
  mockNode,
  mockWorker,
  NEVER,
  shorten,
  until,
} from "./helpers.mjs";

test("a repeated sleep throws beside a wait", async (t) => {
  const { job } = await durable(t, async ({ sleep, waitFor }) => {
    const poll = () => Promise.race([sleep("tick", 1), waitFor("paid")]);
    await poll();
    return await poll().catch(({ message }) => message);
  });
  assert.match(await job.result(), /"tick" is used twice/);
});

test("a repeated sleep in a saga waits for corrected code", async (t) => {
  const run = async ({ sleep, onFailure }) => {
    await onFailure("refund", tasks.call("refund", []));
    for (;;) await sleep("tick", 0);
  };
  const { tasks, log } = await durable(t, run, { refund: () => {} });
  await until(() => /does not fit.*"tick" is used twice/.test(log.warnings.join()));
});

test("an escalation beside a wait pages everybody", async (t) => {
  const { sp, log } = client(t);
  const tasks = sp.tasks(`incidents ${process.pid}`, KEEP);
  async function escalate({ waitFor }) {
    for (const person of ["a", "b", "c"]) await assert.rejects(waitFor(person, { timeoutMs: 10 }));
    return "paged all";
  }
  const run = () => Promise.race([currentJob().waitFor("resolved"), escalate(currentJob())]);
  tasks.worker({ run });
  const job = await tasks.enqueue("run", []);
  assert.deepEqual([await job.result(), log.warnings], ["paged all", []]);
});

test("a job that abandons a step and has no timer says that only a signal wakes it", async (t) => {
  shorten(t, "steps/lifecycle/run", "STEP_WAIT_MS_MIN", 1);
  const handle = ({ step, waitFor }) => Promise.race([step("render", () => NEVER), waitFor("cancel")]);
  const { log } = await mockWorker(t, handle, {}, { visibilityMs: 50 });
  await until(() => /step "render", and only a signal wakes it.*visibilityMs/.test(log.warnings.join()));
});

test("the loser of a race under a lock does not suspend the job while the lock is released", async (t) => {
  const { sp, job } = await durable(t, async ({ sleep, waitFor }) => {
    await sp.withLock(`order ${process.pid}`, () => Promise.race([waitFor("cancel"), sleep("work", 1)]));
    return "done";
  });
  assert.equal(await job.result(), "done");
});

for (const isFree of [true, false]) {
  test(`inside a lock around its race, a branch ${isFree ? "gets a free" : "warns of a held"} lock`, async (t) => {
    shorten(t, "steps/lifecycle/run", "BRIEF_WAIT_MS", 10 * HANG_MS);
    const name = `account ${process.pid} ${isFree}`;
    if (!isFree) await client(t).sp.acquire(name, { ttlMs: HANG_MS });
    const { sp, job, log } = await durable(t, ({ step, waitFor }) => {
      const charge = () => sp.withLock(name, { waitMs: HANG_MS }, () => step("charge", () => "charged"));
      return sp.withLock(`order of ${name}`, () => Promise.race([waitFor("cancel"), charge()]));
    });
    if (isFree) assert.equal(await job.result(), "charged");
    else await until(() => log.warnings.join().includes(`still acquires the lock "${name}"`));
  });
}

test("branches that sleep under overlapping lists of locks do not wait for each other", async (t) => {
  const { sp, job, log } = await durable(t, async ({ sleep, attempt }) => {
    const transfer = (to) => sp.withLock(["savings", to], { waitMs: HANG_MS }, () => sleep(to, 1));
    await Promise.all([transfer("rent"), transfer("tax")]);
    return attempt;
  });
  assert.deepEqual([await job.result(), log.warnings], [1, []]);
});

for (const names of [["card"], ["wallet", "voucher"]]) {
  test(`inside a lock, a branch that waits for the held ${names} does not delay a signal`, async (t) => {
    shorten(t, "steps/lifecycle/run", "BRIEF_WAIT_MS", 10 * HANG_MS);
    const held = await client(t).sp.acquire(names.at(-1), { ttlMs: HANG_MS });
    const { sp, job, stopsAt } = await durable(t, async ({ step, waitFor }) => {
      await waitFor("start");
      return sp.withLock(`order by ${names}`, async () => {
        const charge = sp.withLock(names, { waitMs: HANG_MS }, () => "charged");
        const winner = await Promise.race([waitFor("cancel"), charge]);
        await step("free the lock", () => held.release());
        return [winner, await charge];
      });
    });
    await stopsAt("start");
    await job.signal("cancel", "cancelled");
    await job.signal("start");
    assert.deepEqual(await job.result(), ["cancelled", "charged"]);
  });
}

test("a branch gets a free permit of a semaphore that the job holds across a wait", async (t) => {
  shorten(t, "steps/lifecycle/run", "BRIEF_WAIT_MS", HANG_MS);
  const { sp, job } = await durable(t, async ({ step, waitFor }) => {
    const withPermit = (work) => sp.withLock(`vans ${process.pid}`, { limit: 2 }, work);
    await step("pack", () => {});
    return withPermit(() => Promise.race([waitFor("cancel"), withPermit(() => step("ship", () => "shipped"))]));
  });
  assert.equal(await job.result(), "shipped");
});

test("a wait whose computed timeout is negative replays its signal, and a new one times out", async (t) => {
  let timeoutMs = HANG_MS;
  const { job } = await durable(t, async ({ waitFor, waitForAny, sleep, attempt }) => {
    const paid = await waitFor("paid", { timeoutMs });
    timeoutMs = -5;
    await sleep("transit", 1);
    await assert.rejects(waitForAny(["returned"], { timeoutMs }), { code: "signal_timeout" });
    return [paid, attempt];
  });
  await job.signal("paid", "card");
  assert.deepEqual(await job.result(), ["card", 1]);
});

const lockForms = {
  withLock: (sp, name, work) => sp.withLock(name, { waitMs: HANG_MS }, work),
  async acquire(sp, name, work) {
    const held = await sp.acquire(name, { waitMs: HANG_MS });
    await work();
    await held.release();
  },
};
for (const [form, underLock] of Object.entries(lockForms)) {
  test(`a replay waits for ${form}, so a branch that has won a race wins again`, async (t) => {
    shorten(t, "steps/lifecycle/run", "BRIEF_WAIT_MS", 10 * HANG_MS);
    const notified = gate();
    const { sp, job, events } = await durable(t, async ({ step, sleep }) => {
      const shipping = underLock(sp, `stock ${process.pid} ${form}`, () => step("ship", () => {})).then(() => "ship");
      const slow = step("slow", () => notified.opened).then(() => "slow");
      events.push(await Promise.race([shipping, slow]));
      await step("notify", () => {});
      notified.open();
      await sleep("transit", 1);
    });
    await job.result();
    assert.deepEqual(new Set(events), new Set(["ship"]));
  });
}

test("receive returns each sent signal once and in order, and a timeout takes none", async (t) => {
  const { job, log, stopsAt } = await durable(t, async ({ receive, step }) => {
    await assert.rejects(receive("item", { timeoutMs: -1 }), { code: "signal_timeout" });
    await assert.rejects(
      step("nested", () => receive("item")),
      /inside its step "nested"/,
    );
    return [await receive("item"), await receive("item"), await receive("item")];
  });
  for (const [index, item] of ["tea", "rice", "salt"].entries()) {
    await stopsAt(`item (receive ${index + 2})`);
    assert.equal(await job.send("item", item), true);
  }
  assert.deepEqual(await job.result(), ["tea", "rice", "salt"]);
  assert.deepEqual([await job.send("item"), log.warnings.filter((text) => /receiv/.test(text))], [false, []]);
});

for (const [rival, call] of [
  ["a sleep", ({ sleep }) => sleep("deadline", 1)],
  ["a wait", ({ waitFor }) => waitFor("pause", { timeoutMs: 1 }).catch(() => {})],
  ["another queue", ({ receive }) => receive("order", { timeoutMs: 1 }).catch(() => {})],
]) {
  test(`receive is refused beside one that has lost a race against ${rival}`, async (t) => {
    const { job } = await durable(t, async (running) => {
      await Promise.race([running.receive("item"), call(running)]);
      return await running.receive("item");
    });
    await until(async () => /An earlier receive\("item"\) has lost a race/.test((await job.status()).error));
  });
}

test("two branches that receive from one queue are not taken for a race", async (t) => {
  const { job, stopsAt } = await durable(t, async ({ receive, sleep }) => {
    const readTwo = async () => [await receive("item"), await receive("item")];
    const [first, second] = await Promise.all([readTwo(), readTwo(), sleep("beside", 1)]);
    return [...first, ...second].sort();
  });
  await stopsAt("item (receive 2)");
  for (const item of [1, 2, 3, 4]) await job.send("item", item);
  assert.deepEqual(await job.result(), [1, 2, 3, 4]);
});

test("the loser of a race may be awaited later, and unread signals become a dead letter", async (t) => {
  const { job, tasks, stopsAt } = await durable(t, async ({ receive, sleep, waitFor }) => {
    const first = receive("item");
    await Promise.race([first, sleep("deadline", 1)]);
    await first;
    const item = await receive("item");
    await waitFor("end");
    return item;
  });
  await stopsAt("item (receive 1)");
  await assert.rejects(job.signal("item"), { code: "signal_mismatch" });
  for (const item of ["tea", "rice", "salt"]) await job.send("item", item);
  await stopsAt("end");
  await job.signal("end");
  assert.equal(await job.result(), "rice");
  assert.equal((await tasks.topic.counts()).dead, 1);
});

test("a job that waits for one numbered signal itself leaves no dead letter", async (t) => {
  const { job, tasks, stopsAt } = await durable(t, ({ waitFor }) => waitFor("paid #2"));
  await stopsAt("paid #2");
  for (const name of ["paid #1", "paid #2"]) await job.signal(name);
  await job.result();
  assert.equal((await tasks.topic.counts()).dead, 0);
});
