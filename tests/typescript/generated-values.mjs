// Generated values pass through every way of the client. Each arrives equal, or as its documented JSON, or is refused.
// test_package.py runs this with a real node. SEED=7 chooses other values.
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { test } from "node:test";
import { inspect } from "node:util";

import { currentJob, Reject } from "simpul";

import { client, HANG_MS, KEEP, range, until } from "./helpers.mjs";

const SEED = Number(process.env.SEED ?? 1);
const COUNT = 150;
const DEPTH = 3;

let state = SEED;
function random() {
  state = (state * 48_271) % 2_147_483_647;
  return state / 2_147_483_647;
}
const below = (limit) => Math.floor(random() * limit);
const oneOf = (choices) => choices[below(choices.length)];

/** A sample has a value, what JSON makes of it, and whether JSON changes it or has no form for it. */
const exact = (value) => ({ value, stored: value });
const changed = (value, stored) => ({ value, stored, isChanged: true });
/** Only the notes of arguments can say that a small integer is a BigInt. */
const formless = (value) =>
  typeof value === "bigint" ? { value, stored: value, needsNotes: true } : { value, isFormless: true };

class Money {
  constructor(cents) {
    this.cents = cents;
  }
  format() {}
}

const sign = () => oneOf([1, -1]);
const largeInteger = () => BigInt(sign()) * (2n ** BigInt(oneOf([53, 63, 64, 53 + below(200)])) + BigInt(below(1000)));
const TEXTS = ["", '"', "\\", ":", ",", "[", "-", " ", "\n", "\0", "é", "😀", "9007199254740993", "1e400"];
const text = () => range(below(5)).reduce((start) => start + oneOf(TEXTS), "");

const EXACT = [
  () => oneOf([null, true, false, 0, Number.MAX_SAFE_INTEGER, 2 ** 53, Number.MAX_VALUE, Number.MIN_VALUE]),
  () => sign() * (1 + below(1e6)),
  () => sign() * random() * 10 ** (below(50) - 20),
  largeInteger,
  text,
];
const OTHERS = [
  () => changed(new Date(1e12), "2001-09-09T01:46:40.000Z"),
  () => changed(new URL("http://shop/a"), "http://shop/a"),
  (cents = largeInteger()) => changed(new Money(cents), { cents }),
  () => changed([undefined, 1], [null, 1]),
  () => formless(oneOf([NaN, Infinity, 5n, new Map([[1, 2]]), new Set([1]), new Date(NaN), new Error("no")])),
];

function sample(depth) {
  if (depth === 0 || random() < 0.3) return random() < 0.85 ? exact(oneOf(EXACT)()) : oneOf(OTHERS)();
  const parts = range(below(4)).map(() => sample(depth - 1));
  const keys = parts.map((_, index) => (index === 0 && random() < 0.1 ? "__proto__" : `${text()}${index}`));
  const isArray = random() < 0.5;
  const build = (side) => {
    const members = parts.map((part) => part[side]);
    return isArray ? members : Object.fromEntries(members.map((member, index) => [keys[index], member]));
  };
  return {
    value: build("value"),
    stored: build("stored"),
    isChanged: parts.some(({ isChanged }) => isChanged),
    isFormless: parts.some(({ isFormless }) => isFormless),
    needsNotes: parts.some(({ needsNotes }) => needsNotes),
  };
}

const SAMPLES = range(COUNT).map(() => sample(DEPTH));
const REFUSAL = /has no form in JSON|would change when it is stored/;

/** `prepare` returns the way: a function of a sample's value and index, which returns all copies that have arrived. */
function testWay(title, prepare, { isArgument = false, options } = {}) {
  test(`generated values pass through ${title}`, async (t) => {
    const way = prepare(client(t, options).sp);
    const check = async ({ value, stored, isChanged, isFormless, needsNotes }, index) => {
      const label = `seed ${SEED}, sample ${index}: ${inspect(value, { depth: null })}`;
      if (isFormless || (isArgument ? isChanged : needsNotes)) return assert.rejects(way(value, index), REFUSAL, label);
      for (const copy of await way(value, index)) assert.deepEqual(copy, stored, label);
    };
    await Promise.all(SAMPLES.map(check));
  });
}

