// Publishing and workers. test_package.py runs this beside the installed package, with a real node.
import assert from "node:assert/strict";
import { AsyncLocalStorage } from "node:async_hooks";
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { createServer } from "node:http";
import { test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";

import { currentJob, Reject } from "simpul";

import {
  block,
  client,
  gate,
  HANG_MS,
  internals,
  KEEP,
  listen,
  mockNode,
  NEVER,
  range,
  shorten,
  until,
  withRealTimeouts,
} from "./helpers.mjs";

const EMPTY = { ready: 0, delayed: 0, inflight: 0, waiting: 0, dead: 0 };

async function consumeAll(sp, topic) {
  return (await sp.call("/queue/consume", { topic, max: 1000 })).messages;
}

test("coalescing jobs and ticks replace the undelivered one of their task and key", async (t) => {
  const { sp } = client(t);
  const tasks = sp.tasks("coalescing");
  const options = { key: "doc", coalesce: true, delayMs: 600_000, maxDelayMs: 900_000 };
  const jobs = await Promise.all(["a", "b", "a"].map((task, version) => tasks.enqueue(task, [version], options)));
  assert.deepEqual([jobs[0].id === jobs[1].id, jobs[0].id === jobs[2].id], [false, true]);
  await assert.rejects(tasks.enqueue("a", [], { ...options, maxDelayMs: 1 }), /max_delay_ms|maxDelayMs/);
  await tasks.schedule("sync", "a", [3], { everyMs: 3_600_000, paused: true, key: "doc", coalesce: true });
  const now = await tasks.enqueue("a", [4], { key: "doc", coalesce: true });
  assert.notEqual(now.id, jobs[0].id);
  assert.equal((await sp.call("/queue/run-schedule", { topic: "coalescing", name: "sync" })).id, now.id);
  assert.deepEqual((await jobs[0].status()).message.data.args, [3]);
  await tasks.unschedule("sync");
});

test("in a combined publish, an invalid message, a repeated id and a full topic affect only their callers", async (t) => {
  const { sp } = client(t);
  const topic = sp.topic("combined");
  const outcomes = (calls) =>
    Promise.all(
      calls.map((call) =>
        call.then(
          ({ duplicate }) => duplicate,
          ({ code, fields }) => fields.field ?? code,
        ),
      ),
    );
  const calls = [
    topic.publish(0, { id: "a" }),
    topic.publish(1, { priority: 10 }),
    topic.publish(2, { id: "a" }),
    topic.publish("x".repeat(2 ** 20)),
    topic.publish(4),
  ];
  assert.deepEqual(await outcomes(calls), [false, "priority", true, "data", false]);
  await topic.configure({ max_length: 4 });
  assert.deepEqual(await outcomes([5, 6, 7, 8, 9].map((n) => topic.publish(n))), [
    false,
    false,
    ...Array(3).fill("topic_full"),
  ]);
  assert.deepEqual(
    (await consumeAll(sp, "combined")).map(({ message }) => message.data),
    [0, 4, 5, 6],
  );
});

test("bulk enqueue keeps the order, says where it failed, and shows in the counts", async (t) => {
  const { sp } = client(t);
  const tasks = sp.tasks("bulk/é ?");
  const jobs = await tasks.enqueueMany(
    "add",
    range(1100).map((n) => ({ args: [n], delayMs: n < 1000 ? 0 : 600_000 })),
  );
  assert.deepEqual(await tasks.topic.counts(), { ...EMPTY, ready: 1000, delayed: 100 });
  const delivered = await consumeAll(sp, tasks.topic.name);
  assert.deepEqual(
    delivered.map(({ id, message }) => [id, ...message.data.args]),
    range(1000).map((n) => [jobs[n].id, n]),
  );
  const error = await tasks.topic.publishMany([{ data: 0 }, { data: 1, priority: 10 }]).catch((error) => error);
  assert.deepEqual([error.code, error.fields.index], ["field_invalid", 1]);
  assert.deepEqual(await sp.topic("publish").counts(), EMPTY);
});

test("an instance whose content JSON would lose is refused, but only logged in a result", async (t) => {
  const { sp, log } = client(t);
  const topic = sp.topic("opaque");
  class Secret {
    #text = "a";
    get text() {
      return this.#text;
    }
  }
  for (const data of [new Headers({ a: "b" }), new FormData(), new Response("a"), new Secret()]) {
    const refusal = { name: "TypeError", message: new RegExp(`an instance of ${data.constructor.name}`) };
    await assert.rejects(topic.publish({ data }), refusal);
    await assert.rejects(topic.schedule("nightly", data, { everyMs: 1000 }), refusal);
    await assert.rejects(sp.cache.put("opaque", [data]), refusal);
  }
  assert.deepEqual(await topic.counts(), EMPTY);
  class Patch {
    validate() {}
  }
  await topic.publish([new Patch(), Buffer.from("a"), new Uint8Array(), new Date(), new String("")]);
  assert.deepEqual(log.warnings, []);
  assert.deepEqual(await sp.cache.getOrPut("opaque", {}, () => new Headers({ a: "b" })), {});
  assert.match(log.warnings.join(), /an instance of Headers/);
});

test("the id of a dead letter is reported", async (t) => {
  const { sp, log } = client(t);
  const topic = sp.topic("lossy");
  await topic.publish(1);
  const [{ id, receipt }] = await consumeAll(sp, "lossy");
  await sp.call("/queue/bury", { topic: "lossy", receipt });
  assert.deepEqual(await topic.publish(1, { id }), { id, duplicate: true, dead: true });
  assert.deepEqual(
    (await topic.publishMany([{ data: 1 }, { data: 1, id }])).map(({ dead }) => dead),
    [undefined, true],
  );
  assert.equal(log.warnings.filter((line) => line.includes(`dead letters with the ids ${id}`)).length, 2);
});

test("a dead letter logs one error, and records only message, stack and causes", async (t) => {
  const { sp, log } = client(t);
  const tasks = sp.tasks("secrets", KEEP);
  await tasks.topic.configure({ max_deliveries: 1 });
  const config = { headers: { Authorization: "Bearer hunter2" } };
  const cause = new AggregateError([Object.assign(new Error("refused"), { config })], "no route");
  const errors = [
    Object.assign(new Error("status 500", { cause }), { config }),
    { config },
    new Reject("no", { cause }),
  ];
  const failed = [];
  tasks.worker({ post: (index) => Promise.reject(errors[index]) }).on("failed", (_, ...rest) => failed.push(rest));
  const jobs = await tasks.enqueueMany(
    "post",
    range(3).map((index) => ({ args: [index] })),
  );
  await until(() => failed.length === 3);
  const statuses = await Promise.all(jobs.map((job) => job.status()));
  assert.doesNotMatch(JSON.stringify([statuses, log]), /hunter2/);
  assert.match(statuses[0].traceback, /status 500[^]*queue\.mjs[^]*no route[^]*refused/);
  assert.deepEqual([log.errors.length, log.warnings], [3, []]);
  assert.ok(log.errors.some((line) => line.includes(jobs[0].id) && line.includes("status 500")));
  assert.ok(failed.every(([error, { dead }]) => errors.includes(error) && dead));
});

test("a result that cannot be stored fails a job only if the job is kept, and no other job", async (t) => {
  const { sp } = client(t);
  const tasks = sp.tasks("results");
  const circular = {};
  circular.self = circular;
  const results = [circular, "x".repeat(2 ** 20), range(200).reduce((inner) => [inner], []), "fine"];
  const jobs = [{}, KEEP].flatMap((options) => range(4).map((index) => ({ args: [index], ...options })));
  const kept = (await tasks.enqueueMany("post", jobs)).slice(4);
  const completed = [];
  tasks
    .worker({ post: (index) => results[index] }, { concurrency: 8 })
    .on("completed", (_, result) => completed.push(result));
  for (const job of kept.slice(0, 3)) await assert.rejects(job.result(), /result of post cannot be kept/);
  assert.equal(await kept[3].result(), "fine");
  await until(() => completed.length === 5);
  assert.deepEqual(await tasks.topic.counts(), { ...EMPTY, dead: 3 });
});

test("methods are tasks, also inherited ones, but constructors and getters are not", async (t) => {
  class Service {
    #from = "shop";
    send(to) {
      return `${this.#from} to ${to}`;
    }
    get client() {
      return assert.fail;
    }
  }
  const tasks = client(t).sp.tasks("methods", KEEP);
  await tasks.topic.configure({ max_deliveries: 1 });
  tasks.worker(new (class extends Service {})());
  assert.equal(await (await tasks.enqueue("send", ["sari"])).result(), "shop to sari");
  for (const job of await Promise.all(["constructor", "client", "__proto__"].map((name) => tasks.enqueue(name, [])))) {
    await until(async () => (await job.status()).error);
    assert.match((await job.status()).error, /unknown task \w+: this worker has send$/);
  }
});

/** Reads a message while the event loop stays blocked. */
function findSync(topic, id) {
  const { SIMPUL_URL, SSL_CERT_FILE } = process.env;
  const request = ["-d", JSON.stringify({ topic, id }), `${SIMPUL_URL}/queue/find`];
  return JSON.parse(execFileSync("curl", ["-fsS", "--cacert", SSL_CERT_FILE, ...request]));
}

for (const when of ["at their start", "after they have all started"]) {
  test(`jobs that block ${when}, for longer than their visibility in total, each run once`, async (t) => {
    const visibilityMs = 600_000;
    const name = `blocking ${when}`;
    const topic = client(t, { timeoutMs: 10 * visibilityMs }).sp.topic(name);
    shorten(t, "worker/settler", "TIMEOUT_MS", 10 * visibilityMs);
    await topic.publishMany(range(8).map((data) => ({ id: `${data}`, data })));
    const [runs, completed, ends, started] = [[], [], [], gate()];
    // Each block takes a quarter of the visibility on the client's clock.
    const now = performance.now.bind(performance);
    performance.now = () => now() + (ends.length * visibilityMs) / 4;
    t.after(() => delete performance.now);
    const deadline = now() + HANG_MS;
    const blockUntilExtended = () => {
      let end;
      while ((end = findSync(name, "7").until_ms) === ends.at(-2) && now() < deadline) block(50);
      ends.push(end);
    };
    const resumed = started.opened.then(() => sleep(1));
    const handle = async ({ data, attempt }) => {
      if (runs.push([data, attempt]) === 8) started.open();
      if (when === "at their start") return blockUntilExtended();
      await resumed;
      blockUntilExtended();
      await sleep(1); // so no job ends between two blocks
    };
    topic.worker(handle, { concurrency: 8, visibilityMs }).on("completed", ({ data }) => completed.push(data));
    await resumed.then(() => sleep(1));
    await until(() => runs.length > 8 || completed.length === 8);
    assert.ok(
      range(6).every((index) => ends[index + 2] > ends[index]),
      "the last job is extended within each half of its visibility",
    );
    assert.deepEqual(
      runs,
      range(8).map((data) => [data, 1]),
    );
  });
}

test("after a job that blocked, the next one starts when the ack is confirmed", async (t) => {
  const topic = client(t).sp.topic("acks-between-starts");
  await topic.publishMany(range(3).map((data) => ({ data })));
  const events = [];
  const worker = topic.worker(() => (events.push("start"), block(150)), { concurrency: 3, visibilityMs: 600_000 });
  worker.on("completed", () => events.push("ack"));
  await until(() => events.length === 6);
  assert.deepEqual(events, ["start", "ack", "start", "ack", "start", "ack"]);
});

test("after a job that blocked, the next one does not wait for the acks of jobs that end later", async (t) => {
  const messages = ["waits", "blocks", "next"].map((id) => ({ id, receipt: id, attempt: 1, message: { data: 1 } }));
  const [deliveries, firstAck, next] = [[[200, { messages }]], gate(), gate()];
  const { address } = await mockNode(t, async ({ path, body }) => {
    if (path === "/queue/consume" && deliveries.length > 0) return deliveries.pop();
    if (body.wait_ms) return new Promise(() => {});
    if (body.receipts?.includes("blocks")) firstAck.open();
    else await next.opened;
    return [200, { refused: [] }];
  });
  const jobs = { waits: () => firstAck.opened, blocks: () => block(150), next: next.open };
  const topic = client(t, { urls: address }).sp.topic("t");
  const worker = topic.worker(({ id }) => jobs[id](), { concurrency: 3, visibilityMs: 600_000 });
  let completed = 0;
  worker.on("completed", () => completed++);
  await until(() => completed === 3);
});

test("an ack that timed out only because the event loop was blocked is sent again", async (t) => {
  shorten(t, "worker/settler", "TIMEOUT_MS", HANG_MS);
  const { now } = internals("common/clock");
  const deliveries = [[200, { id: "a", receipt: "r", attempt: 1, message: { data: 1 } }]];
  let acks = 0;
  const { address } = await mockNode(t, ({ path, body }) => {
    if (path === "/queue/ack" && ++acks === 1) shorten(t, "common/clock", "now", () => now() + HANG_MS + 1000);
    else if (path === "/queue/consume" && deliveries.length > 0) return deliveries.pop();
    else if (!body.wait_ms) return [200, { refused: [] }];
    return new Promise(() => {});
  });
  const { sp, log } = client(t, { urls: address });
  let isCompleted = false;
  sp.topic("t")
    .worker(() => {})
    .on("completed", () => (isCompleted = true));
  await until(() => isCompleted || log.warnings.some((line) => line.includes("delivered again")));
  assert.equal(isCompleted, true);
});

test("a listener that throws affects neither the worker nor other listeners", async (t) => {
  const { sp, log } = client(t);
  const tasks = sp.tasks("events", KEEP);
  const worker = tasks.worker({ double: (n) => (currentJob().progress("last"), 2 * n) });
  worker.on("completed", () => assert.fail("sync")).on("completed", async () => assert.fail("async"));
  for (const n of [1, 2]) {
    const [[job, result]] = await Promise.all([once(worker, "completed"), tasks.enqueue("double", [n])]);
    const { state, progress } = await sp.job("events", job.id).status();
    assert.deepEqual([job.task, result, state, progress], ["double", 2 * n, "done", "last"]);
  }
  assert.equal(log.warnings.length, 4);
});

test("beforePublish runs for every way to publish", async (t) => {
  const { sp } = client(t);
  const remove = sp.beforePublish((topic, headers) => void (headers.tenant = topic));
  const [topic, tasks, headers] = ["hooks", sp.tasks("hooks"), Object.freeze({ own: "kept" })];
  await tasks.topic.publish(1, { headers });
  await tasks.enqueueMany("a", [{ args: [], headers }]);
  await tasks.schedule("yearly", "a", [], { cron: "@yearly", headers });
  await sp.call("/queue/run-schedule", { topic, name: "yearly" });
  await sp.call("/queue/publish", { topic, messages: [{ data: 1, headers }] });
  await sp.call("/queue/batch", { topic, then: { data: 1, headers } });
  await sp.call("/atomic", { operations: [{ op: "queue.publish", topic, data: 1, headers }] });
  const delivered = (await consumeAll(sp, topic)).map(({ message: { headers } }) => [headers.own, headers.tenant]);
  assert.deepEqual(delivered, Array(6).fill(["kept", "hooks"]));
  remove();
  sp.beforePublish(async () => {});
  await assert.rejects(tasks.enqueue("a", []), /must not be async/);
});

test("aroundJob hooks nest, cannot hide an outcome, and no job sees the context of another", async (t) => {
  const { sp } = client(t);
  const [tenant, leaked, order] = [new AsyncLocalStorage(), new AsyncLocalStorage(), []];
  sp.aroundJob((job, run) => (order.push("outer"), job.headers.skip ? undefined : tenant.run(job.headers.tenant, run)));
  sp.aroundJob((_, run) => (order.push("inner"), run().catch(() => "hidden")));
  const tasks = sp.tasks("around", KEEP);
  await tasks.topic.configure({ max_deliveries: 1 });
  const jobs = await tasks.enqueueMany(
    "who",
    [{ tenant: "a" }, { tenant: "b" }, {}, { skip: "yes" }].map((headers) => ({ args: [], headers })),
  );
  const who = () => {
    const seen = [tenant.getStore().toUpperCase(), leaked.getStore()];
    leaked.enterWith("job");
    return seen;
  };
  leaked.run("worker", () => tasks.worker({ who }));
  assert.deepEqual(
    [await jobs[0].result(), await jobs[1].result()],
    [
      ["A", null],
      ["B", null],
    ],
  );
  await assert.rejects(jobs[2].result(), /TypeError/);
  await assert.rejects(jobs[3].result(), /without calling run/);
  assert.deepEqual(order.slice(0, 2), ["outer", "inner"]);
});

test("a schedule returns its ticks, can be removed, and may be declared after its end", async (t) => {
  const { sp, log } = client(t);
  const tasks = sp.tasks("scheduled");
  const [tick] = await tasks.schedule("nightly", "report", [], { cron: "0 3 * * *", timeZone: "Asia/Jakarta" });
  assert.equal(tick.getUTCHours(), 20);
  assert.equal(await tasks.unschedule("nightly"), true);
  await tasks.schedule("sale", "report", [], { everyMs: 3_600_000 });
  assert.deepEqual(
    await tasks.schedule("sale", "report", [], { everyMs: 3_600_000, endsAt: new Date("2020-01-01") }),
    [],
  );
  assert.deepEqual([await tasks.unschedule("sale"), log.warnings.length], [false, 1]);
});

test("a worker warns when another program changes the times of its schedule, but not their spelling", async (t) => {
  shorten(t, "queue/declarations", "CHECK_EVERY_MS", 1);
  const [current, old] = [client(t), client(t)];
  const declare = ({ sp }, name, cron) => sp.tasks("deployed").schedule(name, "report", [], { cron });
  await declare(current, "same", "@daily");
  await declare(current, "nightly", "0 4 * * *");
  await declare(old, "same", "0 0 * * *");
  await declare(old, "nightly", "0 3 * * *");
  current.sp.tasks("deployed").worker({ report() {} });
  await until(() => current.log.warnings.length);
  assert.match(current.log.warnings[0], /nightly of deployed has the times .*0 3 \*.* has declared .*0 4 \*/);
});

test("a worker stops asking only for a schedule that is both missing and past its end", async (t) => {
  shorten(t, "queue/declarations", "CHECK_EVERY_MS", 1);
  const ends = { ended: new Date(1), stored: new Date(1), running: new Date("2200-01-01"), endless: undefined };
  const asked = [];
  const get = (path) => {
    const topic = new URL(path, "http://node").searchParams.get("topic");
    if (path.startsWith("/schedules")) asked.push(topic);
    return { schedules: topic === "stored" ? [{ name: "s" }] : [] };
  };
  const { address } = await mockNode(t, ({ body }) => (body.wait_ms ? NEVER : [200, { next_ms: [] }]), get);
  const { sp } = client(t, { urls: address });
  for (const [topic, endsAt] of Object.entries(ends)) await sp.topic(topic).schedule("s", 1, { everyMs: 1000, endsAt });
  asked.length = 0;
  sp.topic("t").worker(assert.fail);
  await until(() => asked.length >= 4);
  assert.deepEqual(asked.slice(0, 4), ["stored", "running", "endless", "stored"]);
});

test("a schedule that has ended is not sent again each time that Redis is emptied", async (t) => {
  shorten(t, "queue/declarations", "CHECK_EVERY_MS", 1);
  let [generation, response] = [0, [200, { next_ms: [] }]];
  const get = () => ({ generation, at_ms: 0, schedules: [] });
  const respond = ({ body }) => (body.name === "ended" ? response : [200, { next_ms: [] }]);
  const { address, requests } = await mockNode(t, respond, get);
  const topic = client(t, { urls: address }).sp.topic("t");
  for (const name of ["ended", "endless"]) await topic.schedule(name, 1, { everyMs: 1000 });
  response = [422, { code: "field_invalid", retry: "no", reason: "is over before the first tick" }];
  const sent = (name) => requests.filter(({ body }) => body.name === name).length;
  for (generation of [1, 2]) await until(() => sent("endless") > generation);
  assert.equal(sent("ended"), 2);
});

test("a cron step that is larger than its field is refused before anything is stored", async (t) => {
  const { sp, log } = client(t);
  const topic = sp.topic(`long step ${process.pid}`);
  const schedule = (cron) => topic.schedule("sync", 1, { cron, paused: true });
  for (const cron of ["*/90 * * * *", " 0  0-23/36 * * *", "0 0 1/45 * *", "0 0 1 */18 *", "0 0 * * mon/14"])
    await assert.rejects(schedule(cron), /RangeError: cron: the step \S+ matches only .*everyMs/);
  await assert.rejects(schedule("0 */30 * * * *"), { code: "field_invalid" });
  assert.deepEqual(await topic.schedules(), []);

  for (const cron of ["*/60 */24 * * *", "0 0 */100,1-7 * MON", "0 0 */100, 1-7 * MON"]) await schedule(cron);
  assert.deepEqual(log.warnings, []);
});

test("a proxy that closes /cluster/emptied causes a warning", async (t) => {
  const proxy = createServer(({ url }, response) =>
    response.writeHead(url.startsWith("/cluster") ? 404 : 200).end("{}"),
  );
  const { sp, log } = client(t, { urls: await listen(t, proxy) });
  await sp.topic("t").configure({ max_deliveries: 2 });
  assert.match(log.warnings.join(), /cannot be restored if Redis is emptied.*must pass on \/cluster\/emptied/);
});

test("after Redis was emptied, only the settings that nobody has chosen since are restored", async (t) => {
  const defaults = await client(t).sp.topic("default settings").configure({ max_length: null });
  const notNull = Object.entries(defaults).filter(([, value]) => value !== null);
  assert.deepEqual(internals("queue/settings").DEFAULTS, Object.fromEntries(notNull));
  let generation = 0;
  const settings = { ...defaults, max_deliveries: 7 };
  const get = (path) => (path === "/cluster/emptied" ? { generation, at_ms: 0 } : { settings });
  const { address, requests } = await mockNode(t, () => [200, { settings }], get);
  const topic = client(t, { urls: address }).sp.topic("t");
  await topic.configure({ max_deliveries: 2, visibility_ms: 1000, max_length: 5, backoff_ms: 10 });
  await topic.configure({ visibility_ms: null, max_length: undefined, backoff_ms: 20 });
  generation++;
  await until(() => requests.length === 3);
  assert.deepEqual(
    { ...requests[2].body, request_id: 0 },
    { topic: "t", max_length: 5, backoff_ms: 20, request_id: 0 },
  );
});

test("stop with a time limit aborts a job that hangs, and requeues it without counting the attempt", async (t) => {
  const { sp } = client(t);
  const started = gate();
  const worker = sp.topic("hanging").worker(({ signal }) => new Promise(() => started.open(signal)));
  await sp.topic("hanging").publish(1);
  const signal = await started.opened;
  await worker.stop({ timeoutMs: 10 });
  assert.equal(signal.reason.code, "worker_stopped");
  await until(async () => (await sp.topic("hanging").counts()).ready);
  assert.equal((await consumeAll(sp, "hanging"))[0].attempt, 1);
});

test("stop with a time limit does not wait for a node that hangs", async (t) => {
  const deliveries = [[200, { id: "a", receipt: "r", attempt: 1, message: { data: 1 } }]];
  const { address, requests } = await mockNode(
    t,
    ({ path }) => (path === "/queue/consume" && deliveries.pop()) || new Promise(() => {}),
  );
  const { sp, log } = client(t, { urls: address });
  sp.topic("t").worker(() => {});
  await until(() => requests.some(({ path }) => path === "/queue/ack"));
  withRealTimeouts(t);
  await sp.close({ timeoutMs: 10 });
  assert.match(log.warnings.join(), /Message a of t may be delivered again/);
});

test("isDuplicate says that enqueue or enqueueMany has added nothing, and is no field of the job", async (t) => {
  const { sp } = client(t);
  const tasks = sp.tasks("duplicate jobs");
  const [first, second] = [await tasks.enqueue("a", [], { id: "7" }), await tasks.enqueue("a", [], { id: "7" })];
  const many = await tasks.enqueueMany(
    "a",
    ["7", "8", "8"].map((id) => ({ args: [], id })),
  );
  assert.deepEqual(
    [first, second, ...many, sp.job(first.topic, "7")].map((job) => job.isDuplicate),
    [false, true, true, false, true, false],
  );
  assert.equal(JSON.stringify(second), '{"topic":"duplicate jobs","id":"7"}');
});
