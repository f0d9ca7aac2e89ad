// Durable jobs: steps, and the end of a run. test_package.py runs this beside the installed package, with a real node.
import assert from "node:assert/strict";
import { once } from "node:events";
import { test } from "node:test";
import { setImmediate as nextIteration } from "node:timers/promises";

import { currentJob, Reject } from "simpul";

import { client, collected, durable, gate, KEEP, mockWorker, NEVER, range, shorten, until } from "./helpers.mjs";
import "./open-calls.mjs";

/** Long enough for the run to end, if it did not wait for the caller: it needs only one request for that. */
async function roundTrips({ sp }) {
  for (let count = 0; count < 3; count++) await sp.cache.get("round trip", { strong: true });
}

const isFree = (sp, name) => sp.withLock(name, { waitMs: 0 }, () => true).catch(() => false);

test("a job skips stored steps, and its suspension passes catch and uses no attempt", async (t) => {
  const { job, events, stopsAt } = await durable(t, async ({ step, sleep, waitFor, attempt }) => {
    const charged = await step("charge\ud800", () => (events.push("charge"), 7));
    const twice = await step("charge\ud800", () => 0).catch(({ message }) => /used twice/.test(message));
    await sleep("nap", 20).catch(() => events.push("caught"));
    const timeout = await waitFor("never", { timeoutMs: 20 }).catch(({ code }) => code);
    return [charged, twice, timeout, await waitFor("approved"), attempt];
  });
  await stopsAt("approved");
  assert.deepEqual([await job.signal("never"), await job.signal("approved", { by: "ops" })], [false, true]);
  assert.deepEqual(await job.result(), [7, true, "signal_timeout", { by: "ops" }, 1]);
  assert.deepEqual(events, ["charge"]);
});

test("the stored traceback names the step that threw the job's error", async (t) => {
  const ship = () => Promise.reject(new Error("the carrier\nis down"));
  const stepAfter = async (run) => {
    const { job } = await durable(t, run);
    await assert.rejects(job.result());
    return /\n {4}in step (.*)$/.exec((await job.status()).traceback)?.[1];
  };
  const reject = (cause) => Promise.reject(new Reject("gave up", { cause }));
  assert.equal(
    await stepAfter(({ step }) => step("outer", () => step('ship "$&"', ship)).catch(reject)),
    '"outer > ship \\"$&\\""',
  );
  assert.equal(await stepAfter(({ step }) => step("ship", ship).catch(() => reject())), undefined);
});

test("a run that could not store a step begins no other", async (t) => {
  const firstRun = gate();
  const { sp, job, events } = await durable(t, async ({ step, attempt, receipt, topic }) => {
    const charge = async () => {
      events.push("charge");
      // As if the visibility timeout had passed.
      if (attempt === 1) await sp.call("/queue/nack", { topic, receipt });
    };
    if (attempt > 1) await firstRun.opened;
    await step("charge", charge)
      .catch(() => step("refund", () => events.push("refund")))
      .finally(firstRun.open);
  });
  await job.result();
  assert.deepEqual(events, ["charge", "charge"]);
});

test("a failed run stores its running steps and their nested ones first, and begins no other", async (t) => {
  const context = await durable(t, async ({ step, attempt }) => {
    const pay = async () => {
      await roundTrips(context);
      await step("nested", () => events.push("nested"));
      events.push(`pay ${attempt}`);
    };
    await Promise.all([
      step("check", () => assert.ok(attempt > 1)),
      step("pay", pay).then(() => step("ship", () => events.push(`ship ${attempt}`))),
    ]);
  });
  const { job, events, sp } = context;
  sp.aroundJob(async (_, run) => (await run().catch(() => {}), events.push("hook")));
  await job.result();
  assert.deepEqual(events, ["nested", "pay 1", "hook", "ship 2", "hook"]);
});

