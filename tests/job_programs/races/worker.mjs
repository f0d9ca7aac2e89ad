/** A TypeScript worker. See worker.py for its twin. */

import { randomUUID } from "node:crypto";
import { appendFileSync } from "node:fs";

import { currentJob, Simpul } from "../../../client/js/dist/index.mjs";
import { HOUR_MS, interpret } from "./interpreter.mjs";

const [url, topic, tracePath] = process.argv.slice(2);
const sp = new Simpul({ urls: url });
const tasks = sp.tasks(topic);
const lost = new Set();

async function loseDelivery({ id, receipt }, name) {
  if (lost.has(`${id} ${name}`)) return;
  lost.add(`${id} ${name}`);
  const body = JSON.stringify({ topic, receipt, delay_ms: 0, count_attempt: false });
  await fetch(`${url}/queue/nack`, { method: "POST", body, headers: { "content-type": "application/json" } });
}

async function program(body) {
  const job = currentJob();
  const run = randomUUID();
  const report = (name) => appendFileSync(tracePath, `${JSON.stringify([job.id, run, name])}\n`);
  const callChild = (hours) => tasks.call("child", [hours]);
  await interpret(body, { job, callChild, withLock: sp.withLock.bind(sp), effects: [], report, loseDelivery });
}

tasks.worker({ program, child: (hours) => currentJob().sleep("work", hours * HOUR_MS) });
await sp.runWorkers();
