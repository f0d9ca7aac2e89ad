// A program for Deno. Its argument names a scenario, which fails by throwing.
import assert from "node:assert/strict";
import process from "node:process";
import { text } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";

import { currentJob, Simpul } from "simpul";

const HANG_MS = 60_000;
const name = process.argv[2];
const options = { timeoutMs: HANG_MS, log: { warn: assert.fail } };
const sp = new Simpul(options);
/** Its requests pass the test's proxy. */
const waiter = new Simpul({ ...options, urls: process.env.PROXY_URL });

/** The test closes standard input when a long wait has passed its proxy. */
const untilWaitIsSent = () => text(process.stdin);

/** Calls `wait` on a connection that has served a request before, and aborts it. Returns once the node has noticed. */
async function abortWaitForLock(wait) {
  const held = await sp.acquire(name, { ttlMs: HANG_MS });
  await waiter.cache.get(name);
  const aborting = new AbortController();
  const waiting = wait(aborting.signal);
  await untilWaitIsSent();
  aborting.abort();
  await assert.rejects(waiting, { name: "AbortError" });
  const countWaiters = async () => (await (await fetch(`${process.env.SIMPUL_URL}/lock/${name}`)).json()).waiter_count;
  while ((await countWaiters()) > 0) await sleep(20);
  await held.release();
  await sp.withLock(name, { waitMs: HANG_MS }, () => {});
}

const scenarios = {
  async stopWorker() {
    const worker = waiter.topic(name).worker(assert.fail);
    await untilWaitIsSent();
    await worker.stop();
    await sp.topic(name).publish("later");
    assert.equal((await sp.call("/queue/consume", { topic: name })).attempt, 1);
  },

  abortWithLock: () => abortWaitForLock((signal) => waiter.withLock(name, { waitMs: 20_000, signal }, assert.fail)),

  abortAcquireCall() {
    const request = { resource: name, owner: "gone", timeout: 20 };
    return abortWaitForLock((signal) => waiter.call("/lock/acquire", request, { signal }));
  },

  async runDurableJob() {
    const tasks = sp.tasks(name, { keepMs: 600_000 });
    let payments = 0;
    tasks.worker({
      async fulfil(note) {
        const job = currentJob();
        const payment = await job.step("pay", () => sp.withLock(name, { ttlMs: HANG_MS }, () => ++payments));
        await job.sleep("nap", 10);
        return [note.length, payment, await job.waitFor("approved"), job.attempt];
      },
    });
    const running = sp.runWorkers();
    const job = await tasks.enqueue("fulfil", ["é".repeat(200_000)]);
    await job.signal("approved", "😀");
    assert.deepEqual(await job.result(), [200_000, 1, "😀", 1]);
    assert.equal(await sp.cache.getOrPut(name, {}, () => 7), 7);
    await sp.close();
    await running;
  },
};

await scenarios[name]();
await Promise.all([waiter.close(), sp.close()]);
