// Calls inside a step are stored below it. test_node_programs.py runs this with a real node.
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { once } from "node:events";
import { test } from "node:test";
import { setImmediate as nextIteration } from "node:timers/promises";

import { durable, gate, range, shorten, until } from "./helpers.mjs";

const CUSTOMERS = ["ada", "bob"];
const sha256 = (text) => createHash("sha256").update(text).digest("hex");

const CALLS = {
  step: (job, customer, { events }) => job.step("charge", () => (events.push(customer), customer)),
  "retried step": (job, customer, { events }) => job.retrying().step("charge", () => (events.push(customer), customer)),
  child: (job, customer, { tasks }) => job.child("charge", tasks.call("charge", [customer])),
};

for (const [kind, call] of Object.entries(CALLS)) {
  for (const order of ["in sequence", "concurrently"]) {
    test(`a helper's ${kind} runs for each customer after a retry, ${order}`, async (t) => {
      const adaIsBilled = gate();
      const run = async (job) => {
        const bill = async (customer) => {
          await nextIteration();
          if (customer === "bob" && job.attempt === 1 && (order === "in sequence" || kind !== "child")) {
            await adaIsBilled.opened;
            throw new Error("down");
          }
          return await call(job, customer, shop);
        };
        const billed = (customer) => job.step(`bill ${customer}`, () => bill(customer)).finally(adaIsBilled.open);
        return order === "concurrently" ? Promise.all(CUSTOMERS.map(billed)) : [await billed("ada"), await billed("bob")];
      };
      const shop = await durable(t, run, { charge: (customer) => (shop.events.push(customer), customer) });
      assert.deepEqual([await shop.job.result(), shop.events.sort()], [CUSTOMERS, CUSTOMERS]);
    });
  }
}

test("a stored step that a call inside a step has taken over is not replayed for a second call", async (t) => {
  const { job } = await durable(t, async (running) => {
    const charge = () => running.step("charge", () => "charged");
    if (running.attempt > 1) await running.step("bill", charge);
    if (running.attempt === 1) await charge();
    if (running.attempt < 3) throw new Error("down");
    return await charge().catch(({ message }) => message);
  });
  assert.match(await job.result(), /has taken it over/);
});

test("the limit of a step's name counts bytes, not characters", async (t) => {
  const { job } = await durable(t, async ({ step }) => {
    await assert.rejects(async () => await step("€".repeat(171), () => 0), /1 to 512 bytes/);
    return await step("€".repeat(170), () => "stored");
  });
  assert.equal(await job.result(), "stored");
});

/** The names in the journal of a job that waits after `run`. */
async function namesAfter(t, run) {
  const context = await durable(t, (job) => run(job, context).then(() => job.waitFor("end")));
  await context.stopsAt("end");
  const { steps, cleanups = [] } = (await context.job.status()).journal;
  return [...steps, ...cleanups].map(({ name }) => name).filter((name) => name !== "end");
}

test("sleeps, named waits and cleanups are stored below their step", async (t) => {
  const names = await namesAfter(t, async (job, { tasks }) => {
    for (const customer of CUSTOMERS) {
      await job.step(customer, async () => {
        await job.onFailure("undo", tasks.call("undo", []));
        await job.sleep("nap", 20);
        await assert.rejects(job.waitForAny(["go"], { name: "poll", timeoutMs: 0 }), { code: "signal_timeout" });
      });
    }
  });
  const expected = CUSTOMERS.flatMap((name) => [name, `${name} > nap`, `${name} > poll`, `${name} > undo`]);
  assert.deepEqual(names.sort(), expected);
});

test("hashes stand for the parts of a nested name that are too long", async (t) => {
  const [outer, inner] = ["o".repeat(470), "i".repeat(470)];
  const names = await namesAfter(t, async ({ step }) => {
    await step(outer, () => step("a long enough name", () => 0));
    await step("short", () => step(`${inner} and more`, () => 0));
  });
  const expected = [`${sha256(outer)} > a long enough name`, outer, `short > ${sha256(`${inner} and more`)}`, "short"];
  assert.deepEqual(names, expected);
});

test("a wait inside a step keeps its signal's name, and leaves a marker", async (t) => {
  const names = await namesAfter(t, (job) => job.step("ask", () => job.waitFor("go", { timeoutMs: 0 }).catch(String)));
  assert.deepEqual(names, ["go", `ask > wait ${sha256("go").slice(0, 16)}`, "ask"]);
});

for (const [title, wait] of Object.entries({
  waitFor: (job) => job.waitFor("go"),
  waitForAny: (job) => job.waitForAny(["go", "stop"]),
})) {
  test(`a ${title} that has returned inside a step cannot be repeated in a replay`, async (t) => {
    const { job } = await durable(t, async (job) => {
      await job.step("ask ada", () => wait(job));
      await job.sleep("nap", 20);
      await job.step("ask bob", () => wait(job));
    });
    await job.signal("go");
    await assert.rejects(job.result(), /is used twice/);
  });
}

