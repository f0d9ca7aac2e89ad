// Rate limits with failOpen. test_node_programs.py runs this, and test_rate_limit_outage.py has real outages.
import assert from "node:assert/strict";
import { test } from "node:test";

import { client, HANG_MS, mockNode, range, shorten, until } from "./helpers.mjs";

const LIMIT = { limit: 5, perMs: 3_600_000, failOpen: true };
const COUNTED = [200, { allowed: true, remaining: 4, retry_after_ms: 0 }];

async function limiter(t, respond) {
  const { address, requests } = await mockNode(t, respond);
  const countedKeys = () => requests.filter(({ body }) => body.request_id).map(({ body }) => body.key);
  return { ...client(t, { urls: address }), requests, countedKeys };
}

test("calls pass without a request in an outage, until the probe gets a response", async (t) => {
  shorten(t, "cache/fail-open", "CONFIRMED_MS", HANG_MS);
  let response = [404, "<html>"];
  const { sp, log, countedKeys } = await limiter(t, () => response);
  const first = await sp.rateLimit("ada", LIMIT);
  assert.deepEqual(first, { allowed: true, remaining: 4, retryAfterMs: 0, uncounted: true });
  const later = await sp.rateLimits("bob", [{ limit: 9, perMs: 60_000, cost: 4 }], { failOpen: true });
  assert.deepEqual([later.remaining, later.uncounted], [[5], true]);
  assert.equal(await sp.correctRateLimit(later, { cost: 9 }), 0);
  await assert.rejects(sp.rateLimit("ada", { ...LIMIT, cost: 6 }), TypeError);
  await assert.rejects(sp.rateLimit("login", { limit: 5, perMs: 60_000 }), { code: "not_a_node" });
  assert.deepEqual([countedKeys(), log.warnings.length], [["ada", "login"], 1]);
  response = COUNTED;
  await until(() => sp.cacheContext.failOpen.passesUntil === 0);
});

for (const [title, response] of Object.entries({
  "a used-up quota": [429, { code: "quota_exceeded", retry: "later" }],
  "a proxy's denial": [403, "<html>"],
})) {
  test(`${title} throws`, async (t) => {
    shorten(t, "cache/fail-open", "TIMEOUT_MS", HANG_MS);
    const { sp, requests } = await limiter(t, () => response);
    for (const options of [LIMIT, { ...LIMIT, waitMs: 1 }]) {
      await assert.rejects(sp.rateLimit("ada", options), { status: response[0] });
    }
    assert.equal(requests.length, 2);
  });
}

test("a lack of memory for one key lifts no other limit", async (t) => {
  const { sp, countedKeys } = await limiter(t, () => [503, { code: "store_nearly_full", retry: "no" }]);
  for (const key of ["ada", "bob"]) assert.ok((await sp.rateLimit(key, LIMIT)).uncounted);
  assert.deepEqual(countedKeys(), ["ada", "bob"]);
});

test("a working cluster counts concurrent calls exactly", async (t) => {
  shorten(t, "cache/fail-open", "TIMEOUT_MS", HANG_MS);
  const { sp } = client(t);
  const verdicts = await Promise.all(range(20).map(() => sp.rateLimit(`fail-open ${process.pid}`, LIMIT)));
  assert.equal(verdicts.filter(({ allowed }) => allowed).length, 5);
  assert.ok(verdicts.every((verdict) => !("uncounted" in verdict)));
});
