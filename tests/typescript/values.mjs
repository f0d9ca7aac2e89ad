// What JSON does to values, and what users' text does to logs. test_package.py runs this with a real node.
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { test } from "node:test";

import { currentJob, Reject } from "simpul";

import { client, durable, gate, range, until } from "./helpers.mjs";

class Money {
  cents = 5;
  format() {}
}
class Secret {
  #text = "a";
  reveal() {
    return this.#text;
  }
}
class Row {
  id = 1;
}

for (const [args, change] of [
  [[new Date(0)], /args\[0\] is a Date, and becomes a string/],
  [[{ rows: [{ paidAt: new Date(0) }] }], /args\[0\]\.rows\[0\]\.paidAt is a Date/],
  [[{ total: new Money() }], /total is an instance of Money, and loses its methods/],
  [[new Secret()], /args\[0\] is an instance of Secret, and loses its methods/],
  [[new URL("http://a")], /an instance of URL, and becomes the result of its toJSON/],
  [[Buffer.from("a")], /binary data \(Buffer\)/],
  [[undefined, 1], /args\[0\] is undefined, and becomes null/],
  [[Array(1)], /args\[0\]\[0\] is undefined/],
  [["😀".slice(0, 1)], /args\[0\] is a string with a lone surrogate.*toWellFormed/],
  [[{ parts: ["😀", "😀".slice(1)] }], /args\[0\]\.parts\[1\] is a string with a lone surrogate/],
  [[{ counts: { ["😀".slice(1)]: 1 } }], /a key of args\[0\]\.counts is a string with a lone surrogate/],
]) {
  test(`an argument that JSON would change is refused before anything is sent: ${change}`, async (t) => {
    const tasks = client(t).sp.tasks(randomUUID());
    await assert.rejects(tasks.enqueue("run", args), change);
    await assert.rejects(tasks.enqueueMany("run", [{ args: [] }, { args }]), change);
    await assert.rejects(tasks.schedule("nightly", "run", args, { everyMs: 1000 }), change);
    assert.throws(() => tasks.call("run", args), change);
    assert.throws(() => tasks.call("run", [], { kwargs: { args } }), TypeError);
    assert.equal((await tasks.topic.counts()).ready, 0);
  });
}

test("rows without methods, undefined fields and omitted last arguments are accepted", (t) => {
  const args = [{ row: new Row(), absent: undefined, bare: Object.create(null), nothing: null }, undefined];
  assert.equal(client(t).sp.tasks("accepted").call("run", args).data.args.length, 1);
});

test("results with dates are stored as JSON, without a refusal or a warning", async (t) => {
  const row = { at: new Date(0), total: new Money() };
  const stored = { at: "1970-01-01T00:00:00.000Z", total: { cents: 5 } };
  const { sp, job, log } = await durable(t, async ({ step }) => [await step("load", () => row), row]);
  assert.deepEqual(await job.result(), [stored, stored]);
  assert.deepEqual(await sp.cache.getOrPut(randomUUID(), {}, () => row), stored);
  assert.deepEqual(log.warnings, []);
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
  await until(() => log.errors.length === 1 && log.warnings.length === 1);
  for (const entry of [...log.errors, ...log.warnings]) {
    assert.ok(entry.includes(String.raw`a\nsimpul: forged\r\u001b[2J\u0085\u2028\u202e`));
    for (const line of entry.split("\n").slice(1)) assert.match(line, /^ +(at|Caused by:) [ -~]*$/);
  }
});

test("a call keeps the arguments and options that it was made with", async (t) => {
  const received = [];
  const store = (chunk, { meta }) => void received.push([chunk, meta.page, currentJob().headers.page]);
  const run = async (job) => {
    const [chunk, meta, headers, calls] = [[], {}, {}, []];
    for (const page of [1, 2]) {
      chunk.push({ page });
      meta.page = page;
      headers.page = String(page);
      calls.push(tasks.call("store", [chunk], { kwargs: { meta }, headers }));
      chunk.length = 0;
    }
    await job.children("pages", calls);
    await job.onFailure("undo", calls[0]);
    throw new Reject("the cleanup runs");
  };
  const { tasks } = await durable(t, run, { store });
  await until(() => received.length === 3);
  const pageOf = (page) => [[{ page }], page, String(page)];
  assert.deepEqual(received, [1, 2, 1].map(pageOf));
});

test("a call keeps its time, and a transformer's output that shares objects with the caller", (t) => {
  const transformer = { serialize: (value) => value, deserialize: (stored) => stored };
  const [chunk, at] = [[1], new Date(5)];
  const call = client(t).sp.tasks("shared", { transformer }).call("store", [chunk], { at });
  chunk.pop();
  at.setTime(6);
  assert.deepEqual([call.data.args, call.options.at], [{ $transformed: [[1]] }, new Date(5)]);
});

test("an edit of a call's arguments applies to that call only", async (t) => {
  const chunk = [1];
  const run = async (job) => {
    const call = tasks.call("echo", [chunk]);
    call.data.args[0].push(2);
    call.data.args.push("added");
    return await job.child("edited", call);
  };
  const { tasks, job } = await durable(t, run, { echo: (...args) => args });
  assert.deepEqual([await job.result(), chunk], [[[1, 2], "added"], [1]]);
});

test("an edit that JSON would change is refused when the call is used", async (t) => {
  const { tasks, job } = await durable(t, (job) => {
    const call = tasks.call("echo", []);
    call.data.args.push(new Date(0));
    return job.child("edited", call).catch((error) => error.message);
  });
  assert.match(await job.result(), /args\[0\] is a Date/);
});

test("enqueueMany encodes each job before its generator reuses the array", async (t) => {
  function* jobs(chunk = []) {
    for (const page of [1, 2]) {
      chunk.push(page);
      yield { args: [chunk] };
      chunk.length = 0;
    }
  }
  const tasks = client(t).sp.tasks(randomUUID());
  await tasks.enqueueMany("store", jobs());
  assert.deepEqual(
    (await tasks.topic.peek()).map(({ message }) => message.data.args),
    [[[1]], [[2]]],
  );
});
