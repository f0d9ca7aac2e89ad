// Events that come while no worker runs keep their order. tests/client/worker/waits/test_late_worker.py has the same cases.
import assert from "node:assert/strict";
import { after, test } from "node:test";

import { currentJob, Retry } from "simpul";
import { startServer } from "simpul/testing";

import { client, shorten } from "./helpers.mjs";

const HOUR_MS = 3_600_000;
// A call is its kind and the hour of its event. The first branch must win. The third item runs beside the race.
const CASES = [
  ["child1", "child2", ""],
  ["child1 step step", "child2", ""],
  ["wait1 step wait2", "sleep3", ""],
  ["sleep2", "wait1 wait3", ""],
  ["wait2 wait3", "wait1 wait4", ""],
  ["child1 wait2", "child3", ""],
  ["child1 wait2", "sleep3", ""],
  ["wait2", "child3", "sleep1 step"],
  ["wait2", "retry3", "sleep1 step"],
  ["child2", "wait3", "sleep1 step"],
  ["retry2", "wait3", "sleep1 step"],
  ["child1", "retry2", ""],
  ["child2", "sleep1", ""], // a late child beats an overdue deadline
  ["sleep2", "child3 wait1", ""],
  ["sleep4", "wait1 sleep2", ""], // no sleep gets shorter
];

const server = await startServer();
after(() => server.stop());

for (const [number, [winner, loser, beside]] of CASES.entries()) {
  test(`with a late worker, "${winner}" beats "${loser}" beside "${beside}"`, async (t) => {
    shorten(t, "steps/lifecycle/run", "BRIEF_WAIT_MS", HOUR_MS);
    const { sp } = client(t, { urls: server.url });
    const parents = sp.tasks(`parents ${number}`);
    const children = sp.tasks(`children ${number}`);
    const winners = new Set();
    let isResumed = false;

    async function branch(calls) {
      const job = currentJob();
      for (const [position, name] of calls.split(" ").entries()) {
        const delayMs = Number(name.at(-1)) * HOUR_MS;
        const failUntilResumed = () => isResumed || Promise.reject(new Retry("down", { delayMs }));
        if (name === "step") await job.step(`${calls} ${position}`, () => {});
        if (name.startsWith("child")) await job.child(name, children.call("work", [delayMs]));
        if (name.startsWith("retry")) await job.retrying().step(name, failUntilResumed);
        if (name.startsWith("wait")) await job.waitFor(name);
        if (name.startsWith("sleep")) await job.sleep(name, delayMs);
      }
      return calls;
    }

    async function race(...branches) {
      const [first] = await Promise.all([Promise.race(branches.map(branch)), branch(beside)]);
      winners.add(first);
      await currentJob().sleep("replay", HOUR_MS);
    }

    parents.worker({ race });
    children.worker({ work: (ms) => currentJob().sleep("work", ms) });
    const jobs = [await parents.enqueue("race", [winner, loser]), await parents.enqueue("race", [loser, winner])];
    await server.idle(parents.topic.name);
    await server.idle(children.topic.name);
    await parents.topic.pause();
    for (const hour of [1, 2, 3, 4]) {
      await server.advance(HOUR_MS);
      await server.idle(children.topic.name);
      for (const job of jobs) await job.signal(`wait${hour}`);
    }
    isResumed = true;
    await parents.topic.resume();
    await server.idle(parents.topic.name);
    await server.advance(HOUR_MS);
    await server.idle(parents.topic.name);
    assert.deepEqual([...winners], [winner]);
    assert.equal((await parents.topic.status()).delayed, 0);
  });
}
