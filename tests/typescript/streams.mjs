// `job.emit` and `job.stream`. test_node_programs.py runs this with a real node.
import assert from "node:assert/strict";
import { AsyncResource } from "node:async_hooks";
import { getEventListeners, once } from "node:events";
import { Readable } from "node:stream";
import { test } from "node:test";
import { setImmediate as nextIteration, setTimeout as delay } from "node:timers/promises";

import { currentJob, JobFailed, Reject } from "simpul";
import superjson from "superjson";

import {
  client,
  durable,
  gate,
  HANG_MS,
  internals,
  KEEP,
  mockNode,
  mockWorker,
  NEVER,
  output,
  range,
  shorten,
  until,
} from "./helpers.mjs";

internals("steps/lifecycle/run").BRIEF_WAIT_MS = HANG_MS; // a slow node would cause gaps

const STORED = [200, { dropped: false }];
const refusal = (status, code, fields) => [status, { code, retry: "no", ...fields }];
const bodiesOf = (requests, path) => requests.filter((request) => request.path === path).map(({ body }) => body);

/** The stream as lines. The code of its error is the last. */
async function read(job, options) {
  const lines = [];
  try {
    for await (const { kind, step, value } of job.stream(options)) {
      lines.push({ value: `${step}: ${value}`, begin: `begin ${step}`, gap: "gap" }[kind]);
    }
  } catch (error) {
    lines.push(error.code ?? error);
  }
  return lines;
}

function emitAndThrow(value, error = new Error("down")) {
  currentJob().emit(value);
  throw error;
}

test("a value belongs to the innermost step, also beside a concurrent step and under a lock", async (t) => {
  const { sp, job, log } = await durable(t, async ({ emit, step }) => {
    const [first, second] = [gate(), gate()];
    await step("outer", async () => {
      emit(1);
      const left = step("left", async () => {
        emit(2);
        first.open();
        await second.opened;
        emit(4);
      });
      await first.opened;
      await Promise.all([left, step("right", () => second.open(emit(3)))]);
      await sp.withLock("stream", () => emit(5));
    });
    emit(6);
  });
  const [left, right] = ["outer > left", "outer > right"];
  const inner = [`begin ${left}`, `${left}: 2`, `begin ${right}`, `${right}: 3`, `${left}: 4`];
  assert.deepEqual(await read(job), ["begin outer", "outer: 1", ...inner, "outer: 5", "begin null", "null: 6"]);
  assert.deepEqual(log.warnings, []);
});

test("a suspension flushes, a replayed step emits nothing, and a later step begins without a value", async (t) => {
  shorten(t, "steps/streams/stream-sender", "INTERVAL_MS", 10 * HANG_MS);
  const { job, stopsAt } = await durable(t, async ({ emit, step, waitFor }) => {
    await step("a", () => emit(1));
    emit(2);
    await waitFor("go");
    await step("b", () => {});
  });
  await stopsAt("go");
  await job.signal("go");
  assert.deepEqual(await read(job), ["begin a", "a: 1", "begin null", "null: 2", "begin null", "null: 2", "begin b"]);
});

for (const timeoutMs of [undefined, 1]) {
  test(`a retry drops the late values of an attempt that has ${timeoutMs ? "timed out" : "thrown"}`, async (t) => {
    const retried = gate();
    let late;
    const { job } = await durable(t, ({ emit, retrying }) =>
      retrying({ backoffMs: 0, timeoutMs }).step("a", async () => {
        if (late) {
          retried.open();
          await late;
          return emit(2);
        }
        emit(1);
        late = retried.opened.then(() => emit("late"));
        await (timeoutMs ? NEVER : Promise.reject(new Error("down")));
      }),
    );
    assert.deepEqual(await read(job), ["begin a", "a: 1", "begin a", "a: 2"]);
  });
}

