/** The twin of single_run.py. Its argument is the bundle of a client. */

import { randomUUID } from "node:crypto";
import { createInterface } from "node:readline";

import { interpret } from "../interpreter.mjs";

const { currentJob, Retry, Simpul } = await import(process.argv[2]);

async function runOnce({ url, topic, effects }) {
  const sp = new Simpul({ urls: url });
  const outcomes = [];
  const callChild = (hours) => sp.tasks(`${topic}-children`).call("child", [hours]);
  const runId = randomUUID();
  const withLock = (name, work, shared) => sp.withLock(`${runId} ${name}`, { waitMs: 60_000, shared }, work);
  const report = (name) => outcomes.push(name);
  let worker;
  await new Promise((onStart) => {
    worker = sp.tasks(topic).worker({
      program(body) {
        onStart();
        return interpret(body, { job: currentJob(), Retry, callChild, withLock, effects, report });
      },
    });
  });
  await worker.stop();
  await sp.close();
  return { effects, outcomes };
}

for await (const line of createInterface({ input: process.stdin })) {
  console.log(JSON.stringify(await runOnce(JSON.parse(line))));
}
