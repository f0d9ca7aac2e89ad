// The option `transformer`, with superjson. test_node_programs.py runs this beside the installed package.
import assert from "node:assert/strict";
import { once } from "node:events";
import { test } from "node:test";

import { currentJob, JobFailed, Reject } from "simpul";
import superjson, { SuperJSON } from "superjson";

import { client, gate, KEEP, mockNode, shorten, until } from "./helpers.mjs";

const DATE = new Date(0);
const RICH = { at: DATE, big: 2n ** 70n, map: new Map([[1, new Set([NaN])]]), missing: undefined };
const LOOKALIKE = { $transformed: { json: 1 } };
const echo = (value) => value;

/** A new client for the test's topic. */
function program(t, transformer) {
  const { sp, log } = client(t);
  return { sp, log, tasks: sp.tasks(`${process.pid} ${t.name.slice(0, 60)}`, { ...KEEP, transformer }) };
}

function waitsAt(job, step) {
  return until(async () => (await job.status()).journal?.steps.some(({ name }) => name === step));
}

test("arguments, steps, signals, children and results keep their types, also in a replay", async (t) => {
  const { sp, tasks, log } = program(t, superjson);
  const seen = [];
  tasks.worker({
    echo,
    refuse: () => Promise.reject(new Reject("no")),
    async run(...args) {
      const job = currentJob();
      seen.push([await job.step("row", () => undefined), await job.retrying().step("rich", () => RICH)]);
      const calls = [tasks.call("echo", [RICH]), tasks.call("echo", []), tasks.call("refuse", [])];
      const children = await job.children("children", calls, { returnFailures: true });
      assert.ok(children.pop() instanceof JobFailed);
      const signals = [await job.waitFor("one"), (await job.waitForAny(["any"])).data, await job.receive("queue")];
      return { args, children, signals };
    },
  });
  const { topic, id } = await tasks.enqueue("run", [undefined, RICH], { kwargs: { at: DATE } });
  const job = sp.job(topic, id);
  await Promise.all([job.signal("one", RICH), job.signal("any", LOOKALIKE), job.send("queue", { missing: undefined })]);
  assert.deepEqual(await job.result(), {
    args: [undefined, RICH, { at: DATE }],
    children: [RICH, undefined],
    signals: [RICH, LOOKALIKE, { missing: undefined }],
  });
  assert.deepEqual(seen.slice(0, 2), Array(2).fill([undefined, RICH]));
  assert.deepEqual(log.warnings, []);
  assert.equal(await job.signal("late", 1n), false);
});

test("enqueueMany, schedules and cleanups are transformed, and search finds their arguments", async (t) => {
  const { sp, tasks } = program(t, superjson);
  const gates = { cleanup: gate(), schedule: gate() };
  sp.tasks(tasks.topic.name).worker({
    echo,
    open: (name, value) => gates[name].open(value),
    async saga() {
      await currentJob().onFailure("undo", tasks.call("open", ["cleanup", RICH]));
      throw new Reject("no");
    },
  });
  const [job] = await tasks.enqueueMany("echo", [{ args: [RICH] }]);
  await tasks.enqueue("saga", []);
  await tasks.schedule("daily", "open", ["schedule", RICH], { everyMs: 86_400_000 });
  await sp.call("/queue/run-schedule", { topic: job.topic, name: "daily" });
  assert.deepEqual(await Promise.all([job.result(), gates.cleanup.opened, gates.schedule.opened]), [RICH, RICH, RICH]);
  const delayed = await tasks.enqueue("echo", ["needle"], { delayMs: 600_000 });
  const found = [];
  for await (const { id } of tasks.topic.search("needle")) found.push(id);
  assert.deepEqual(found, [delayed.id]);
});

test("a plain job stays plain at a worker with a transformer", async (t) => {
  const plain = program(t);
  const { sp, tasks } = program(t, superjson);
  tasks.worker({
    echo,
    async run() {
      const { step, waitFor } = currentJob();
      return [await step("date", () => DATE), await step("lookalike", () => LOOKALIKE), await waitFor("go")];
    },
  });
  const job = await plain.tasks.enqueue("run", [], { id: "first" });
  const duplicate = await tasks.enqueue("run", [], { id: "first" });
  await duplicate.signal("go", DATE);
  assert.deepEqual(await job.result(), [DATE.toJSON(), LOOKALIKE, DATE.toJSON()]);
  const { topic, id } = await plain.tasks.enqueue("echo", [LOOKALIKE]);
  assert.deepEqual(await sp.job(topic, id).result(), LOOKALIKE);
});