for (const [title, run] of [
  ["throws", ({ step }) => step("a", () => emitAndThrow(1))],
  ["has used its attempts", ({ retrying }) => retrying({ attempts: 1 }).step("a", () => emitAndThrow(1))],
  ["has a result without JSON", ({ step, emit }) => step("a", () => [emit(1), 1n])],
]) {
  test(`the text of a step that ${title} is void`, async (t) => {
    const { job } = await durable(t, (message) => run(message).catch(() => {}));
    assert.deepEqual(await read(job), ["begin a", "a: 1", "begin a"]);
  });
}

for (const [title, restarted, expected] of [
  ["another step", ({ step }) => step("b", () => {}), ["begin a", "begin b"]],
  ["no step", ({ emit }) => emit(2), ["begin null", "null: 2", "begin a"]],
]) {
  test(`a failure ends the stream with JobFailed, and a restart with ${title} voids the old text`, async (t) => {
    let runs = 0;
    const { job, tasks } = await durable(t, async (message) => {
      if (runs++ > 0) return restarted(message);
      await message.step("a", () => message.emit(1));
      throw new Reject("no");
    });
    const stream = job.stream();
    await stream.next();
    const { value: last } = await stream.next();
    await assert.rejects(stream.next(), JobFailed);
    await tasks.topic.redrive({ restart: true });
    assert.deepEqual(await read(job, { after: last.id }), expected);
  });
}

test("emit does not throw after a cancel or the end, and the text so far stays", async (t) => {
  const { job, events } = await durable(t, ({ emit, step, signal }) =>
    step("a", async () => {
      events.push(emit);
      await Promise.all([once(signal, "abort"), job.cancel()]);
      emitAndThrow(1, signal.reason);
    }),
  );
  assert.deepEqual(await read(job), ["begin a", "a: 1", "job_cancelled"]);
  events[0]("late");
});

test("values are plain JSON with a transformer, and those without that form are gaps with one warning", async (t) => {
  const { sp, log } = client(t);
  const tasks = sp.tasks(`stream values ${process.pid}`, { ...KEEP, transformer: superjson });
  const [cycle, changed, largest] = [[], { n: 1 }, "é".repeat(8191)];
  cycle.push(cycle);
  const refused = [1n, cycle, NaN, new Map(), Symbol(), () => {}, { toJSON: assert.fail }, `${largest}x`];
  tasks.worker({
    run() {
      [...refused, undefined, new Date(0), "\ud83d", changed, largest].forEach({ ...currentJob() }.emit);
      changed.n = 2;
      return 1n;
    },
  });
  const { topic, id } = await tasks.enqueue("run", []);
  const seen = [];
  for await (const { kind, value } of client(t).sp.job(topic, id).stream()) seen.push(kind === "value" ? value : kind);
  assert.deepEqual(seen, [
    "begin",
    ...refused.map(() => "gap"),
    null,
    new Date(0).toJSON(),
    "\ufffd",
    { n: 1 },
    largest,
  ]);
  assert.equal(log.warnings.length, 1);
});

test("a Buffer is emitted as its JSON without a warning", async (t) => {
  const { job, log } = await durable(t, ({ emit }) => emit(Buffer.from("a")));
  const values = [];
  for await (const { kind, value } of job.stream()) if (kind === "value") values.push(value);
  assert.deepEqual([values, log.warnings], [[{ type: "Buffer", data: [97] }], []]);
});

for (const [path, requestFor, ending] of [
  ["/queue/ack", ({ topic, receipt }) => ({ topic, receipts: [receipt] }), []],
  ["/atomic", ({ topic, receipt }) => ({ operations: [{ op: "queue.ack", topic, receipt }] }), []],
  ["/queue/bury", ({ topic, receipt }) => ({ topic, receipt, reason: "over" }), ["job_failed"]],
]) {
  test(`a function that ends its delivery with ${path} keeps all values`, async (t) => {
    shorten(t, "steps/streams/stream-sender", "INTERVAL_MS", 10 * HANG_MS);
    const { sp, job } = await durable(t, async (message) => {
      [1, 2].forEach(message.emit);
      await sp.call(path, requestFor(message));
    });
    assert.deepEqual(await read(job), ["begin null", "null: 1", "null: 2", ...ending]);
  });
}

