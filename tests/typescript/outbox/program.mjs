// The TypeScript side of test_both_languages.py. Arguments: a command and a topic.
import { Simpul } from "simpul";
import superjson from "superjson";

import { LIBRARIES } from "./libraries.mjs";

const [command, topic] = process.argv.slice(2);
const sp = new Simpul({ timeoutMs: 60_000 });
const db = LIBRARIES.pg(process.env.DATABASE_URL, 1);
const outbox = sp.outbox(db.pool);
const options = { key: "ada", priority: 7, headers: { mail: "no" }, ttlMs: 3_600_000, keepMs: 172_800_000, delayMs: 1 };
const call = sp.tasks(topic).call("note", [{ z: "\0é😀", a: 0.5 }], { kwargs: { width: 2 }, ...options });
const commands = {
  create: () => db.pool.query(outbox.createSql),
  enqueue: () => db.transaction((transaction) => outbox.enqueue(transaction, call, { id: "order-7" })),
  signal: () => db.transaction((transaction) => outbox.signal(transaction, sp.job(topic, "é-7"), "paid", 2n ** 70n)),
  async "signal with a transformer"() {
    const job = await sp.tasks(topic, { transformer: superjson }).enqueue("note", [], { id: "é-7" });
    await db.transaction((transaction) => outbox.signal(transaction, job, "paid", new Date(0)));
  },
  flush: () => outbox.flush(),
};
await commands[command]();
await sp.close();
await db.close();
