// A worker's health. test_package.py runs this beside the installed package.
import assert from "node:assert/strict";
import { test } from "node:test";

import { client, gate, mockNode, mockWorker, NEVER, until } from "./helpers.mjs";

const refusal = (status, code) => [status, { code, detail: code, retry: "no" }];

test("a worker is ready from its first fetch until it stops", async (t) => {
  const worker = client(t).sp.topic("healthy").worker(assert.fail);
  assert.deepEqual(worker.health(), { live: true, ready: false, problems: ["starting"] });
  await until(() => worker.health().ready);
  assert.deepEqual(worker.health(), { live: true, ready: true, problems: [] });
  await worker.stop();
  assert.deepEqual(worker.health(), { live: true, ready: false, problems: ["stopped"] });
});

test("only a refused key ends liveness, and recovery does not wait for a long poll", async (t) => {
  let response;
  const { address } = await mockNode(t, ({ body }) => (body.wait_ms > 1000 ? NEVER : response));
  const worker = client(t, { urls: address }).sp.topic("t").worker(assert.fail);
  for (const [status, code, live] of [
    [500, "internal", true],
    [401, "key_unknown", false],
    [403, "scope_missing", true],
  ]) {
    response = refusal(status, code);
    await until(() => worker.health().problems.includes(code));
    assert.deepEqual(worker.health(), { live, ready: false, problems: [code] });
  }
  response = [200, {}];
  await until(() => worker.health().ready);
});

test("a busy worker learns of a revoked key from its heartbeat", async (t) => {
  const { open, opened } = gate();
  const { worker } = await mockWorker(t, () => NEVER, { "/queue/heartbeat": () => opened });
  await until(() => worker.health().ready);
  open(refusal(401, "key_unknown"));
  await until(() => !worker.health().live);
});