test("a callback's values belong to its step only with AsyncResource.bind", async (t) => {
  const socket = new AsyncResource("socket");
  const { job } = await durable(t, ({ emit, step }) =>
    step("a", () => {
      socket.runInAsyncScope(AsyncResource.bind(() => emit(1)));
      socket.runInAsyncScope(() => emit(0));
    }),
  );
  assert.deepEqual(await read(job), ["begin a", "a: 1", "begin null", "null: 0"]);
});

for (const opener of ["attempt", "step", "run", "job"]) {
  test(`values from the listener of a socket that an earlier ${opener} has opened get a warning`, async (t) => {
    let socket;
    const { job, tasks, log } = await durable(t, async ({ retrying, sleep }) => {
      const talk = () => {
        if (socket) return socket.runInAsyncScope(() => currentJob().emit("dropped"));
        socket = new AsyncResource("socket");
        if (opener === "attempt") throw new Error("down");
      };
      if (opener === "job") return talk();
      await retrying({ backoffMs: 0 }).step("a", talk);
      if (opener === "run") await sleep("pause", 1);
      await retrying().step("b", talk);
    });
    await job.result();
    if (opener === "job") await (await tasks.enqueue("run", [])).result();
    assert.equal(log.warnings.filter((warning) => /has ended.*AsyncResource/.test(warning)).length, 1);
  });
}

test("a callback that emits after its job has returned causes no gap", async (t) => {
  const { job } = await durable(t, ({ emit }) => {
    emit(1);
    setImmediate(emit, "late");
  });
  assert.deepEqual(await read(job), ["begin null", "null: 1"]);
});

test("a flood keeps its newest values after a gap", async (t) => {
  const { job, log } = await durable(t, ({ emit }) => range(100_000).forEach(emit));
  const lines = await read(job);
  assert.match(String(log.warnings), /emits faster/);
  const kept = lines.slice(lines.lastIndexOf("gap") + 1);
  const all = range(100_000).map((value) => `null: ${value}`);
  assert.ok(kept.length > 20_000 && kept.length < 30_000);
  assert.deepEqual(kept, all.slice(-kept.length));
});

test("a reader continues after a break, and ends at an abort or a close", async (t) => {
  const finish = gate();
  const { job } = await durable(t, async ({ emit }) => {
    emit(1);
    await finish.opened;
  });
  const [controller, reason] = [new AbortController(), new Error("the browser has left")];
  const { signal } = controller;
  let after;
  for await (const item of job.stream({ after: null, signal })) {
    after = item.id;
    if (item.kind === "value") break;
  }
  assert.deepEqual(getEventListeners(signal, "abort"), []);
  const [waiting, withinPage] = [read(job, { after, signal }), job.stream({ signal })];
  await withinPage.next();
  controller.abort(reason);
  await assert.rejects(withinPage.next(), reason);
  assert.deepEqual([await waiting, await read(job, { signal })], [[reason], [reason]]);

  const { sp } = client(t);
  const [closed] = await Promise.all([read(sp.job(job.topic, job.id), { after }), sp.close()]);
  assert.deepEqual(closed, ["client_closed"]);
  finish.open();
  assert.deepEqual(await read(job, { after }), []);
  assert.deepEqual(await read(job, { after: "unknown" }), ["gap", "begin null", "null: 1"]);
  assert.throws(() => job.stream({ from: after }), TypeError);
});

for (const [title, startReading] of [
  ["cancelling a ReadableStream", readAsWebStream],
  ["destroying a Readable", (items) => readAsNodeStream(items)],
  ["destroying a Readable with an error", (items) => readAsNodeStream(items, new Error("the browser has left"))],
]) {
  test(`${title} closes the connection of a waiting reader without a signal`, async (t) => {
    const { address, requests } = await mockNode(t, () => NEVER);
    const stopReading = startReading(client(t, { urls: address }).sp.job("t", "a").stream());
    await until(() => requests.length === 1);
    const stopped = stopReading();
    await until(() => requests[0].socket.destroyed);
    await stopped;
  });
}

