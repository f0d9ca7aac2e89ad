// Prints the milliseconds from each commit to the start of its job, as outbox_delay.py does.
// Arguments: the client's folder, a node's URL, the port of PostgreSQL, and the number of jobs.
const { EventEmitter, once } = require("node:events");
const { setTimeout: sleep } = require("node:timers/promises");

const { Pool } = require("pg");

const [folder, url, port, count] = process.argv.slice(2);
const { Simpul } = require(folder);

const PAUSE_MS_MAX = 500;
const TIMEOUT_MS = 60_000;

async function main() {
  const [sp, pool] = [new Simpul(url), new Pool({ host: "127.0.0.1", port, user: "postgres" })];
  const [outbox, tasks, starts] = [sp.outbox(pool), sp.tasks("typescript"), new EventEmitter()];
  await pool.query(outbox.createSql);
  tasks.worker({ start: () => void starts.emit("start", performance.now()) });
  const client = await pool.connect();
  for (let job = 0; job < Number(count); job++) {
    await sleep(Math.random() * PAUSE_MS_MAX);
    await client.query("BEGIN");
    await outbox.enqueue(client, tasks.call("start", []));
    const [began, started] = [performance.now(), once(starts, "start", { signal: AbortSignal.timeout(TIMEOUT_MS) })];
    await client.query("COMMIT");
    console.log((await started)[0] - began);
  }
  client.release();
  await sp.close();
  await pool.end();
}

main();