test("concurrent steps share an open wait, also when one of them is retried", async (t) => {
  const { job, stopsAt } = await durable(t, (job) => {
    const ask = async (customer) => {
      const answer = await job.waitFor("go");
      assert.ok(customer === "ada" || job.attempt > 1);
      return answer;
    };
    return Promise.all(CUSTOMERS.map((customer) => job.step(`ask ${customer}`, () => ask(customer))));
  });
  await stopsAt("go");
  await job.signal("go", "yes");
  assert.deepEqual(await job.result(), ["yes", "yes"]);
});

/** Runs `before` up to a wait, and then `after` from the start. Both get the job and a step that charges. */
async function deployed(t, before, after) {
  shorten(t, "steps/lifecycle/run", "BRIEF_WAIT_MS", 1);
  let code = before;
  const context = await durable(t, async (job) => {
    const result = await code(job, (customer) => CALLS.step(job, customer, context));
    await job.waitFor("deployed");
    await job.sleep("nap", 20);
    return result;
  });
  await context.stopsAt("deployed");
  code = after;
  await context.job.signal("deployed");
  return { ...context, result: await context.job.result() };
}

const bare = (_, charge) => charge("ada");
const wrapped = ({ step }, charge) => step("bill", () => charge("ada"));
const wrappedTwice = (job, charge) => job.step("order", () => wrapped(job, charge));

for (const [title, before, after] of [
  ["wraps a stored step", bare, wrapped],
  ["wraps a stored step twice", bare, wrappedTwice],
  ["wraps a step with steps inside", wrapped, wrappedTwice],
  ["unwraps a stored step", wrapped, bare],
]) {
  test(`a deploy that ${title} does not repeat it`, async (t) => {
    const { result, events, log } = await deployed(t, before, after);
    assert.deepEqual([result, events], ["ada", ["ada"]]);
    if (after !== bare) assert.deepEqual(log.warnings, []);
  });
}

const billing = (customers) => async ({ step }, charge) => {
  for (const customer of customers) await step(`bill ${customer}`, () => charge(customer));
};

for (const [title, before, after] of [
  ["an item that has left a list", billing(["ada"]), (job, charge) => billing(["bob"])(job, charge).then(() => charge("fee"))],
  ["an item of a later loop", billing(CUSTOMERS), (_, charge) => charge("fee")],
  [
    "a skipped call before a wait",
    bare,
    (job, charge) => job.waitFor("go").then(() => job.step("bill bob", () => charge("bob"))),
  ],
]) {
  test(`a call does not take the entry of ${title}, and the job waits`, async (t) => {
    shorten(t, "steps/lifecycle/run", "BRIEF_WAIT_MS", 1);
    let code = before;
    const context = await durable(t, async (job) => {
      await code(job, (customer) => CALLS.step(job, customer, context));
      if (code === before) await job.waitFor("go");
    });
    const { job, worker, stopsAt } = context;
    await stopsAt("go");
    code = after;
    await Promise.all([Promise.race([once(worker, "failed"), once(worker, "completed")]), job.signal("go")]);
    assert.match((await job.status()).error, /may be the one that .* give it another name/);
  });
}

test("only one of the steps that a deploy has added takes over a stored step", async (t) => {
  const { result, events } = await deployed(t, bare, async ({ step, sleep }, charge) => {
    const ada = await step("bill ada", () => charge("ada"));
    await sleep("between", 20);
    return [ada, await step("bill bob", () => charge("bob"))];
  });
  assert.deepEqual([result, events], [CUSTOMERS, CUSTOMERS]);
});

test("a nested step does not take the entry of a namesake whose branch is slower in the replay", async (t) => {
  shorten(t, "steps/lifecycle/run", "BRIEF_WAIT_MS", 60_000);
  const context = await durable(t, (job) => {
    const charge = (customer) => CALLS.step(job, customer, context);
    const [adaIsCharged, bobHasAsked] = [gate(), gate()];
    const ada = async () => {
      if (job.attempt > 1) await bobHasAsked.opened.then(nextIteration);
      return await charge("ada").finally(adaIsCharged.open);
    };
    const bob = async () => {
      if (job.attempt === 1) await adaIsCharged.opened.then(() => assert.fail("down"));
      bobHasAsked.open();
      return await charge("bob");
    };
    return Promise.all([ada(), job.step("bill bob", bob)]);
  });
  assert.deepEqual([await context.job.result(), context.events], [CUSTOMERS, CUSTOMERS]);
});

test("a replay that passes children in another order gets each outcome at the place of its call", async (t) => {
  let runs = 0;
  const run = async ({ children }) => {
    const items = [1, 2, 2, 3, 4];
    if (runs++ > 0) items.reverse();
    const calls = items.map((item) => tasks.call("price", [item]));
    const prices = await children("prices", calls, { returnFailures: true });
    return items.map((item, index) => `${item}: ${prices[index].code ?? prices[index]}`);
  };
  const { job, tasks, log } = await durable(t, run, { price: (item) => (assert.notEqual(item, 4), item * 10) });
  assert.deepEqual(await job.result(), ["4: job_failed", "3: 30", "2: 20", "2: 20", "1: 10"]);
  assert.ok(!log.warnings.some((warning) => warning.includes("other calls")));
});