function readAsWebStream(items) {
  const reader = ReadableStream.from(items).getReader();
  const reading = reader.read();
  return () => Promise.all([reader.cancel(), reading]);
}

function readAsNodeStream(items, error) {
  const readable = Readable.from(items).resume();
  return async () => {
    const [thrown] = await once(readable.destroy(error), error ? "error" : "close");
    assert.equal(thrown, error);
  };
}

test("a worker whose message has no stream completes it with one warning", async (t) => {
  const { sp, log } = client(t);
  const topic = sp.topic(`no stream ${process.pid}`);
  await topic.publish(1);
  const worker = topic.worker(() => range(2).forEach(currentJob().emit));
  await once(worker, "completed");
  assert.equal(log.warnings.length, 1);
  assert.match(log.warnings[0], /needs `keepMs`/);
});

test("emit throws in a bulk worker", async (t) => {
  const topic = client(t).sp.topic(`bulk stream ${process.pid}`);
  await topic.publish(1);
  let thrown;
  const worker = topic.bulkWorker(() => {
    try {
      currentJob().emit(1);
    } catch (error) {
      thrown = error;
    }
  });
  await once(worker, "completed");
  assert.match(String(thrown), /TypeError: A bulk worker has no .*stream/);
});

for (const [resource, concurrency, key, warning] of [
  ["slot", 1, undefined, /every slot of its worker/],
  ["ordering key", 2, "k", /the same key "k"/],
]) {
  test(`a job that reads the stream of a job that needs its ${resource} logs why it waits`, async (t) => {
    shorten(t, "tasks/result-waits", "CHECK_EVERY_MS", 1);
    const { sp, log } = client(t);
    const tasks = sp.tasks(`reader needs ${resource} ${process.pid}`, KEEP);
    const reader = async () => read(await tasks.enqueue("writer", [], { key }));
    await tasks.enqueue("reader", [], { key });
    tasks.worker({ reader, writer() {} }, { concurrency });
    await until(() => log.warnings.length);
    assert.match(log.warnings[0], warning);
  });
}

test("a job that reads a stream probes without step results, and reads on if the probe fails", async (t) => {
  const item = { id: "40-1.1", kind: "value", step: null, value: "a" };
  const pages = [{ items: [] }, { items: [item] }];
  const received = gate();
  const handle = ({ topic }) =>
    sp.job(topic, "writer").stream({ after: "1-1.1" }).next().then(received.open, received.open);
  const { sp, sent } = await mockWorker(t, handle, {
    "/queue/read-stream": () => [200, pages.shift()],
    "/queue/find": () => refusal(500, "internal"),
  });
  const { value } = await received.opened;
  assert.deepEqual([value, (await sent("/queue/find")).body.step_results], [item, false]);
  await sent("/queue/ack");
});

test("a cleanup reads the stream of a job that waits for the key of its job's parent", async (t) => {
  const { sp, tasks, events } = await durable(t, () => {}, {
    order: () => currentJob().child("pay", payments.call("pay", [])),
    note: () => currentJob().emit("noted"),
  });
  const payments = sp.tasks(`stream payments ${process.pid}`);
  await tasks.enqueue("order", [], { key: "customer" });
  const note = await tasks.enqueue("note", [], { key: "customer" });
  payments.worker({
    async pay() {
      await currentJob().onFailure("refund", payments.call("refund", []));
      throw new Reject("declined");
    },
    refund: async () => events.push(...(await read(note))),
  });
  await until(() => events.includes("null: noted"));
});

