// Ends the sessions of the guide's transactions, as a restart of PostgreSQL does. Prints the committed jobs.
import assert from "node:assert/strict";

import { outbox, pool, sp, transaction } from "./database.js";

const tasks = sp.tasks(`restart ${process.pid}`);
const enqueue = (client, text) => outbox.enqueue(client, tasks.call("print", [text]));

const INTERRUPTIONS = {
  "during a query": (client) => client.query("SELECT pg_terminate_backend(pg_backend_pid())"),
  async "between two queries"(client) {
    const { rows } = await client.query("SELECT pg_backend_pid() AS pid");
    const ended = new Promise((resolve) => client.once("end", resolve));
    await pool.query("SELECT pg_terminate_backend($1)", [rows[0].pid]);
    await ended;
  },
};

for (const [moment, interrupt] of Object.entries(INTERRUPTIONS)) {
  const interrupted = transaction(async (client) => {
    await enqueue(client, moment);
    await interrupt(client);
  });
  await assert.rejects(interrupted, /connection/);
}
await transaction((client) => enqueue(client, "after the restart"));
await outbox.flush();
for (const { message } of await tasks.topic.peek("ready")) console.log(...message.data.args);
await sp.close();
await pool.end();
