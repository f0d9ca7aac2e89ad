/** The interpreter for TypeScript. See worker.py for its twin. */

import { randomUUID } from "node:crypto";
import { appendFileSync } from "node:fs";

import { currentJob, Simpul } from "../../../client/js/dist/index.mjs";

const HOUR_MS = 3_600_000;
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

  async function sequence(operations) {
    for (const operation of operations) await interpreter[operation.op](operation);
  }

  const interpreter = {
    async step({ name, loses_delivery }) {
      await job.step(name, () => (loses_delivery ? loseDelivery(job, name) : null));
      report(name);
    },
    async sleep({ name, hours }) {
      await job.sleep(name, hours * HOUR_MS);
      report(name);
      await this.step({ name: `after ${name}` });
    },
    async child({ name, hours }) {
      await job.child(name, tasks.call("child", [hours]));
      report(name);
      await this.step({ name: `after ${name}` });
    },
    async wait({ name, hours, signals }) {
      const timeoutMs = hours ? hours * HOUR_MS : undefined;
      let outcome = "nothing";
      try {
        if (signals) outcome = (await job.waitForAny(signals, { timeoutMs, name })).data;
        else outcome = await job.waitFor(name, { timeoutMs });
      } catch (error) {
        if (error.code !== "signal_timeout") throw error;
      }
      report(name);
      await this.step({ name: `${name} got ${outcome}` });
    },
    async gather({ branches }) {
      await Promise.all(branches.map(sequence));
    },
    async race({ name, branches }) {
      const winner = await Promise.race(branches.map((branch, position) => sequence(branch).then(() => position)));
      await this.step({ name: `${name} won by ${winner}` });
    },
  };
  await sequence(body);
}

tasks.worker({ program, child: (hours) => currentJob().sleep("work", hours * HOUR_MS) });
await sp.runWorkers();
