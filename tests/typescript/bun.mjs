// A program for Bun, whose `node:` modules differ from Node's. test_package.py runs it with a real node.
import assert from "node:assert/strict";

import { currentJob, Simpul } from "simpul";
import { startServer } from "simpul/testing";

const sp = new Simpul({ timeoutMs: 60_000, log: { warn: assert.fail } });
const tasks = sp.tasks("bun", { keepMs: 600_000 });
let payments = 0;
tasks.worker({
  async fulfil(text) {
    const { step, sleep, waitFor } = currentJob();
    const payment = await sp.withLock("bun", { waitMs: 60_000 }, async () => {
      const [paid] = await Promise.all([step("pay", () => ++payments), sleep("nap", 10)]);
      return paid;
    });
    return [text.length, payment, await waitFor("approved"), currentJob().attempt];
  },
});
const running = sp.runWorkers();
const job = await tasks.enqueue("fulfil", ["é".repeat(200_000)]);
await job.signal("approved", "😀");
assert.deepEqual(await job.result(), [200_000, 1, "😀", 1]);
assert.equal(await sp.cache.getOrPut("bun", {}, () => 7), 7);
process.kill(process.pid, "SIGTERM");
await running;
const server = await startServer();
await server.advance(1);
await server.stop();
console.log("stopped");
