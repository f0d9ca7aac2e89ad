// What decides whether a saga is undone: pivots, closed topics, cancelled children and renamed cleanups.
// test_node_programs.py runs this with a real node.
import assert from "node:assert/strict";
import { once } from "node:events";
import { test } from "node:test";

import { currentJob, Reject } from "simpul";

import { durable, gate, range, shorten, until } from "./helpers.mjs";

const HOUR_MS = 3_600_000;

/** `order` gets the job and the saga. `undo(name)` stores a cleanup that records its name. */
async function saga(t, order, others = {}) {
  const context = await durable(t, (job) => order(job, context), {
    record: (event) => void context.events.push(event),
    ...others,
  });
  context.record = (event) => () => void context.events.push(event);
  context.undo = (name, event = name) => currentJob().onFailure(name, context.tasks.call("record", [event]));
  /** The events, once the job is dead and its cleanups have run. */
  context.afterDeath = async () => {
    await assert.rejects(context.job.result(), { code: "job_failed" });
    const released = (await context.job.status()).journal.cleanups.filter(({ released }) => released);
    await until(() => context.events.filter((event) => /^refund/.test(event)).length >= released.length);
    return context.events;
  };
  return context;
}

const fail = () => Promise.reject(new Reject("no"));

for (const [title, pivotOf] of Object.entries({
  "pivot()": (job) => job.pivot(),
  "pivot().retrying()": (job) => job.pivot().retrying({ attempts: 1 }),
  "retrying().pivot()": (job) => job.retrying({ attempts: 1, timeoutMs: HOUR_MS }).pivot(),
})) {
  test(`${title} drops earlier cleanups for good, and keeps later ones`, async (t) => {
    const { afterDeath } = await saga(t, async (job, { undo, record }) => {
      await undo("refund");
      await pivotOf(job).step("ship", record("ship"));
      await undo("refund the voucher");
      await job.sleep("nap", 20);
      await fail();
    });
    assert.deepEqual(await afterDeath(), ["ship", "refund the voucher"]);
  });

  test(`${title} keeps the cleanups if its step fails`, async (t) => {
    const { afterDeath } = await saga(t, (job, { undo }) => undo("refund").then(() => pivotOf(job).step("ship", fail)));
    assert.deepEqual(await afterDeath(), ["refund"]);
  });
}

for (const [title, ship] of Object.entries({
  "whose result is too large": (job) => job.pivot().step("ship", () => "x".repeat(300_000)),
  "that ends together with other steps": (job) =>
    Promise.all([job.step("a", () => 0), job.pivot().step("ship", () => 0), job.step("b", () => 0)]),
  "inside a step": (job) => job.step("deliver", () => job.pivot().step("ship", () => 0)),
})) {
  test(`a pivot ${title} drops the cleanups`, async (t) => {
    const { afterDeath } = await saga(t, (job, { undo }) => undo("refund").then(() => ship(job)).then(fail));
    assert.deepEqual(await afterDeath(), []);
  });
}

/** The events of a saga that runs `before` up to a wait, and then `after` from the start, and fails. */
async function deployed(t, before, after) {
  let code = before;
  const context = await saga(t, async (job) => {
    await code(job, context);
    await job.waitFor("deployed");
    await job.sleep("nap", 20);
    await fail();
  });
  await context.stopsAt("deployed");
  code = after;
  await context.job.signal("deployed");
  return await context.afterDeath();
}

test("a stored step that a deploy has made a pivot drops the cleanups", async (t) => {
  const order = (stepsOf) => (job, { undo }) => undo("refund").then(() => stepsOf(job).step("ship", () => 0));
  assert.deepEqual(await deployed(t, order((job) => job), order((job) => job.pivot())), []);
});

for (const [title, before] of Object.entries({
  "has made a pivot": (job, { undo }) => undo("refund").then(() => job.step("ship", () => 0)),
  "has given another cleanup": (job, { undo }) => undo("refund less").then(() => job.pivot().step("ship", () => 0)),
})) {
  test(`a stored step that a deploy ${title} keeps only the cleanups after it`, async (t) => {
    const after = (job, { undo }) => undo("refund").then(() => job.pivot().step("ship", () => 0));
    const withVoucher = (code) => (job, saga) => code(job, saga).then(() => saga.undo("refund the voucher"));
    assert.deepEqual(await deployed(t, withVoucher(before), withVoucher(after)), ["refund the voucher"]);
  });
}

test("a stored step that a deploy has made a pivot drops the cleanup inside an earlier step", async (t) => {
  const order = (stepsOf) => (job, { undo }) =>
    job.step("pay", () => undo("refund")).then(() => stepsOf(job).step("ship", () => 0));
  assert.deepEqual(await deployed(t, order((job) => job), order((job) => job.pivot())), []);
});

const cleanups = (...pairs) => async (_, { undo }) => {
  for (const [name, event] of pairs) await undo(name, event);
};

for (const [title, after, expected] of [
  ["renames runs once", cleanups(["new", "refund"]), ["refund"]],
  ["moves into a step runs once", (job, { undo }) => job.step("pay", () => undo("old", "refund")), ["refund"]],
  ["precedes with an identical one runs twice", cleanups(["new", "refund"], ["old", "refund"]), ["refund", "refund"]],
  ["replaces with another call runs beside it", cleanups(["new", "refund 2"]), ["refund 2", "refund"]],
]) {
  test(`a cleanup that a deploy ${title}`, async (t) => {
    assert.deepEqual(await deployed(t, cleanups(["old", "refund"]), after), expected);
  });
}