test("children whose calls differ in each run keep their order", async (t) => {
  let runs = 0;
  const run = ({ children }) => (runs++, children("all", range(3).map((item) => tasks.call("echo", [item, runs]))));
  const { job, tasks } = await durable(t, run, { echo: (item, _run) => item });
  assert.deepEqual(await job.result(), range(3));
});

test("each child runs once if a full topic takes them over several runs that reorder them", async (t) => {
  let runs = 0;
  const run = async ({ children }) => {
    await isReady.opened;
    const items = runs++ % 2 ? range(6).reverse() : range(6);
    const results = await children("all", items.map((item) => small.call("echo", [item])));
    return results.every((result, index) => result === items[index]);
  };
  const isReady = gate();
  const { job, sp, tasks, events } = await durable(t, run);
  const small = sp.tasks(`${tasks.topic.name} small`);
  await small.topic.configure({ max_length: 2 });
  isReady.open();
  await until(async () => (await job.status()).state === "delayed");
  small.worker({ echo: (item) => (events.push(item), item) });
  assert.deepEqual([await job.result(), events.sort()], [true, range(6)]);
});

const LOCKED = {
  withLock: (sp, name, options, work) => sp.withLock(name, options, work),
  acquire: async (sp, name, options, work) => {
    const lock = await sp.acquire(name, options);
    try {
      return await work();
    } finally {
      await lock.release();
    }
  },
};

for (const [title, locked] of Object.entries(LOCKED)) {
  const withStock = async (t, program) => {
    const context = await durable(t, (job) => {
      const step = (name, work = () => void context.events.push(name)) => job.step(name, work);
      const lock = (work, options = {}, name = "stock") => locked(context.sp, `${job.topic} ${name}`, options, work);
      return program({ job, step, lock });
    });
    return context;
  };

  for (const [shape, program] of Object.entries({
    "in sequence": ({ step, lock }) => lock(() => step("read").then(() => step("write"))),
    "around a sleep": ({ job, step, lock }) =>
      lock(async () => [await step("read"), await job.sleep("nap", 20), await step("write")]),
    "inside one step": ({ step, lock }) => step("sell", () => lock(() => step("read").then(() => step("write")))),
  })) {
    test(`a second step under ${title}, ${shape}, makes the job wait`, async (t) => {
      const { job, worker, events, sp } = await withStock(t, program);
      await Promise.race([once(worker, "failed"), once(worker, "completed")]);
      const { state, error } = await job.status();
      assert.deepEqual([state, events], ["delayed", ["read"]]);
      assert.match(error, /read" and ".*write" run under the lock .* ordering key/);
      await sp.withLock(`${job.topic} stock`, { waitMs: 0 }, () => {});
    });
  }

  const twoSteps = (step) => () => step("a").then(() => step("b"));
  for (const [shape, program] of Object.entries({
    "a semaphore": ({ step, lock }) => lock(twoSteps(step), { limit: 2 }),
    "a semaphore with one permit": ({ step, lock }) => lock(twoSteps(step), { limit: 1 }),
    "a shared lock": ({ step, lock }) => lock(twoSteps(step), { shared: true }),
    "one hold for each": ({ step, lock }) => lock(() => step("a")).then(() => lock(() => step("b"))),
    "one hold in each branch": ({ step, lock }) => Promise.all(["a", "b"].map((name) => lock(() => step(name), {}, name))),
    "another branch's hold": async ({ step, lock }) => {
      const [isHeld, isDone] = [gate(), gate()];
      const holding = lock(() => (isHeld.open(), isDone.opened));
      await isHeld.opened.then(nextIteration).then(twoSteps(step));
      isDone.open();
      await holding;
    },
  })) {
    test(`two steps run under ${title} with ${shape}`, async (t) => {
      const { job, events, log } = await withStock(t, program);
      await job.result();
      assert.deepEqual([events.sort(), log.warnings], [["a", "b"], []]);
    });
  }
}

test("the step around a refused step under a lock runs again only in a newer process", async (t) => {
  shorten(t, "steps/replay/misfits", "MISFIT_DELAY_MS", 20);
  let isCorrected = false;
  const { sp, job, worker, events } = await durable(t, ({ step, topic }) =>
    step("sell", async () => {
      events.push("sell");
      if (!isCorrected) await sp.withLock(topic, () => step("read", () => 1).then(() => step("write", () => 2)));
    }),
  );
  await once(worker, "failed");
  const [, error] = await once(worker, "failed");
  assert.deepEqual(events, ["sell"]);
  assert.match(error.message, /step sell runs again after a deploy .* ordering key/);
  isCorrected = true;
  shorten(t, "steps/replay/refused-steps", "PROCESS_STARTED_S", Date.now() / 1000 + 1);
  await job.result();
  assert.deepEqual(events, ["sell", "sell"]);
});
