// See __init__.py.
import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { setTimeout } from "node:timers/promises";

import { currentJob, Retry, Simpul } from "../../../../client/js/dist/index.js";
import holds from "../../../../client/js/dist/lock/hold.js";
import leases from "../../../../client/js/dist/worker/leases.js";

const sp = new Simpul({ timeoutMs: 60_000 });
const LEASE_MS = process.env.LEASE_S * 1000;
holds.RENEW_AFTER = holds.RETRY_DELAY = leases.EXTEND_AFTER = leases.RETRY_DELAY = 500 / LEASE_MS;
const [order, name, count] = process.argv.slice(2);

async function act() {
  const { id, attempt, step, sleep, child, onFailure, retrying } = currentJob();
  await step("hold", () =>
    sp.withLock(id, { ttlMs: LEASE_MS }, async () => {
      console.log("held");
      while (!existsSync("gate")) await setTimeout(200);
    }),
  );
  const nothing = sp.tasks(name).call("nothing", []);
  await onFailure("undo", nothing);
  await child("child", nothing);
  await assert.rejects(retrying({ attempts: 1 }).step("fail", assert.fail), { code: "step_failed" });
  await sleep("nap", 500);
  if (attempt === 1) throw new Retry("once more", { delayMs: 0 });
}

if (order === "lock") {
  await sp.withLock(name, { waitMs: 300_000 }, () => console.log("held"));
} else {
  const tasks = sp.tasks(name, { keepMs: 600_000 });
  await sp.cache.get("first");
  for (let number = 0; number < count; number++) await tasks.enqueue("act", [], { id: `${name}-${number}` });
  tasks.worker({ act, nothing() {} }, { visibilityMs: LEASE_MS, concurrency: Number(count) });
  await sp.runWorkers();
}
