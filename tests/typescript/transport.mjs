// Connections, timeouts, secrets and shutdown. test_package.py runs this beside the installed package.
import assert from "node:assert/strict";
import dns from "node:dns";
import { once } from "node:events";
import http from "node:http";
import https from "node:https";
import { createServer, setDefaultAutoSelectFamily } from "node:net";
import { test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { inspect } from "node:util";

import { Simpul } from "simpul";

import {
  advanceLeases,
  block,
  client,
  gate,
  HANG_MS,
  internals,
  listen,
  mockNode,
  NEVER,
  output,
  range,
  recordingLog,
  scripted,
  shorten,
  until,
  withRealTimeouts,
} from "./helpers.mjs";

const log = recordingLog();
const UNAVAILABLE = { code: "store_unavailable", retry: "later" };
const GRANT = { resource: "a", owner: "me", token: 1, ttl_ms: 60_000, waited_ms: 0 };

test("a private authority is trusted only if it is named", async (t) => {
  const ca = process.env.SSL_CERT_FILE;
  delete process.env.SSL_CERT_FILE;
  const [without, named] = [client(t), client(t, { ca })];
  process.env.SSL_CERT_FILE = ca;
  await without.sp.cache.getOrPut("a", {}, () => 1);
  assert.match(without.log.warnings.join(), /certificate is not accepted.*Nothing was sent/);
  assert.equal(await named.sp.cache.get("a"), undefined);
});

test("no object of the client shows the key or a password", async (t) => {
  const { address } = await mockNode(t, ({ body }) =>
    body.wait_ms ? NEVER : [200, { ...GRANT, id: "j", message: null }],
  );
  for (const options of [{ urls: address, key: "simpul_hunter2" }, { urls: `me:hunter2@${address}` }]) {
    const sp = new Simpul({ ...options, timeoutMs: HANG_MS, log });
    t.after(() => sp.close());
    const tasks = sp.tasks("t");
    const job = await tasks.enqueue("send", []);
    await sp.withLock("a", (held) => {
      for (const object of [job, sp, sp.cache, tasks, tasks.topic, tasks.worker({}), held]) {
        const shown = inspect(object, { depth: Infinity, showHidden: true }) + JSON.stringify(object);
        assert.equal(/hunter2/.test(shown) || shown.includes(btoa("me:hunter2")), false);
      }
    });
    assert.equal(JSON.stringify(job), '{"topic":"t","id":"j"}');
    assert.equal((await new Proxy(sp, {}).topic("t").publish(1)).id, "j");
    await sp.close();
  }
});

test("requests share a bounded pool, behind which waits, renewals and acks do not queue", async (t) => {
  const reads = gate();
  const { address, requests } = await mockNode(t, ({ path }) => (path === "/cache/get" ? reads.opened : [200, GRANT]));
  const sp = new Simpul({ urls: address, maxConnections: 4, timeoutMs: 60_000, log });
  const all = Promise.all(range(300).map(() => sp.call("/cache/get", { key: "a" })));
  await until(() => requests.length >= 4);
  await sp.withLock("a", () => Promise.all([sp.call("/lock/renew", GRANT), sp.call("/queue/ack", { id: "a" })]));
  await sp.withLock("a", { waitMs: 0 }, () => sp.call("/atomic", { operations: [{ op: "queue.ack" }] }));
  await sp.call("/cache/invalidate", { key: "a", fill_token: "t" });
  reads.open([200, {}]);
  await all;
  assert.ok(new Set(requests.map(({ port }) => port)).size <= 12); // with room for attempts that timed out
});

test("a connection error keeps the last fault of a node until a call succeeds", async (t) => {
  const responses = [];
  const server = http.createServer((request, response) => {
    const [status, body] = responses.pop() ?? [];
    if (!status) return request.socket.destroy();
    response.writeHead(status, { "content-type": "application/json" }).end(JSON.stringify(body));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  t.after(() => server.close());
  for (const hasRecovered of [false, true]) {
    const { sp, log } = client(t, { urls: `127.0.0.1:${server.address().port}` });
    responses.push([503, { code: "cluster_foreign", retry: "no", detail: "Redis has other data." }]);
    await assert.rejects(sp.cache.put("a", 1), { code: "cluster_foreign" });
    if (hasRecovered) {
      responses.push([200, { version: 1 }]);
      await sp.cache.put("a", 1);
    }
    await sp.cache.getOrPut("a", {}, () => 1);
    assert.match(log.warnings.join(), /No node responded/);
    assert.equal(/A node last reported, \d+ s ago: Redis has other data\./.test(log.warnings.join()), !hasRecovered);
  }
});

test("a retry does not queue behind later requests", async (t) => {
  const refusals = [[503, UNAVAILABLE]];
  const sent = [];
  const respond = ({ body }) => {
    sent.push(body.key);
    return refusals.pop() ?? [200, { version: 1 }];
  };
  const urls = [(await mockNode(t, respond)).address, (await mockNode(t, respond)).address];
  const { cache } = client(t, { urls, maxConnections: 1 }).sp;
  await Promise.all(range(100).map((key) => cache.put(`${key}`, 1)));
  assert.ok(sent.lastIndexOf("0") < sent.indexOf("99"));
});

test("a program that intercepts node:http uses the next address of a host name after a 503", async (t) => {
  const { address, requests } = await mockNode(t, () => [503, UNAVAILABLE]);
  const port = Number(address.split(":")[1]);
  const healthy = http.createServer((_, response) => response.end('{"version":7}'));
  try {
    await once(healthy.listen(port, "127.0.0.2"), "listening");
  } catch (error) {
    if (error.code !== "EADDRNOTAVAIL") throw error;
    return t.skip("this machine does not have the address 127.0.0.2");
  }
  t.after(() => healthy.close());
  const resolved = ["127.0.0.1", "127.0.0.2"].map((ip) => ({ address: ip, family: 4 }));
  t.mock.method(dns, "lookup", (_name, _options, callback) => process.nextTick(callback, null, resolved));
  t.mock.method(http, "request");
  assert.equal(await client(t, { urls: `localhost:${port}` }).sp.cache.put("a", 1), 7);
  assert.equal(requests.length, 1);
});

for (const transport of ["sockets", "node:http"]) {
  test(`without family autoselection, a 503 does not strand ${transport} at an unreachable address`, async (t) => {
    const refusals = [[503, UNAVAILABLE]];
    const { address } = await mockNode(t, () => refusals.pop() ?? [200, { version: 7 }]);
    const resolved = [
      { address: "127.0.0.1", family: 4 },
      { address: "::1", family: 6 },
    ];
    t.mock.method(dns, "lookup", (_name, { all }, callback) =>
      setImmediate(callback, null, all ? resolved : "127.0.0.1", 4),
    );
    if (transport === "node:http") t.mock.method(http, "request");
    setDefaultAutoSelectFamily(false);
    t.after(() => setDefaultAutoSelectFamily(true));
    const { sp } = client(t, { urls: `localhost:${address.split(":")[1]}` });
    assert.equal(await sp.cache.put("a", 1), 7);
    assert.equal(dns.lookup.mock.callCount(), 3);
  });
}

test("time in the queue does not count while responses arrive", async (t) => {
  const { now } = internals("common/clock");
  const { address, requests } = await mockNode(t, () => [200, { version: 1 }]);
  shorten(t, "common/clock", "now", () => now() + (requests.length * HANG_MS) / 4);
  const { Limiter } = internals("transport/limiter");
  const deadlines = [];
  const { acquire } = Limiter.prototype;
  t.mock.method(Limiter.prototype, "acquire", function (deadline, signal) {
    return acquire
      .call(this, deadline, signal)
      .finally(() => deadlines.push(deadline() - internals("common/clock").now()));
  });
  const { cache } = client(t, { urls: address, maxConnections: 1 }).sp;
  await Promise.all(range(10).map((key) => cache.put(`${key}`, 1)));
  assert.equal(deadlines.filter((leftMs) => leftMs > 0).length, 9);
});

test("waits for locks are not limited once they really wait", async (t) => {
  const grants = gate();
  const { address, requests } = await mockNode(t, () => grants.opened);
  const sp = new Simpul({ urls: address, maxConnections: 2, timeoutMs: HANG_MS, log });
  const all = Promise.all(range(5).map(() => sp.withLock("a", { waitMs: 60_000 }, () => {})));
  await until(() => requests.length === 5);
  grants.open([200, GRANT]);
  await all;
});

test("waits for many results share connections, and a finished job is not stuck behind the others", async (t) => {
  const { address, requests } = await mockNode(t, async ({ body }) => {
    if (body.id === "finished") return [200, { state: "done", result: 7 }];
    return sleep(body.wait_ms, [200, { state: "ready" }], { ref: false });
  });
  const sp = new Simpul({ urls: address, timeoutMs: HANG_MS, log });
  const pending = Promise.allSettled(range(400).map((id) => sp.job("t", `${id}`).result()));
  assert.equal(await sp.job("t", "finished").result(), 7);
  assert.ok(new Set(requests.map(({ port }) => port)).size < 400);
  await sp.close();
  assert.deepEqual(new Set((await pending).map(({ reason }) => reason.code)), new Set(["client_closed"]));
});

test("a program that blocks before its request is written does not blame the node", async (t) => {
  withRealTimeouts(t);
  const { address, requests } = await mockNode(t, () => [200, { version: 1 }]);
  const put = new Simpul({ urls: address, timeoutMs: HANG_MS, log }).cache.put("a", 1);
  block(3100);
  assert.deepEqual([await put, requests.length], [1, 1]);
});

test("a slow upload or download is not inactivity, but timeoutMs still ends it", async (t) => {
  withRealTimeouts(t);
  let attempts = 0;
  const server = createServer(async (socket) => {
    const [first] = await once(socket, "data");
    if (first.includes("POST /patient/")) attempts++;
    socket.pause();
    if (first.includes("/cache/put")) await sleep(3500); // the line is busy with the upload
    socket.resume().write("HTTP/1.1 200 OK\r\nconnection: close\r\n\r\n");
    for (const part of ['{"version"', ":1,", '"value"', ":2}"])
      socket.write(await sleep(first.includes("/cache/get") ? 900 : 0, part));
    socket.end();
  });
  const urls = await listen(t, server);
  const { cache } = new Simpul({ urls: `${urls}/patient`, timeoutMs: HANG_MS, log });
  const tooSlow = assert.rejects(new Simpul({ urls, timeoutMs: 2000, log }).cache.get("a"), { code: "no_answer" });
  assert.deepEqual(await Promise.all([cache.put("a", "x".repeat(900_000)), cache.get("a")]), [1, 2]);
  await tooSlow;
  assert.equal(attempts, 2);
});

test("a request that may have been executed is not repeated when its id may be forgotten", async (t) => {
  const { now } = internals("common/clock");
  const { address, requests } = await mockNode(t, ({ socket }) => {
    if (requests.length === 1) return [200, {}];
    shorten(t, "common/clock", "now", () => now() + 3 * HANG_MS); // as after a blocked event loop
    socket.destroy();
    return NEVER;
  });
  const { sp } = client(t, { urls: address });
  await sp.cache.get("opens the connection");
  await assert.rejects(sp.cache.increment("a"), { code: "no_answer", retry: "same-id" });
  assert.equal(requests.length, 2);
});

const UNKNOWN_OUTCOME = [504, { code: "outcome_unknown", retry: "same-id" }];
const refusalOf = (status, code) => [status, { code, detail: "Refused.", action: "Nothing was changed.", retry: "no" }];
const increment = (sp) => sp.cache.increment("a");
for (const [name, write, status, code, retry] of [
  ["an increment", increment, 422, "field_unknown", "same-id"],
  ["an increment", increment, 422, "field_missing", "same-id"],
  ["an increment", increment, 404, "not_found", "same-id"],
  ["an increment", increment, 422, "field_invalid", "no"],
  ["an increment", increment, 421, "host_unknown", "no"],
  ["an increment", increment, 403, "origin_foreign", "no"],
  ["an increment", increment, 413, "body_too_large", "no"],
  ["an evictable put", (sp) => sp.cache.put("a", 1, { ttlMs: 1, evictable: true }), 422, "field_unknown", "same-id"],
  ["a numbered signal", (sp) => sp.job("t", "j").send("item"), 422, "field_unknown", "same-id"],
]) {
  test(`${code} for the retry of ${name} leaves its outcome open`, async (t) => {
    const { address, requests } = await mockNode(t, () =>
      requests.length === 1 ? UNKNOWN_OUTCOME : refusalOf(status, code),
    );
    const { sp } = client(t, { urls: address });
    await assert.rejects(write(sp), { code, retry, message: "Refused. An earlier attempt may have been executed." });
    assert.equal(requests.length, 2);
    await assert.rejects(write(sp), { code, retry: "no", message: "Refused. Nothing was changed." });
  });
}

test("the messages of a batch are not published again after its retry was refused", async (t) => {
  const responses = [UNKNOWN_OUTCOME, refusalOf(422, "field_unknown")];
  const { address, requests } = await mockNode(t, () => responses.shift() ?? [200, { id: "1", duplicate: false }]);
  const topic = client(t, { urls: address }).sp.topic("t");
  await assert.rejects(topic.publishMany([{ data: 1 }, { data: 2 }]), { code: "field_unknown", retry: "same-id" });
  assert.equal(requests.length, 2);
});

for (const [status, code, isExecuted] of [
  [413, "body_too_large", true],
  [413, "body_too_large", false],
  [422, "field_invalid", true],
]) {
  const outcome = isExecuted ? "executed" : "lost";
  test(`a batch whose first attempt was ${outcome} is stored once if its retry gets ${code}`, async (t) => {
    const [stored, usedIds] = [[], new Set()];
    const execute = ({ request_id, messages, data }) => {
      if (usedIds.has(request_id)) return refusalOf(422, "request_id_reused");
      usedIds.add(request_id);
      stored.push(...(messages?.map((message) => message.data) ?? [data]));
      return [200, messages ? { ids: messages.map(() => "1"), duplicates: [] } : { id: "1", duplicate: false }];
    };
    const { address, requests } = await mockNode(t, ({ body }) => {
      if (requests.length === 1 && isExecuted) execute(body);
      return [UNKNOWN_OUTCOME, refusalOf(status, code)][requests.length - 1] ?? execute(body);
    });
    const topic = client(t, { urls: address }).sp.topic("t");
    const results = await Promise.allSettled([1, 2, 3, 4].map((data) => topic.publish(data)));
    assert.deepEqual(stored, [1, 2, 3, 4]);
    const retries = results.map(({ reason }) => reason?.retry);
    assert.deepEqual(retries, Array(4).fill(isExecuted ? "same-id" : undefined));
  });
}

test("an idle connection is closed", async (t) => {
  shorten(t, "transport/pool", "IDLE_MS_MAX", 90);
  const { address, requests } = await mockNode(t, () => [200, {}]);
  await client(t, { urls: address }).sp.cache.get("a");
  await until(() => requests[0].socket.destroyed);
});

/** Returns a function that moves the client's clock past the limit for idle connections, without running a timer. */
function movableClock(t) {
  const clock = internals("common/clock");
  const { now } = clock;
  let skippedMs = 0;
  t.mock.method(clock, "now", () => now() + skippedMs);
  return () => (skippedMs += internals("transport/pool").IDLE_MS_MAX);
}

for (const [name, isPatched, status] of [
  ["a response", false, 200],
  ["a refusal", false, 409],
  ["a response through node:http", true, 200],
]) {
  test(`a connection is not reused if the process was frozen before it read ${name}`, async (t) => {
    if (isPatched) t.mock.method(http, "request");
    const responses = scripted([status, { code: "version_mismatch", retry: "no" }], [200, {}]);
    const { address, requests } = await mockNode(t, responses);
    const { sp } = client(t, { urls: address });
    const freeze = movableClock(t);
    const { prototype } = internals("transport/attempt").Attempt;
    const { onResponse } = prototype;
    t.mock.method(internals("transport/nodes").Nodes.prototype, "isRefreshDue", () => false);
    t.mock.method(prototype, "onResponse", function (response) {
      freeze();
      onResponse.call(this, response);
    });
    const [first] = await Promise.allSettled([sp.cache.put("a", 1)]);
    assert.equal(first.status, status === 200 ? "fulfilled" : "rejected");
    await sp.cache.put("a", 2);
    assert.notEqual(requests[1].socket, requests[0].socket);
  });
}

test("a connection is reused after a long wait of a process that kept running", async (t) => {
  const skipTime = movableClock(t);
  t.mock.method(internals("transport/nodes").Nodes.prototype, "isRefreshDue", () => false);
  const ticks = t.mock.method(internals("transport/attempt").Attempt.prototype, "tick").mock;
  const { address, requests } = await mockNode(t, async ({ body }) => {
    if (body.key === "slow") {
      skipTime();
      ticks.resetCalls();
      await until(() => ticks.callCount() > 0);
    }
    return [200, {}];
  });
  const { sp } = client(t, { urls: address });
  await sp.cache.get("slow");
  await sp.cache.get("next");
  assert.equal(requests[1].socket, requests[0].socket);
});

test("a proxy may have a path, and send interim, split and chunked responses", async (t) => {
  const body = Buffer.from(JSON.stringify({ version: 1, value: "é😀" }));
  const head = "HTTP/1.1 103 Early Hints\r\n\r\nHTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n";
  const response = Buffer.concat(
    [`${head}${body.length.toString(16)}\r\n`, body, "\r\n0\r\n\r\n"].map((part) => Buffer.from(part)),
  );
  const server = createServer({ noDelay: true }, async (socket) => {
    const [request] = await once(socket, "data");
    if (!request.includes("POST /simpul/cache/get ")) return socket.end("SSH-2.0\r\n");
    for (const byte of response) socket.write(await sleep(1, Buffer.of(byte)));
  });
  const address = await listen(t, server);
  assert.equal(await client(t, { urls: `${address}/simpul/` }).sp.cache.get("a"), "é😀");
  const other = client(t, { urls: address });
  await other.sp.cache.getOrPut("a", {}, () => 1);
  assert.match(other.log.warnings.join(), /not valid HTTP/);
});

test("a program that intercepts node:https, for a proxy or for tracing, sees the requests", async (t) => {
  const request = t.mock.method(https, "request");
  const sp = new Simpul({ timeoutMs: HANG_MS, log });
  assert.equal(await sp.cache.get("intercepted"), undefined);
  assert.equal(await sp.cache.increment("intercepted"), 1);
  assert.ok(request.mock.callCount() >= 2);
  await sp.close();
});

test("a publish fails at its own timeout, also if it shares a later request", async (t) => {
  let time = 0;
  shorten(t, "common/clock", "now", () => time);
  const { address, requests } = await mockNode(t, () => NEVER);
  const topic = new Simpul({ urls: address, timeoutMs: 2000, log }).topic("t");
  const failed = [];
  const publish = (name) => topic.publish(name).catch(({ code }) => failed.push([name, code]));
  publish("first");
  await until(() => requests.length === 1);
  time = 100;
  publish("second");
  time = 1600;
  const last = publish("third");
  time = 2000;
  await until(() => failed.length >= 2);
  assert.deepEqual(failed.flat(), ["first", "no_answer", "second", "no_answer"]);
  time = 3600;
  await last;
});

test("a renewal or an extension that times out leaves time for other nodes", async (t) => {
  const leaseMs = 600_000;
  const sent = t.mock.method(internals("transport/transport").Transport.prototype, "postTimed").mock;
  const { sp } = client(t, { timeoutMs: leaseMs });
  const [held, checked] = [gate(), gate()];
  const handle = () => sp.withLock("renewed", { ttlMs: leaseMs }, () => (held.open(), checked.opened));
  await sp.topic("extended").publish(1);
  sp.topic("extended").worker(handle, { visibilityMs: leaseMs });
  await held.opened;
  advanceLeases(leaseMs / 3);
  const timeoutOf = (path) => sent.calls.find((call) => call.arguments[0] === path)?.arguments[2].timeoutMs;
  await until(() => timeoutOf("/lock/renew") && timeoutOf("/queue/extend")).finally(checked.open);
  assert.ok(Math.max(timeoutOf("/lock/renew"), timeoutOf("/queue/extend")) <= leaseMs / 5);
});

test("after close() the process exits, with fake timers and pending waits, and no publish is lost", async () => {
  const printed = await output(`
    for (const name of ["setTimeout", "setInterval", "setImmediate", "queueMicrotask"]) globalThis[name] = () => ({});
    const { Simpul } = require("simpul");
    (async () => {
      const sp = new Simpul({ timeoutMs: ${HANG_MS} });
      const tasks = sp.tasks("closing", { keepMs: 60_000 });
      await tasks.schedule("yearly", "never", [], { cron: "@yearly" });
      sp.topic("idle").worker(() => {});
      const running = sp.runWorkers();
      const job = await tasks.enqueue("never", []);
      await sp.acquire("closing");
      job.result();
      const waits = [job.result(), sp.acquire("closing", { waitMs: Infinity })].map((wait) => wait.catch((error) => error.code));
      tasks.enqueue("never", []);
      await Promise.all([sp.close(), running]);
      console.log(...(await Promise.all(waits)), (await tasks.topic.counts()).ready);
    })();`);
  assert.equal(printed, "client_closed client_closed 2");
});

test("only a proxy's 504 well into a wait names the proxy's timeout, and only once", async (t) => {
  const { advanced } = internals("common/clock");
  const before = advanced.ms;
  t.after(() => (advanced.ms = before));
  const page = "<html>Gateway Time-out</html>";
  for (const [waitMs, elapsedMs, failure, expected] of [
    [300_000, 60_000, [504, page], 1],
    [300_000, 0, [504, page], 0],
    [300_000, 60_000, [502, page], 0],
    [300_000, 60_000, [504, { code: "outcome_unknown", retry: "same-id" }], 0],
    [0, 60_000, [504, page], 0],
  ]) {
    const responses = [failure, failure, [409, { code: "limit_mismatch", detail: "The end.", retry: "no" }]];
    const { address } = await mockNode(t, () => {
      advanced.ms += elapsedMs;
      return responses.shift();
    });
    const { sp, log } = client(t, { urls: address });
    await assert.rejects(sp.acquire("leader", { waitMs }), { code: "limit_mismatch" });
    assert.equal(log.warnings.filter((line) => /after \d+ s.*proxy_read_timeout/.test(line)).length, expected);
  }
});