test("the first value goes at once, and later ones share a request", async (t) => {
  shorten(t, "steps/streams/stream-sender", "INTERVAL_MS", 10 * HANG_MS);
  const handle = async ({ emit }) => {
    for (const value of [1, 2, 3]) {
      emit(value);
      await sent("/queue/emit");
      await sp.cache.put("a round trip", 1);
    }
  };
  const { sp, sent, requests } = await mockWorker(t, handle, { "/queue/emit": () => STORED });
  await sent("/queue/ack");
  const batches = bodiesOf(requests, "/queue/emit").map(
    ({ number, items, more }) => `${number} ${items.length} ${more}`,
  );
  assert.deepEqual(batches, ["1 2 true", "2 2 false"]);
});

test("a job that never emits sends nothing for a stream", async (t) => {
  const { sent, requests } = await mockWorker(t, ({ step }) => step("a", () => 1));
  await sent("/queue/ack");
  assert.doesNotMatch(JSON.stringify(requests.map(({ path, body }) => [path, body])), /emit|stream/);
});

for (const [title, response, warning, hasGap] of [
  ["is refused", refusal(403, "scope_missing"), /has a gap/, true],
  ["meets a full Redis", [200, { dropped: true, reason: "memory" }], /nearly full/, undefined],
]) {
  test(`if a batch ${title}, the job completes with a gap and one warning`, async (t) => {
    const handle = ({ step, emit }) => step("a", () => emit(1));
    const { sent, log } = await mockWorker(t, handle, { "/queue/emit": () => response });
    await sent("/queue/ack");
    assert.deepEqual([(await sent("/queue/step")).body.stream_gap, log.warnings.length], [hasGap, 1]);
    assert.match(log.warnings[0], warning);
  });
}

test("a batch without a response delays only the first step, and each step stores a gap", async (t) => {
  shorten(t, "steps/lifecycle/run", "BRIEF_WAIT_MS", 1);
  shorten(t, "steps/streams/stream-flusher", "FLUSH_WAIT_MS", 2);
  const responded = gate();
  const handle = async ({ step, emit, retrying }) => {
    await step("a", () => emit(1));
    internals("steps/lifecycle/run").BRIEF_WAIT_MS = 10 * HANG_MS;
    await retrying({ attempts: 1 }).step("b", () => emitAndThrow(2));
  };
  const { sent, requests, log } = await mockWorker(t, handle, { "/queue/emit": () => responded.opened });
  await sent("/queue/ack");
  responded.open(STORED);
  for (const path of ["/queue/step", "/queue/fail-step"]) assert.equal((await sent(path)).body.stream_gap, true);
  await until(() => bodiesOf(requests, "/queue/emit").length === 2);
  assert.equal(log.warnings.filter((warning) => /gap in its stream.*not stored/.test(warning)).length, 1);
});

/** Only the node's response, the time limit, an interruption or a stop ends a flush. */
function withPatientFlush(t) {
  shorten(t, "steps/lifecycle/run", "BRIEF_WAIT_MS", 0);
  shorten(t, "steps/streams/stream-flusher", "FLUSH_WAIT_MS", 10 * HANG_MS);
}

/** A response that comes at the end of the test. Without any, the client's retries would keep the process alive. */
function heldResponse(t) {
  const response = gate();
  t.after(() => {
    response.open(refusal(409, "already_acked"));
    return nextIteration();
  });
  return response.opened;
}

test("a stall beyond the brief wait causes no gap", async (t) => {
  withPatientFlush(t);
  const handle = ({ step, emit }) => step("a", () => emit(1));
  const { sent, log } = await mockWorker(t, handle, { "/queue/emit": () => delay(100, STORED) });
  await sent("/queue/ack");
  assert.deepEqual([(await sent("/queue/step")).body.stream_gap, log.warnings], [undefined, []]);
});

test("the long flushes of a run share a tenth of its time limit", async (t) => {
  withPatientFlush(t);
  const { now } = internals("common/clock");
  const stallMs = 2 * HANG_MS;
  const held = heldResponse(t);
  const respond = ({ number }) => {
    if (number > 1) return held;
    shorten(t, "common/clock", "now", () => now() + stallMs - 1);
    return STORED;
  };
  const handle = async ({ step, emit }) => {
    for (const name of ["a", "b"]) await step(name, () => emit(name));
  };
  const options = { timeLimitMs: 10 * stallMs, visibilityMs: 10 * stallMs };
  const { sent, requests } = await mockWorker(t, handle, { "/queue/emit": respond }, options);
  await sent("/queue/ack");
  const gaps = bodiesOf(requests, "/queue/step").map((body) => body.stream_gap);
  assert.deepEqual(gaps, [undefined, true]);
});

