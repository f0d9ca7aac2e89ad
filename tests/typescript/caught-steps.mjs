// A job stays on the branch that it took after a step failed or lost a race. test_node_programs.py runs this.
import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate as immediate, setTimeout as timer } from "node:timers/promises";
import { inspect } from "node:util";

import pLimit from "p-limit";
import { Reject, Retry, SimpulError } from "simpul";

import { durable, gate, HANG_MS, internals, range, shorten, until } from "./helpers.mjs";

class ApiError extends Error {}
class Declined extends ApiError {
  status = 402;
  get isFinal() {
    return this.status < 500;
  }
  advice() {
    return `status ${this.status}`;
  }
}

/** A shop whose ledger has each effect. The first calls of `flaky` throw. */
function shop(error = new Error("down"), failures = 1) {
  const ledger = [];
  const effect = (name) => () => (ledger.push(name), name);
  const flaky = (name) => () => (failures-- > 0 ? Promise.reject(error) : effect(name)());
  return { ledger, effect, flaky };
}

/** Makes the job run again from its top. */
const suspend = ({ sleep }) => sleep("nap", 30);
const rethrow = (error) => Promise.reject(error);

for (const [title, react] of Object.entries({
  "a step": (job, refund) => job.step("refund", refund),
  "a step after other work": (job, refund) => timer(5).then(() => job.step("refund", refund)),
  "a sleep": (job, refund) => job.sleep("wait", 30).then(() => job.step("refund", refund)),
  "a child": (job, _, tasks) => job.child("refund", tasks.call("refund", [])),
})) {
  test(`a failed step is not run again after its handler has called ${title}`, async (t) => {
    const { ledger, effect, flaky } = shop();
    const run = async (job) => {
      await job.step("ship", flaky("ship")).catch(() => react(job, effect("refund"), tasks));
      await suspend(job);
    };
    const { job, tasks, log, steps } = await durable(t, run, { refund: effect("refund") });
    await job.result();
    assert.deepEqual([ledger, log.warnings, Object.keys(await steps())[0]], [["refund"], [], "ship (failure 1)"]);
  });
}

test("a failure inside another step, and that of a step with a long name, stay caught", async (t) => {
  const { ledger, effect, flaky } = shop(new Error("down"), 2);
  const { job } = await durable(t, async (job) => {
    await job.step("é".repeat(256), flaky("long")).catch(() => job.step("fallback", effect("fallback")));
    await job.step("outer", async () => {
      await job.step("inner", flaky("inner")).catch(() => job.step("other", effect("other")));
      await suspend(job);
    });
  });
  await job.result();
  assert.deepEqual(ledger, ["fallback", "other"]);
});

for (const [title, program] of Object.entries({
  "rethrows it": (ship, note) => ship().catch((error) => note().then(() => rethrow(error))),
  "wraps it": (ship, note) => ship().catch((cause) => note().then(() => rethrow(new Error("no", { cause })))),
  "has a step in finally": (ship, note) => ship().finally(note),
})) {
  test(`a job that ${title} after a stored failure is a dead letter at once, and can be rerun`, async (t) => {
    const { ledger, effect, flaky } = shop();
    const { job, tasks } = await durable(t, ({ step }) =>
      program(
        () => step("ship", flaky("ship")),
        () => step("note", effect("note")),
      ),
    );
    await assert.rejects(
      job.result(),
      /after 1 attempt.*Rerun from "ship \(failure 1\)".*all later steps.*retrying.*Error: down/,
    );
    assert.deepEqual(ledger, ["note"]);
    await tasks.topic.rerun([job.id], { step: "ship (failure 1)" });
    assert.equal(await job.result(), "ship");
  });
}

test("an uncounted Retry in the handler of a stored failure uses attempts", async (t) => {
  const { flaky } = shop();
  const { job } = await durable(t, ({ step }) =>
    step("ship", flaky("ship")).catch(async () => {
      await step("note", () => {});
      throw new Retry("later", { countAttempt: false, delayMs: 1 });
    }),
  );
  await assert.rejects(job.result(), /after 5 attempt.*ship \(failure 1\).*retrying/);
});

