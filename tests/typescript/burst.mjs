// Workers that stop when no job is due. test_package.py runs this beside the installed package.
import assert from "node:assert/strict";
import { test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";

import { currentJob, Reject } from "simpul";

import {
  client,
  closedAddress,
  gate,
  internals,
  KEEP,
  mockNode,
  NEVER,
  recordingLog,
  shorten,
  until,
} from "./helpers.mjs";

test("a burst runs children, parents, cleanups and jobs behind key_rate, and counts what it leaves", async (t) => {
  const [ledger, summaries] = [[], []];
  const log = { ...recordingLog(), info: (line) => summaries.push(line) };
  const { sp } = client(t, { log });
  const [orders, mails, paused] = ["orders", "mails", "paused"].map((name) => sp.tasks(`burst ${name}`, KEEP));
  const note = (effect) => void ledger.push(effect);
  async function saga() {
    await currentJob().onFailure("undo", orders.call("note", ["cleanup"]));
    await currentJob().child("child", mails.call("note", ["child"]));
    throw new Reject("no stock");
  }
  await mails.topic.configure({ key_rate: 1, per_ms: 2_000 });
  for (const effect of ["a", "b"]) await mails.enqueue("note", [effect], { key: "customer" });
  await orders.enqueue("saga", []);
  await orders.enqueue("note", ["later"], { delayMs: 600_000 });
  await paused.enqueue("note", ["paused"]);
  await paused.topic.pause();
  for (const tasks of [orders, mails, paused]) tasks.worker({ note, saga });
  await sp.runWorkers({ burst: true, timeoutMs: 60_000 });
  assert.deepEqual(ledger.sort(), ["a", "b", "child", "cleanup"]);
  assert.match(summaries.join(), /1 in paused topics, 1 delayed or suspended, 0 with other workers/);
  assert.deepEqual(log.warnings, []);
});

test("a burst leaves the message of another worker", async (t) => {
  const { open, opened } = gate();
  const busy = client(t).sp.topic("burst shared");
  await busy.publish(1);
  await new Promise((begun) => busy.worker(() => Promise.all([begun(), opened])));
  const { sp } = client(t);
  sp.topic("burst shared").worker(assert.fail);
  await sp.runWorkers({ burst: true });
  assert.equal((await busy.status()).inflight, 1);
  open();
});

test("a burst throws after a long outage", async (t) => {
  shorten(t, "worker/burst", "OUTAGE_MS", 100);
  shorten(t, "worker/burst", "REQUEST_TIMEOUT_MS", 100);
  shorten(t, "transport/transport", "CLEANUP_TIMEOUT_MS", 100);
  const { sp } = client(t, { urls: await closedAddress() });
  const worker = sp.topic("t").worker(assert.fail);
  await assert.rejects(sp.runWorkers({ burst: true }), { code: "no_answer" });
  assert.deepEqual(worker.health().problems, ["stopped"]);
});

test("a burst does not read its topic while a function runs", async (t) => {
  const { prototype } = internals("worker/burst").Burst;
  const [checks, reads] = ["statesIfIdle", "readState"].map((method) => t.mock.method(prototype, method).mock);
  const topic = client(t).sp.topic("burst reads");
  await topic.publish(1);
  const { sp } = client(t);
  let readsDuringJob;
  sp.topic("burst reads").worker(async () => {
    for (const calls of [checks, reads]) calls.resetCalls();
    await until(() => checks.callCount() > 2);
    readsDuringJob = reads.callCount();
  });
  await sp.runWorkers({ burst: true });
  assert.equal(readsDuringJob, 0);
  assert.ok(reads.callCount() > 0);
});

const FAULTS = {
  "its node is down": ({ socket }) => (socket.destroy(), NEVER),
  "Redis is down": () => [503, { code: "store_unavailable", detail: "no Redis", retry: "later" }],
  "a proxy has no node": () => [502, "<html>"],
  "its key is revoked": () => [401, { code: "key_unknown", detail: "no such key", retry: "no" }],
};

for (const [fault, fail] of Object.entries(FAULTS)) {
  test(`a burst whose slots are all busy gives up if ${fault}`, async (t) => {
    shorten(t, "worker/burst", "OUTAGE_MS", 500);
    shorten(t, "worker/burst", "REQUEST_TIMEOUT_MS", 1_000);
    shorten(t, "transport/transport", "CLEANUP_TIMEOUT_MS", 100);
    const { open: beginOutage, opened: outage } = gate();
    let isFailing = false;
    const deliveries = [{ id: "a", receipt: "r", attempt: 1, message: { data: 1 } }];
    async function respond(request) {
      if (request.path === "/queue/heartbeat") await outage;
      if (isFailing) return fail(request);
      return [200, request.path === "/queue/consume" ? deliveries.pop() : { refused: [] }];
    }
    const read = () => (isFailing ? "<html>" : { ready: 1, settings: {} });
    const { sp } = client(t, { urls: (await mockNode(t, respond, read)).address });
    sp.topic("t").worker(() => {
      isFailing = true;
      beginOutage();
      return NEVER;
    });
    // The code is no_answer if the timeout of a read cuts its last retry short. The message has the cause in both cases.
    await assert.rejects(sp.runWorkers({ burst: true, timeoutMs: 0 }), /does not respond like a Simpul node/);
  });
}

test("a burst counts an outage from the first failed attempt while other nodes hang", async (t) => {
  shorten(t, "worker/burst", "OUTAGE_MS", 500);
  shorten(t, "transport/transport", "CLEANUP_TIMEOUT_MS", 100);
  const { open: beginOutage, opened: outage } = gate();
  const { open: endOutage, opened: recovery } = gate();
  const deliveries = [{ id: "a", receipt: "r", attempt: 1, message: { data: 1 } }];
  let failingPort;
  async function respond({ path, socket }) {
    if (path !== "/queue/heartbeat") return [200, path === "/queue/consume" ? deliveries.pop() : { refused: [] }];
    await outage;
    failingPort ??= socket.localPort;
    if (socket.localPort === failingPort) socket.destroy();
    await recovery;
    return [200, {}];
  }
  const startNode = async () => (await mockNode(t, respond, () => ({ ready: 1, settings: {} }))).address;
  const { sp } = client(t, { urls: [await startNode(), await startNode()] });
  let reads;
  sp.topic("t").worker(async () => {
    const { prototype } = internals("worker/burst").Burst;
    const checks = t.mock.method(prototype, "maySkipReads").mock;
    await until(() => checks.calls.some(({ result }) => result));
    reads = t.mock.method(prototype, "readState", async () => {
      await sleep(600);
      endOutage();
      throw internals("transport/retry-policy").noResponse("The read has timed out.", false, "");
    }).mock;
    beginOutage();
    return NEVER;
  });
  const running = assert.rejects(sp.runWorkers({ burst: true, timeoutMs: 0 }), { code: "no_answer" });
  await until(() => reads?.callCount() > 0);
  await running;
  assert.equal(reads.callCount(), 1);
});

test("a burst starts no job if the key lacks a scope for another topic", async (t) => {
  shorten(t, "worker/burst", "OUTAGE_MS", Infinity);
  const { open, opened: delivered } = gate();
  const deliveries = [{ id: "a", receipt: "r", attempt: 1, message: { data: 1 } }];
  async function respond({ path, body }) {
    if (body.topic === "refused") {
      await delivered;
      return [403, { code: "scope_missing", detail: "no scope", retry: "no" }];
    }
    if (path === "/queue/consume" && deliveries.length > 0) return [200, deliveries.pop()];
    if (path === "/queue/consume") open();
    return body.wait_ms ? NEVER : [200, { refused: [] }];
  }
  const { address, requests } = await mockNode(t, respond, () => ({ ready: 1, settings: {} }));
  const { sp } = client(t, { urls: address });
  const handle = t.mock.fn();
  for (const topic of ["allowed", "refused"]) sp.topic(topic).worker(handle, { concurrency: 2 });
  await assert.rejects(sp.runWorkers({ burst: true }), { code: "scope_missing" });
  assert.equal(handle.mock.callCount(), 0);
  assert.ok(requests.some(({ path, body }) => path === "/queue/undeliver" && body.receipts.includes("r")));
});

test("a burst without an outbox does not retry an error that is no SimpulError", async (t) => {
  shorten(t, "worker/burst", "OUTAGE_MS", Infinity);
  const { sp } = client(t);
  const failure = new TypeError("not an outage");
  t.mock.method(internals("worker/burst").Burst.prototype, "readState").mock.mockImplementationOnce(() => {
    throw failure;
  });
  sp.topic("burst failing").worker(assert.fail);
  await assert.rejects(sp.runWorkers({ burst: true }), failure);
});