/** Returns the tasks, and a function that runs a job of `run`. */
function serve(sp, functions) {
  const tasks = sp.tasks(randomUUID(), KEEP);
  tasks.worker(functions, { concurrency: 20 });
  return { tasks, run: async (...args) => (await tasks.enqueue("run", args)).result() };
}

const valueAt = (index) => SAMPLES[index].value;

test("the samples have every kind of value", () => {
  for (const kind of ["isChanged", "isFormless", "needsNotes"]) assert.ok(SAMPLES.some((sample) => sample[kind]));
  assert.ok(
    SAMPLES.some(({ value, isChanged, isFormless }) => !isChanged && !isFormless && /\dn/.test(inspect(value))),
  );
});

testWay(
  "arguments",
  (sp) => {
    const received = [];
    const { run } = serve(sp, { run: (index, value) => void (received[index] = value) });
    return async (value, index) => [await run(index, value).then(() => received[index])];
  },
  { isArgument: true },
);

testWay("results", (sp) => {
  const { run } = serve(sp, { run: valueAt });
  return async (_, index) => [await run(index)];
});

testWay("steps, in the first run and in a replay", (sp) => {
  const copies = SAMPLES.map(() => []);
  async function steps(index) {
    const { step, retrying, waitFor } = currentJob();
    copies[index].push(await step("plain", () => valueAt(index)));
    copies[index].push(await retrying().step("retrying", () => valueAt(index)));
    if (copies[index].length === 2) await waitFor("replay");
  }
  const { tasks } = serve(sp, { run: steps });
  return async (_, index) => {
    const job = await tasks.enqueue("run", [index]);
    await until(async () => ["delayed", "dead"].includes((await job.status()).state));
    await job.signal("replay");
    await job.result();
    assert.equal(copies[index].length, 4);
    return copies[index];
  };
});

testWay(
  "the arguments of children",
  (sp) => {
    const [calls, received] = [[], []];
    const { tasks, run } = serve(sp, {
      run: (index) => currentJob().child("child", calls[index]),
      receive: (index, value) => void (received[index] = value),
    });
    return async (value, index) => {
      calls[index] = tasks.call("receive", [index, value]);
      return [await run(index).then(() => received[index])];
    };
  },
  { isArgument: true },
);

testWay("the results of children", (sp) => {
  const received = [];
  async function parent(index) {
    received[index] = await currentJob().children("children", [tasks.call("valueAt", [index])], {
      returnFailures: true,
    });
  }
  const { tasks, run } = serve(sp, { run: parent, valueAt });
  return async (_, index) => {
    await run(index);
    if (received[index][0] instanceof Error) throw received[index][0];
    return received[index];
  };
});

for (const localCache of [0, COUNT]) {
  const title = localCache ? "with local copies" : "with shared reads";
  const options = { localCache };
  const reads = async (cache, key) => [
    ...(await Promise.all([cache.get(key), cache.get(key)])),
    (await cache.entry(key)).value,
    (await cache.getMany([key])).get(key),
  ];
  const put =
    ({ cache }) =>
    async (value) => {
      const key = randomUUID();
      await cache.put(key, value);
      return reads(cache, key);
    };
  const fill =
    ({ cache }) =>
    async (value) => {
      const key = randomUUID();
      const miss = await cache.getOrPut(key, { computeMs: HANG_MS }, () => value);
      return [miss, await cache.getOrPut(key, {}, () => value), ...(await reads(cache, key))];
    };
  testWay(`put, ${title}`, put, { options });
  testWay(`getOrPut, ${title}`, fill, { options });
}

testWay("bulk workers", (sp) => {
  const topic = sp.topic(randomUUID());
  const received = new Map();
  topic.bulkWorker((messages) => messages.forEach(({ id, data }) => received.set(id, data)));
  return async (value) => {
    const { id } = await topic.publish(value, KEEP);
    await sp.job(topic.name, id).result();
    return [received.get(id)];
  };
});

testWay("progress", (sp) => {
  function report(index) {
    try {
      currentJob().progress([valueAt(index)]);
    } catch (cause) {
      throw new Reject(cause.message);
    }
  }
  const { tasks } = serve(sp, { run: report });
  return async (_, index) => {
    const job = await tasks.enqueue("run", [index]);
    await job.result();
    return (await job.status()).progress;
  };
});
