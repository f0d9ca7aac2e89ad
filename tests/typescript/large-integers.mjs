// Integers beyond 2^53, which Python and databases write. test_node_programs.py runs this with a real node.
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { test } from "node:test";

import { currentJob, Reject } from "simpul";

import { client, internals, KEEP, range, until } from "./helpers.mjs";

const ID = 1234567890123456123n;

test("an integer is read as a BigInt exactly if a number cannot hold it, at every place in a text", () => {
  const { parseJson } = internals("common/large-integers");
  for (const [json, value] of [
    ["9007199254740991", 9007199254740991],
    ["9007199254740992", 9007199254740992n],
    ["-9007199254740993", -9007199254740993n],
    ["9".repeat(400), 10n ** 400n - 1n],
    ["0.12345678901234567890", 0.12345678901234568],
    ["12345678901234567890.5", 12345678901234567000],
    ["12345678901234567890e-1", 1234567890123456800],
    [`"${ID}"`, `${ID}`],
    [String.raw`["\":${ID}\\",${ID}]`, [`":${ID}\\`, ID]],
    [`[1763890000123456,${ID}]`, [1763890000123456, ID]],
    // Each of these has two tokens that round to the same number.
    [`[${ID},${ID + 1n},${ID}]`, [ID, ID + 1n, ID]],
    [`{"2":${ID},"1":${ID + 1n}}`, { 2: ID, 1: ID + 1n }],
    [`{"a":${ID},"a":${ID + 1n}}`, { a: ID + 1n }],
    [`["id: ${ID + 1n}",${ID}]`, [`id: ${ID + 1n}`, ID]],
    [`["id: ${10n ** 18n}",1e18,1E+18,0.1e19]`, [`id: ${10n ** 18n}`, 1e18, 1e18, 1e18]],
    [`[${10n ** 18n},\t1e18]`, [10n ** 18n, 1e18]],
    [`[${10n ** 18n},\r${10n ** 18n}.0]`, [10n ** 18n, 1e18]],
    [`[-${10n ** 18n}, -${10n ** 19n}e-1]`, [-(10n ** 18n), -1e18]],
    [`[${"9".repeat(400)},1e999]`, [10n ** 400n - 1n, Infinity]],
    [`{"__proto__":\n${ID}}`, Object.defineProperty({}, "__proto__", { value: ID, enumerable: true })],
  ]) {
    assert.deepEqual(parseJson(json), value);
    for (const text of range(33).map((length) => "1".repeat(length))) {
      assert.deepEqual(parseJson(`["${text}",${json}]`), [text, value]);
    }
  }
});

test("a large BigInt is stored with its digits, and a large number stays a number", async (t) => {
  const { cache } = client(t).sp;
  const [key, value] = [randomUUID(), { id: ID, negative: -ID, nanos: 1.7e18, next: 2 ** 53, text: `${ID}` }];
  await cache.put(key, value);
  assert.deepEqual(await cache.get(key), value);
  assert.equal(internals("common/large-integers").stringifyJson([ID]), `[${ID}]`);
});

test("a small BigInt is refused, because it would come back as a number", async (t) => {
  await assert.rejects(client(t).sp.cache.put(randomUUID(), { id: 5n }), /id: a bigint below 2\^53 has no form/);
});

test("a program's BigInt.prototype.toJSON applies to what it writes, and not to what it reads", async (t) => {
  const { sp } = client(t);
  const topic = sp.topic(randomUUID());
  await topic.publish(ID);
  BigInt.prototype.toJSON = function () {
    return this.toString();
  };
  t.after(() => delete BigInt.prototype.toJSON);
  await topic.publish(5n);
  const messages = await new Promise((resolve) => topic.bulkWorker(resolve, { max: 2 }));
  assert.deepEqual(
    messages.map(({ data }) => data),
    [ID, "5"],
  );
});

test("a schedule and a signal keep a large integer", async (t) => {
  const { sp } = client(t);
  const tasks = sp.tasks(randomUUID(), KEEP);
  await tasks.schedule("nightly", "run", [ID], { everyMs: 3_600_000 });
  assert.deepEqual((await tasks.topic.schedules())[0].data.args, [ID]);
  const topic = sp.topic(randomUUID());
  const { id } = await topic.publish(null);
  await sp.job(topic.name, id).signal("paid", ID);
  assert.equal(await new Promise((resolve) => topic.worker((job) => job.waitFor("paid").then(resolve))), ID);
});

/** What a task gets for these arguments, by each way to call it. */
async function receivedBy(t, args) {
  const { sp } = client(t);
  const tasks = sp.tasks(randomUUID(), KEEP);
  const received = {};
  const record = (way, ...own) => void (received[way] = own);
  async function parent() {
    const job = currentJob();
    await job.onFailure("undo", tasks.call("record", ["cleanup", ...args]));
    await job.child("child", tasks.call("record", ["child", ...args]));
    throw new Reject("the cleanup runs");
  }
  await tasks.enqueue("record", ["enqueue", ...args]);
  await tasks.enqueueMany("record", [{ args: ["many", ...args] }, { args: ["other", 1] }]);
  await tasks.schedule("nightly", "record", ["schedule", ...args], { everyMs: 3_600_000 });
  await sp.call("/queue/run-schedule", { topic: tasks.topic.name, name: "nightly" });
  await tasks.enqueue("parent", []);
  tasks.worker({ record, parent });
  await until(() => Object.keys(received).length === 6);
  const { other, ...byWay } = received;
  assert.deepEqual(other, [1]);
  return byWay;
}

for (const hasToJson of [false, true]) {
  test(`a BigInt argument arrives as a BigInt, ${hasToJson ? "with" : "without"} BigInt.prototype.toJSON`, async (t) => {
    if (hasToJson) {
      BigInt.prototype.toJSON = function () {
        return this.toString();
      };
    }
    t.after(() => delete BigInt.prototype.toJSON);
    const rows = [{ id: 1n, parent: null, n: 1 }, { id: ID, parent: 0n, n: 2 }, { id: -3n }];
    const args = [42n, 42, "42", rows, [1n, 1, 1.5], { 0: 7n, length: 1 }];
    for (const [way, received] of Object.entries(await receivedBy(t, args))) assert.deepEqual(received, args, way);
  });
}

test("the notes on a column of BigInts do not grow with its rows", async (t) => {
  const { sp } = client(t);
  const tasks = sp.tasks(randomUUID());
  await tasks.enqueue("run", [range(1000).map((id) => ({ id: BigInt(id) }))], { kwargs: { by: 7n } });
  const [{ message }] = await tasks.topic.peek();
  assert.deepEqual([message.data.args[0][5], message.data.kwargs], [{ id: 5 }, { by: 7 }]);
  assert.deepEqual(message.notes.bigints, [
    ["args", 0, null, "id"],
    ["kwargs", "by"],
  ]);
});

test("notes that do not fit their data change nothing", () => {
  const { withBigInts } = internals("common/bigint-notes");
  const paths = [["args", "length"], ["args", 0], ["args", 1], ["args", 9], ["__proto__", "x"], [], [null], "args", 7];
  for (const notes of [{ bigints: paths }, { bigints: 1 }, { arguments: [] }, "text", null]) {
    assert.deepEqual(withBigInts({ args: ["1", 1.5] }, notes), { args: ["1", 1.5] });
  }
});