for (const emitter of ["nested", "concurrent"]) {
  test(`the flush of a ${emitter} step does not time out an attempt with nested steps`, async (t) => {
    withPatientFlush(t);
    const emitted = gate();
    const held = heldResponse(t);
    const handle = ({ step, emit, retrying }) =>
      Promise.all([
        emitter === "concurrent" && step("other", () => emit(1)),
        retrying({ attempts: 1, timeoutMs: HANG_MS }).step("outer", async () => {
          if (emitter === "concurrent") await emitted.opened;
          await step("inner", () => emit(2));
        }),
      ]);
    const { sent, requests } = await mockWorker(t, handle, { "/queue/emit": () => held });
    await sent("/queue/emit");
    emitted.open();
    await sent("/queue/ack");
    assert.deepEqual(bodiesOf(requests, "/queue/fail-step"), []);
  });
}

for (const cause of ["a cancel", "a stop", "an earlier stop"]) {
  test(`${cause} ends the flush, and the finished step is stored`, async (t) => {
    withPatientFlush(t);
    const emitted = gate();
    const held = heldResponse(t);
    const handle = ({ step, emit }) =>
      step("a", () => {
        if (cause === "an earlier stop") void worker.stop();
        emit(1);
      });
    const { sent, worker } = await mockWorker(t, handle, {
      "/queue/emit": () => held,
      "/queue/heartbeat": () => (cause === "a cancel" ? emitted.opened : undefined),
    });
    await sent("/queue/emit");
    emitted.open([200, { cancelling: [{ id: "a" }] }]);
    if (cause === "a stop") void worker.stop();
    assert.equal((await sent("/queue/step")).body.stream_gap, true);
  });
}

test("a job that exceeds its time limit while it emits gets no warning about a gap", async (t) => {
  const held = heldResponse(t);
  const handle = ({ emit }) => {
    emit(1);
    return NEVER;
  };
  const { sent, log } = await mockWorker(t, handle, { "/queue/emit": () => held }, { timeLimitMs: 1 });
  await Promise.all([sent("/queue/emit"), sent("/queue/nack")]);
  assert.doesNotMatch(String(log.warnings), /gap/);
});

test("a job that emits an ArrayBuffer gets one warning", async (t) => {
  const { job, log } = await durable(t, ({ emit }) => [new ArrayBuffer(1), new ArrayBuffer(1)].forEach(emit));
  await job.result();
  assert.equal(log.warnings.length, 1);
  assert.match(log.warnings[0], /has a gap.*ArrayBuffer/);
});

test("a stream works with fake timers, and no timer or abandoned reader keeps the process alive", async () => {
  const printed = await output(`
    for (const name of ["setTimeout", "setInterval", "setImmediate", "queueMicrotask"]) globalThis[name] = () => ({});
    Date.now = () => 0;
    const { currentJob, Simpul } = require("simpul");
    (async () => {
      const sp = new Simpul({ timeoutMs: ${HANG_MS} });
      const tasks = sp.tasks("stream with fake timers", { keepMs: 600_000 });
      let finish;
      const run = () => new Promise((resolve) => {
        finish = resolve;
        [1, 2].forEach(currentJob().emit);
      });
      const worker = tasks.worker({ run });
      const stream = (await tasks.enqueue("run", [])).stream();
      for (let count = 0; count < 3; count++) console.log((await stream.next()).value.value);
      require("./node_modules/simpul/dist/steps/streams/stream-sender.js").INTERVAL_MS = ${10 * HANG_MS};
      finish();
      await worker.stop();
    })();`);
  assert.equal(printed, "null\n1\n2");
});
