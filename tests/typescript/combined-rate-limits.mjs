// Concurrent rate limits that share a request. combined-puts.mjs has the rules of all groups.
import assert from "node:assert/strict";
import { test } from "node:test";

import { client, HANG_MS, internals, mockNode, output, until } from "./helpers.mjs";

// Otherwise the groups would depend on the speed of the machine.
internals("cache/combined-calls").AGE_MS_MAX = Infinity;

const LIMIT = { limit: 9, perMs: 86_400_000 };
/** By key, the verdict in a combined response. Other calls are allowed. */
const VERDICTS = { skipped: [-1, 0], refused: [1500, 1] };
const keysOf = ({ body }) => String(body.calls?.map(({ key }) => key) ?? body.key);

function decide({ body, headers }) {
  const combines = headers["simpul-combine"] && true;
  const verdicts = body.calls?.flatMap(({ key }) => VERDICTS[key] ?? [0, 7]);
  const single = { allowed: true, remaining: 3, retry_after_ms: 0, applied: 0, value: 1 };
  return [200, { ...(verdicts ? { verdicts } : single), admitted_ms: 1, combines }];
}

/** A client whose node has offered combining. Its one connection keeps the order of the requests. */
async function offered(t, respond = () => undefined) {
  const { address, requests } = await mockNode(t, (request) => respond(request) ?? decide(request));
  const { sp } = client(t, { urls: address, maxConnections: 1 });
  const limitAll = (keys, options) => Promise.all([...keys].map((key) => sp.rateLimit(key, { ...LIMIT, ...options })));
  await limitAll("xy");
  requests.length = 0;
  return { sp, address, requests, limitAll, sent: () => requests.splice(0).map(keysOf) };
}

test("each rate limit gets its own verdict, and a skipped one is sent alone without pausing the others", async (t) => {
  const { limitAll, sent } = await offered(t);
  for (const failFast of [false, true]) {
    const [, ...verdicts] = await limitAll(["a", "b", "refused", "skipped"], { failFast });
    assert.deepEqual(verdicts, [
      { allowed: true, remaining: 7, retryAfterMs: 0 },
      { allowed: false, remaining: 1, retryAfterMs: 1500 },
      { allowed: true, remaining: 3, retryAfterMs: 0 },
    ]);
    assert.deepEqual(sent(), ["a", "b,refused,skipped", "skipped"]);
  }
});

const refusal = (status, code) => [status, { code, detail: code, retry: "no" }];
const GROUP_REFUSALS = {
  "has a forbidden key": refusal(403, "scope_missing"),
  "has a field that the node does not know": refusal(400, "field_unknown"),
};
for (const [name, groupRefusal] of Object.entries(GROUP_REFUSALS)) {
  test(`each rate limit is sent alone, and gets its own error, if its group ${name}`, async (t) => {
    const respond = ({ body }) => (body.calls ? groupRefusal : body.key === "c" ? refusal(403, "own") : undefined);
    const { sp, sent } = await offered(t, respond);
    const outcomes = await Promise.all([..."abcd"].map((key) => sp.rateLimit(key, LIMIT).catch((error) => error)));
    const keyOrCode = ({ receipt, code }) => code ?? JSON.parse(receipt).request.key;
    assert.deepEqual(outcomes.map(keyOrCode), ["a", "b", "own", "d"]);
    assert.deepEqual(sent(), ["a", "b,c,d", "b", "c", "d"]);
  });
}

test("a rate limit that waits, has its own id or signal, is invalid or is in a step is sent alone, in order", async (t) => {
  const { limitAll, sent } = await offered(t);
  const run = new (internals("common/scope").Scope)("phase", "run");
  const options = [
    { waitMs: 1 },
    { requestId: "own" },
    { signal: new AbortController().signal },
    { cost: 10 },
    { cost: 0.5 },
    { cost: -1 },
    { limit: 1e10 },
    { perMs: 32 * 86_400_000 },
  ];
  const separate = [
    ...options.map((given) => () => limitAll("78", given)),
    () => limitAll([7, 8]),
    () => run.child("step", "step", () => limitAll("78")),
  ];
  for (const limit of separate) {
    await Promise.all([limitAll("abc"), limit()]);
    assert.deepEqual(sent(), ["a", "b,c", "7", "8"]);
  }
});

