// Combined reads, several keys and fills. test_package.py runs this beside the installed package, with a real node.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import https from "node:https";
import { test } from "node:test";
import tls from "node:tls";

import { advanceLeases, client, gate, HANG_MS, mockNode, NEVER, range, shorten, until } from "./helpers.mjs";

const entryOf = (key) => ({ value: [key], found: true, version: 1, fresh_ms: 60_000 });
const refusal = (status, code, fields) => [status, { code, detail: code, retry: "no", ...fields }];

/** A client whose node has `[key]` under each key, unless `respond` returns something else. */
async function mocked(t, respond = () => {}, options = {}) {
  const { address, requests } = await mockNode(t, async ({ body }) => {
    return (await respond(body)) ?? [200, body.keys ? { entries: body.keys.map(entryOf) } : entryOf(body.key)];
  });
  const { sp, log } = client(t, { urls: address, ...options });
  const getAll = (keys, options) => Promise.all([...keys].map((key) => sp.cache.get(key, options)));
  const sent = () => requests.map(({ body }) => body.keys ?? body.key);
  return { sp, log, cache: sp.cache, requests, getAll, sent };
}

test("concurrent reads share requests of 100 keys and one consistency, and a lone read is a get", async (t) => {
  const { getAll, requests, sent } = await mocked(t);
  const keys = range(250).map(String);
  const [values] = await Promise.all([getAll(keys), getAll("ab", { strong: true })]);
  assert.deepEqual(values.flat(), keys);
  const shapes = requests.map(({ body }) => `${body.keys.length} ${body.consistency ?? "local"}`);
  assert.deepEqual(shapes.sort(), ["100 local", "100 local", "16 local", "2 strong", "34 local"]);
  await getAll("a");
  assert.equal(sent().at(-1), "a");
});

test("a sequential caller's reads are sent at once, until reads are concurrent again", async (t) => {
  const { sp, getAll, sent } = await mocked(t, undefined, { maxConnections: 1 });
  for (const key of range(16)) await sp.cache.get(String(key));
  const reads = t.mock.method(sp.cacheContext.reader, "read").mock;
  const burst = getAll("abc");
  assert.equal(reads.callCount(), 1);
  await burst;
  await getAll("def");
  assert.deepEqual(sent().slice(16).map(String), ["a", "b,c", "d,e,f"]);
});

test("reads of one key from separate callbacks share a request, but no object", async (t) => {
  const { cache, sent } = await mocked(t, undefined, { localCache: 10 });
  const read = () => new Promise((resolve) => setImmediate(() => resolve(cache.get("a"))));
  const values = await Promise.all(range(3).map(read));
  values.forEach((value, index) => value.push(index));
  assert.deepEqual([values.map(String), await cache.get("a"), sent()], [["a,0", "a,1", "a,2"], ["a"], [["a"]]]);
});

test("a read does not join a request that was sent", async (t) => {
  const { open, opened } = gate();
  const { getAll, requests } = await mocked(t, () => (requests.length === 1 ? opened : undefined));
  const first = getAll("ab");
  await until(() => requests.length === 1);
  await getAll("ab");
  open();
  await first;
  assert.equal(requests.length, 2);
});

test("a write is not sent before an earlier read of its key", async (t) => {
  const { cache, requests } = await mocked(t, undefined, { maxConnections: 1 });
  await Promise.all([cache.get("a"), cache.put("a", 1), cache.put("b", 1)]);
  assert.deepEqual(
    requests.map(({ path }) => path),
    ["/cache/get", "/cache/put", "/cache/put"],
  );
});