for (const [title, end] of Object.entries({
  "its own error": () => new Error(`mails failed ${"x".repeat(3000)}`),
  "a Reject": () => new Reject("mails failed"),
  "a Retry": () => new Retry("mails failed", { delayMs: 1 }),
  "an AggregateError": (errors) => new AggregateError(errors, "mails failed"),
})) {
  test(`the dead letter of a loop that ends with ${title} names its caught failures`, async (t) => {
    const { job } = await durable(t, async ({ step }) => {
      const errors = [];
      for (const name of ["ada", "bob", "cy", "dan", "eve", "fay"]) {
        await step(name, () => assert.match(name, /bob|fay/)).catch((error) => errors.push(error));
      }
      throw end(errors);
    });
    const advice =
      /"ada \(failure 1\)", "cy \(failure 1\)", "dan \(failure 1\)" and 1 more.*retrying.*children.*all later/;
    await assert.rejects(job.result(), advice);
  });
}

const inPool = (names, step, limit = pLimit(1)) => names.map((name) => limit(() => step(name)));
const inTurn = async (names, step) => {
  for (const name of names) await step(name);
};

for (const [title, program] of Object.entries({
  "has no handler": (step) => step("flaky"),
  "has a handler without steps": (step) => step("flaky").catch(rethrow),
  "has siblings in Promise.all": (step) => Promise.all([step("flaky"), inTurn(["a", "b", "c"], step)]),
  "has siblings in a pool": (step) => Promise.all(inPool(["a", "flaky", "b", "c"], step)),
  "has siblings while its error passes a slow finally": (step) =>
    Promise.all([step("flaky").finally(() => timer(20)), inTurn(range(9).map(String), step)]),
  "awaits the step only after others": async (step) => {
    const flaky = step("flaky");
    Promise.prototype.then.call(flaky, undefined, () => {}); // the test runner reports unhandled rejections
    await inTurn(["a", "b", "c"], step);
    await flaky;
  },
  "calls the step again": (step) => step("flaky").catch(() => step("flaky")),
})) {
  test(`a job that ${title} keeps its retries`, async (t) => {
    shorten(t, "steps/lifecycle/run", "BRIEF_WAIT_MS", HANG_MS);
    const { ledger, effect, flaky } = shop(new Error("down"), 2);
    const { job, steps } = await durable(t, ({ step }) =>
      program((name) => step(name, name === "flaky" ? flaky(name) : effect(name))),
    );
    await job.result();
    assert.deepEqual([ledger.includes("flaky"), new Set(ledger).size], [true, ledger.length]);
    assert.doesNotMatch(Object.keys(await steps()).join(), /failure|overtaken/);
  });
}

test("a loop of attempts and sleeps calls the step once in each round", async (t) => {
  let calls = 0;
  const { job, steps } = await durable(t, async ({ step, sleep }) => {
    const charge = () => step("charge", () => assert.ok(++calls === 5));
    for (let round = 0; ; round++) {
      try {
        return await charge()
          .catch(charge)
          .then(() => round);
      } catch {
        await sleep(`pause ${round}`, 30);
      }
    }
  });
  assert.deepEqual([await job.result(), calls], [2, 5]);
  const names = ["charge (failure 1)", "pause 0", "charge (failure 2)", "pause 1", "charge"];
  assert.deepEqual(Object.keys(await steps()), names);
});

test("a job whose earlier release stored the handler's step but no failure finishes", async (t) => {
  const { ledger, effect, flaky } = shop();
  const { job } = await durable(t, async (job) => {
    if (job.attempt === 1) return job.step("refund", effect("refund")).then(() => assert.fail());
    await job.step("ship", flaky("ship")).catch(() => job.step("refund", effect("refund")));
    await suspend(job);
  });
  await job.result();
  assert.deepEqual(ledger, ["refund"]);
});

