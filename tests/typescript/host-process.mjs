// The client in a build, under jsdom's globals, beside a tracer, and with a blocked event loop.
import assert from "node:assert/strict";
import { AsyncLocalStorage } from "node:async_hooks";
import { once } from "node:events";
import https from "node:https";
import { test } from "node:test";

import { Reject } from "simpul";

import { advanceLeases, block, client, KEEP, mockWorker, shorten, until } from "./helpers.mjs";

test("a worker takes no job during next build, but does in a running server", async (t) => {
  t.after(() => delete process.env.NEXT_PHASE);
  const { sp, log } = client(t);
  const topic = sp.topic(`next ${process.pid}`);
  await topic.publish(1);

  process.env.NEXT_PHASE = "phase-production-build";
  assert.deepEqual(topic.worker(assert.fail).health().problems, ["stopped"]);

  process.env.NEXT_PHASE = "phase-production-server";
  const worker = topic.worker(() => {});
  const [message] = await once(worker, "completed");
  assert.deepEqual([message.attempt, log.warnings], [1, []]);
});

test("a worker runs with signals that are not Node's, and without a global TextEncoder, as in jsdom", async (t) => {
  const { AbortController, TextEncoder } = globalThis;
  t.after(() => Object.assign(globalThis, { AbortController, TextEncoder }));
  globalThis.TextEncoder = undefined;
  globalThis.AbortController = function () {
    const real = new AbortController();
    const signal = {};
    for (const name of ["aborted", "reason"]) Object.defineProperty(signal, name, { get: () => real.signal[name] });
    for (const name of ["addEventListener", "removeEventListener", "throwIfAborted"]) {
      signal[name] = (...args) => real.signal[name](...args);
    }
    return { signal, abort: (reason) => real.abort(reason) };
  };
  const topic = client(t).sp.topic(`jsdom ${process.pid}`);
  await topic.publish(1);
  const worker = topic.worker(async ({ retrying }) => {
    throw new Reject(await retrying({ attempts: 1, timeoutMs: 600_000 }).step("reason", () => "refused"));
  });
  const [, error, { dead }] = await once(worker, "failed");
  assert.deepEqual([error.message, dead], ["refused", true]);
});

test("the poll that restores settings and jobs leave the caller's context, and publishes keep it", async (t) => {
  shorten(t, "queue/declarations", "CHECK_EVERY_MS", 10);
  const trace = new AsyncLocalStorage();
  const spans = [];
  const { request } = https;
  t.mock.method(https, "request", (url, options) => {
    spans.push({ path: new URL(url).pathname, parent: trace.getStore() });
    return request(url, options);
  });
  const parentsOf = (path) => spans.filter((span) => span.path === path).map(({ parent }) => parent);
  const topic = client(t).sp.topic(`traced ${process.pid}`);
  const inJob = await trace.run("request", async () => {
    await topic.configure({ max_deliveries: 3 });
    await topic.publish(1);
    return new Promise((resolve) => topic.worker(() => resolve(trace.getStore())));
  });
  await until(() => parentsOf("/cluster/emptied").length >= 3);
  assert.deepEqual(parentsOf("/cluster/emptied").slice(0, 3), ["request", undefined, undefined]);
  assert.deepEqual([inJob, ...parentsOf("/queue/publish")], [undefined, "request"]);
});

test("a job that blocks beyond its time limit completes, and the log says for how long", async (t) => {
  const { sp, log } = client(t);
  const topic = sp.topic(`blocking ${process.pid}`);
  await topic.publish(1, { id: "a" });
  await once(
    topic.worker(() => block(300), { timeLimitMs: 50 }),
    "completed",
  );
  assert.equal(log.warnings.length, 1);
  const [, ms] = /blocked for (\d+) ms. Message a of .* time limit of 50 ms/.exec(log.warnings[0]);
  assert.ok(ms >= 300);
});

test("a block beyond the visibility timeout is logged with its length", async (t) => {
  const { log, sent } = await mockWorker(t, () => block(400), {}, { visibilityMs: 300 });
  await sent("/queue/ack");
  const [, ms] = /blocked for (\d+) ms. Message a of t .* visibility timeout of 300 ms/.exec(log.warnings.join());
  assert.ok(ms >= 400);
});

test("a short block is not logged, even if a test moves the clock beyond the visibility timeout", async (t) => {
  const handle = () => {
    block(20);
    advanceLeases(3_600_000);
  };
  const { log, sent } = await mockWorker(t, handle, {}, { timeLimitMs: 60_000 });
  await sent("/queue/ack");
  assert.deepEqual(log.warnings, []);
});

function failToLog() {
  throw new Error("the log is down");
}

/** Returns a function that gives what was written to standard error so far. */
function captureStderr(t) {
  const write = t.mock.method(process.stderr, "write", () => true);
  return () => write.mock.calls.map((call) => call.arguments[0]).join("");
}

const FAILING_LOGS = {
  throws: () => ({ info: failToLog, warn: failToLog, error: failToLog }),
  rejects: () => ({ warn: async () => failToLog() }),
  "is a patched console that throws": (t) => {
    for (const level of ["info", "warn", "error"]) t.mock.method(console, level, failToLog);
    return console;
  },
};

for (const [fault, makeLog] of Object.entries(FAILING_LOGS)) {
  test(`a worker settles all jobs if its log ${fault}`, async (t) => {
    const stderr = captureStderr(t);
    const { sp } = client(t, { log: makeLog(t) });
    const tasks = sp.tasks(`log ${fault} ${process.pid}`, KEEP);
    await tasks.topic.configure({ max_deliveries: 1 });
    const jobs = await Promise.all([1, 2, 3, 4].map((number) => tasks.enqueue("requireEven", [number])));
    tasks.worker({ requireEven: (number) => assert.ok(number % 2 === 0, "the number is odd") });
    await sp.runWorkers({ burst: true });
    const states = await Promise.all(jobs.map(async (job) => (await job.status()).state));
    assert.deepEqual(states, ["dead", "done", "dead", "done"]);
    assert.match(stderr(), /the number is odd[^]*the log is down/);
  });
}

test("an error of the log reaches the caller once the last worker has stopped", async (t) => {
  const stderr = captureStderr(t);
  const { sp } = client(t, { log: { warn: failToLog } });
  const [first, second] = ["first", "second"].map((name) => sp.topic(`${name} ${process.pid}`).worker(() => {}));
  await first.stop();
  await second.stop({ unknownOption: 1 });
  assert.match(stderr(), /unknownOption/);
  await assert.rejects(sp.close({ unknownOption: 1 }), /the log is down/);
});
