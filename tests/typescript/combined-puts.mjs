// Concurrent puts that share a request. test_package.py runs this beside the installed package, with a real node.
import assert from "node:assert/strict";
import http from "node:http";
import { test } from "node:test";

import { SimpulError } from "simpul";

import { client, HANG_MS, internals, mockNode, NEVER, output, range, shorten, until } from "./helpers.mjs";

// Otherwise the groups would depend on the speed of the machine.
const { AGE_MS_MAX } = internals("cache/combined-calls");
internals("cache/combined-calls").AGE_MS_MAX = Infinity;

const refusal = (status, code, retry = "no") => [status, { code, detail: code, retry }];
const UNKNOWN_OUTCOME = refusal(503, "store_timeout", "same-id");
const keysOf = ({ body }) => String(body.puts?.map(({ key }) => key) ?? body.key ?? body.keys);

/** The version of a put is its value. */
function success({ body, headers }) {
  const versions = body.puts?.map(({ value }) => value);
  return [200, { ok: true, version: body.value, versions, combines: headers["simpul-combine"] && true }];
}

/** A client whose node has offered combining. `respond` may return another response to a later request. */
async function offered(t, respond = () => {}, options = {}) {
  let isSetUp = false;
  const { address, requests } = await mockNode(t, async (request) => {
    return (isSetUp ? await respond(request) : undefined) ?? success(request);
  });
  const { sp } = client(t, { urls: address, ...options });
  const putAll = (keys) => Promise.all([...keys].map((key, at) => sp.cache.put(key, at + 1).catch((error) => error)));
  await putAll("xy");
  isSetUp = true;
  requests.length = 0;
  const combined = () => requests.filter(({ body }) => body.puts);
  return { sp, cache: sp.cache, address, requests, putAll, combined, sent: () => requests.map(keysOf) };
}

test("concurrent puts ask for combining, and are combined only while the node offers it", async (t) => {
  let combines = false;
  const { address, requests } = await mockNode(t, (request) => [200, { ...success(request)[1], combines }]);
  const { cache } = client(t, { urls: address, maxConnections: 1 }).sp;
  const rounds = [];
  for (combines of [undefined, true, true, undefined, undefined]) {
    assert.deepEqual(await Promise.all([..."abc"].map((key, at) => cache.put(key, at))), [0, 1, 2]);
    const withMark = (request) => keysOf(request) + (request.headers["simpul-combine"] ? "?" : "");
    rounds.push(requests.splice(0).map(withMark).join(" "));
  }
  assert.deepEqual(rounds, ["a b? c?", "a b? c?", "a b,c?", "a b,c?", "a b? c?"]);
});

test("a combined request has one id, at most 16 puts and at most 7,500 bytes of them", async (t) => {
  const { cache, putAll, requests, sent } = await offered(t, undefined, { maxConnections: 1 });
  await putAll(range(20).map(String));
  assert.deepEqual(sent(), ["0", range(17).slice(1).join(), "17,18,19"]);
  const { body, headers } = requests.splice(0).at(-1);
  assert.deepEqual([Object.keys(body), body.puts[0]], [["puts", "request_id"], { key: "17", value: 18 }]);
  assert.ok(headers["simpul-request-id-ttl-ms"] > HANG_MS);
  const lengths = { a: 1, b: 1500, c: 1500, d: 1500, e: 1, f: 2000, g: 1 };
  await Promise.all(Object.entries(lengths).map(([key, length]) => cache.put(key, "é".repeat(length))));
  assert.deepEqual(sent(), ["a", "b,c", "d,e", "f", "g"]);
});

test("a put with options or in a step is sent alone, after the puts that were called before it", async (t) => {
  const { cache, putAll, requests, sent } = await offered(t, undefined, { maxConnections: 1 });
  const run = new (internals("common/scope").Scope)("phase", "run");
  const separate = [
    () => cache.put("d", 1, { tags: ["t"] }),
    () => cache.put("d", 1, { ifVersion: 0 }),
    () => cache.put("d", 1, { evictable: true, ttlMs: 1 }),
    () => run.child("step", "step", () => cache.put("d", 1)),
  ];
  for (const put of separate) {
    requests.length = 0;
    await Promise.all([putAll("abc"), put(), putAll("ef")]);
    assert.deepEqual(sent(), ["a", "b,c", "d", "e,f"]);
  }
  const inStep = requests.filter(({ headers }) => headers["simpul-in-step"]);
  assert.deepEqual(inStep.map(keysOf), ["d"]);
});