/** What `examine` returns for the error of a step, in the first run and in a replay. */
async function examined(t, error, examine) {
  const { flaky } = shop(error);
  const context = await durable(t, async (job) => {
    await job.step("ship", flaky("ship")).catch((caught) => context.events.push(examine(caught)));
    if (context.events.length === 1) await job.step("note", () => {}).then(() => assert.fail());
  });
  await context.job.result();
  return context;
}

const systemError = Object.assign(new Error("connect failed"), { code: "ECONNRESET", errno: -104 });
class OwnReject extends Reject {}
const Namesake = class Declined extends Error {};

for (const [title, error, examine] of [
  ["a subclass", new Declined("no"), (e) => [Declined, ApiError, Error, TypeError].map((type) => e instanceof type)],
  ["a namesake of a subclass", new Declined("no"), (e) => e instanceof Namesake],
  ["fields and methods", new Declined("no"), (e) => [e.status, e.isFinal, e instanceof Declined && e.advice(), `${e}`]],
  ["a cause", new TypeError("fetch failed", { cause: systemError }), (e) => [e instanceof TypeError, e.cause.code]],
  ["an AggregateError", new AggregateError([new Declined("no")]), (e) => e.errors.map((m) => m instanceof Declined)],
  ["a DOMException", new DOMException("late", "TimeoutError"), (e) => [e instanceof DOMException, e.name, e.code]],
  ["a SimpulError", new SimpulError("lock_busy", "Busy.", ""), (e) => [e instanceof SimpulError, e.code, e.message]],
  ["a subclass of Reject", new OwnReject("no"), (e) => [e instanceof OwnReject, e instanceof Reject, e.name]],
  [
    "a response",
    Object.assign(new Error("no"), { response: new Response("", { status: 429 }) }),
    (e) => e.response.status,
  ],
  ["a string", "no", (e) => e],
  ["a plain object", { code: 7, message: "no" }, (e) => [e, e instanceof Error]],
]) {
  test(`a replayed error with ${title} looks like the original`, async (t) => {
    const { events } = await examined(t, error, examine);
    assert.deepEqual(events, [examine(error), examine(error)]);
  });
}

test("the hook on Error changes instanceof for no other value", async (t) => {
  await examined(t, new Declined("no"), () => {});
  assert.ok(Object.hasOwn(Error, Symbol.hasInstance));
  for (const value of [new Declined(), new Namesake(), new Error(), {}, null, undefined, 1, "a", Declined]) {
    for (const type of [Error, TypeError, Declined, Namesake, OwnReject, Declined.bind(null)]) {
      assert.equal(value instanceof type, Function.prototype[Symbol.hasInstance].call(type, value));
    }
  }
});

const withSecrets = () =>
  Object.assign(new Error("refused"), {
    apiKey: "SECRET",
    url: "https://user:SECRET@example.test",
    config: { data: "SECRET" },
    response: { status: 401, headers: { "set-cookie": "SECRET" }, data: { echo: "SECRET", pinToken: 424242 } },
  });

test("secrets on an error stay out of the journal", async (t) => {
  const { job, events } = await examined(t, withSecrets(), ({ response }) => response.status);
  assert.deepEqual(events, [401, 401]);
  assert.doesNotMatch(JSON.stringify((await job.status()).journal), /SECRET|424242/);
});

function OldError() {}
OldError.prototype = Object.create(Error.prototype, { constructor: { value: OldError } });

class Branded extends Error {
  #isBranded = true;
  static [Symbol.hasInstance](value) {
    return #isBranded in value;
  }
}

/** Each gets a function that returns the branch for the error, and one that does the work of a branch. */
const HANDLERS = {
  "in the job's function": async (job, choose, work) => work(await choose()),
  "inside a step": async (job, choose, work) => {
    const decide = async () => {
      const branch = await choose();
      if (branch === "a") await work(branch).then(() => job.sleep("inner", 30));
      return branch;
    };
    if ((await job.step("decide", decide)) === "b") await work("b");
  },
};