test("a plain job gets signals that the sender's transformer cannot write", async (t) => {
  const plain = program(t);
  const { sp, log } = program(t, superjson);
  plain.tasks.worker({ run: () => currentJob().waitFor("go") });
  for (const data of [{ prototype: true }, Buffer.from("a")]) {
    const job = await plain.tasks.enqueue("run", []);
    await assert.rejects(sp.job(job.topic, job.id).signal("go", 1n), /no form in JSON/);
    await sp.job(job.topic, job.id).signal("go", data);
    assert.deepEqual(await job.result(), JSON.parse(JSON.stringify(data)));
  }
  assert.deepEqual(log.warnings, []);
});

test("without a transformer, a value that looks wrapped is read as it is", async (t) => {
  const { tasks } = program(t);
  tasks.worker({
    echo,
    async run() {
      const { step, waitFor, child } = currentJob();
      const signal = await waitFor("go");
      return child("child", tasks.call("echo", [await step("step", () => signal)]));
    },
  });
  const job = await tasks.enqueue("run", []);
  await job.signal("go", LOOKALIKE);
  assert.deepEqual(await job.result(), LOOKALIKE);
});

test("a job that began before the transformer was deployed replays its children without a warning", async (t) => {
  const [before, after] = [program(t), program(t, superjson)];
  const start = ({ tasks }) =>
    tasks.worker({
      echo,
      async run() {
        const { child, waitFor } = currentJob();
        return [
          await child("a", tasks.call("echo", [1])),
          await waitFor("go"),
          await child("b", tasks.call("echo", [3])),
        ];
      },
    });
  const worker = start(before);
  const job = await before.tasks.enqueue("run", []);
  await waitsAt(job, "go");
  await worker.stop();
  start(after);
  await job.signal("go", 2);
  assert.deepEqual([await job.result(), after.log.warnings], [[1, 2, 3], []]);
});

test("a client without the transformer leaves the job to others, can signal it, and cannot read its result", async (t) => {
  const plain = program(t);
  const { tasks } = program(t, superjson);
  const functions = { run: async (value) => [value, await currentJob().waitFor("go")] };
  const job = await tasks.enqueue("run", [DATE]);
  const worker = plain.tasks.worker(functions);
  const [, error, { dead }] = await once(worker, "failed");
  await worker.stop();
  assert.deepEqual([error.name, dead], ["UnknownTask", false]);
  assert.match(error.message, /stored with a transformer/);
  tasks.worker(functions);
  await plain.sp.job(job.topic, job.id).signal("go", { json: 1 });
  assert.deepEqual(await job.result(), [DATE, { json: 1 }]);
  await assert.rejects(plain.sp.job(job.topic, job.id).result(), { code: "transformer_mismatch" });
});

test("a step that a worker's transformer cannot read does not undo its saga", async (t) => {
  shorten(t, "steps/replay/misfits", "MISFIT_DELAY_MS", 50);
  class Money {
    cents = 5;
  }
  const withMoney = new SuperJSON();
  withMoney.registerClass(Money);
  const { tasks } = program(t, withMoney);
  async function run() {
    const job = currentJob();
    await job.onFailure("undo", tasks.call("undo", []));
    const price = await job.step("price", () => new Money()).catch(() => "caught");
    await job.waitFor("go");
    return [price, job.attempt];
  }
  const first = tasks.worker({ run });
  const job = await tasks.enqueue("run", []);
  await waitsAt(job, "go");
  await first.stop();
  await job.signal("go");
  const second = program(t, superjson).tasks.worker({ run });
  assert.equal((await once(second, "failed"))[1].code, "transformer_mismatch");
  await second.stop();
  tasks.worker({ run });
  assert.deepEqual(await job.result(), [new Money(), 1]);
});

test("a Buffer, which superjson cannot read back, is never stored", async (t) => {
  const { tasks } = program(t, superjson);
  const bytes = () => Buffer.from("a");
  await assert.rejects(tasks.enqueue("echo", [bytes()]), { name: "TypeError", message: /read it back/ });
  const jobs = [await tasks.enqueue("bytes", []), await tasks.enqueue("step", [])];
  await assert.rejects(jobs[0].signal("go", bytes()), /read it back/);
  tasks.worker({ bytes, step: () => currentJob().step("bytes", bytes) });
  for (const job of jobs) await assert.rejects(job.result(), { code: "job_failed", message: /read it back/ });
});

test("a key that cannot read the job signals plain JSON, and nothing that would lose its type", async (t) => {
  const refusal = { code: "scope_missing", status: 403, retry: "no", detail: "It needs queue:read.", action: "" };
  const { address, requests } = await mockNode(t, ({ path }) =>
    path === "/queue/find" ? [403, refusal] : [200, { outcome: "stored" }],
  );
  const { sp } = client(t, { urls: address });
  sp.tasks("orders", { transformer: superjson });
  await sp.job("orders", "a").signal("go", { by: "ops" });
  assert.deepEqual(requests.at(-1).body.data, { by: "ops" });
  await assert.rejects(sp.job("orders", "a").signal("go", DATE), { status: 403 });
});

