// The outbox under the settings with which an ORM chooses a schema or a server, shapes its results, or logs.
import assert from "node:assert/strict";
import { before, test } from "node:test";

import { until } from "./helpers.mjs";
import { ids, shop, sql } from "./shop.mjs";

const url = process.env.DATABASE_URL;
const { hostname: host, port } = new URL(url);
const primary = { host, port, database: "postgres", username: "postgres" };
/** Refuses writes, as a replica does. */
const replica = { ...primary, username: "replica" };
const prepend = { dialectOptions: { prependSearchPath: true } };
const replication = { write: primary, read: [replica] };
const SERIALIZABLE = "ALTER DATABASE postgres SET default_transaction_isolation = serializable";

before(() => sql("CREATE ROLE replica LOGIN SUPERUSER; ALTER ROLE replica SET default_transaction_read_only = on"));

/** Each has a library, its settings, and the schema in which `createSql` then creates the table. */
const SETUPS = {
  prependSearchPath: ["Sequelize", prepend],
  "prependSearchPath and searchPath": ["Sequelize", { ...prepend, searchPath: "tenant" }, "tenant"],
  "nest and replicas": ["Sequelize", { replication, query: { nest: true, raw: true } }],
  "plain and replicas": ["Sequelize", { replication, query: { plain: true } }],
  "the query type SELECT and replicas": ["Sequelize", { replication, query: { type: "SELECT" } }],
  searchPath: ["Knex", { searchPath: ["tenant"] }, "tenant"],
  postProcessResponse: ["Knex", { postProcessResponse: (result) => result?.rows ?? result }],
  schema: ["TypeORM", { schema: "tenant" }],
  "replicas as the default": [
    "TypeORM",
    { url: undefined, replication: { master: primary, slaves: [replica], defaultMode: "slave" } },
  ],
};

for (const [name, [library, settings, schema = "public"]] of Object.entries(SETUPS)) {
  test(`${library} with ${name} publishes and deletes its rows`, async (t) => {
    const { log, outbox, ran, commitAll, work } = await shop(t, { library, settings, prepare: "CREATE SCHEMA tenant" });
    const values = [`\0é😀'); $1 $$ ? :name \\'`, "second"];
    await commitAll(values, { key: `'$2 ?\\` });
    await outbox.flush();
    assert.deepEqual(await sql(`SELECT id FROM ${schema}.simpul_outbox WHERE check_at <= enqueued_at`), []);
    work();
    await until(async () => (await sql(`SELECT id FROM ${schema}.simpul_outbox`)).length === 0);
    assert.deepEqual([ran, log.warnings], [values, []]);
  });
}

test("with Sequelize's prependSearchPath, a tenant's searchPath moves neither the insert nor the relay", async (t) => {
  const setup = { library: "Sequelize", settings: prepend, prepare: "CREATE SCHEMA tenant" };
  const { db, log, outbox, enqueue, found } = await shop(t, setup);
  const job = await db.transaction(async (transaction) => {
    await db.pool.query("SELECT 1", { transaction, searchPath: "tenant" });
    return await enqueue(transaction, 1);
  });
  await db.pool.query("SELECT 1", { searchPath: "tenant" }); // the pool's only connection keeps this path
  await outbox.flush();
  assert.deepEqual([await ids(), (await found(job)).state, log.warnings], [[job.id], "ready", []]);
});

test("with Sequelize's prependSearchPath, backslashes stay text without standard_conforming_strings", async (t) => {
  const settings = { ...prepend, standardConformingStrings: false };
  const prepare = "ALTER DATABASE postgres SET standard_conforming_strings = off";
  const { ran, commitAll, workUntilEmpty } = await shop(t, { library: "Sequelize", settings, prepare });
  const values = ["C:\\new", "\0\\'"];
  await commitAll(values, { key: "\\'" });
  await workUntilEmpty();
  assert.deepEqual(ran, values);
});

const LOGGING = {
  Sequelize: (record) => ({ logging: record }),
  Knex: (record) => ({ debug: true, log: { debug: record } }),
};

for (const [library, settingsWith] of Object.entries(LOGGING)) {
  for (const prepare of [undefined, SERIALIZABLE]) {
    test(`${library} logs the insert, but not the relay's queries${prepare ? ", under SERIALIZABLE" : ""}`, async (t) => {
      const lines = [];
      const settings = settingsWith((line) => lines.push(JSON.stringify(line)));
      const { commit, workUntilEmpty } = await shop(t, { library, settings, prepare });
      await commit(1);
      assert.match(lines.splice(0).join(), /INSERT INTO/);
      await workUntilEmpty();
      assert.deepEqual(lines, []);
    });
  }
}