const CLOSED = {
  paused: (topic) => topic.pause({ consume: false }),
  full: (topic) => topic.configure({ max_length: 1 }).then(() => topic.publish("filler")),
};

/** A job that runs `send` with a function that publishes to a topic that is closed at first. */
async function withClosedTopic(t, close, send, { isSaga = true } = {}) {
  shorten(t, "steps/lifecycle/back-pressure", "BACK_PRESSURE_DELAY_MS", 1);
  const isClosed = gate();
  const attempts = [];
  const context = await saga(t, async (job, { undo }) => {
    await isClosed.opened;
    attempts.push(job.attempt);
    if (isSaga) await undo("refund");
    await send(job, async () => void (attempts.length < 4 && (await receipts.publish("receipt"))));
  });
  const receipts = context.sp.topic(`${context.tasks.topic.name} receipts`);
  await close(receipts);
  isClosed.open();
  await context.job.result();
  return [attempts, context.events];
}

for (const [state, close] of Object.entries(CLOSED)) {
  for (const [place, send] of Object.entries({
    "outside of steps": (_, publish) => publish(),
    "in a step": (job, publish) => job.step("receipt", publish),
    "in a retried step with a handler": (job, publish) =>
      job.retrying({ attempts: 1 }).step("receipt", publish).catch(() => job.step("apologize", assert.fail)),
  })) {
    test(`a ${state} topic postpones a saga without an attempt, ${place}`, async (t) => {
      assert.deepEqual(await withClosedTopic(t, close, send), [[1, 1, 1, 1], []]);
    });
  }

  test(`a ${state} topic uses the attempts of a job that is no saga`, async (t) => {
    const send = (job, publish) => job.step("receipt", publish);
    assert.deepEqual(await withClosedTopic(t, close, send, { isSaga: false }), [[1, 2, 3, 4], []]);
  });
}

test("a saga whose own topic is full uses an attempt", async (t) => {
  const { worker } = await saga(t, async (job, { undo, tasks }) => {
    await undo("refund");
    await tasks.topic.configure({ max_length: 1 });
    if (job.attempt === 1) await job.step("more", () => tasks.topic.publish("more"));
  });
  assert.equal((await once(worker, "completed"))[0].attempt, 2);
});

/** A child that holds a cleanup, and books only after an hour. */
async function withSlowBooking(t, order) {
  const isHeld = (name) => context.sp.job(context.job.topic, context.job.id).signal(`${name} held`);
  const book = async (name) => {
    await context.undo("release", `release ${name}`);
    await currentJob().step("hold", () => isHeld(name));
    await currentJob().sleep("confirm", HOUR_MS);
  };
  const context = await saga(t, order, { book });
  return context;
}

/** Calls these children, and cancels the calls when all hold their cleanups. */
async function bookAndCancel(job, { tasks }, names) {
  const losers = new AbortController();
  const bookings = names.map((name) => job.child(name, tasks.call("book", [name]), { signal: losers.signal }));
  await Promise.race([...bookings, Promise.all(names.map((name) => job.waitFor(`${name} held`)))]);
  losers.abort();
  for (const booking of bookings) await assert.rejects(booking, { name: "AbortError" });
}

for (const [place, around] of Object.entries({
  "at the top": (_, work) => work(),
  "inside a step": (job, work) => job.step("book", work),
})) {
  test(`the next step waits for the cleanups of children whose call is cancelled ${place}`, async (t) => {
    const { job, events, log } = await withSlowBooking(t, async (job, context) => {
      await around(job, () => bookAndCancel(job, context, ["flight", "hotel"]));
      await job.step("refund", context.record("refund"));
      await job.sleep("nap", 20);
    });
    await job.result();
    assert.deepEqual([events.pop(), events.sort(), log.warnings], ["refund", ["release flight", "release hotel"], []]);
  });
}

test("a loop that cancels its call of a child and calls it again polls that child", async (t) => {
  const isReleased = gate();
  const poll = async (job, { tasks }) => {
    for (const round of range(1_000)) {
      const loser = new AbortController();
      const report = job.child("report", tasks.call("report", []), { signal: loser.signal });
      const result = await Promise.race([report, job.sleep(`poll ${round}`, 20)]);
      if (result) return result;
      loser.abort();
      if (round === 2) isReleased.open();
    }
  };
  const context = await saga(t, poll);
  const report = async () => (await isReleased.opened, context.events.push("report"), "ready");
  const reports = context.sp.tasks(`${context.tasks.topic.name} reports`);
  reports.worker({ report });
  context.tasks = reports;
  assert.deepEqual([await context.job.result(), context.events], ["ready", ["report"]]);
});

test("a call of children that is cancelled at once enqueues none", async (t) => {
  const { job, events } = await saga(t, async (job, { tasks, record }) => {
    const loser = new AbortController();
    const calling = job.children("all", [tasks.call("record", ["child"])], { signal: loser.signal });
    loser.abort();
    await Promise.all([assert.rejects(calling), job.step("next", record("next"))]);
    await job.sleep("nap", 20);
  });
  await job.result();
  assert.deepEqual(events, ["next"]);
});

test("a suspension does not reject a call of a child that has the job's signal", async (t) => {
  const { job, events } = await saga(t, (job, { tasks, record }) =>
    job.child("mail", tasks.call("record", ["mail"]), { signal: job.signal }).catch(record("caught")),
  );
  await job.result();
  assert.deepEqual(events, ["mail"]);
});