async function assertWaits(t, error, isExpected, handle, reason) {
  shorten(t, "steps/lifecycle/run", "BRIEF_WAIT_MS", 1);
  const { ledger, effect } = shop();
  const { job, steps } = await durable(t, async (job) => {
    const choose = () => job.step("ship", () => rethrow(error)).catch((e) => (isExpected(e) ? "a" : "b"));
    await handle(job, choose, (branch) => job.step(branch, effect(branch)));
    await suspend(job);
  });
  await until(async () => {
    const status = await job.status();
    assert.doesNotMatch(status.state, /done|dead/);
    return reason.test(status.error);
  });
  assert.deepEqual([ledger, "decide" in (await steps())], [["a"], false]);
}

for (const [title, error, isExpected, reason] of [
  ["reads a field that is not kept", withSecrets(), (e) => e.url, /replayed without error\.url.*Keep a handler/],
  ["tests a class that does not extend Error", new OldError(), (e) => e instanceof OldError, /without its class/],
  ["tests a class with its own hasInstance", new Branded(), (e) => e instanceof Branded, /its class.*name or code/],
]) {
  for (const [place, handle] of Object.entries(HANDLERS)) {
    test(`a replay that ${title} ${place} takes no other branch, and waits`, (t) =>
      assertWaits(t, error, isExpected, handle, reason));
  }
}

test("a replay that misses its handler waits also if both branches begin with the same step", (t) => {
  const handle = async (job, choose, work) => {
    const branch = await choose();
    await job.step("audit", () => {});
    await work(branch);
  };
  return assertWaits(t, new Branded(), (e) => e instanceof Branded, handle, /did not go on to/);
});

test("an error with its own hasInstance does not stop a job whose handler tests its message", async (t) => {
  const { ledger, effect, flaky } = shop(new Branded("no"));
  const { job } = await durable(t, async (job) => {
    await job.step("ship", flaky("ship")).catch((e) => e.message === "no" && job.step("refund", effect("refund")));
    await suspend(job);
    await job.step("close", effect("close"));
  });
  await job.result();
  assert.deepEqual(ledger, ["refund", "close"]);
});

/** Rejects after a time that begins when `started` resolves. */
const deadline = (started) => started.then(() => timer(5)).then(() => rethrow(new RangeError("late")));

for (const [title, race, ending] of [
  ["succeeds later", (slow, late) => Promise.race([slow(), late]), (work) => work],
  ["fails later", (slow, late) => Promise.race([slow(), late]), (work) => work.then(() => assert.fail())],
  ["is inside a function", (slow, late) => Promise.race([(async () => [await slow()])(), late]), (work) => work],
  [
    "has a timeout wrapper",
    (slow, late) => new Promise((resolve, reject) => (slow().then(resolve, reject), late.catch(reject))),
    (work) => work,
  ],
]) {
  test(`a step that loses a race against a timer and ${title} also loses in a replay`, async (t) => {
    const [{ ledger, effect }, begun, decided] = [shop(), gate(), gate()];
    const { job } = await durable(t, async (job) => {
      const slow = () => job.step("quote", () => (begun.open(), ending(decided.opened)));
      await job.step("before", () => {});
      try {
        await race(slow, deadline(begun.opened));
        await job.step("accept", effect("accept"));
      } catch (error) {
        if (!(error instanceof RangeError)) throw error;
        await job.step("decline", effect("decline"));
        decided.open();
      }
      await suspend(job);
    });
    await job.result();
    assert.deepEqual(ledger, ["decline"]);
  });
}

