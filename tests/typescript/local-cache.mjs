// `localCache`. test_package.py runs this beside the installed package.
import assert from "node:assert/strict";
import { beforeEach, test } from "node:test";

import { Simpul } from "simpul";

import { advanceLeases, client, gate, internals, mockNode, shorten, until } from "./helpers.mjs";

beforeEach(() => void (internals("transport/handovers").handovers.latestAt = -Infinity));

const WRITTEN = { version: 2, invalidated: 1, value: 2, results: [] };
const found = (fresh_ms = 60_000) => [200, { value: [1], found: true, version: 1, source: "redis", fresh_ms }];

/** A client whose node responds to reads with `respond`, and accepts all writes. */
async function clientOf(t, respond = () => found(), localCache = 2) {
  const reads = [];
  const { address } = await mockNode(t, ({ path, body }) =>
    path === "/cache/get" ? reads.push(body) && respond(body) : [200, WRITTEN],
  );
  const { sp } = client(t, { urls: address, localCache });
  return { sp, cache: sp.cache, reads };
}

test("a real node allows a copy, and the client sees its own write", async (t) => {
  shorten(
    t,
    "common/clock",
    "leaseNow",
    (
      (time) => () =>
        (time += 0.001)
    )(0),
  );
  const [{ sp }, { sp: other }] = [client(t, { localCache: 10 }), client(t)];
  // A node that was slow to read the value allows no copy.
  await until(async () => {
    await sp.cache.put("local/1", 1);
    assert.equal(await sp.cache.get("local/1"), 1);
    await other.cache.put("local/1", 2);
    return sp.cacheContext.reader.copyOf("local/1");
  });
  assert.deepEqual([await sp.cache.get("local/1"), await sp.cache.get("local/1", { strong: true })], [1, 2]);
  await sp.cache.increment("local/1");
  assert.equal(await sp.cache.get("local/1"), 3);
});

test("each caller gets its own value, and the oldest copy is evicted", async (t) => {
  const { cache, reads } = await clientOf(t);
  for (const key of "aaabcb") (await cache.get(key)).push(2);
  assert.deepEqual([await cache.getOrPut("c", {}, assert.fail), await cache.get("a")], [[1], [1]]);
  assert.equal(reads.map(({ key }) => key).join(""), "abca");
});

test("a copy ends when the node's time is over", async (t) => {
  const { cache, reads } = await clientOf(t);
  await cache.get("a");
  advanceLeases(60_000);
  await cache.get("a");
  assert.equal(reads.length, 2);
});

const WRITES = {
  put: (sp) => sp.cache.put("a", 2),
  putMany: (sp) => sp.cache.putMany({ a: 2 }),
  increment: (sp) => sp.cache.increment("a"),
  invalidate: (sp) => sp.cache.invalidate("a"),
  tag: (sp) => sp.cache.invalidate({ tag: "t" }),
  atomic: (sp) => sp.call("/atomic", { operations: [] }),
  mput: (sp) => sp.call("/cache/mput", { items: [] }),
};
for (const [name, write] of Object.entries(WRITES)) {
  test(`${name} drops the copy, and the response to a read in flight is not kept`, async (t) => {
    const { open, opened } = gate();
    const { sp, cache, reads } = await clientOf(t, () => opened.then(() => found()));
    const inFlight = cache.get("a");
    await write(sp);
    open();
    await inFlight;
    await cache.get("a");
    await write(sp);
    await cache.get("a");
    assert.deepEqual(
      reads.map(({ max_age_ms }) => max_age_ms < 60_000),
      [false, true, true],
    );
  });
}

test("an invalid size is refused", () => {
  for (const localCache of [true, -1, 1.5]) assert.throws(() => new Simpul({ localCache }), /localCache/);
});

const HANDOVERS = {
  "a lock": ["/lock/acquire", { granted: true, token: 1 }],
  "a delivery": ["/queue/consume", { messages: [{ receipt: "r" }] }],
  "a job's status": ["/queue/find", { state: "done" }],
  "an empty consume": ["/queue/consume", { messages: [] }],
};
for (const [name, [handoverPath, response]] of Object.entries(HANDOVERS)) {
  const isHandover = name !== "an empty consume";
  test(`after ${name} of any client, reads accept ${isHandover ? "no" : "an"} earlier copy`, async (t) => {
    const [local, plain] = [await clientOf(t), await clientOf(t, () => found(), 0)];
    const { address } = await mockNode(t, () => [200, response]);
    await local.cache.get("a");
    await client(t, { urls: address }).sp.call(handoverPath, {});
    for (const { cache } of [local, local, plain]) await cache.get("a");
    const isLimited = [...local.reads, ...plain.reads].map(({ max_age_ms }) => max_age_ms < 60_000);
    assert.deepEqual(isLimited, isHandover ? [false, true, true] : [false, false]);
  });
}

test("an integer beyond 2^53 keeps its digits in a miss, a shared read, a copy and a batch", async (t) => {
  const { cache } = client(t, { localCache: 10 }).sp;
  const row = { id: 2n ** 60n + 1n };
  const values = [await cache.getOrPut("local/large", {}, () => row)];
  values.push(await cache.getOrPut("local/large", { refresh: true }, () => row));
  values.push(...(await Promise.all([cache.get("local/large"), cache.get("local/large")])));
  values.push(await cache.get("local/large"));
  const others = Array.from({ length: 250 }, (_, index) => `local/none-${index}`);
  values.push((await cache.getMany(["local/large", ...others], { strong: true })).get("local/large"));
  assert.deepEqual(values, Array(6).fill(row));
});
