// What counts far from a node: how many requests are in flight, and how long a renewal may take.
import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate as nextIteration } from "node:timers/promises";

import { SimpulError } from "simpul";

import { advanceLeases, client, gate, internals, mockNode, range, shorten, until } from "./helpers.mjs";

const KEYS = range(1000).map((number) => `key ${number}`);

/** Reads KEYS from a transport that responds in rounds. Returns the outcome, and the requests of each round trip. */
async function readInRounds({ valueFor = (key) => key, refuses = () => false, calls = 1, inFlightMax = Infinity }) {
  const pending = [];
  const post = async (_path, { keys }) => {
    if (pending.length >= inFlightMax) throw new SimpulError("quota_exceeded", "Too many requests.", "Send fewer.");
    await new Promise((resolve) => pending.push(resolve));
    if (refuses(keys)) throw new SimpulError("field_invalid", "Too large.", "Request fewer keys.", { field: "keys" });
    return { entries: keys.map((key) => ({ value: valueFor(key), version: 1 })) };
  };
  const { CacheReader } = internals("cache/reader");
  const reader = new CacheReader({ post });
  const [reading] = range(calls).map(() => reader.readMany(KEYS, true).catch((error) => error));
  const rounds = [];
  while (pending.length > 0) {
    rounds.push(pending.length);
    pending.splice(0).forEach((respond) => respond());
    await nextIteration();
  }
  return { outcome: await reading, rounds };
}

test("getMany of 1,000 keys takes four round trips, with four requests at once", async () => {
  const { outcome, rounds } = await readInRounds({});
  assert.deepEqual(rounds, [1, 4, 4, 1]);
  assert.deepEqual([...outcome.values()], KEYS);
});

test("getMany of large values sends one request at a time", async () => {
  const { rounds } = await readInRounds({ valueFor: (key) => key.padEnd(3000) });
  assert.deepEqual(rounds, Array(10).fill(1));
});

test("getMany splits concurrent batches that are too large", async () => {
  const { outcome } = await readInRounds({ refuses: (keys) => !keys.includes(KEYS[0]) && keys.length > 30 });
  assert.deepEqual([...outcome.values()], KEYS);
});

test("getMany continues with one request at a time after a quota refusal", async () => {
  const { outcome, rounds } = await readInRounds({ inFlightMax: 2 });
  assert.deepEqual(rounds, [1, 2, ...Array(7).fill(1)]);
  assert.deepEqual([...outcome.values()], KEYS);
});

test("concurrent calls of getMany add only three requests", async () => {
  const { rounds } = await readInRounds({ calls: 16 });
  assert.equal(Math.max(...rounds), 16 + 3);
});

test("getMany throws the error of a batch that also fails alone", async () => {
  const valueFor = (key) => (key === KEYS[100] ? assert.fail("broken") : key);
  const { outcome, rounds } = await readInRounds({ valueFor });
  assert.equal(outcome.message, "broken");
  assert.deepEqual(rounds, [1, 4, 1]);
});

for (const [maxConnections, expected] of [
  [128, 64],
  [4, 32],
]) {
  test(`releases get ${expected} connections if maxConnections is ${maxConnections}`, async (t) => {
    const responses = gate();
    t.after(() => responses.open([200, {}]));
    const { address, requests } = await mockNode(t, () => responses.opened);
    const { sp } = client(t, { urls: address, maxConnections });
    const calls = Promise.all(range(256).map(() => sp.call("/lock/release", { resource: "a", owner: "me" })));
    const sent = () => sp.context.transport.pending.list().filter(({ attempt }) => attempt).length;
    await until(() => requests.length > 0 && requests.length === sent());
    assert.equal(requests.length, expected);
    responses.open([200, {}]);
    await calls;
  });
}

/** The lease of the tests below. It is so long that the real time which they take does not show. */
const LEASE_MS = 1e9;

/** The timeouts of the first two renewals, each after a third of the lease. All times are percentages of the lease. */
async function renewalTimeouts(t, { waited = 0, acquire, renewal }) {
  shorten(t, "transport/pool", "RENEWAL_INTERVAL_MS_MAX", LEASE_MS);
  const { leaseNow } = internals("common/clock");
  const { Hold } = internals("lock/hold");
  const toMs = (percent) => (percent * LEASE_MS) / 100;
  const timeouts = [];
  const postTimed = async (_path, _request, { timeoutMs }) => {
    const sentAt = leaseNow();
    timeouts.push(Math.round((100 * timeoutMs) / LEASE_MS));
    advanceLeases(toMs(renewal));
    return { response: { ttl_ms: LEASE_MS }, sentAt };
  };
  const response = { resource: "a", owner: "me", token: 1, ttl_ms: LEASE_MS, waited_ms: toMs(waited) };
  const grant = { response, sentAt: leaseNow() - toMs(waited + acquire) };
  const hold = new Hold({ postTimed, post: async () => {} }, LEASE_MS, grant);
  hold.startRenewing(false);
  for (const count of [1, 2]) {
    advanceLeases(hold.leftMs - (2 / 3) * LEASE_MS);
    await until(() => timeouts.length === count);
  }
  await hold.release();
  return timeouts;
}

test("a renewal may take twice the last latency, up to half of the time that is left", async (t) => {
  assert.deepEqual(await renewalTimeouts(t, { acquire: 20, renewal: 10 }), [23, 20]);
});

test("the wait for a lock does not count as latency", async (t) => {
  assert.deepEqual(await renewalTimeouts(t, { waited: 300, acquire: 1, renewal: 1 }), [16, 16]);
});

for (const [path, expected] of [
  ["/lock/renew", 2],
  ["/cache/put", 1],
]) {
  test(`the request for the node list after ${path} uses connection number ${expected}`, async (t) => {
    t.mock.method(internals("transport/nodes").Nodes.prototype, "isRefreshDue", () => true);
    const adopt = t.mock.method(internals("transport/nodes").Nodes.prototype, "adopt");
    const connect = t.mock.method(internals("transport/pool").Pool.prototype, "connect");
    const listNodes = () => ({ nodes: [] });
    const { address } = await mockNode(t, () => [200, {}], listNodes);
    await client(t, { urls: address }).sp.call(path, {});
    await until(() => adopt.mock.callCount() === 1);
    assert.equal(connect.mock.callCount(), expected);
  });
}
