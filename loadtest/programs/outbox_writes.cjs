// Prints the median milliseconds of a transaction with a job and of one with a signal, as outbox_writes.py does.
// Arguments: the client's folder, a node's URL, the port of PostgreSQL, and the number of transactions of each kind.
const { Pool } = require("pg");

const [folder, url, port, count] = process.argv.slice(2);
const { Simpul } = require(folder);

const median = (times) => times.toSorted((left, right) => left - right)[times.length >> 1];

async function main() {
  const [sp, pool] = [new Simpul(url), new Pool({ host: "127.0.0.1", port, user: "postgres" })];
  const [outbox, tasks] = [sp.outbox(pool), sp.tasks("writes")];
  await pool.query(outbox.createSql);
  const client = await pool.connect();
  async function timed(times, work) {
    const began = performance.now();
    await client.query("BEGIN");
    const result = await work();
    await client.query("COMMIT");
    times.push(performance.now() - began);
    return result;
  }
  const [enqueuesMs, signalsMs] = [[], []];
  for (let round = 0; round < Number(count); round++) {
    const job = await timed(enqueuesMs, () => outbox.enqueue(client, tasks.call("pay", [7])));
    await timed(signalsMs, () => outbox.signal(client, job, "paid", { payment: "payment-7" }));
  }
  console.log(median(enqueuesMs), median(signalsMs));
  client.release();
  await sp.close();
  await pool.end();
}

main();