for (const [title, call] of Object.entries({
  steps: (job, name) => job.step(name, () => {}),
  sleeps: (job, name) => job.sleep(name, 0),
  "steps after other work": (job, name) => immediate().then(() => job.step(name, () => {})),
})) {
  test(`a step that is overtaken by several concurrent ${title} gets one entry`, async (t) => {
    const [begun, decided] = [gate(), gate()];
    const { job, steps } = await durable(t, async (job) => {
      const quote = job.step("quote", () => (begun.open(), decided.opened));
      await Promise.race([quote, begun.opened.then(() => timer(5))]);
      await Promise.all(["a", "b", "c"].map((name) => call(job, name)));
      return job.attempt;
    });
    await until(async () => "quote (overtaken 1)" in (await steps()));
    decided.open();
    assert.equal(await job.result(), 1);
    assert.deepEqual(Object.keys(await steps()).sort(), ["a", "b", "c", "quote", "quote (overtaken 1)"]);
  });
}

for (const [title, pause] of Object.entries({
  sleep: (job) => job.sleep("pause", 30),
  wait: (job) => job.waitFor("pause", { timeoutMs: 30 }).catch(() => {}),
  receive: (job) => job.receive("pause", { timeoutMs: 30 }).catch(() => {}),
})) {
  test(`a step that loses a race also loses in a replay if both branches go on to the same ${title}`, async (t) => {
    const [begun, decided] = [gate(), gate()];
    const { job } = await durable(t, async (job) => {
      const quote = job.step("quote", () => (begun.open(), decided.opened));
      const winner = await Promise.race([quote, begun.opened.then(() => timer(5, "timer"))]);
      void timer(50, "quote").then(decided.open);
      await pause(job);
      return winner;
    });
    assert.equal(await job.result(), "timer");
  });
}

for (const [title, around, firstMs, laterMs] of [
  ["together, and the second later in a replay", (work) => work(), [5, 5], [5, 100]],
  ["together, and the first later in a replay", (work) => work(), [5, 5], [100, 5]],
  ["inside limiters, in another order than in a replay", (work) => pLimit(1)(work), [5, 50], [100, 5]],
]) {
  test(`two steps that time out ${title} both lose again`, async (t) => {
    shorten(t, "steps/lifecycle/run", "BRIEF_WAIT_MS", 1);
    const [{ ledger, effect }, begun, decided] = [shop(), [gate(), gate()], gate()];
    const { job } = await durable(t, async (job) => {
      const delaysMs = ledger.length === 0 ? firstMs : laterMs;
      const allBegun = Promise.all(begun.map(({ opened }) => opened));
      const timers = new Map(delaysMs.map((ms) => [ms, allBegun.then(() => timer(ms, "decline"))]));
      const decide = async (index) => {
        const quote = job.step(`quote ${index}`, () => (begun[index].open(), decided.opened));
        const name = `${await Promise.race([quote, timers.get(delaysMs[index])])} ${index}`;
        await job.step(name, effect(name));
      };
      await Promise.all([0, 1].map((index) => around(() => decide(index))));
      decided.open("accept");
      await suspend(job);
    });
    await job.result();
    assert.deepEqual(ledger.sort(), ["decline 0", "decline 1"]);
  });
}

/** Returns whether the step has won. In the first run it loses, and ends when `decided` is opened. */
function raceOfQuote(job, { begun, decided, stored }) {
  const quote = job.step("quote", () => (begun.open(), decided.opened));
  void quote.then(stored.open);
  return Promise.race([quote.then(() => true), begun.opened.then(() => timer(5, false))]);
}

for (const [title, around, between] of [
  ["inside a limiter", pLimit(1), () => {}],
  ["that ends before the next call", (work) => work(), ({ decided, stored }) => (decided.open(), stored.opened)],
]) {
  for (const [reaction, accept] of Object.entries({
    "begins another step": (job, work) => job.step("accept", work).then(() => "accepted"),
    returns: () => "accepted",
  })) {
    test(`a step ${title} keeps its lost race if the other branch ${reaction}`, async (t) => {
      shorten(t, "steps/lifecycle/run", "BRIEF_WAIT_MS", 1);
      const [{ ledger, effect }, gates] = [shop(), { begun: gate(), decided: gate(), stored: gate() }];
      const { job } = await durable(t, async (job) => {
        const decide = async () => {
          if (await raceOfQuote(job, gates)) return accept(job, effect("accept"));
          if (ledger.length === 0) await between(gates);
          await timer(1);
          await job.step("decline", effect("decline"));
          gates.decided.open();
        };
        return (await around(decide)) ?? suspend(job).then(() => "declined");
      });
      assert.deepEqual([await job.result(), ledger], ["declined", ["decline"]]);
    });
  }
}

