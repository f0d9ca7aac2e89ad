// What keeps a worker's jobs and leases safe: its context, renewals and subscription. test_package.py runs this.
import assert from "node:assert/strict";
import { AsyncLocalStorage } from "node:async_hooks";
import { randomUUID } from "node:crypto";
import dns from "node:dns";
import { once } from "node:events";
import { test } from "node:test";

import { currentJob } from "simpul";

import { client, gate, internals, KEEP, mockNode, mockWorker, NEVER, shorten, until } from "./helpers.mjs";

const HOUR_MS = 3_600_000;
const nextMessage = (topic, options) => new Promise((resolve) => topic.worker(resolve, options));

test("a worker that is created in a request runs its jobs and listeners outside that context", async (t) => {
  const visitor = new AsyncLocalStorage();
  const { sp } = client(t);
  const tasks = sp.tasks(randomUUID(), KEEP);
  const worker = visitor.run("ada", () => tasks.worker({ who: () => visitor.getStore() ?? "nobody" }));
  const inListener = new Promise((resolve) => worker.on("completed", () => resolve(visitor.getStore())));
  const enqueue = () => visitor.run("bob", () => tasks.enqueue("who", [], { headers: { visitor: "bob" } }));
  assert.deepEqual([await (await enqueue()).result(), await inListener], ["nobody", undefined]);
  sp.aroundJob((job, run) => visitor.run(job.headers.visitor, run));
  assert.equal(await (await enqueue()).result(), "bob");
});

test("the field task of a plain message is no task's name, and stays out of the log", async (t) => {
  const { sp, log } = client(t);
  const topic = sp.topic(randomUUID());
  await topic.publishMany([{ data: { task: "call Ada", due: 1 } }, { data: { task: "resize", args: [] } }]);
  const names = [];
  topic.worker(() => Promise.reject(new Error(`attempt ${names.push(currentJob().task)}`)));
  await until(() => log.warnings.length >= 2);
  assert.deepEqual(names.slice(0, 2), [undefined, "resize"]);
  assert.doesNotMatch(log.warnings.join(), /Ada/);
});

test("a job of an unknown task waits without an attempt, and job_pending names the task", async (t) => {
  const { sp } = client(t);
  const tasks = sp.tasks(randomUUID(), KEEP);
  await tasks.topic.configure({ max_deliveries: 1 });
  const job = await tasks.enqueue("added", []);
  const old = tasks.worker({ known() {} });
  await once(old, "failed");
  await old.stop();
  assert.match((await job.status()).error, /unknown task added/);
  await assert.rejects(job.result({ waitMs: 0 }), { code: "job_pending", message: /unknown task added/ });
  await tasks.topic.kick([job.id]);
  tasks.worker({ added: () => currentJob().attempt });
  assert.equal(await job.result(), 1);
});

test("a long lease of a delivery is extended at the longest interval of renewals", async (t) => {
  shorten(t, "transport/pool", "RENEWAL_INTERVAL_MS_MAX", 1);
  const { requests } = await mockWorker(t, () => NEVER, {}, { visibilityMs: HOUR_MS });
  await until(() => requests.filter(({ path }) => path === "/queue/extend").length >= 2);
});

test("a long lease of a lock is renewed at the longest interval of renewals", async (t) => {
  shorten(t, "transport/pool", "RENEWAL_INTERVAL_MS_MAX", 20);
  const { sp } = client(t);
  const posts = t.mock.method(sp.context.transport, "postTimed");
  const renewals = () => posts.mock.calls.filter(({ arguments: [path] }) => path === "/lock/renew");
  await sp.withLock(randomUUID(), { ttlMs: HOUR_MS }, () => until(() => renewals().length >= 2));
});

test("a failed lookup leaves the open connection, so concurrent calls succeed in an outage of DNS", async (t) => {
  const { address, requests } = await mockNode(t, () => [200, {}]);
  let failures;
  const found = [{ address: "127.0.0.1", family: 4 }];
  t.mock.method(dns, "lookup", async (_host, { all }, callback) => {
    if (failures === undefined) return setImmediate(() => callback(null, all ? found : found[0].address, 4));
    await until(() => requests.length > 1);
    failures++;
    callback(Object.assign(new Error("no response"), { code: "EAI_AGAIN" }));
  });
  const { sp } = client(t, { urls: address.replace("127.0.0.1", "localhost") });
  const renew = () => sp.call("/lock/renew", {});
  await renew();
  failures = 0;
  await Promise.all([renew(), renew()]);
  assert.ok(failures > 0);
});

