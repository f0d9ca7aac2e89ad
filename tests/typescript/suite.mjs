// Settings, locks, the cache and jobs. test_package.py runs this beside the installed package, with a real node.
import assert from "node:assert/strict";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import os from "node:os";
import { after, test } from "node:test";

import { currentJob, Reject, Retry, Simpul, SimpulError } from "simpul";

import {
  advanceLeases,
  client,
  closedAddress,
  gate,
  HANG_MS,
  internals,
  KEEP,
  mockNode,
  mockWorker,
  NEVER,
  range,
  scripted,
  shorten,
  until,
} from "./helpers.mjs";

const require = createRequire(import.meta.url);
const log = { warn() {} };
const sp = new Simpul({ log, timeoutMs: HANG_MS });
after(() => sp.close());

/** A client that was created while these variables were set. */
function clientWith(variables, options = {}) {
  const before = process.env;
  process.env = { ...before, ...variables };
  try {
    return new Simpul({ log, timeoutMs: HANG_MS, ...options });
  } finally {
    process.env = before;
  }
}

test("require and import give the same classes", () => {
  assert.equal(require("simpul").SimpulError, SimpulError);
});

test("the key comes from a variable or a file, and is never shown", async (t) => {
  const key = `simpul_${"a".repeat(12)}_${"b".repeat(43)}`;
  writeFileSync("key.txt", `${key}\n`);
  const { address, requests } = await mockNode(t, () => [200, {}]);
  for (const variables of [{ SIMPUL_KEY: `"${key}"` }, { SIMPUL_KEY_FILE: "key.txt" }]) {
    await assert.rejects(clientWith(variables).cache.get("a"), { code: "key_unknown", action: /SIMPUL_KEY/ });
    await clientWith({ ...variables, SIMPUL_URL: address }).cache.get("a");
    assert.equal(requests.at(-1).authorization, `Bearer ${key}`);
  }
  assert.throws(
    () => new Simpul({ key: "hunter2" }),
    (error) => !error.message.includes("hunter2"),
  );
  writeFileSync("key.txt", `\ufeff${key}\r\n`, "utf16le");
  assert.throws(() => clientWith({ SIMPUL_KEY_FILE: "key.txt" }), /key.txt is UTF-16 or binary/);
});

test("a certificate file with lone CRs, which OpenSSL would ignore, is refused", () => {
  writeFileSync("cr.pem", "-----BEGIN CERTIFICATE-----\rAAAA\r-----END CERTIFICATE-----\r");
  assert.throws(() => new Simpul({ urls: "https://localhost", ca: "cr.pem" }), /LF or CRLF/);
});

test("after a proxy's page or a 503, the only address is retried on a new connection", async (t) => {
  const busy = { code: "node_stopping", retry: "later" };
  const { address, requests } = await mockNode(
    t,
    scripted([502, "<html>"], [503, busy], [200, { version: 1 }], [404, "no"]),
  );
  const { cache } = client(t, { urls: ` me:p%2Fw@${address}/, ` }).sp;
  assert.equal(await cache.put("a", 1), 1);
  assert.notEqual(requests[2].port, requests[1].port);
  assert.equal(requests[0].authorization, `Basic ${btoa("me:p/w")}`);
  const firstCall = client(t, { urls: address }).sp.cache.get("a");
  await assert.rejects(firstCall, { code: "not_a_node", message: new RegExp(`^http://${address} `) });
});

test("a mock needs no retry field, and a proxy's second denial is final", async (t) => {
  const { address } = await mockNode(
    t,
    scripted(
      [401, { code: "key_expired" }],
      [403, "no"],
      [200, { status: "new", version: 1 }],
      [401, "no"],
      [401, "no"],
    ),
  );
  const { cache } = client(t, { urls: address }).sp;
  await assert.rejects(cache.put("a", 1), { code: "key_expired" });
  assert.equal(await cache.put("a", 1), 1);
  await assert.rejects(cache.put("a", 1), { code: "not_a_node", status: 401, retry: "no" });
});