test("an incomplete or asynchronous transformer is refused", async (t) => {
  for (const invalid of [null, JSON, { serialize: echo }])
    assert.throws(() => program(t, invalid), /serialize and deserialize/);
  const { tasks } = program(t, { serialize: async (value) => value, deserialize: echo });
  await assert.rejects(tasks.enqueue("echo", [1]), /Promise/);
});

test("an unawaited send has the data of the moment of its call, and close waits for it", async (t) => {
  const { sp, tasks } = program(t, superjson);
  const jobs = [await tasks.enqueue("run", []), await program(t).tasks.enqueue("run", [])];
  const items = [DATE];
  const sent = [];
  for (const { topic, id } of jobs) {
    const sending = sp.job(topic, id).send("items", items);
    void sending.then((isStored) => sent.push(isStored));
  }
  items.length = 0;
  await sp.close();
  await new Promise(setImmediate);
  const sentAtClose = [...sent];
  tasks.worker({ run: () => currentJob().receive("items") });
  assert.deepEqual(await Promise.all(jobs.map((job) => job.result())), [[DATE], [DATE.toJSON()]]);
  assert.deepEqual(sentAtClose, [true, true]);
});

test("a signal stays readable after a plain producer has coalesced into its job", async (t) => {
  const { tasks } = program(t, superjson);
  const options = { key: "order", coalesce: true };
  const job = await tasks.enqueue("run", ["first"], options);
  await job.signal("go", { approved: true });
  await program(t).tasks.enqueue("run", ["second"], options);
  tasks.worker({ run: async (value) => [value, await currentJob().waitFor("go")] });
  assert.deepEqual(await job.result(), ["second", { approved: true }]);
});

test("a plain value that has the mark beside another key is not unwrapped", async (t) => {
  const { sp, tasks } = program(t, superjson);
  const data = { ...LOOKALIKE, from: "Python" };
  tasks.worker({ run: () => currentJob().waitFor("go") });
  const job = await tasks.enqueue("run", []);
  await sp.call("/queue/signal", { topic: job.topic, id: job.id, name: "go", data });
  assert.deepEqual(await job.result(), data);
});

class Row {
  constructor(fields) {
    Object.assign(this, fields);
  }
}

const UPDATED = { numUpdatedRows: 1n, numChangedRows: undefined };
const update = () => new Row(UPDATED);

/** What a step returns in its own run and in a replay, and what the job returns for the same value. */
async function throughJob(t, make, transformer = superjson) {
  const { tasks, log } = program(t, transformer);
  const seen = [];
  tasks.worker({
    async run() {
      seen.push(await currentJob().step("save", make));
      await currentJob().sleep("nap", 200);
      return make();
    },
  });
  const result = await (await tasks.enqueue("run", [])).result();
  return { values: [seen[0], seen.at(-1), result], log };
}

for (const [title, make, expected] of [
  ["a list of instances with a BigInt", () => [update()], [UPDATED]],
  ["an instance in a Map", () => new Map([[DATE, new Set([update()])]]), new Map([[DATE, new Set([UPDATED])]])],
  ["nested instances", () => new Row({ at: DATE, saved: update() }), { at: DATE, saved: UPDATED }],
  ["an instance with NaN", () => new Row({ mean: NaN }), { mean: NaN }],
  ["an instance that JSON can hold", () => new Row({ at: DATE }), { at: DATE.toJSON() }],
]) {
  test(`${title} is stored as the result of a step and of a job`, async (t) => {
    assert.deepEqual((await throughJob(t, make)).values, Array(3).fill(expected));
  });
}

test("instances that refer to each other are stored", async (t) => {
  const make = () => {
    const order = new Row({ id: 1n });
    return Object.assign(order, { lines: [new Row({ order })] });
  };
  for (const order of (await throughJob(t, make)).values) assert.equal(order.lines[0].order, order);
});

test("beside an unknown class, toJSON and registered classes apply, and lost methods get a warning", async (t) => {
  class Secret {
    password = "hunter2";
    toJSON() {
      return "***";
    }
  }
  class Account {
    id = 1n;
    close() {}
  }
  const transformer = new SuperJSON();
  transformer.registerClass(Row);
  const { values, log } = await throughJob(t, () => [new Secret(), new Row({ id: 2n }), new Account()], transformer);
  assert.deepEqual(values, Array(3).fill(["***", new Row({ id: 2n }), { id: 1n }]));
  assert.match(log.warnings.join(), /step "save" .* an instance of Account, which loses its methods/);
});

for (const [title, make, reason] of [
  ["holds a function", () => new Row({ id: 1n, parse: echo }), /return plain data/],
  ["is too large", () => "x".repeat(300_000), /return a reference/],
]) {
  test(`a result that ${title} is refused with the way out`, (t) => assert.rejects(throughJob(t, make), reason));
}