for (const [title, pause] of Object.entries({
  "a sleep": (job) => job.sleep("wait", 30),
  "a wait": (job) => job.waitFor("answer", { timeoutMs: 30 }).catch(() => {}),
  "a child": (job, tasks) => job.child("notify", tasks.call("notify", [])),
})) {
  test(`a step that ends before the timer's branch begins with ${title} keeps its lost race`, async (t) => {
    shorten(t, "steps/lifecycle/run", "BRIEF_WAIT_MS", 1);
    const [{ ledger, effect }, gates] = [shop(), { begun: gate(), decided: gate(), stored: gate() }];
    const run = async (job) => {
      if (await raceOfQuote(job, gates)) return job.step("accept", effect("accept"));
      await timer(5).then(gates.decided.open);
      await gates.stored.opened;
      await timer(1);
      await pause(job, tasks);
      await job.step("decline", effect("decline"));
    };
    const { job, tasks, log } = await durable(t, run, { notify: () => timer(30) });
    await job.result();
    assert.deepEqual([ledger, log.warnings], [["decline"], []]);
  });
}

/** A race that the step loses in the first run. The step has returned when `ended` resolves. */
function lostRace(job, isFirst) {
  const [begun, decided] = [gate(), gate()];
  const quote = job.step("quote", () => (begun.open(), decided.opened));
  const late = (isFirst ? begun.opened : Promise.resolve()).then(() => timer(20, "decline"));
  const winner = Promise.race([quote, late]);
  const ended = late.then(() => (decided.open("accept"), until(() => inspect(quote, { depth: 0 }).includes("accept"))));
  return { winner, ended };
}

for (const [place, around] of Object.entries({ "the job": (work) => work(), "a limiter": (work) => pLimit(1)(work) })) {
  for (const [title, decide] of Object.entries({
    "another branch calls first": async (job, { winner, ended }) => {
      const other = ended.then(() => job.step("other", () => {}));
      const choice = await winner;
      await (choice === "decline" && other.then(immediate));
      return choice;
    },
    "another step leads to the next call": async (job, { winner, ended }) =>
      (await Promise.all([winner, job.step("other", () => ended.then(() => {}))]))[0],
    "many other steps have ended before it": async (job, { winner, ended }) => {
      const others = range(20).map((index) => job.step(`other ${index}`, () => {}));
      return (await Promise.all([winner, ...others, job.step("last", () => ended.then(() => {}))]))[0];
    },
    "another step has failed before it": async (job, { winner, ended }) => {
      const others = [job.step("failing", () => assert.fail()), job.step("other", () => ended.then(() => {}))];
      return (await Promise.allSettled([winner, ...others]))[0].value;
    },
    "a wait leads to the next call": async (job, { winner }) =>
      (await Promise.all([winner, job.waitFor("answer", { timeoutMs: 500 }).catch(() => {})]))[0],
  })) {
    test(`a step that has lost a race in ${place} and ended also loses in a replay if ${title}`, async (t) => {
      const { ledger, effect } = shop();
      let runs = 0;
      const { job } = await durable(t, async (job) => {
        await around(async () => {
          const choice = await decide(job, lostRace(job, ++runs === 1));
          await job.step(choice, effect(choice));
        });
        await suspend(job);
      });
      await job.result();
      assert.deepEqual(ledger, ["decline"]);
    });
  }
}