test("what would be misread is refused before anything is sent", async () => {
  const topic = sp.topic("refused");
  for (const [call, message] of [
    [() => sp.withLock("a", { ttl: 30 }, () => {}), /ttl is not a valid option.*ttlMs/],
    [() => sp.withLock("a", { waitMs: "5s" }, () => {}), /waitMs: '5s' is not a number/],
    [() => topic.publish({ price: NaN }), /price: NaN has no form in JSON/],
    [() => topic.publish([new Map()]), /a Map has no form in JSON/],
    [() => topic.publish({ cause: new Error("full") }), /cause: an Error has no form in JSON/],
    [() => topic.publish({ file: new ArrayBuffer(1) }), /file: an ArrayBuffer has no form in JSON/],
    [() => topic.publish({ due: new Date("soon") }), /due: an invalid Date has no form in JSON/],
    [() => topic.worker(() => {}, { concurrency: 0 }), /concurrency: 0/],
    [() => sp.tasks("refused").enqueue("send", { to: "a" }), /must be an array/],
    [() => sp.cache.put("a", undefined), /Store null/],
    [() => sp.cache.put("a", 1, { evictable: true }), /evictable needs ttlMs/],
    [() => sp.rateLimit("a", { limit: 1 }), /perMs: undefined is not a finite time/],
    [() => sp.acquire([]), /list of locks is empty/],
    [() => sp.acquire(["a", "b"], { limit: 2 }), /need a single lock/],
    [() => topic.publishMany([1]), /objects with data/],
    [() => topic.schedule("nightly", 1, {}), /either cron or everyMs/],
    [() => sp.tasks("refused").enqueueMany("send", [["a"]]), /needs its arguments/],
    [() => sp.topic(undefined), /not a topic name/],
    [() => new Simpul("ftp://n1"), /not the address of a node/],
    [() => new Simpul("rediss://:secret@n1"), /address 1 is an address of Redis/],
    [() => new Retry(5000), /a message first/],
  ]) {
    await assert.rejects(async () => call(), { name: "TypeError", message });
  }
});

test("a lone surrogate becomes U+FFFD, and costs no job", async () => {
  const half = "😀".slice(0, 1);
  const tasks = sp.tasks("halves", KEEP);
  const worker = tasks.worker({ cut: (text) => ({ [half]: [text.slice(0, 1), text, "\\ud83d"] }) });
  const job = await tasks.enqueue("cut", ["😀"]);
  const result = await job.result().finally(() => worker.stop());
  assert.deepEqual(result, { "\ufffd": ["\ufffd", "😀", "\\ud83d"] });
});

test("null args and kwargs mean none", async () => {
  const worker = sp.tasks("nulls", KEEP).worker({ count: (...args) => args.length });
  const topic = sp.topic("nulls");
  const { id } = await topic.publish({ task: "count", args: null, kwargs: null }, KEEP);
  const found = await sp.call("/queue/find", { topic: "nulls", id, wait_ms: 20_000 }).finally(() => worker.stop());
  assert.deepEqual([found.state, found.result], ["done", 0]);
});

test("an address may be a URL", async (t) => {
  const { address, requests } = await mockNode(t, () => [200, { hit: false }]);
  const url = new URL(`http://${address}`);
  for (const given of [{ urls: url }, [url], url]) await new Simpul(given).call("/cache/get", { key: "a" });
  assert.equal(requests.length, 3);
});

