// The twin of streams.py. Arguments: the client's folder, `worker` or `readers`, and the topic.
const { createInterface } = require("node:readline");
const { setTimeout: sleep } = require("node:timers/promises");

const [folder, role, topic] = process.argv.slice(2);
const { currentJob, Simpul } = require(folder);

const PAUSE_MS = 20;
const START_SPREAD_MS = 100;
const CONCURRENCY = 50;

const sp = new Simpul();
const tasks = sp.tasks(topic, { keepMs: 600_000 });
const monotonicMs = () => Number(process.hrtime.bigint()) / 1e6;

async function talk(values) {
  const job = currentJob();
  const start = monotonicMs() + Math.random() * START_SPREAD_MS;
  for (let position = 0; position < values; position++) {
    await sleep(Math.max(start + position * PAUSE_MS - monotonicMs(), 0));
    job.emit(monotonicMs());
  }
}

async function read(values) {
  const job = await tasks.enqueue("chat", [values]);
  const delays = [];
  for await (const { kind, value } of job.stream()) if (kind === "value") delays.push(monotonicMs() - value);
  return delays;
}

async function main() {
  if (role === "worker") {
    tasks.worker({ chat: (values) => currentJob().step("talk", () => talk(values)) }, { concurrency: CONCURRENCY });
    return sp.runWorkers();
  }
  for await (const line of createInterface({ input: process.stdin })) {
    const [streams, values] = line.split(" ").map(Number);
    const delays = await Promise.all(Array.from({ length: streams }, () => read(values)));
    console.log(delays.flat().join(" "));
  }
  await sp.close();
}

main();