for (const [title, run] of Object.entries({
  "in a limiter": (job, slow) => {
    const limit = pLimit(3);
    return Promise.all(range(5).map((index) => limit(async () => await slow(`${index}`))));
  },
  "that is awaited after it has ended": async (job, slow) => {
    const early = slow("early");
    if (job.attempt === 1) await until(() => inspect(early, { depth: 0 }).includes("done"));
    await early;
  },
  "in a background function that does other work first": async (job, slow) => {
    const [begun, ended, overtaken] = [gate(), gate(), gate()];
    const background = (async () => {
      await (job.attempt === 1 ? begun.opened : overtaken.opened);
      await slow("background");
      ended.open();
    })();
    await job.step("main", () => (begun.open(), ended.opened));
    overtaken.open();
    await background;
  },
  "that only the functions of other steps await": (job, slow) => {
    const token = slow("token");
    return Promise.all(range(2).map((index) => job.step(`use ${index}`, async () => await token)));
  },
  "in a limiter beside a sleep": (job, slow) =>
    Promise.all([job.sleep("nap", 1_200), pLimit(1)(async () => await slow("limited"))]),
  "that outlasts a failed attempt": (job, slow) => {
    const failed = gate();
    const late = (name, ms) => job.step(name, () => failed.opened.then(() => timer(ms)));
    const flaky = job.step("flaky", () => timer(10).then(() => (failed.open(), assert.ok(job.attempt > 1))));
    return Promise.all([late("late", 10), late("later", 50), flaky, slow("slow")]);
  },
  "that ends while the error of another step passes a `finally`": (job) => {
    const failed = gate();
    const late = (name, before) => job.step(name, () => before.opened.then(() => timer(10)));
    const flaky = job.step("flaky", () => timer(20).then(() => (failed.open(), assert.ok(job.attempt > 1))));
    const [returned, carried] = [gate(), gate()];
    const branch = async (name, before, after) => (await late(name, before), after.open());
    const branches = [branch("late", failed, returned), branch("later", returned, carried)];
    return Promise.all([flaky, ...branches]).finally(() => carried.opened);
  },
})) {
  test(`a replay does not delay a step ${title}`, async (t) => {
    shorten(t, "steps/failures/left-steps", "TIMER_MARGIN_MS", 10 * HANG_MS);
    const { job, steps } = await durable(t, async (job) => {
      await run(job, (name) => job.step(name, () => timer(5, "done")));
      await job.step("next", () => {});
      assert.ok(job.attempt > 1);
    });
    await job.result();
    assert.doesNotMatch(Object.keys(await steps()).join(), /suspected|overtaken/);
  });
}

const untilEnded = (job, ended) => job.step("other", () => ended.then(() => {}));

for (const [title, other, goOn] of [
  ["a step", untilEnded, (job) => job.step("new", () => {})],
  ["a sleep", untilEnded, () => {}],
  ["a sleep, if an entry has the note", (job) => job.sleep("other", 500), () => {}],
]) {
  test(`a deploy that removes the race of a step which had ended delays only one replay before ${title}`, async (t) => {
    shorten(t, "steps/lifecycle/run", "BRIEF_WAIT_MS", 1);
    shorten(t, "steps/failures/left-steps", "TIMER_MARGIN_MS", 1);
    let runs = 0;
    const { job } = await durable(t, async (job) => {
      if (++runs === 1) {
        const { winner, ended } = lostRace(job, true);
        await Promise.all([winner, other(job, ended)]);
        assert.fail();
      }
      const quote = await job.step("quote", () => {});
      await other(job, Promise.resolve());
      internals("steps/failures/left-steps").TIMER_MARGIN_MS = 10 * HANG_MS;
      await goOn(job);
      await suspend(job);
      return quote;
    });
    assert.equal(await job.result(), "accept");
  });
}

test("other work between a slow step and a sleep adds no entry", async (t) => {
  const { job, steps } = await durable(t, async (job) => {
    await job.step("slow", () => timer(10));
    await timer(1);
    await suspend(job);
  });
  await job.result();
  assert.deepEqual(Object.keys(await steps()), ["slow", "nap"]);
});