test("combined puts are sent after earlier reads of their keys, and before later calls", async (t) => {
  const { sp, cache, putAll, sent } = await offered(t, undefined, { maxConnections: 1 });
  const read = () => cache.get("c");
  await Promise.all([
    putAll("a"),
    read(),
    putAll("bc"),
    cache.invalidate("d"),
    putAll("ef"),
    sp.call("/x", { key: "g" }),
  ]);
  assert.deepEqual(sent(), ["a", "b", "c", "c", "d", "e,f", "g"]);
});

const INVALID_PUTS = {
  "a long key": ["k".repeat(600), 1],
  "a key of many bytes": ["é".repeat(300), 1],
  "an empty key": ["", 1],
  "a control character": ["a\x85", 1],
  "a number as its key": [7, 1],
  "no lifetime": ["k", 1, { ttlMs: 0 }],
  "a lifetime above a year": ["k", 1, { ttlMs: 366 * 86_400_000 }],
  "a deep value": ["k", JSON.parse("[".repeat(129) + "]".repeat(129))],
};
for (const [name, put] of Object.entries(INVALID_PUTS)) {
  test(`a put with ${name} joins no group`, async (t) => {
    const { cache, putAll, combined } = await offered(t);
    await Promise.all([putAll("a"), cache.put(...put), putAll("bc")]);
    assert.deepEqual(combined().map(keysOf), ["b,c"]);
  });
}

test("a put that finds an old group sends it without waiting for the event loop", async (t) => {
  const { sp, putAll, combined } = await offered(t);
  shorten(t, "cache/combined-calls", "AGE_MS_MAX", AGE_MS_MAX);
  const clock = internals("common/clock");
  let time = clock.now();
  t.mock.method(clock, "now", () => time);
  const posts = t.mock.method(sp.context.transport, "postJson").mock;
  const puts = [..."abcdef"].map((key) => {
    time += 4;
    return putAll(key);
  });
  const sentAtOnce = posts.callCount();
  await Promise.all(puts);
  assert.deepEqual([sentAtOnce, combined().map(keysOf).sort()], [2, ["b,c,d", "e,f"]]);
});

const NOTHING_STORED = {
  "is refused": [refusal(403, "scope_missing")],
  "is denied by a proxy": [[403, "Forbidden"]],
  "has a field that the node does not know": [refusal(400, "field_unknown")],
  "finds Redis unavailable": [refusal(503, "store_unavailable", "later")],
  "is invalid at its second attempt": [UNKNOWN_OUTCOME, refusal(400, "field_invalid")],
};
for (const [name, responses] of Object.entries(NOTHING_STORED)) {
  test(`each put is sent alone if the combined request ${name}, and close() waits for that`, async (t) => {
    const left = [...responses];
    const respond = ({ body }) => (body.puts ? left.shift() : body.key === "c" ? refusal(403, "own") : undefined);
    const { sp, putAll, combined, requests } = await offered(t, respond);
    const posts = t.mock.method(sp.context.transport, "postJson").mock;
    let outcomes;
    putAll("abcd").then((all) => (outcomes = all));
    await sp.close();
    await new Promise(setImmediate);
    assert.deepEqual(outcomes.with(2, outcomes[2].code), [1, 2, "own", 4]);
    assert.ok(posts.calls.at(-1).arguments[2].timeoutMs < HANG_MS);
    assert.equal(new Set(requests.map(({ body }) => body.request_id)).size, 5);
    await putAll("abd");
    await putAll("abd");
    assert.equal(combined().length, responses.length);
  });
}

test("puts are sent alone if a proxy finds their request too large, and combined again after a pause", async (t) => {
  shorten(t, "cache/combined-calls", "PAUSE_MS", 0);
  const { cache, putAll, combined } = await offered(t, ({ body }) => body.puts?.[0].ttl_ms && [413, "Too large"]);
  await Promise.all([..."abc"].map((key) => cache.put(key, "x".repeat(1000), { ttlMs: 1 })));
  await putAll("def");
  await putAll("ghi");
  assert.deepEqual(combined().map(keysOf), ["b,c", "h,i"]);
});

