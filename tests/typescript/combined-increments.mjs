// Concurrent increments that share a request. combined-puts.mjs has the rules of all groups.
import assert from "node:assert/strict";
import { test } from "node:test";

import { client, internals, mockNode, until } from "./helpers.mjs";

// Otherwise the groups would depend on the speed of the machine.
internals("cache/combined-calls").AGE_MS_MAX = Infinity;

const keysOf = ({ body }) => (body.increments ?? body.puts ?? [body]).map(({ key }) => key ?? "-").join("");

function add({ body, headers }) {
  const ones = (body.increments ?? body.puts)?.map(() => 1);
  const combines = headers["simpul-combine"] && true;
  return [200, { ok: true, value: 1, version: 1, values: ones, versions: ones, combines }];
}

/** A client whose node has offered combining. Its one connection keeps the order of the requests. */
async function offered(t) {
  const { address, requests } = await mockNode(t, add);
  const { cache } = client(t, { urls: address, maxConnections: 1 }).sp;
  const write = (key, options) => (/[A-Z]/.test(key) ? cache.put(key, 1) : cache.increment(key, options));
  const writeAll = (keys, options) => Promise.all([...keys].map((key) => write(key, options)));
  await writeAll("xyXY");
  requests.length = 0;
  return { writeAll, sent: () => requests.splice(0).map(keysOf).join(" ") };
}

/** A client to which a real node has offered combining, and the path and body of each request that it sends later. */
async function offeredByNode(t) {
  const { sp } = client(t);
  const sends = t.mock.method(sp.context.transport, "send").mock;
  const sent = () => sends.calls.map(({ arguments: [path, body] }) => [path, JSON.parse(body(0) || "{}")]);
  await until(async () => {
    await Promise.all([..."abc"].map((key) => sp.cache.increment(`combined-increments/${key}`)));
    return sent().some(([, body]) => body.increments);
  });
  sends.resetCalls();
  return { sp, sent };
}

test("increments and puts are sent in the order of their calls", async (t) => {
  const { writeAll, sent } = await offered(t);
  for (const expected of ["a bc X YZ de VW", "X YZ a bc VW de", "a X b Y c Z"]) {
    await writeAll(expected.replaceAll(" ", ""));
    assert.equal(sent(), expected);
  }
});

test("an increment with an invalid argument joins no group", async (t) => {
  const { writeAll, sent } = await offered(t);
  for (const options of [{ by: 0.5 }, { by: 2 ** 53 }, { by: "1" }, { ttlMs: 0 }]) {
    await Promise.all([writeAll("abc", { by: -2, ttlMs: 5 }), writeAll("de", options)]);
    assert.equal(sent(), "a bc d e");
  }
});

test("an increment whose key is undefined is refused for its missing key", async (t) => {
  await assert.rejects(client(t).sp.cache.increment(undefined), { code: "field_missing" });
});

test("increments are sent before a later release of a lock", async (t) => {
  const { sp, sent } = await offeredByNode(t);
  const key = `combined-increments/locked/${process.pid}`;
  let adding;
  await sp.withLock(key, () => void (adding = Promise.all([1, 2, 3].map((by) => sp.cache.increment(key, { by })))));
  await adding;
  const order = sent().map(([path, body]) => body.increments?.length ?? path);
  assert.deepEqual(order.slice(-3), ["/cache/increment", 2, "/lock/release"]);
});

test("an increment of a text fails alone, and a lost response adds nothing twice", async (t) => {
  const { sp } = await offeredByNode(t);
  const [lone, key, text] = ["lone", "key", "text"].map((name) => `combined-increments/${name}/${process.pid}`);
  await sp.cache.put(text, "one");
  const { prototype } = internals("transport/attempt").Attempt;
  const { onResponse } = prototype;
  let lost = 0;
  t.mock.method(prototype, "onResponse", function (response) {
    if (lost > 0 || !response.text.includes('"values"')) return onResponse.call(this, response);
    lost++;
    this.onError(Object.assign(new Error("lost"), { code: "ECONNRESET" }));
  });

  const calls = [lone, key, text, key].map((name) => sp.cache.increment(name, { by: 5 }).catch(({ code }) => code));
  assert.deepEqual([await Promise.all(calls), lost], [[5, 5, "value_not_integer", 10], 1]);
  assert.equal(await sp.cache.get(key), 10);
});