test("a job that returns stores the step that it did not await, and reports the one that it cannot run", async (t) => {
  const context = await durable(t, ({ step }) => {
    step("first", () => roundTrips(context))
      .then(() => step("second", assert.fail))
      .catch(({ code }) => context.events.push(code));
    return 1;
  });
  assert.equal(await context.job.result(), 1);
  await until(() => context.events.length > 0);
  assert.deepEqual([await context.steps(), context.events], [{ first: "done" }, ["job_suspended"]]);
  assert.match(context.log.warnings.join(), /step "second" did not run, because the job's function had returned/);
});

test("a failed run whose last step cannot be stored is not retried", async (t) => {
  const context = await durable(t, ({ step }) =>
    Promise.all([step("check", assert.fail), step("pay", () => roundTrips(context).then(() => 1n))]),
  );
  await assert.rejects(context.job.result(), /after 1 attempt\(s\): result of step pay cannot be stored/);
});

test("a wait lets a chain of steps beside it finish, also under a lock", async (t) => {
  const context = await durable(t, ({ step, waitFor }) => {
    const effect = (name) => step(name, () => (events.push(name), roundTrips(context)));
    const chain = () => effect("prepare").then(() => sp.withLock("beside a wait", () => effect("ask")));
    return Promise.all([waitFor("approved"), chain()]);
  });
  const { sp, job, events, log } = context;
  await context.stopsAt("approved");
  assert.deepEqual(await context.steps(), { prepare: "done", ask: "done", approved: "waiting" });
  await job.signal("approved");
  await job.result();
  assert.deepEqual([events, log.warnings], [["prepare", "ask"], []]);
});

test("every run has the same winner of a race of steps", async (t) => {
  const context = await durable(t, async ({ step, sleep }) => {
    const decided = gate();
    const slow = step("slow", () => decided.opened.then(() => "slow"));
    const quick = step("quick 1", () => 1).then(() => step("quick 2", () => "quick"));
    context.events.push(await Promise.race([slow, quick]).finally(decided.open));
    await sleep("nap", 1);
  });
  await context.job.result();
  assert.deepEqual(context.events, ["quick", "quick"]);
});

test("steps that share a request return in the same order in every run, however long their promise chains are", async (t) => {
  const { job, events } = await durable(t, async ({ step, sleep }) => {
    const delayed = (promise) => range(50).reduce((chain) => chain.then((value) => value), promise);
    events.push(await Promise.race([delayed(step("a", () => "a")), step("b", () => "b")]));
    await sleep("nap", 1);
  });
  await job.result();
  assert.deepEqual(events, ["a", "a"]);
});

test("a race inside a step keeps its winner, although that branch takes a lock", async (t) => {
  const { sp, job, events } = await durable(t, async ({ step, sleep }) => {
    const decided = gate();
    const slow = () => step("slow", () => decided.opened.then(() => "slow"));
    const quick = () => sp.withLock("in a race", () => step("quick", () => "quick"));
    events.push(await step("winner", () => Promise.race([slow(), quick()])).finally(decided.open));
    await sleep("nap", 1);
  });
  await job.result();
  assert.deepEqual(events, ["quick", "quick"]);
});

for (const [title, { count, result = 1, refusal, sizes }] of Object.entries({
  "share requests": { count: 150, sizes: [101, 49] },
  "share no more than 256 KiB": { count: 3, result: "é".repeat(60_000), sizes: [2, 1] },
  "go one by one through a proxy that refuses their size": {
    count: 2,
    result: "x".repeat(1000),
    refusal: [413, "too large"],
    sizes: [2, 1, 1],
  },
})) {
  test(`steps that are ready together ${title}, in their order`, async (t) => {
    const [names, requests] = [range(count).map(String), []];
    const { sent } = await mockWorker(t, ({ step }) => Promise.all(names.map((name) => step(name, () => result))), {
      "/queue/step": (body) => {
        requests.push([body, ...(body.following ?? [])].map(({ name }) => name));
        return (body.following && refusal) ?? [200, { ...body, state: "done" }];
      },
    });
    await sent("/queue/ack");
    assert.deepEqual([requests.map(({ length }) => length), requests.flat().slice(-count)], [sizes, names]);
  });
}

test("a result that a node refuses fails only its own step of a shared request", async (t) => {
  const results = { a: 1, deep: range(300).reduce((inner) => [inner]), b: 2 };
  const { job, steps } = await durable(t, ({ step }) =>
    Promise.all(Object.keys(results).map((name) => step(name, () => results[name]).catch(({ name }) => name))),
  );
  assert.deepEqual([await job.result(), await steps()], [[1, "Reject", 2], { a: "done", b: "done" }]);
});

test("progress is stored before a wait, also that of a step beside it", async (t) => {
  const context = await durable(t, ({ step, progress, waitFor }) =>
    Promise.all([waitFor("approved"), step("ask", () => 1).then(() => progress("awaiting approval"))]),
  );
  await context.stopsAt("approved");
  assert.equal((await context.job.status()).progress, "awaiting approval");
});

test("a suspension waits for progress that is in flight", async (t) => {
  const [arrived, events] = [gate(), []];
  const handle = ({ progress, sleep }) => (progress(1), arrived.opened.then(() => sleep("nap", 1)));
  const { sp, sent } = await mockWorker(t, handle, {
    "/queue/extend": async () => {
      arrived.open();
      for (const count of range(10)) await sp.call("/queue/find", { id: `round trip ${count}` });
      events.push("progress");
      return [200, { extended: true }];
    },
    "/queue/suspend": () => void events.push("suspend"),
  });
  await sent("/queue/suspend");
  assert.deepEqual(events, ["progress", "suspend"]);
});

test("progress is stored before a postponement", async (t) => {
  const { sent, requests } = await mockWorker(t, ({ step, progress }) => (progress("begun"), step("a", assert.fail)), {
    "/queue/steps": () => [200, { steps: [], signals: [], postpone_ms: 1 }],
  });
  await sent("/queue/nack");
  assert.ok(requests.some(({ body }) => body.progress === "begun"));
});

test("an error that a hook keeps has its stack after the job has ended", async (t) => {
  const { sp, job, events } = await durable(t, function decline({ attempt }) {
    if (attempt === 1) throw new Error("declined");
  });
  sp.aroundJob((_, run) => run().catch((error) => events.push(error)));
  await job.result();
  assert.match(events[0].stack, /at decline /);
});

for (const [what, { concurrency, key, warning }] of Object.entries({
  slot: { concurrency: 1, warning: /every slot of its worker.*concurrency: 1/ },
  "ordering key": { concurrency: 2, key: "k", warning: /the same key "k"/ },
})) {
  test(`a job that waits for a job that needs its ${what} logs why`, async (t) => {
    shorten(t, "tasks/result-waits", "CHECK_EVERY_MS", 1);
    const { sp, log } = client(t);
    const tasks = sp.tasks(`waits for its ${what}`, KEEP);
    const parent = async () => (await tasks.enqueue("child", [], { key })).result();
    await tasks.enqueue("parent", [], { key });
    tasks.worker({ parent, child: () => 1 }, { concurrency });
    await until(() => log.warnings.length);
    assert.match(log.warnings[0], warning);
  });
}

test("a job that waits for another logs nothing while a slot of its worker can become free", async (t) => {
  shorten(t, "tasks/result-waits", "CHECK_EVERY_MS", 1);
  const [{ sp, log }, done] = [client(t), gate()];
  const tasks = sp.tasks("waits beside a busy slot", KEEP);
  const parent = async () => {
    const child = await tasks.enqueue("child", []);
    await assert.rejects(child.result({ waitMs: 20 }), { code: "job_pending" });
  };
  await tasks.enqueue("busy", []);
  const job = await tasks.enqueue("parent", []);
  tasks.worker({ parent, busy: () => done.opened, child: () => 1 }, { concurrency: 2 });
  await job.result().finally(done.open);
  assert.deepEqual(log.warnings, []);
});

test("sleeps inside concurrent steps wait for neither of them", async (t) => {
  const { job, log } = await durable(t, ({ step, sleep }) =>
    Promise.all(["a", "b"].map((name) => step(name, () => sleep(`in ${name}`, 1).then(() => name)))),
  );
  assert.deepEqual([await job.result(), log.warnings], [["a", "b"], []]);
});

test("a run that fails does not sleep", async (t) => {
  const { job, steps } = await durable(t, async ({ step, sleep, attempt }) => {
    if (attempt === 1) await Promise.all([sleep("nap", 3_600_000), step("check", assert.fail)]);
  });
  await job.result();
  assert.deepEqual(await steps(), {});
});

test("a step that begins during a suspension runs only if the job continues", async (t) => {
  for (const suspended of [true, false]) {
    const [requested, events] = [gate(), []];
    const handle = ({ step, waitFor }) =>
      Promise.all([waitFor("go"), requested.opened.then(() => step("late", () => events.push("late")))]);
    const { worker } = await mockWorker(t, handle, {
      "/queue/suspend": async () => {
        requested.open();
        await nextIteration();
        events.push("response");
        return [200, { suspended, step: { name: "go", state: "received" } }];
      },
    });
    await requested.opened;
    await worker.stop();
    assert.deepEqual(events, suspended ? ["response"] : ["response", "late"]);
  }
});

for (const ending of ["returns", "sleeps"]) {
  test(`a job that abandons a hung step and ${ending} goes on, and names the step`, async (t) => {
    const handle = async ({ step, sleep }) => {
      const begun = gate();
      await Promise.race([step("hangs", () => (begun.open(), NEVER)), begun.opened]);
      if (ending === "sleeps") await sleep("nap", 1);
    };
    shorten(t, "steps/lifecycle/run", "STEP_WAIT_MS_MIN", 1);
    const { log, sent } = await mockWorker(t, handle, {}, { visibilityMs: 100 });
    await sent(ending === "sleeps" ? "/queue/suspend" : "/queue/ack");
    assert.equal(log.warnings.filter((line) => /has waited \d+ s for step "hangs"/.test(line)).length, 1);
  });
}

test("a cancel aborts the signal of a step that has outlasted its function, and ends the wait for it", async (t) => {
  shorten(t, "steps/lifecycle/run", "UNWIND_MS", 1);
  const begun = gate();
  const { job } = await durable(t, ({ step, signal }) =>
    Promise.all([step("hangs", () => (begun.open(signal), NEVER)), step("check", assert.fail)]),
  );
  const signal = await begun.opened;
  await Promise.all([once(signal, "abort"), job.cancel()]);
  await assert.rejects(job.result(), { code: "job_cancelled" });
});

test("a step is stored after an outage, and does not run again", async (t) => {
  const responses = [[507, { code: "store_nearly_full", retry: "later" }]];
  const { sent, requests } = await mockWorker(t, ({ step }) => step("pay", () => 1), {
    "/queue/step": () => responses.pop(),
  });
  await sent("/queue/ack");
  assert.equal(requests.filter(({ path }) => path === "/queue/step").length, 2);
});

test("a suspension releases the locks of withLock and acquire after their steps", async (t) => {
  const context = await durable(t, async ({ step, waitFor }) => {
    await sp.acquire("acquired");
    const approval = waitFor("approved");
    await sp.withLock("outer", () =>
      sp.withLock(["inner 1", "inner 2"], async (held) => {
        held.signal.addEventListener("abort", () => events.push(held.signal.reason.code));
        const pay = step("pay", () => roundTrips(context).then(() => events.push(held.leftMs > 0)));
        await Promise.all([pay, approval, waitFor("shipped")]);
      }),
    );
  });
  const { sp, events, worker } = context;
  await context.stopsAt("approved");
  await worker.stop();
  assert.deepEqual(events, [true, "lock_lost"]);
  assert.deepEqual([await isFree(sp, ["outer", "inner 1", "inner 2"]), await isFree(sp, "acquired")], [true, true]);
});

test("branches that sleep under the same lock do not wait for each other", async (t) => {
  const { sp, job, log } = await durable(t, ({ sleep, attempt }) =>
    Promise.all(["a", "b"].map((name) => sp.withLock("same", { waitMs: Infinity }, () => sleep(name, 1)))).then(
      () => attempt,
    ),
  );
  assert.deepEqual([await job.result(), log.warnings], [1, []]);
});

test("a lock that is granted after the suspension is released, and its function does not run", async (t) => {
  const { sp } = client(t);
  const busy = await sp.acquire("busy at the suspension");
  const { events, worker, stopsAt } = await durable(t, ({ waitFor }) =>
    Promise.all([
      sp.withLock("held at the suspension", () => waitFor("go")),
      sp.withLock(busy.name, { waitMs: Infinity }, () => (events.push("ran"), NEVER)),
    ]),
  );
  await stopsAt("go");
  await worker.stop();
  await until(async () => (await sp.context.transport.get(`/lock/${encodeURIComponent(busy.name)}`)).waiters.length);
  await busy.release();
  await until(() => isFree(sp, busy.name));
  assert.deepEqual(events, []);
});

test("a failed run releases the lock of a branch that it has stopped", async (t) => {
  const context = await durable(t, async ({ step, attempt }) => {
    if (attempt > 1) return isFree(context.sp, "branch");
    const paying = gate();
    const branch = async () => {
      await step("pay", () => (paying.open(), roundTrips(context)));
      await step("ship", assert.fail);
    };
    await Promise.all([context.sp.withLock("branch", branch), paying.opened.then(assert.fail)]);
  });
  assert.equal(await context.job.result(), true);
});

test("a failed run releases the lock of a stopped branch for a running step that needs it", async (t) => {
  const context = await durable(t, async ({ step, attempt }) => {
    const held = gate();
    const locked = (work) => context.sp.withLock("account", { waitMs: Infinity }, work);
    await Promise.all([
      locked(() => (held.open(), step("a", () => roundTrips(context)).then(() => attempt === 1 && step("b", () => 1)))),
      step("pay", () => held.opened.then(() => locked(() => context.events.push(`pay ${attempt}`)))),
      step("check", () => held.opened.then(() => assert.ok(attempt > 1))),
    ]);
  });
  await context.job.result();
  assert.deepEqual(context.events, ["pay 1"]);
});

test("locks around a worker, in its hooks, and in a job's background work stay with their functions", async (t) => {
  const [background, { sp }] = [gate(), client(t)];
  let outlasting;
  await sp.withLock("leader", async (leader) => {
    const context = await durable(t, async ({ waitFor }) => {
      await waitFor("go");
      outlasting = sp.withLock("background", () => background.opened);
    });
    context.sp.aroundJob(async ({ step }, run) => {
      await step("before", () => 1);
      await sp.withLock("hook", run);
      context.events.push("hook");
    });
    await context.stopsAt("go");
    await context.job.signal("go");
    await context.job.result();
    assert.deepEqual([context.events, context.log.warnings], [["hook", "hook"], []]);
    leader.check();
  });
  background.open();
  await outlasting;
});

test("a hook may sleep before the function, and run steps around and after it", async (t) => {
  const { sp, job, steps } = await durable(t, ({ step, sleep }) => sleep("nap", 1).then(() => step("work", () => 1)));
  sp.aroundJob(async ({ step, sleep }, run) => {
    await sleep("before", 1);
    await step("around", run);
    await step("after", () => 2);
  });
  const inner = { "around > nap": "slept", "around > work": "done" };
  const expected = { before: "slept", ...inner, around: "done", after: "done" };
  assert.deepEqual([await job.result(), await steps()], [1, expected]);
});

for (const ending of ["returned", "failed"]) {
  test(`a function that has ${ending} cannot suspend its job while a hook finishes`, async (t) => {
    const inHook = gate();
    const context = await durable(t, async ({ step, waitFor, attempt }) => {
      void inHook.opened.then(() => attempt === 1 && waitFor("late"));
      if (ending === "returned" || attempt > 1) return;
      await Promise.all([waitFor("a"), waitFor("b"), step("check", () => roundTrips(context).then(assert.fail))]);
    });
    context.sp.aroundJob((_, run) => run().finally(() => (inHook.open(), roundTrips(context))));
    await context.job.result();
    assert.deepEqual(await context.steps(), {});
  });
}

test("Promise.all of waits gets every signal", async (t) => {
  const { job, log, stopsAt } = await durable(t, ({ waitFor }) =>
    Promise.all(["a", "b", "c"].map((name) => waitFor(name, { timeoutMs: 600_000 }))),
  );
  await stopsAt("a");
  await job.signal("c", 3);
  await job.signal("a", 1);
  await stopsAt("b");
  await job.signal("b", 2);
  assert.deepEqual(await job.result(), [1, 2, 3]);
  assert.deepEqual(log.warnings, []);
});

test("a loop of races calls the losing wait again", async (t) => {
  const { job, log, steps } = await durable(t, async ({ waitFor, sleep }) => {
    let round = 0;
    while (!(await Promise.race([waitFor("paid"), sleep(`pause ${round}`, round < 2 ? 1 : 600_000)]))) round++;
    await sleep("transit", 1);
    return round;
  });
  await until(async () => (await steps())["pause 2"] === "sleeping");
  await job.signal("paid", true);
  assert.deepEqual([await job.result(), log.warnings], [2, []]);
});

test("the loser of a race inside a step delays neither that step nor a later timeout", async (t) => {
  const { job, log } = await durable(t, async ({ step, waitFor, sleep }) => {
    await step("offer", () => Promise.race([waitFor("taken"), sleep("expiry", 1)]));
    return waitFor("feedback", { timeoutMs: 1 }).catch(({ code }) => code);
  });
  assert.deepEqual([await job.result(), log.warnings], ["signal_timeout", []]);
});

test("the work after each gathered sleep has its own time limit", async (t) => {
  shorten(t, "steps/waiting/suspender", "TIME_LIMIT_SHARE", 1e-12);
  const tasks = client(t).sp.tasks(`gathered sleeps ${process.pid}`, KEEP);
  const job = await tasks.enqueue("run", []);
  const handle = ({ sleep, step, receipt }) =>
    Promise.all(["a", "b", "c"].map((name) => sleep(name, 1).then(() => step(`after ${name}`, () => receipt))));
  tasks.worker({ run: () => handle(currentJob()) }, { timeLimitMs: 600_000 });
  assert.equal(new Set(await job.result()).size, 3);
});

test("waitForAny gives every run the signal that came first, and its timeout is final", async (t) => {
  const { job, events, stopsAt } = await durable(t, async ({ waitForAny, waitFor }) => {
    const decision = ["rejected", "approved", "rejected"];
    events.push(await waitForAny(decision, { timeoutMs: 1, name: "quick" }).catch(({ code }) => code));
    events.push(await waitForAny(decision));
    await assert.rejects(waitForAny(decision), /used twice.*`name`/);
    await assert.rejects(waitForAny("approved"), TypeError);
    await waitFor("end");
    return waitForAny(["x".repeat(512), "approved"]);
  });
  await stopsAt('any:["approved","rejected"]');
  await job.signal("rejected", { by: "ops" });
  await stopsAt("end");
  await job.signal("approved", 1);
  await job.signal("end");
  assert.deepEqual(await job.result(), { name: "approved", data: 1 });
  const run = ["signal_timeout", { name: "rejected", data: { by: "ops" } }];
  assert.deepEqual(events.slice(-4), [...run, ...run]);
});

for (const [ending, end] of Object.entries({
  sleeps: ({ sleep }) => sleep("nap", 3_600_000),
  fails: () => Promise.reject(new Error("declined")),
})) {
  test(`the variables of a job that ${ending} are freed, although its async context lives on`, async (t) => {
    let reference;
    // In place of a socket in the pool of a database driver.
    const connect = () => t.after(clearInterval.bind(null, setInterval(Date.now, 60_000)));
    const { sp, job } = await durable(t, async (job) => {
      if (reference) return;
      const large = [];
      reference = new WeakRef(large);
      connect();
      job.signal.addEventListener("abort", () => large.push(1));
      await sp.withLock("memory", async ({ signal }) => {
        signal.addEventListener("abort", () => large.push(2));
        await job.step("load", () => large.length);
        await end(job);
      });
    });
    await until(async () => reference && (await job.status()).state !== "inflight");
    await collected(reference);
  });
}

test("a job that may not begin is postponed without an attempt, and runs no step", async (t) => {
  const events = [];
  const handle = ({ step }) =>
    Promise.all(["a", "b"].map((name) => step(name, () => events.push(name)))).catch(() => events.push("caught"));
  const { sent, log } = await mockWorker(t, handle, {
    "/queue/steps": () => [200, { steps: [], signals: [], postpone_ms: 1234 }],
  });
  const { body } = await sent("/queue/nack");
  assert.deepEqual([body.delay_ms, body.count_attempt, body.error], [1234, false, undefined]);
  assert.deepEqual([events, log.warnings], [[], []]);
});

test("only the writes of a step are marked as begun work, and only their refusal uses no attempt", async (t) => {
  const full = { "/queue/publish": () => [507, { code: "store_nearly_full", retry: "later" }] };
  for (const inStep of [true, false]) {
    const publish = () => sp.topic("other").publish(1);
    const handle = async ({ step }) => {
      await step("put", () => sp.cache.put("a", 1));
      await (inStep ? step("publish", publish) : publish()).catch((cause) => assert.fail(new Error("no", { cause })));
    };
    const { sp, sent } = await mockWorker(t, handle, full);
    const { body } = await sent("/queue/nack");
    assert.deepEqual([body.count_attempt, body.delay_ms], inStep ? [false, 10_000] : [undefined, undefined]);
    const marks = await Promise.all(["/cache/put", "/queue/publish"].map(sent));
    assert.deepEqual(
      marks.map(({ headers }) => headers["simpul-in-step"]),
      ["1", inStep ? "1" : undefined],
    );
  }
});
