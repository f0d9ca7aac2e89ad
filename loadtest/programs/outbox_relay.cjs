// Prints how many seconds a starting worker needs to check all rows of an outbox, as outbox_relay.py does.
// Arguments: the client's folder, a node's URL, the port of PostgreSQL, and the number of rows.
const { setTimeout: sleep } = require("node:timers/promises");

const { Pool } = require("pg");

const [folder, url, port, count] = process.argv.slice(2);
const { Simpul } = require(folder);

const TABLE = "typescript_outbox";
const DELAY_MS = 86_400_000;
const TIMEOUT_MS = 300_000;

async function main() {
  const [sp, pool] = [new Simpul(url), new Pool({ host: "127.0.0.1", port, user: "postgres" })];
  const [outbox, tasks] = [sp.outbox(pool, { tableName: TABLE }), sp.tasks("typescript")];
  const observer = await pool.connect();
  const earliest = async () => (await observer.query(`SELECT min(check_at) FROM ${TABLE}`)).rows[0].min;
  await observer.query(outbox.createSql);
  if ((await earliest()) === null) {
    await observer.query("BEGIN");
    for (let order = 0; order < Number(count); order++) {
      await outbox.enqueue(observer, tasks.call("remind", [order], { delayMs: DELAY_MS }));
    }
    await observer.query("COMMIT");
  }
  await observer.query(`UPDATE ${TABLE} SET check_at = 0`);
  await observer.query(`VACUUM ANALYZE ${TABLE}`);
  const began = performance.now();
  tasks.worker({});
  while ((await earliest()) === 0) {
    if (performance.now() - began > TIMEOUT_MS) throw new Error("the relay did not check all rows");
    await sleep(30);
  }
  console.log((performance.now() - began) / 1000);
  observer.release();
  await sp.close();
  await pool.end();
}

main();