test("a lock keeps others out, is given up with a signal, and is released whatever its function does", async () => {
  const first = await sp.withLock("one", async ({ token, owner }) => {
    const refusal = await sp.withLock("one", { waitMs: 0 }, assert.fail).catch((error) => error);
    assert.deepEqual([refusal.code, refusal.status, refusal.fields.holders[0].owner], ["lock_held", 409, owner]);
    const waiting = new AbortController();
    const waiter = sp.withLock("one", { waitMs: Infinity, signal: waiting.signal }, assert.fail);
    await until(async () => (await sp.context.transport.get("/lock/one")).waiters.length === 1);
    waiting.abort();
    await assert.rejects(waiter, { name: "AbortError" });
    return token;
  });
  await assert.rejects(
    sp.withLock("one", { waitMs: HANG_MS }, () => Promise.reject(new RangeError())),
    RangeError,
  );
  assert.ok((await sp.withLock("one", { waitMs: HANG_MS }, (held) => held.token)) > first);
  for (const options of [{ shared: true }, { limit: 2 }]) {
    await sp.withLock("two", options, () => sp.withLock("two", options, (held) => held.check()));
  }
});

test("acquire holds and renews several locks until release", async () => {
  const held = await sp.acquire(["from", "to"], { ttlMs: 600_000 });
  assert.deepEqual(
    [held.name, held.token, Object.keys(held.tokens).sort()],
    ["from", held.tokens.from, ["from", "to"]],
  );
  advanceLeases(300_000);
  await until(() => held.leftMs > 300_000);
  await assert.rejects(sp.withLock(["other", "to"], { waitMs: 0 }, assert.fail), { code: "lock_held" });
  await held[Symbol.asyncDispose]();
  await held.release();
  await sp.withLock(["other", "to", "from"], { waitMs: 0 }, ({ tokens }) => assert.ok(tokens.to > held.tokens.to));
});

test("release throws if one of the locks was lost, and frees the others", async () => {
  const held = await sp.acquire(["kept", "taken"], { ttlMs: 600_000 });
  await sp.call("/lock/force-release", { resource: "taken", reason: "it hangs" });
  advanceLeases(300_000);
  await until(() => held.signal.aborted);
  await assert.rejects(held.release(), { code: "lock_lost" });
  await sp.withLock("kept", { waitMs: 0 }, () => {});
});

test("a function that blocks the event loop learns of the loss from check()", async () => {
  const work = (held) => {
    advanceLeases(500_000);
    assert.equal(held.signal.aborted, false);
    held.check();
  };
  await assert.rejects(sp.withLock("busy", { ttlMs: 600_000 }, work), { code: "lock_lost" });
});

test("the cache stores, compares, counts and removes", async () => {
  const { cache } = sp;
  const version = await cache.put("cc/1", null, { ttlMs: 60_000.5, tags: ["t"] });
  assert.deepEqual(await cache.entry("cc/1", { strong: true }), { value: null, version });
  await assert.rejects(cache.put("cc/1", 2, { ifVersion: 0 }), { code: "version_mismatch" });
  assert.deepEqual([await cache.increment("cc/2", { by: 5 }), await cache.increment("cc/3")], [5, 1]);
  for (const which of [{ tag: "t" }, "cc/2", { prefix: "cc/" }]) assert.equal(await cache.invalidate(which), 1);
});

test("a missing value is computed once, and not stored if that failed or it was invalidated meanwhile", async () => {
  const { cache } = sp;
  await assert.rejects(
    cache.getOrPut("v", {}, () => Promise.reject(new RangeError())),
    RangeError,
  );
  assert.equal(await cache.getOrPut("v", {}, () => cache.invalidate("v").then(() => "old")), "old");
  let runs = 0;
  assert.deepEqual(
    await Promise.all([1, 2, 3].map(() => cache.getOrPut("v", { computeMs: HANG_MS }, () => ++runs))),
    [1, 1, 1],
  );
});

test("getOrPut returns the same form on a miss, on a hit, and without the cache", async () => {
  const compute = () => ({ at: new Date(0), missing: undefined });
  const unreachable = new Simpul({ urls: await closedAddress(), log });
  for (const { cache } of [sp, sp, unreachable]) {
    assert.deepEqual(await cache.getOrPut("form", {}, compute), { at: "1970-01-01T00:00:00.000Z" });
  }
});