const FAILURES = {
  "is refused": { response: refusal(403, "scope_missing"), pauses: false },
  "finds Redis unavailable": { response: refusal(503, "store_unavailable"), pauses: true },
  "is closed by a proxy": { response: [403, "Forbidden"], pauses: true },
  "gets no entries": { response: [200, {}], pauses: true },
  hangs: { response: NEVER, pauses: true },
};
for (const [name, { response, pauses }] of Object.entries(FAILURES)) {
  test(`each caller reads alone if the shared request ${name}, and close() waits for that`, async (t) => {
    if (response === NEVER) shorten(t, "cache/shared-reads", "SHARED_MS", 1);
    const { sp, getAll, log } = await mocked(t, ({ keys }) => keys && response);
    const shared = t.mock.method(sp.cacheContext.reader, "readBatch").mock;
    let values;
    getAll("ab").then((all) => (values = all));
    await sp.close();
    await new Promise(process.nextTick);
    assert.deepEqual(values, [["a"], ["b"]]);
    await getAll("ab");
    assert.deepEqual([shared.callCount(), log.warnings], [pauses ? 1 : 2, []]);
  });
}

test("an invalid key fails only its own read", async (t) => {
  const { cache } = client(t).sp;
  const version = await cache.put("valid", null);
  const reads = ["valid", "absent", "k".repeat(1000), 1n].map((key) => cache.entry(key).catch(({ name }) => name));
  assert.deepEqual(await Promise.all(reads), [{ value: null, version }, undefined, "SimpulError", "TypeError"]);
});

for (const localCache of [0, 100]) {
  test(`concurrent callers see their own writes with localCache ${localCache}`, async (t) => {
    const { cache } = client(t, { localCache }).sp;
    const writeAndRead = async (caller) => {
      for (const round of range(10)) {
        await cache.put(`own/${caller}`, round);
        const values = await Promise.all(range(8).map((other) => cache.get(`own/${other}`)));
        assert.equal(values[caller], round);
      }
    };
    await Promise.all(range(8).map(writeAndRead));
  });
}

test("putMany and getMany take more keys and bytes than a request does", async (t) => {
  const { sp } = client(t, { localCache: 10 });
  const pairs = range(1100).map((n) => [`many/${n}`, n < 6 ? "é".repeat(400_000) : n]);
  pairs.push(["__proto__", null]);
  void sp.cache.putMany(pairs, { ttlMs: 600_000, evictable: true });
  await sp.close();
  assert.deepEqual([...(await sp.cache.getMany(["absent", ...new Map(pairs).keys(), "many/7"]))], pairs);
  await sp.cache.putMany({});
  assert.equal((await sp.cache.getMany([])).size, 0);
});

test("getMany halves a request whose values are too large, and uses local copies", async (t) => {
  const tooLarge = ({ keys }) => (keys.length > 2 ? refusal(422, "field_invalid", { field: "keys" }) : undefined);
  const { cache, sent } = await mocked(t, tooLarge, { localCache: 10 });
  await cache.getMany([..."abcd"]);
  assert.deepEqual([...(await cache.getMany([..."eab"])).values()], [["e"], ["a"], ["b"]]);
  assert.deepEqual(sent().map(String), ["a,b,c,d", "a,b", "c,d", "e"]);
});

test("getMany and putMany send nothing if an argument is invalid", async (t) => {
  const { cache, requests } = await mocked(t);
  for (const keys of ["ab", undefined, {}]) await assert.rejects(cache.getMany(keys), TypeError);
  for (const values of ["ab", null, NEVER, [{ key: "a", value: 1 }], { a: 1, b: undefined }, { a: 1, b: 1n }]) {
    await assert.rejects(cache.putMany(values), TypeError);
  }
  assert.deepEqual(requests, []);
});

const UNSTORABLE = {
  "ttlMs is too long": [{ ttlMs: 1e15 }, 1],
  "a tag is invalid": [{ tags: [""] }, 1],
  "a tagged value is too large": [{ tags: ["t"] }, "x".repeat(2 ** 20)],
  "a tagged value is undefined": [{ tags: ["t"] }, undefined],
  "the value has no form in JSON": [{}, 1n, "TypeError"],
};
for (const [name, [options, value, outcome = value]] of Object.entries(UNSTORABLE)) {
  test(`callers of getOrPut do not take turns if ${name}`, { timeout: HANG_MS / 2 }, async (t) => {
    shorten(t, "cache/filling", "UNSTORED_MS", HANG_MS);
    const { sp } = client(t);
    const reads = t.mock.method(sp.cacheContext.reader, "read").mock;
    let started = 0;
    const compute = async () => {
      started++;
      // The first ends when all others wait for it. After the second, all must run together.
      await until(() => reads.callCount() === 2 * 6 - 1 && (started <= 2 || started === 6));
      return value;
    };
    const call = () => sp.cache.getOrPut(name, { ...options, computeMs: HANG_MS }, compute).catch(({ name }) => name);
    assert.deepEqual(await Promise.all(range(6).map(call)), Array(6).fill(outcome));
  });
}

