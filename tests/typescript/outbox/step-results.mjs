// Steps and jobs that return the results of real database libraries, with superjson.
import assert from "node:assert/strict";
import { test } from "node:test";

import { currentJob } from "simpul";
import superjson from "superjson";

import { client, KEEP } from "./helpers.mjs";
import { LIBRARIES } from "./libraries.mjs";

const SHIPPED_AT = new Date(0);

/** A saga whose step and result are those of `query`, on a table with one order. */
async function shipOrder(t, library, query) {
  const { pool, run, close } = await LIBRARIES[library](process.env.DATABASE_URL, 1);
  t.after(close);
  await run(pool, "CREATE TEMPORARY TABLE orders AS SELECT 1 AS id, NULL::timestamptz AS at");
  const { sp, log } = client(t);
  const tasks = sp.tasks(t.name.slice(0, 60), { ...KEEP, transformer: superjson });
  const seen = [];
  tasks.worker({
    refund() {},
    async ship() {
      const { onFailure, sleep, step } = currentJob();
      await onFailure("refund", tasks.call("refund", []));
      seen.push(await step("save", () => query(pool)));
      await sleep("nap", 200);
      return query(pool);
    },
  });
  const result = await (await tasks.enqueue("ship", [])).result();
  return { values: [seen[0], seen.at(-1), result], warnings: log.warnings };
}

const update = (db) => db.updateTable("orders").set({ at: SHIPPED_AT });

for (const [title, query, expected] of [
  ["update", (db) => update(db).execute(), [{ numUpdatedRows: 1n, numChangedRows: undefined }]],
  ["rows", (db) => update(db).returningAll().execute(), [{ id: 1, at: SHIPPED_AT }]],
  [
    "insert",
    (db) => db.insertInto("orders").values({ id: 2 }).executeTakeFirst(),
    { insertId: undefined, numInsertedOrUpdatedRows: 1n },
  ],
  ["delete", (db) => db.deleteFrom("orders").where("id", "=", 2).execute(), [{ numDeletedRows: 0n }]],
]) {
  test(`the result of Kysely's ${title} is stored without a warning`, async (t) => {
    assert.deepEqual(await shipOrder(t, "Kysely", query), { values: Array(3).fill(expected), warnings: [] });
  });
}

for (const [library, query] of [
  ["pg", (pool) => pool.query("UPDATE orders SET at = now()")],
  ["Drizzle on pg", (db) => db.execute("UPDATE orders SET at = now()")],
]) {
  test(`the result of an update in ${library} is refused with the way out`, (t) =>
    assert.rejects(shipOrder(t, library, query), /return plain data/));
}