test("callers of getOrPut do not wait for each other's value that is too large to store", async (t) => {
  const {
    sp: { cache },
    log,
  } = client(t);
  await cache.getOrPut("large", { computeMs: HANG_MS }, () => "x".repeat(2 ** 20));
  assert.match(log.warnings.join(), /large is computed without the cache/);
  const nested = () => cache.getOrPut("large", { computeMs: 60_000 }, () => "inner");
  assert.equal(await cache.getOrPut("large", { computeMs: 60_000 }, nested), "inner");
  assert.equal(await cache.get("large"), undefined);
});

test("evictable is sent", async (t) => {
  const options = { ttlMs: 60_000, evictable: true };
  await sp.cache.getOrPut("evictable", options, () => 1);
  assert.equal(await sp.cache.get("evictable", { strong: true }), 1);
  const { address, requests } = await mockNode(t, () => [200, { version: 7 }]);
  assert.equal(await new Simpul(address).cache.put("a", 1, options), 7);
  assert.equal(requests[0].body.evictable, true);
});

test("skipped values log one warning", async (t) => {
  const { address } = await mockNode(t, () => [200, { version: 0, skipped: true }]);
  const { sp, log } = client(t, { urls: address });
  for (const key of "ab") assert.equal(await sp.cache.put(key, 1, { ttlMs: 1, evictable: true }), 0);
  assert.match(log.warnings.join("\n"), /^a was not stored, because Redis is nearly full.*$/);
});

test("rateLimit ends with its signal, and fails fast only during an outage", async (t) => {
  const [down, up] = [
    [503, { code: "store_unavailable", retry: "later" }],
    [200, { allowed: true }],
  ];
  const { now } = internals("common/clock");
  const controller = new AbortController();
  const exhaustTimeout = () => (shorten(t, "common/clock", "now", () => now() + HANG_MS), down);
  const script = [() => (controller.abort(), NEVER), exhaustTimeout, () => down, () => up, () => down, () => up];
  const { address, requests } = await mockNode(t, () => script.shift()());
  const { sp } = client(t, { urls: address });
  const call = (options) => sp.rateLimit("a", { limit: 1, perMs: 1, failFast: true, ...options });
  await assert.rejects(call({ signal: controller.signal }), { name: "AbortError" });
  await assert.rejects(call(), { name: "SimpulError" });
  await assert.rejects(call(), { code: "store_unavailable" });
  assert.equal(requests.length, 3);
  assert.deepEqual([(await call()).allowed, (await call()).allowed], [true, true]);
});

test("a ttlMs function decides for how long a value is stored, and whether at all", async (t) => {
  const { sp, log } = client(t);
  const options = { ttlMs: (token) => token.life.ms, evictable: true, computeMs: 60_000 };
  for (const value of [{ life: { ms: 0 } }, { life: { ms: 0.4 } }, { life: { ms: -1 } }, {}, { life: {} }]) {
    assert.deepEqual(await sp.cache.getOrPut("token", options, () => value), value);
  }
  assert.match(log.warnings[0], /^token is not cached, because its ttlMs function failed/);
  const token = { life: { ms: 7_200_000 } };
  for (const compute of [() => token, assert.fail]) {
    assert.deepEqual(await sp.cache.getOrPut("token", options, compute), token);
  }
  const { left_ms } = await sp.call("/cache/touch", { key: "token", ttl_ms: 1 });
  assert.equal(Math.round(left_ms / 3_600_000), 2);
});

test("rateLimit sleeps for its reservation until a signal or close() ends that, and a reset forgets it", async (t) => {
  const { sp } = client(t);
  const { now } = internals("common/clock");
  const [startedAt, brief] = [now(), { limit: 1, perMs: 100, waitMs: Infinity }];
  const verdicts = await Promise.all(range(3).map(() => sp.rateLimit("brief", brief)));
  assert.ok(verdicts.every(({ allowed }) => allowed) && now() - startedAt >= 200);

  const hourly = (options) => sp.rateLimit("hourly", { limit: 1, perMs: 3_600_000, ...options });
  const reservedFor = (hours) => async () => (await hourly()).retryAfterMs > hours * 3_600_000;
  assert.deepEqual([(await hourly()).allowed, (await hourly({ waitMs: 60_000 })).allowed], [true, false]);
  const controller = new AbortController();
  const aborted = assert.rejects(hourly({ waitMs: Infinity, signal: controller.signal }), { name: "AbortError" });
  const closed = assert.rejects(hourly({ waitMs: Infinity }), { code: "client_closed" });
  await until(reservedFor(2.5));
  controller.abort();
  await Promise.all([aborted, closed, sp.close()]);
  await sp.resetRateLimit("hourly", { perMs: 3_600_000 });
  assert.ok((await hourly()).allowed);
});

