// With SIMPUL_WORKER_CHECK=1, a worker's program lists the stored calls that its tasks do not fit, and changes nothing.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { randomUUID } from "node:crypto";
import { after, test } from "node:test";

import { currentJob, Simpul } from "simpul";
import superjson from "superjson";

import { closedAddress, mockNode } from "./helpers.mjs";

const sp = new Simpul({ timeoutMs: 60_000 });
after(() => sp.close());

const HEAD = `
import { Simpul } from "simpul";
const sp = new Simpul({ timeoutMs: Number(process.env.TIMEOUT_MS ?? 60_000) });
const tasks = sp.tasks(process.env.TOPIC);
const ran = () => console.log("a task has run");
`;
const WORKER = "tasks.worker({ order: (seat, currency) => ran(), refund: (cents, note = undefined) => ran() });";

function check(topic, program, variables = {}) {
  const env = { ...process.env, SIMPUL_WORKER_CHECK: "1", TOPIC: topic, ...variables };
  return new Promise((resolve) => {
    execFile(process.execPath, ["--input-type=module", "-e", HEAD + program], { env }, (error, report, errors) => {
      resolve({ exitCode: error?.code ?? 0, report, errors });
    });
  });
}

async function stateOf(topic) {
  const { messages } = await sp.call("/queue/export", { topic });
  const { settings, subscriptions } = await sp.topic(topic).status();
  const [schedules, keyLimits] = [await sp.topic(topic).schedules(), await sp.topic(topic).keyLimits()];
  return { messages, settings, subscriptions, schedules, keyLimits, workers: await sp.workers(topic) };
}

test("the check counts jobs and held cleanups by task and problem, and exits with 1", async () => {
  const topic = randomUUID();
  const old = new Simpul({ timeoutMs: 60_000 });
  const tasks = old.tasks(topic);
  await tasks.enqueue("order", [1, "EUR"]);
  tasks.worker({
    async order() {
      await currentJob().onFailure("refund", tasks.call("refund", [100]));
      await currentJob().onFailure("free", tasks.call("freeSeat", [1]));
      await currentJob().waitFor("paid");
    },
  });
  await old.runWorkers({ burst: true });
  for (const seat of [2, 3]) await sp.tasks(topic).enqueue("order", [seat], { key: "customer" });
  await old.tasks(topic, { transformer: superjson }).enqueue("refund", [1n]);
  await old.close();

  const { exitCode, report, errors } = await check(topic, `${WORKER} await sp.runWorkers(); ran();`);
  assert.equal(exitCode, 1, errors);
  assert.match(report, /4 unfinished jobs, 2 held cleanups, 0 dead letters/);
  assert.match(report, /2 jobs of order, such as .*: argument 2 of 2 is missing/);
  assert.match(report, /1 held cleanup of freeSeat, such as in the job .*: unknown task freeSeat/);
  assert.match(report, /1 job of refund, such as .* transformer/);
  assert.match(report, /cannot see renamed steps/);
  assert.doesNotMatch(report, /a task has run|held cleanup of refund/);
  assert.match(errors, /checked 0 of about 4 jobs/);
});

test("a program without runWorkers is checked when it is idle, takes no job and declares nothing", async () => {
  const topic = randomUUID();
  await sp.tasks(topic).enqueue("order", [1, "EUR"]);
  const before = await stateOf(topic);
  const declaring = `
    await tasks.topic.declare({ max_deliveries: 9 });
    await tasks.topic.configure({ backoff_ms: 7 });
    await tasks.topic.configureKey("customer", { key_concurrency: 1 });
    await tasks.schedule("nightly", "order", [1, "EUR"], { everyMs: 600_000 });
    await sp.call("/queue/subscribe", { topic: process.env.TOPIC, subscription: "audit" });
  `;
  const { exitCode, report, errors } = await check(topic, WORKER + declaring);
  assert.equal(exitCode, 0, errors);
  assert.match(report, /1 unfinished job,.*\nThis code fits/);
  assert.deepEqual(await stateOf(topic), before);
});

test("SIMPUL_WORKER_CHECK=true also takes no job", async () => {
  const topic = randomUUID();
  await sp.tasks(topic).enqueue("order", [1, "EUR"]);
  const program = `${WORKER} await sp.runWorkers({ burst: true });`;
  const { report } = await check(topic, program, { SIMPUL_WORKER_CHECK: "true" });
  assert.match(report, /^\S+ 1 unfinished job,/);
});

test("a dead letter that does not fit is listed, and the check exits with 0", async () => {
  const topic = randomUUID();
  await sp.tasks(topic).enqueue("removed", []);
  const { receipt } = await sp.call("/queue/consume", { topic });
  await sp.call("/queue/bury", { topic, receipt });
  const { exitCode, report, errors } = await check(topic, WORKER);
  assert.equal(exitCode, 0, errors);
  assert.match(report, /1 dead letter of removed, .*\nDead letters do not count/);
});

test("without the scope for one topic, the check reads the others and exits with 2", async (t) => {
  const refusal = { code: "scope_missing", status: 403, retry: "no", detail: "It needs queue:read.", action: "" };
  const { address } = await mockNode(t, async ({ path, body }) =>
    body.topic === "closed" ? [403, refusal] : [200, await sp.call(path, body)],
  );
  const program = `sp.tasks("closed").worker({ ran }); ${WORKER}`;
  const { exitCode, report, errors } = await check(randomUUID(), program, { SIMPUL_URL: address });
  assert.equal(exitCode, 2, errors);
  assert.match(report, /^\S+ 0 unfinished jobs, 0 held cleanups, 0 dead letters\n$/);
  assert.match(errors, /Cannot check closed: .*queue:read/);
});

for (const [situation, program, variables, problem] of [
  ["has no worker of tasks", "tasks.topic.worker(ran); await sp.runWorkers();", {}, /no worker of tasks/],
  ["exits by itself", `${WORKER} process.exit(0);`, {}, /exited before the check/],
  ["fails to load", `${WORKER} throw new Error("no settings");`, {}, /exited before the check/],
  ["reaches no node", WORKER, { SIMPUL_URL: await closedAddress(), TIMEOUT_MS: "200" }, /Cannot check \S+: No node/],
  ["has a key that the nodes refuse", WORKER, { SIMPUL_KEY: "simpul_unknown" }, /Cannot check .*key/],
]) {
  test(`the check of a program that ${situation} exits with 2`, async () => {
    const { exitCode, report, errors } = await check(randomUUID(), program, variables);
    assert.deepEqual([exitCode, report], [2, ""]);
    assert.match(errors, problem);
  });
}
