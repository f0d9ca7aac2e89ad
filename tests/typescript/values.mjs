// What JSON does to values, and what users' text does to logs. test_package.py runs this with a real node.
import assert from "node:assert/strict";
import { test } from "node:test";

import { client, durable, gate, range, until } from "./helpers.mjs";

class Money {
  cents = 5;
  format() {}
}
class Row {
  id = 1;
}

test("a result that JSON changes logs one warning that names the field", async (t) => {
  const { sp, log } = client(t);
  for (const [value, change] of [
    [new Date(0), /the value is a Date, and becomes a string/],
    [{ rows: range(3).map(() => ({ paidAt: new Date(0) })) }, /: rows\[0\]\.paidAt is a Date, and becomes a string\./],
    [{ total: new Money() }, /total is an instance of Money, and loses its methods/],
    [{ link: new URL("http://a") }, /link is an instance of URL, and becomes the result of its toJSON/],
    [{ list: [1, undefined] }, /list\[1\] is undefined, and becomes null/],
    [{ row: new Row(), absent: undefined, bare: Object.create(null), text: "a", nothing: null }, /^$/],
  ]) {
    for (const key of ["first", "second"]) await sp.cache.getOrPut(`${key} ${change}`, {}, () => value);
    assert.match(log.warnings.pop() ?? "", change);
    assert.deepEqual(log.warnings, []);
  }
});

test("the results of steps and jobs, and the arguments of tasks, are checked for changes", async (t) => {
  const { job, tasks, log } = await durable(t, async ({ step }) => {
    for (const id of range(2)) await step(`load ${id}`, () => ({ createdAt: new Date(0) }));
    await step("nothing", () => {});
    return { doneAt: new Date(0) };
  });
  await job.result();
  await (await tasks.enqueue("run", [1, { due: new Date(0) }])).result();
  assert.deepEqual(
    log.warnings.map((line) => /(.*) changes when it is stored as JSON: (\S+)/.exec(line).slice(1)),
    [
      ['The result of step "load 0" of run', "createdAt"],
      ["The result of run", "doneAt"],
      ["A call of run", "args[1].due"],
    ],
  );
});

test("getOrPut returns undefined without storing it", async (t) => {
  const { cache } = client(t).sp;
  assert.equal(await cache.getOrPut("no row", {}, async () => undefined), undefined);
  assert.deepEqual([await cache.getOrPut("no row", {}, () => 1), await cache.getOrPut("no row", {}, () => 2)], [1, 1]);
});

test("callers of getOrPut that find nothing do not take turns", async (t) => {
  const { sp } = client(t);
  const [posts, allWait, rest] = [t.mock.method(sp.context.transport, "post"), gate(), gate()];
  let runs = 0;
  const find = () => {
    if (++runs === 5) rest.open();
    return runs === 1 ? allWait.opened : runs === 2 ? undefined : rest.opened;
  };
  const calls = range(5).map(() => sp.cache.getOrPut("absent", { computeMs: 60_000 }, find));
  await until(() => posts.mock.calls.filter(({ arguments: [, { wait_ms }] }) => wait_ms).length === 4);
  allWait.open();
  assert.deepEqual(await Promise.all(calls), Array(5).fill(undefined));
});

test("users' text begins no line of the log, and has no control characters", async (t) => {
  const { sp, log } = client(t);
  const text = "a\nsimpul: forged\r\u001b[2J\u0085\u2028\u202e";
  const tasks = sp.tasks("forging");
  await tasks.topic.configure({ max_deliveries: 1 });
  tasks.worker({ fail: () => Promise.reject(new Error(text, { cause: text })) });
  await Promise.all([text, "fail"].map((task) => tasks.enqueue(task, [])));
  await sp.cache.getOrPut("forging", {}, () => ({ [text]: new Date() }));
  await until(() => log.errors.length === 2);
  for (const entry of [...log.errors, ...log.warnings]) {
    assert.ok(entry.includes(String.raw`a\nsimpul: forged\r\u001b[2J\u0085\u2028\u202e`));
    for (const line of entry.split("\n").slice(1)) assert.match(line, /^ +(at|Caused by:) [ -~]*$/);
  }
});