test("only calls that use the same counts wait for a group of rate limits", async (t) => {
  const { sp, limitAll, sent } = await offered(t);
  const receipt = '{"admitted_ms":1,"request":{"key":"x","request_id":"r","per_ms":1}}';
  const orderWith = (laterCall) => Promise.all([limitAll("abc"), laterCall()]).then(sent);
  assert.deepEqual(await orderWith(() => sp.resetRateLimit("x", { perMs: 1 })), ["a", "b,c", "x"]);
  assert.deepEqual(await orderWith(() => sp.correctRateLimit(receipt, { cost: 2 })), ["a", "b,c", "x"]);
  assert.deepEqual(await orderWith(() => sp.rateLimits("x", [LIMIT])), ["a", "b,c", "x"]);
  assert.deepEqual(await orderWith(() => sp.cache.put("x", 1)), ["a", "x", "b,c"]);
  assert.deepEqual(await orderWith(() => sp.cache.increment("x")), ["a", "x", "b,c"]);
});

test("only generated ids of rate limits that reserve nothing may expire early", async (t) => {
  const { sp, limitAll, requests } = await offered(t);
  const permissions = () => requests.splice(0).map(({ headers }) => headers["simpul-request-id-min-ttl-ms"]);
  await Promise.all([limitAll("abc"), limitAll("d", { signal: new AbortController().signal })]);
  await sp.rateLimits("a", [LIMIT]);
  assert.deepEqual(permissions(), Array(4).fill(String(HANG_MS)));
  for (const options of [{ waitMs: 1 }, { requestId: "own" }]) {
    await limitAll("a", options);
    await sp.rateLimits("a", [LIMIT], options);
  }
  await sp.cache.put("a", 1);
  await sp.call("/cache/rate-limit", { key: "a", request_id: "own" });
  assert.deepEqual(permissions(), Array(6).fill(undefined));
});

for (const ending of ["process.exit()", "sp.close()", "undefined"]) {
  test(`unawaited rate limits are sent when the program ends with ${ending}`, async (t) => {
    const { address, requests, sent } = await offered(t);
    await output(`
      const sp = new (require("simpul").Simpul)("${address}");
      const limitAll = (keys) => Promise.all([...keys].map((key) => sp.rateLimit(key, { limit: 1, perMs: 1 })));
      limitAll("012").then(() => (limitAll("abc"), ${ending}));
    `);
    await until(() => requests.length === 5);
    assert.deepEqual(sent().sort(), ["0", "1", "2", "a", "b,c"]);
  });
}

test("a lost response counts each rate limit once on a real node, and each receipt refunds its own cost", async (t) => {
  const { sp } = client(t);
  const posts = t.mock.method(sp.context.transport, "postJson").mock;
  await until(async () => {
    await Promise.all([..."abc"].map((key) => sp.rateLimit(`combined/${key}`, { ...LIMIT, cost: 0 })));
    return posts.calls.at(-1).arguments[1].startsWith('{"calls"');
  });
  const { prototype } = internals("transport/attempt").Attempt;
  const { onResponse } = prototype;
  let lost = 0;
  t.mock.method(prototype, "onResponse", function (response) {
    if (lost > 0 || !response.text.includes('"verdicts"')) return onResponse.call(this, response);
    lost++;
    this.onError(Object.assign(new Error("lost"), { code: "ECONNRESET" }));
  });

  const key = `combined/${process.pid}`;
  const calls = [0, 2, 2, 3, 3, 10].map((cost) => sp.rateLimit(key, { ...LIMIT, cost }).catch((error) => error));
  const [, first, second, third, refused, invalid] = await Promise.all(calls);
  assert.deepEqual([lost, first.remaining, second.remaining, third.remaining], [1, 7, 5, 2]);
  assert.deepEqual([refused.allowed, refused.receipt, invalid.code], [false, undefined, "field_invalid"]);
  const refunds = [];
  for (const verdict of [first, second, third, first]) refunds.push(await sp.correctRateLimit(verdict, { cost: 0 }));
  assert.deepEqual(refunds, [-2, -2, -3, -2]);
  assert.equal((await sp.rateLimit(key, { ...LIMIT, limit: 99, cost: 0 })).remaining, 99);
});