for (const [title, start] of Object.entries({
  "after other work": (call) => immediate().then(call),
  "in a limiter": (call) => pLimit(1)(() => immediate().then(call)),
})) {
  test(`steps that begin together ${title} share their checks for lost races`, async (t) => {
    const traces = t.mock.method(Reflect, "get");
    const last = gate();
    const { job } = await durable(t, ({ step }) => {
      const work = (index) => (index === 199 ? last.open() : last.opened);
      return Promise.all(range(200).map((index) => start(() => step(`${index}`, () => work(index)))));
    });
    await job.result();
    const count = traces.mock.calls.filter((call) => call.arguments[1] === "stackTraceLimit").length;
    // Each slow step takes a trace at its start and one at its end.
    assert.ok(count < 3 * 200, `${count} stack traces`);
  });
}

test("a deploy that replaces the call after a race of steps keeps the winner, and delays one replay", async (t) => {
  shorten(t, "steps/lifecycle/run", "BRIEF_WAIT_MS", 1);
  shorten(t, "steps/failures/lost-races", "REPLAY_MARGIN_MS", 50);
  const decided = gate();
  const { job, events } = await durable(t, async (job) => {
    events.push(await Promise.race([job.step("b", () => decided.opened), job.step("a", () => "a")]));
    await timer(1);
    if (job.attempt === 1) await job.step("old", () => decided.open("b")).then(() => assert.fail());
    await job.step("new", () => shorten(t, "steps/failures/lost-races", "REPLAY_MARGIN_MS", 10 * HANG_MS));
    await suspend(job);
  });
  await job.result();
  assert.deepEqual(new Set(events), new Set(["a"]));
});

test("steps that overlap without a race get no further entries", async (t) => {
  const last = gate();
  const { job, steps } = await durable(t, ({ step }) => {
    const limit = pLimit(9);
    const later = (ms, call) => timer(ms).then(call);
    return Promise.all([
      step("slow", () => last.opened),
      later(5, () => step("a", () => {})).then(() => later(1, () => limit(() => step("b", last.open)))),
    ]);
  });
  await job.result();
  assert.deepEqual(Object.keys(await steps()).sort(), ["a", "b", "slow"]);
});

test("a step that has lost a race continues if a deploy has removed that race", async (t) => {
  shorten(t, "steps/failures/lost-races", "REPLAY_MARGIN_MS", 1);
  const decided = gate();
  const { job } = await durable(t, async ({ step, attempt }) => {
    const quote = step("quote", () => decided.opened);
    if (attempt > 1) return quote;
    await Promise.race([quote, timer(5)]);
    await step("decline", () => decided.open(7));
    assert.fail();
  });
  assert.equal(await job.result(), 7);
});

/** Blocks the event loop in the second run, so that its timer fires before the journal has arrived. */
function raceWithSlowReplay(step, runNumber) {
  if (runNumber !== 2) return step;
  const late = timer(1, "late");
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 10);
  return Promise.race([step, late]);
}

for (const [title, failures, expected] of [
  ["result", 0, ["ship", "mail"]],
  ["failure", 1, ["mail"]],
]) {
  test(`a timer that beats the slow replay of a step's ${title} does not change the branch`, async (t) => {
    const { ledger, effect, flaky } = shop(new Error("down"), failures);
    let runs = 0;
    const { job } = await durable(t, async (job) => {
      const outcome = await raceWithSlowReplay(job.step("ship", flaky("ship")), ++runs).catch(() => "failed");
      const next = outcome === "late" ? "refund" : "mail";
      await job.step(next, effect(next));
      await suspend(job);
    });
    await job.result();
    assert.deepEqual(ledger, expected);
  });
}

test("a job whose timer beats every replay of a step goes on after three repetitions", async (t) => {
  let runs = 0;
  const { job } = await durable(t, async (job) => {
    const quote = job.step("quote", () => "in time");
    const outcome = await raceWithSlowReplay(quote, Math.min(++runs, 2));
    await job.step(outcome, () => {});
    if (outcome !== "late") await suspend(job);
  });
  await job.result();
  assert.equal(runs, 5);
});
