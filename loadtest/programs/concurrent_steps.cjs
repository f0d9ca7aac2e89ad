// concurrent_steps.py for the TypeScript client, whose folder is the argument.
const assert = require("node:assert/strict");
const { createInterface } = require("node:readline");

const { currentJob, Simpul } = require(process.argv[2]);

const client = new Simpul();
const tasks = client.tasks("node-steps", { keepMs: 60_000 });
const runsMs = [];

async function gather(count, replays) {
  const [job, began] = [currentJob(), performance.now()];
  const steps = Array.from({ length: count }, (_, number) => job.step(`step ${number}`, () => number));
  const results = await Promise.all(steps);
  runsMs.push(performance.now() - began);
  if (replays) await job.sleep("before the replay", 1);
  return results.every((result, number) => result === number);
}

async function runJob(count, replays) {
  runsMs.length = 0;
  const began = performance.now();
  assert.ok(await (await tasks.enqueue("gather", [count, replays])).result(), "a step had a wrong result");
  return performance.now() - began;
}

async function main() {
  tasks.worker({ gather });
  for await (const line of createInterface({ input: process.stdin })) {
    const jobMs = await runJob(Number(line), false);
    await runJob(Number(line), true);
    console.log([jobMs, ...runsMs].join(" "));
  }
  await client.close();
}

main();