test("callers of getOrPut with ttlMs 0 all compute at once", { timeout: HANG_MS / 2 }, async (t) => {
  const { sp, log } = client(t);
  let started = 0;
  const compute = async () => {
    started++;
    await until(() => started === 20);
    return 1;
  };
  await Promise.all(range(20).map(() => sp.cache.getOrPut("ttl 0", { ttlMs: 0, computeMs: HANG_MS }, compute)));
  assert.match(log.warnings.join(), /computed without the cache.*ttl_ms/);
});

test("a single refused value does not keep the next one from being stored", async (t) => {
  const { cache } = client(t).sp;
  await cache.getOrPut("token", { ttlMs: 0 }, () => 1);
  const forEver = cache.getOrPut("token", { ttlMs: Infinity, computeMs: HANG_MS }, () => 1);
  await assert.rejects(forEver, TypeError);
  await cache.getOrPut("token", { ttlMs: 600_000 }, () => 2);
  assert.equal(await cache.get("token"), 2);
});

test("getOrPut returns the cached value if its early refresh fails", async (t) => {
  const { cache, log } = await mocked(t, ({ key }) => [200, { ...entryOf(key), fill_token: "1" }]);
  assert.deepEqual(await cache.getOrPut("a", {}, () => Promise.reject(new Error("no database"))), ["a"]);
  assert.match(log.warnings[0], /keeps its cached value.*no database/);
});

test("getOrPut warns of a refused value only if its function has outlasted computeMs", async (t) => {
  const respond = ({ fill_ms }) =>
    fill_ms ? [200, { found: false, fill_token: "1" }] : refusal(409, "fill_superseded");
  const { cache, log } = await mocked(t, respond);
  await cache.getOrPut("fast", { computeMs: HANG_MS }, () => 1);
  await cache.getOrPut("slow", { computeMs: HANG_MS }, () => advanceLeases(HANG_MS) ?? 1);
  assert.match(log.warnings.join(), /^slow is not cached.*Raise computeMs/);
});

test("getOrPut counts computeMs from its request, so a late response does not hide the warning", async (t) => {
  const respond = ({ fill_ms }) => {
    if (!fill_ms) return refusal(409, "fill_superseded");
    advanceLeases(HANG_MS / 2);
    return [200, { found: false, fill_token: "1" }];
  };
  const { cache, log } = await mocked(t, respond);
  await cache.getOrPut("slow", { computeMs: HANG_MS }, () => advanceLeases(HANG_MS / 2) ?? 1);
  assert.match(log.warnings.join(), /^slow is not cached/);
});

test("callers of getOrPut compute in parallel after two refused fills", { timeout: HANG_MS / 2 }, async (t) => {
  shorten(t, "cache/filling", "UNSTORED_MS", HANG_MS);
  const { sp } = client(t);
  const reads = t.mock.method(sp.cacheContext.reader, "read").mock;
  let started = 0;
  const compute = async () => {
    const number = ++started;
    await until(() => reads.callCount() === 2 * 6 - 1 && (number <= 2 || started === 6));
    if (number <= 2) await sp.cache.invalidate("removed twice");
    return number;
  };
  const results = await Promise.all(
    range(6).map(() => sp.cache.getOrPut("removed twice", { computeMs: HANG_MS }, compute)),
  );
  assert.deepEqual([results.sort(), await sp.cache.get("removed twice")], [[1, 2, 3, 4, 5, 6], undefined]);
});