async function temporarySubscription(t, idle_ms) {
  const { sp, log } = client(t);
  const source = { topic: randomUUID(), subscription: "screen" };
  await sp.call("/queue/subscribe", { ...source, idle_ms });
  const subscriptions = async () => Object.keys((await sp.topic(source.topic).status()).subscriptions ?? {});
  return { sp, log, source, subscriptions, topic: sp.topic(source.topic, { subscription: "screen" }) };
}

test("a worker restores its temporary subscription after it has expired, with its settings", async (t) => {
  const { sp, log, source, subscriptions, topic } = await temporarySubscription(t, HOUR_MS);
  await topic.configure({ max_deliveries: 9 });
  // To the worker, this is an expiry: the idle time has passed, and the subscription is gone.
  await client(t).sp.call("/queue/unsubscribe", source);
  internals("common/clock").advanced.ms += HOUR_MS;
  const received = nextMessage(topic);
  await until(() => log.warnings.length > 0);
  assert.match(log.warnings.join(), /^The temporary subscription screen of \S+ had expired/);
  assert.deepEqual(await subscriptions(), ["screen"]);
  await sp.topic(source.topic).publish("after");
  assert.equal((await received).data, "after");
  assert.equal((await topic.status()).settings.max_deliveries, 9);
});

for (const isBusy of [false, true]) {
  test(`${isBusy ? "a busy" : "an idle"} worker does not undo an operator's unsubscribe`, async (t) => {
    const { sp, log, source, subscriptions, topic } = await temporarySubscription(t, HOUR_MS);
    shorten(t, "worker/fetcher", "WAIT_MS", 100);
    const [started, finish] = [gate(), gate()];
    const worker = topic.worker(() => (started.open(), finish.opened), { visibilityMs: 12 * HOUR_MS });
    await until(() => worker.health().ready);
    if (isBusy) {
      await sp.topic(source.topic).publish(1);
      await started.opened;
      internals("common/clock").advanced.ms += 2 * HOUR_MS;
    }
    await client(t).sp.call("/queue/unsubscribe", { ...source, force: true });
    finish.open();
    await until(() => worker.health().problems.includes("subscription_unknown"));
    internals("common/clock").advanced.ms += 2 * HOUR_MS;
    const posts = t.mock.method(sp.context.transport, "postTimed");
    await until(() => posts.mock.calls.filter(({ arguments: [path] }) => path === "/queue/consume").length >= 2);
    assert.deepEqual(await subscriptions(), []);
    assert.doesNotMatch(log.warnings.join(), /had expired/);
  });
}

test("a fetch waits for at most half of the idle time, so a healthy worker can recognize an unsubscribe", async (t) => {
  const { address, requests } = await mockNode(t, ({ body }) =>
    body.wait_ms > 100 ? NEVER : [200, { created: true }],
  );
  shorten(t, "worker/fetcher", "WAIT_MS", HOUR_MS);
  const { sp } = client(t, { urls: address });
  await sp.call("/queue/subscribe", { topic: "t", subscription: "screen", idle_ms: HOUR_MS });
  sp.topic("t", { subscription: "screen" }).worker(assert.fail);
  const fetches = () => requests.filter(({ path }) => path === "/queue/consume");
  await until(() => fetches().length === 2);
  assert.ok(fetches()[1].body.wait_ms <= HOUR_MS / 2);
});

test("a first subscribe to a topic with a busy worker needs force", async (t) => {
  const { sp } = client(t);
  const topic = sp.topic(randomUUID());
  await topic.publish(1);
  await new Promise((resolve) => topic.worker(() => (resolve(), NEVER)));
  const request = { topic: topic.name, subscription: "audit" };
  await assert.rejects(sp.call("/queue/subscribe", request), { code: "topic_has_consumers" });
  await sp.call("/queue/subscribe", { ...request, force: true });
});
