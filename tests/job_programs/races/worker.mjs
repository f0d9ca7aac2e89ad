/** A TypeScript worker. See worker.py for its twin. */

import { randomUUID } from "node:crypto";
import { appendFileSync } from "node:fs";

import { Logger } from "../../../client/js/dist/common/log.js";
import { currentJob, Simpul } from "../../../client/js/dist/index.js";
import { HOUR_MS, interpret } from "./interpreter.mjs";

// A warning is logged once for each task, and all programs share one.
const { warnOnce } = Logger.prototype;
let programId;
Logger.prototype.warnOnce = function (message, mistake = message) {
  warnOnce.call(this, message, `${mistake} ${programId}`);
};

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
  programId = job.id;
  const report = (name) => appendFileSync(tracePath, `${JSON.stringify([job.id, run, name])}\n`);
  const callChild = (hours) => tasks.call("child", [hours]);
  const withLock = (name, work, shared) => sp.withLock(`${job.id} ${name}`, { waitMs: Infinity, shared }, work);
  const signalSelf = (name, numbered) => sp.job(topic, job.id)[numbered ? "send" : "signal"](name);
  await interpret(body, { job, callChild, withLock, effects: [], report, loseDelivery, signalSelf });
}

tasks.worker({ program, child: (hours) => currentJob().sleep("work", hours * HOUR_MS) });
await sp.runWorkers();