test("rateLimits counts against all limits or none, sleeps for the latest, and is reset by name", async () => {
  const perMs = 3_600_000;
  const limits = [
    { limit: 3, perMs },
    { limit: 10, perMs, cost: 6, name: "to\tkens" },
  ];
  assert.deepEqual(await sp.rateLimits("model", limits), { allowed: true, remaining: [2, 4], retryAfterMs: 0 });
  const refused = await sp.rateLimits("model", new Set(limits), { waitMs: 1_000 });
  assert.deepEqual([refused.allowed, refused.remaining], [false, [2, 4]]);
  const reset = () => sp.resetRateLimit("model", { perMs, name: "to\tkens" });
  assert.deepEqual([await reset(), await reset()], [true, false]);
  await assert.rejects(sp.rateLimits("model", limits[0]), /give an array/);
  await assert.rejects(sp.rateLimits("model", [{ ...limits[0], waitMs: 1 }]), /waitMs is not a valid option/);

  const { now } = internals("common/clock");
  const startedAt = now();
  const waiting = () => sp.rateLimits("model", [limits[0], { limit: 1, perMs: 100 }], { waitMs: Infinity });
  assert.ok((await waiting()).allowed && (await waiting()).allowed && now() - startedAt >= 100);
});

test("a rate limit admits its limit to concurrent callers, and counts a request id once", async () => {
  const hourly = { limit: 3, perMs: 3_600_000 };
  const verdicts = await Promise.all(range(5).map(() => sp.rateLimit("api:ada", hourly)));
  const [allowed, refused] = [true, false].map((is) => verdicts.filter(({ allowed }) => allowed === is));
  assert.deepEqual(allowed.map(({ remaining, retryAfterMs }) => remaining + retryAfterMs).sort(), [0, 1, 2]);
  assert.ok(refused.every(({ retryAfterMs }) => retryAfterMs > 3_000_000));
  const repeated = () => sp.rateLimit("api:ada", { ...hourly, limit: 10, cost: 2, requestId: "once" });
  assert.deepEqual(
    [await repeated(), await repeated()],
    Array(2).fill({ allowed: true, remaining: 5, retryAfterMs: 0 }),
  );
});

test("a request says for how long its id is needed, unless the user chose it or a worker may repeat it at any time", async (t) => {
  const { sp, sent } = await mockWorker(t, assert.fail, {}, { visibilityMs: 600_000 });
  await sp.topic("t").publish(1);
  await sp.call("/queue/cancel", { topic: "t", id: "a" });
  await sp.call("/queue/signal", { topic: "t", id: "a", name: "go", request_id: "mine" });
  await sp.rateLimit("a", { limit: 1, perMs: 1, requestId: "mine" });
  const paths = [
    "/queue/publish",
    "/queue/cancel",
    "/queue/nack",
    "/queue/signal",
    "/cache/rate-limit",
    "/queue/consume",
  ];
  assert.deepEqual(
    (await Promise.all(paths.map(sent))).map(({ headers }) => headers["simpul-request-id-ttl-ms"]),
    ["120000", "120000", undefined, undefined, undefined, "660000"],
  );
});

