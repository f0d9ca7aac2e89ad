// Jobs whose code changes while they wait. test_package.py runs this beside the installed package, with a real node.
import assert from "node:assert/strict";
import { once } from "node:events";
import { test } from "node:test";

import { currentJob, Reject } from "simpul";

import { durable, mockWorker, range, shorten } from "./helpers.mjs";

/** An order that is paid and approved, and has no worker. */
async function approvedOrder(t, { holdsCleanup = true } = {}) {
  shorten(t, "queue/misfits", "MISFIT_DELAY_MS", 1);
  const order = async ({ onFailure, step, waitFor }) => {
    if (holdsCleanup) await onFailure("refund", shop.tasks.call("refund", []));
    await step("charge", () => shop.events.push("charge"));
    await waitFor("approved");
    await step("ship", () => shop.events.push("ship"));
  };
  const shop = await durable(t, order);
  await shop.stopsAt("approved");
  await shop.worker.stop();
  await shop.job.signal("approved");
  const deploy = (code = order, name = "run") =>
    shop.tasks.worker({ [name]: () => code(currentJob()), refund: () => shop.events.push("refund") });
  return { ...shop, deploy };
}

const newKind = ({ sleep }) => sleep("charge", 1);
const race = (job) => Promise.race([newKind(job), job.waitFor("approved")]);
const OTHER_KIND = /"charge" is stored as a step/;

for (const [title, code, name, reason = OTHER_KIND] of [
  ["its task is unknown", undefined, "renamed", /unknown task run/],
  ["a step has another kind", newKind],
  ["the function catches errors", (job) => newKind(job).catch(() => Promise.reject(new Reject("no")))],
  ["a retried step encloses the misfit", (job) => job.retrying({ attempts: 1 }).step("pay", () => newKind(job))],
  ["another branch wins a race", (job) => race(job).then(() => job.step("undo", () => 0))],
  ["another branch wins a race in a step", (job) => job.step("pay", () => race(job))],
]) {
  test(`a job with a cleanup waits for the rollback if ${title}`, async (t) => {
    const { job, deploy, events, steps, log } = await approvedOrder(t);
    const worker = deploy(code, name);
    for (const _ of range(6)) assert.equal((await once(worker, "failed"))[0].attempt, 1);
    await worker.stop();
    assert.match((await job.status()).error, reason);
    assert.deepEqual(Object.keys(await steps()), ["charge", "approved"]);
    deploy();
    await job.result();
    assert.deepEqual([events, log.warnings.map((warning) => reason.test(warning))], [["charge", "ship"], [true]]);
  });
}

test("a misfit job outside a saga becomes a dead letter", async (t) => {
  const { job, deploy } = await approvedOrder(t, { holdsCleanup: false });
  deploy(newKind);
  await assert.rejects(job.result(), OTHER_KIND);
});

test("a misfit lets running steps finish, and hooks see a return", async (t) => {
  const { sp, deploy, steps, events } = await approvedOrder(t);
  sp.aroundJob((_, run) => run().then(() => events.push("commit")));
  const printLabel = async ({ step }) => {
    for (const page of range(3)) await step(`page ${page}`, () => page);
  };
  const worker = deploy((job) => Promise.all([job.step("label", () => printLabel(job)), newKind(job)]));
  await once(worker, "failed");
  assert.deepEqual([(await steps()).label, events[1]], ["done", "commit"]);
});

test("a misfit in a hook postpones the job", async (t) => {
  const { sp, deploy, events } = await approvedOrder(t);
  sp.aroundJob((job, run) => newKind(job).finally(run));
  const [, error] = await once(deploy(), "failed");
  assert.deepEqual([OTHER_KIND.test(error.message), events], [true, ["charge"]]);
});

test("a parent with a cleanup is postponed if it lacks the calls for its remaining children", async (t) => {
  const step = { name: "scans", state: "waiting", children: { topic: "t", count: 2, published: 1 } };
  const { sent } = await mockWorker(t, ({ children }) => children("scans", []), {
    "/queue/steps": () => [200, { steps: [step], signals: [], cleanups: [{ name: "refund", released: false }] }],
    "/queue/children": () => [200, { step, next_offset: 1 }],
  });
  const { delay_ms, count_attempt, error } = (await sent("/queue/nack")).body;
  assert.deepEqual([delay_ms, count_attempt, /2 other calls/.test(error)], [10_000, false, true]);
});