test("after an unknown outcome only the whole request is retried", async (t) => {
  const responses = [
    ({ socket }) => (socket.destroy(), NEVER),
    () => [403, "Forbidden"],
    () => refusal(503, "store_unavailable", "later"),
  ];
  const { putAll, combined, requests } = await offered(
    t,
    (request) => request.body.puts && responses.shift()?.(request),
  );
  assert.deepEqual(await putAll("abc"), [1, 2, 3]);
  assert.deepEqual([requests.length, new Set(combined().map(({ body }) => JSON.stringify(body))).size], [5, 1]);
});

const FAILURES = {
  field_missing: [UNKNOWN_OUTCOME, refusal(422, "field_missing")],
  field_unknown: [UNKNOWN_OUTCOME, refusal(422, "field_unknown")],
  body_too_large: [UNKNOWN_OUTCOME, refusal(413, "body_too_large")],
  key_expired: [UNKNOWN_OUTCOME, refusal(401, "key_expired")],
  scope_missing: [UNKNOWN_OUTCOME, refusal(403, "scope_missing")],
  not_a_node: [[200, { ok: true }]],
  upstream_timeout: [[504, { code: "upstream_timeout" }]], // of a gateway
};
for (const [code, responses] of Object.entries(FAILURES)) {
  test(`each caller gets its own error ${code} if its put may be stored, and no put is sent alone`, async (t) => {
    const left = [...responses];
    const { sp, putAll, requests, combined } = await offered(t, ({ body }) => body.puts && left.shift());
    // The deadline passes just before the last response is handled.
    const { prototype } = internals("transport/retry-policy").RetryPolicy;
    const { refused } = prototype;
    t.mock.method(prototype, "refused", function (...args) {
      if (left.length === 0) this.deadline = 0;
      return refused.apply(this, args);
    });
    const [, first, second] = await putAll("abc");
    assert.ok(first instanceof SimpulError && first !== second);
    assert.deepEqual(
      [first.code, first.retry],
      [code, ["body_too_large", "key_expired", "scope_missing", "upstream_timeout"].includes(code) ? "no" : "same-id"],
    );
    if (responses.length > 1) assert.match(first.message, /An earlier attempt may have been executed/);
    assert.deepEqual(first, second);
    assert.equal(requests.length - combined().length, 1);
    await sp.cache.put("lone", 1);
    assert.equal(requests.at(-1).headers["simpul-combine"], undefined);
  });
}

test("a program that intercepts node:http sees each put", async (t) => {
  t.mock.method(http, "request", http.request.bind(http));
  const { putAll, sent } = await offered(t);
  await putAll("abc");
  assert.deepEqual(sent().sort(), ["a", "b", "c"]);
});

test("waiting puts are sent when the program exits, and so are those of an exit listener", async (t) => {
  const { address, sent } = await offered(t);
  await output(`
    const { cache } = new (require("simpul").Simpul)("${address}");
    const putAll = (keys) => Promise.all([...keys].map((key) => cache.put(key, 1)));
    process.on("exit", () => putAll("de"));
    putAll("01234567").then(() => (putAll("abc"), process.exit()));
  `);
  await until(() => sent().length === 12);
  assert.deepEqual(sent().sort().slice(8), ["a", "b,c", "d", "e"]);
});

test("a real node stores combined puts in order, and an invalid put fails alone", async (t) => {
  const { sp } = client(t, { localCache: 100 });
  const { cache } = sp;
  const posts = t.mock.method(sp.context.transport, "postJson").mock;
  await until(async () => {
    await Promise.all([..."abc"].map((key) => cache.put(`combined/${key}`, 0)));
    return posts.calls.at(-1).arguments[1].startsWith('{"puts"');
  });
  await cache.get("combined/b"); // keeps a local copy
  posts.resetCalls();
  const puts = [..."abcb"].map((key, value) => cache.put(`combined/${key}`, { value }, { ttlMs: 600_000 }));
  const versions = await Promise.all(puts);
  assert.equal(posts.callCount(), 2);
  assert.ok(versions[1] < versions[3]);
  assert.deepEqual(await cache.entry("combined/b"), { value: { value: 3 }, version: versions[3] });
  assert.deepEqual(await cache.entry("combined/c"), { value: { value: 2 }, version: versions[2] });

  const keys = ["combined/a", "combined/b", "k".repeat(1000), "combined/c"];
  const outcomes = await Promise.allSettled(keys.map((key) => cache.put(key, "last")));
  assert.deepEqual(
    outcomes.map(({ reason }) => reason?.fields.field),
    [undefined, undefined, "key", undefined],
  );
  assert.equal(await cache.get("combined/c"), "last");
});