test("a worker runs as many functions at once as its concurrency allows, each with its own message", async () => {
  const topic = sp.topic("many");
  for (const id of ["a", "b", "c", "d"]) await topic.publish(id, { id, headers: { of: id } });
  assert.deepEqual(await topic.publish("again", { id: "a" }), { id: "a", duplicate: true });
  const [began, goOn, seen] = [gate(), gate(), []];
  let running = 0;
  const handle = async ({ data }) => {
    if (++running === 3) began.open();
    await goOn.opened;
    seen.push(data + currentJob().headers.of);
    return 1n; // no result, so it need not be JSON
  };
  const worker = topic.worker(handle, { concurrency: 3 });
  await began.opened;
  const stopped = worker.stop();
  goOn.open();
  await stopped;
  assert.deepEqual(seen, ["aa", "bb", "cc"]);
  const { messages } = await sp.call("/queue/consume", { topic: "many", max: 10 });
  assert.deepEqual(
    messages.map(({ id, attempt }) => [id, attempt]),
    [["d", 1]],
  );
});

test("a message that arrives while its worker stops is requeued, and that attempt does not count", async () => {
  const topic = sp.topic("stopping");
  const worker = topic.worker(assert.fail);
  await sp.cache.get("a");
  await Promise.all([worker.stop(), topic.publish(1)]);
  assert.equal((await sp.call("/queue/consume", { topic: "stopping", wait_ms: HANG_MS })).attempt, 1);
});

test("a job that cannot end well says why", async () => {
  const tasks = sp.tasks("bad", KEEP);
  await tasks.topic.configure({ max_deliveries: 1 });
  const functions = {
    throws: () => JSON.parse("{"),
    throwsNothing: () => Promise.reject(),
    rejects: () => Promise.reject(new Reject(`two\nlines \ud800${"é".repeat(600)}`)),
    huge: () => "x".repeat(2 ** 20),
    noJson: () => 1n,
  };
  const worker = tasks.worker(functions, { concurrency: 5 });
  for (const [task, message] of Object.entries({
    throws: /after 1 attempt\(s\): SyntaxError: /,
    throwsNothing: /: undefined$/,
    rejects: /: two lines /,
    huge: /result of huge cannot be kept/,
    noJson: /result of noJson cannot be kept/,
  })) {
    const job = await tasks.enqueue(task, []);
    await assert.rejects(job.result(), { code: "job_failed", message });
    if (task === "throws") assert.match((await job.status()).traceback, /suite\.mjs/);
  }
  const { id } = await tasks.topic.publish(7, KEEP);
  await assert.rejects(sp.job("bad", id).result(), { message: /not a job: / });
  const later = await tasks.enqueue("throws", [], { at: new Date(Date.now() + 3_600_000) });
  await assert.rejects(later.result({ waitMs: 1 }), { code: "job_pending", fields: { state: "delayed" } });
  await worker.stop();
});

test("Retry need not count, and the time limit ends an attempt", async () => {
  const tasks = sp.tasks("slow", KEEP);
  await tasks.topic.configure({ max_deliveries: 1 });
  const aborted = gate();
  let runs = 0;
  const slow = async (left = "its default") => {
    if (++runs < 3) throw new Retry("busy", { delayMs: 0, countAttempt: false });
    const { signal } = currentJob();
    await once(signal, "abort");
    aborted.open([signal.reason.code, left]);
  };
  tasks.worker({ slow }, { timeLimitMs: 50 });
  await assert.rejects((await tasks.enqueue("slow", [undefined])).result(), { message: /TimeLimitExceeded/ });
  assert.deepEqual(await aborted.opened, ["time_limit_exceeded", "its default"]);
});

test("a lease ends while the machine is suspended", { skip: process.platform !== "linux" }, async (t) => {
  const [uptime, wall] = [os.uptime, Date.now];
  const work = async ({ signal }) => {
    t.mock.method(os, "uptime", () => uptime() + 60);
    t.mock.method(Date, "now", () => wall() + 60_000);
    await once(signal, "abort");
  };
  await sp.close(); // the other tests' workers
  await assert.rejects(sp.withLock("asleep", work), { code: "lock_lost" });
});
