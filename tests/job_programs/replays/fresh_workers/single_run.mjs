/** Reads one line of input, runs one delivery, and prints 0. Its argument is the bundle of a client. */

import { once } from "node:events";
import { writeFileSync, writeSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { createInterface } from "node:readline";

import { interpret } from "../interpreter.mjs";

const client = createRequire(import.meta.url)(process.argv[2]);
const [line] = await once(createInterface({ input: process.stdin }), "line");
const { url, topic, folder, is_killed: isKilled } = JSON.parse(line);
const sp = new client.Simpul({ urls: url });
let firstReceipt;

function exit() {
  writeSync(1, "0\n");
  process.kill(process.pid, "SIGKILL");
}

function kill(job) {
  writeFileSync(join(folder, "receipt"), job.receipt);
  exit();
}

let worker;
await new Promise((onStart) => {
  function program(body) {
    const job = client.currentJob();
    firstReceipt ??= job.receipt;
    if (job.receipt !== firstReceipt) kill(job); // a second delivery has overtaken the worker's stop
    onStart();
    return interpret(body, { client, sp, folder, interrupt: isKilled ? () => kill(job) : undefined });
  }
  worker = sp.tasks(topic).worker({ program, undo: () => kill(client.currentJob()) }, { concurrency: 1 });
});
await worker.stop();
exit();
