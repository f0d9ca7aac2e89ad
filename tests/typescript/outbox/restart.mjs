// Restarts PostgreSQL during the guide's transactions, and prints the jobs that run. The argument is pg_ctl's path.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { statSync } from "node:fs";

import { outbox, pool, sp, transaction } from "./database.js";
import { gate, until } from "./helpers.mjs";

const tasks = sp.tasks(`restart ${process.pid}`);
const enqueue = (client, text) => outbox.enqueue(client, tasks.call("print", [text]));
const [{ data_directory: folder }] = (await pool.query("SHOW data_directory")).rows;

async function restart(mode) {
  const { uid, gid } = statSync(folder);
  const options = { uid, gid, cwd: folder, stdio: "ignore" };
  const [status] = await once(spawn(process.argv[2], ["restart", "-D", folder, "-m", mode], options), "exit");
  assert.equal(status, 0);
  await until(() => pool.query("SELECT 1").catch(() => false)); // PgBouncer reconnects after a pause
}

const INTERRUPTIONS = {
  "a crash during a query": (client) =>
    Promise.all([assert.rejects(client.query("SELECT pg_sleep(600)")), restart("immediate")]),
  "a shutdown between two queries": () => restart("fast"),
};

const printed = gate();
tasks.worker({ print: (text) => printed.open(console.log(text)) });
for (const [name, interrupt] of Object.entries(INTERRUPTIONS)) {
  const interrupted = transaction(async (client) => {
    await enqueue(client, name);
    await interrupt(client);
  });
  await assert.rejects(interrupted, /connection/);
}
await transaction((client) => enqueue(client, "after the restart"));
await printed.opened;
await sp.close();
await pool.end();