test("a put with keepTtl keeps the expiry, also among concurrent plain puts", async (t) => {
  const { sp } = client(t);
  const keys = range(8).map((n) => `keep ttl/${n}`);
  await assert.rejects(sp.cache.put(keys[0], 1, { keepTtl: true }), { code: "key_absent" });
  await assert.rejects(sp.cache.put(keys[0], 1, { keepTtl: true, evictable: true }), /keep_ttl/);
  for (const key of keys) await sp.cache.put(key, 1, { keepTtl: true, ttlMs: 600_000 });
  await assert.rejects(sp.cache.put(keys[0], 2, { keepTtl: true, ifVersion: 0 }), { code: "version_mismatch" });
  await Promise.all(keys.map((key, n) => sp.cache.put(key, 2, { keepTtl: n % 2 === 1 })));
  for (const [n, key] of keys.entries()) {
    const { left_ms } = await sp.call("/cache/touch", { key, ttl_ms: 1 });
    assert.deepEqual([await sp.cache.get(key), left_ms !== null], [2, n % 2 === 1]);
  }
});

test("a refresh replaces a value, which readers keep meanwhile", async (t) => {
  const { cache } = client(t, { localCache: 10 }).sp;
  const read = () => cache.getOrPut("refreshed", {}, assert.fail);
  const refresh = (compute) => cache.getOrPut("refreshed", { refresh: true, tags: ["refreshed"] }, compute);
  assert.deepEqual([await refresh(() => 1), await read()], [1, 1]);
  assert.deepEqual([await refresh(async () => (await read()) + 1), await read()], [2, 2]);
  assert.equal(await cache.invalidate({ tag: "refreshed" }), 1);
});

test("a refresh that fails or has nothing to store keeps the value, and throws its error", async (t) => {
  const { sp } = client(t);
  const refresh = (compute, ttlMs) => sp.cache.getOrPut("kept", { refresh: true, ttlMs, computeMs: HANG_MS }, compute);
  const fail = () => JSON.parse("");
  await assert.rejects(refresh(fail), SyntaxError);
  assert.ok(
    (await sp.call("/cache/get", { key: "kept", fill_ms: 50, wait_ms: 0 })).fill_token,
    "the lease is released",
  );
  await sp.cache.put("kept", 1);
  await assert.rejects(
    refresh(() => 2, fail),
    SyntaxError,
  );
  await assert.rejects(
    refresh(() => "x".repeat(2 ** 20)),
    { code: "payload_too_large" },
  );
  assert.deepEqual(
    [
      await refresh(() => undefined),
      await refresh(
        () => 2,
        () => 0,
      ),
    ],
    [undefined, 2],
  );
  assert.equal(await sp.cache.get("kept", { strong: true }), 1);
});

test("a write, a removal or a later refresh supersedes a refresh, and a refresh supersedes a fill", async (t) => {
  const { cache } = client(t).sp;
  const refresh = (compute) => cache.getOrPut("superseded", { refresh: true, tags: ["superseded"] }, compute);
  const during = async (call, change) => [
    await call(async () => (await change()) && "own"),
    await cache.get("superseded", { strong: true }),
  ];
  assert.deepEqual(await during(refresh, () => cache.put("superseded", 1)), ["own", 1]);
  assert.deepEqual(await during(refresh, () => refresh(() => 2)), ["own", 2]);
  assert.deepEqual(await during(refresh, () => cache.invalidate({ tag: "superseded" })), ["own", undefined]);
  const fill = (compute) => cache.getOrPut("superseded", {}, compute);
  assert.deepEqual(await during(fill, () => refresh(() => 3)), ["own", 3]);
});

for (const via of ["sockets", "node:https"]) {
  test(`the certificate authority is parsed once for all connections through ${via}`, async (t) => {
    if (via === "node:https") t.mock.method(https, "request");
    const parsed = t.mock.method(tls, "createSecureContext").mock;
    const ca = `${via}\n${readFileSync(process.env.SSL_CERT_FILE)}`;
    await Promise.all(range(4).map((n) => client(t, { ca }).sp.cache.put("tls", n)));
    assert.equal(parsed.callCount(), 1);
    const stranger = client(t, { ca: tls.rootCertificates[0] });
    await stranger.sp.cache.getOrPut("tls", {}, () => 1);
    assert.match(stranger.log.warnings.join(), /certificate is not accepted/);
  });
}
