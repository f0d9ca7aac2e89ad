// See __init__.py.
import { existsSync } from "node:fs";
import { setTimeout } from "node:timers/promises";

import { currentJob, Retry, Simpul } from "../../../../client/js/dist/index.js";

const sp = new Simpul({ timeoutMs: 60_000 });
const LEASE_MS = process.env.LEASE_S * 1000;
const [order, name, count] = process.argv.slice(2);

async function act() {
  const { id, attempt, step, sleep } = currentJob();
  await step("hold", () =>
    sp.withLock(id, { ttlMs: LEASE_MS }, async () => {
      console.log("held");
      while (!existsSync("gate")) await setTimeout(200);
    }),
  );
  await sleep("nap", 500);
  if (attempt === 1) throw new Retry("once more", { delayMs: 0 });
}

if (order === "lock") {
  await sp.withLock(name, { waitMs: 300_000 }, () => console.log("held"));
} else {
  const tasks = sp.tasks(name, { keepMs: 600_000 });
  await sp.cache.get("first");
  for (let number = 0; number < count; number++) await tasks.enqueue("act", [], { id: `${name}-${number}` });
  tasks.worker({ act }, { visibilityMs: LEASE_MS, concurrency: Number(count) });
  await sp.runWorkers();
}
