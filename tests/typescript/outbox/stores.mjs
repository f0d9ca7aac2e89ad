// The outbox's queries in each library. The arguments name the libraries.
import assert from "node:assert/strict";
import { describe, test } from "node:test";

import { currentJob } from "simpul";

import { client, gate, range, shorten, until } from "./helpers.mjs";
import { LIBRARIES, prisma8 } from "./libraries.mjs";
import { checkAgain, DAY_MS, ids, ROLLBACK, shop, sql, untilRows } from "./shop.mjs";

const SERIALIZABLE = "ALTER DATABASE postgres SET default_transaction_isolation = serializable";
/** These run a query that follows the ROLLBACK on a connection of pg, which the outbox can reach. */
const REPORTS_AUTOCOMMIT = ["pg", "Drizzle on pg", "TypeORM"];

for (const library of process.argv.slice(2)) {
  describe(library, () => {
    for (const [setup, url] of Object.entries({ "a pool of one": undefined, PgBouncer: process.env.PGBOUNCER_URL })) {
      test(`with ${setup}, a committed job runs, and its row stays until it has ended`, async (t) => {
        const { db, log, ran, enqueue, commit, found, workUntilEmpty } = await shop(t, { library, url });
        const value = { z: "\0é😀'$1\\", a: 1e100, "}:,": ['"', {}] };
        const id = `{"it's", $2} é😀\\`;
        const job = await db.transaction(async (transaction) => {
          const job = await enqueue(transaction, value, { id });
          assert.equal(await found(job), undefined);
          return job;
        });
        assert.deepEqual([(await job.status()).state, await ids()], ["ready", [id]]);
        await commit("left to the relay");
        await workUntilEmpty();
        assert.deepEqual(ran, [value, "left to the relay"]);
        assert.deepEqual(await job.result(), value); // kept, although the tasks have no keepMs
        assert.deepEqual(log.warnings, []);
      });

      test(`with ${setup}, a job that is found by its id is published behind the earlier rows of its key`, async (t) => {
        const { sp, log, ran, commitAll, workUntilEmpty } = await shop(t, { library, url });
        const [, ship] = await commitAll(["charge\0", "ship"], { key: `"é😀'?$1\\` });
        assert.equal((await sp.job(ship.topic, ship.id).status()).state, "waiting");
        await workUntilEmpty();
        assert.deepEqual([ran, log.warnings], [["charge\0", "ship"], []]);
      });

      test(`with ${setup}, a committed signal reaches its job`, async (t) => {
        const { db, log, outbox, commit, work } = await shop(t, { library, url });
        const [job, data] = [await commit(1), { z: "\0é😀'$1\\" }];
        await db.transaction((transaction) => outbox.signal(transaction, job, "paid?", data));
        work({ note: () => currentJob().waitFor("paid?") });
        await untilRows();
        assert.deepEqual([await job.result(), log.warnings], [data, []]);
      });

      if (!REPORTS_AUTOCOMMIT.includes(library)) continue;
      test(`with ${setup}, inserts behind the ROLLBACK of a Promise.all get one warning`, async (t) => {
        const { db, log, enqueue } = await shop(t, { library, url });
        let branches;
        const failing = db.transaction((transaction) => {
          branches = range(2).map(async (order) => {
            await db.run(transaction, "SELECT 1");
            await enqueue(transaction, order);
          });
          return Promise.all([...branches, Promise.reject(ROLLBACK)]);
        });
        await assert.rejects(failing, ROLLBACK);
        await Promise.all(branches);
        assert.deepEqual([(await ids()).length, log.warnings.length], [2, 1]);
        assert.match(log.warnings[0], /outside a transaction.*Promise\.all/);
      });
    }

    test("a Promise.all that commits gets no warning", async (t) => {
      const { db, log, enqueue } = await shop(t, { library });
      await db.transaction((transaction) => Promise.all(range(3).map((order) => enqueue(transaction, order))));
      assert.deepEqual([(await ids()).length, log.warnings], [3, []]);
    });

    if (library === "Prisma 8") {
      test("sp.outbox asks for a pg pool instead of Prisma's client", async (t) => {
        const { sp, db } = await shop(t, { library });
        const prisma = await prisma8(db.pool);
        assert.throws(() => sp.outbox(prisma), /Pass a pg Pool/);
      });
    }

    test("a rollback drops the jobs of its transaction or savepoint", async (t) => {
      const { db, ran, enqueue, workUntilEmpty } = await shop(t, { library });
      let dropped;
      const failing = db.transaction(async (transaction) => {
        dropped = await enqueue(transaction, "transaction");
        throw ROLLBACK;
      });
      await assert.rejects(failing, ROLLBACK);
      await assert.rejects(dropped.result(), { code: "message_unknown" });
      await db.transaction(async (transaction) => {
        await enqueue(transaction, "before");
        await db.run(transaction, "SAVEPOINT inner_work");
        await enqueue(transaction, "savepoint");
        await db.run(transaction, "ROLLBACK TO SAVEPOINT inner_work");
        await enqueue(transaction, "after");
      });
      await workUntilEmpty();
      assert.deepEqual(ran, ["before", "after"]);
    });

    test("the pool is refused as a transaction", async (t) => {
      const { db, enqueue } = await shop(t, { library });
      await assert.rejects(enqueue(db.pool, 1), /got the pool of sp.outbox\(\)/);
      assert.deepEqual(await ids(), []);
    });

    test("rows of dead and cancelled jobs are deleted, and the others get their own next checks", async (t) => {
      const { ran, commit, found, work } = await shop(t, { library });
      const [dead, cancelled] = [await commit("fail"), await commit("cancelled")];
      assert.equal(await cancelled.cancel(), true);
      const dueAt = [1000, 3000, 2000].map((seconds) => Math.floor(Date.now() / 1000) + seconds);
      for (const at of dueAt) await commit("later", { id: `at ${at}`, at: new Date(at * 1000) });
      work();
      await untilRows(...dueAt.map((at) => `at ${at}`));
      await checkAgain();
      const checks = await sql("SELECT check_at FROM simpul_outbox ORDER BY enqueued_at");
      checks.forEach(({ check_at }, index) => assert.ok(Math.abs(check_at - dueAt[index]) < 60));
      assert.deepEqual([ran, (await found(dead)).state], [[], "dead"]);
    });

    test("the store lists the key of a job in each language's format, whatever its other fields", async (t) => {
      const { outbox, topic, commit } = await shop(t, { library });
      const lookalike = { owner: {}, key: "bob", task: "\0" };
      const value = [lookalike, "é😀".repeat(5_000), lookalike];
      const options = { headers: { key: "bob", long: '{"}'.repeat(1_000) }, delayMs: 333, ttlMs: 3_333_333_333 };
      const keys = ["ada", '"'.repeat(512), "😀".repeat(128), '},"key":"bob', "a\\", "{}"];
      await commit(lookalike);
      for (const [number, key] of keys.entries()) {
        await commit(value, { ...options, key, id: `${'"'.repeat(509)}{}${number}` });
      }
      const listed = async (text = '},"key":"') =>
        (await outbox.store.keys(topic.name, [text], Infinity)).flatMap(({ key }) => key ?? []);
      assert.deepEqual(await listed(), keys);
      for (const key of keys) assert.deepEqual(await listed(`},"key":${JSON.stringify(key)}`), [key]);

      for (const { nonce, job } of await sql("SELECT nonce, job FROM simpul_outbox")) {
        const { id, task, args, kwargs, ...fields } = JSON.parse(job);
        const inPythonOrder = JSON.stringify({ id, task, args, kwargs, ...fields });
        await sql("UPDATE simpul_outbox SET job = $1 WHERE nonce = $2", inPythonOrder, nonce);
      }
      assert.deepEqual(await listed(), keys);
    });

    test("two relays run each job of a backlog once", async (t) => {
      shorten(t, "outbox/sweeper", "BATCH_SIZE", 10);
      const { log, topic, ran, note, commitAll, workUntilEmpty } = await shop(t, { library });
      await commitAll(range(25));
      const [other, db] = [client(t).sp, await LIBRARIES[library](process.env.DATABASE_URL, 1)];
      other.outbox(db.pool);
      other.tasks(topic.name).worker({ note });
      await workUntilEmpty();
      await other.close();
      await db.close();
      assert.deepEqual(
        ran.toSorted((left, right) => left - right),
        range(25),
      );
      assert.deepEqual([log.warnings, log.errors], [[], []]);
    });

    test("a transaction that began first and commits last loses no job", async (t) => {
      const { db, ran, enqueue, commit, work } = await shop(t, { library, max: 2 });
      const [inserted, mayCommit] = [gate(), gate()];
      const slow = db.transaction(async (transaction) => {
        inserted.open(await enqueue(transaction, "first", { delayMs: 1 }));
        await mayCommit.opened;
      });
      await inserted.opened;
      work();
      await commit("second");
      await untilRows();
      assert.deepEqual(ran, ["second"]);
      mayCommit.open();
      await slow;
      await untilRows();
      assert.deepEqual(ran, ["second", "first"]);
    });

    // The transaction has read what another then changes. A serializable reader of the outbox would close a cycle.
    test("under a SERIALIZABLE default, the relay aborts no transaction, or else warns", async (t) => {
      const prepare = `${SERIALIZABLE}; CREATE TABLE stock AS SELECT 1 AS items`;
      const { db, log, enqueue, commit, workUntilEmpty } = await shop(t, { library, max: 2, prepare });
      await commit(1);
      if (library.startsWith("function") || library === "TypeORM") {
        await workUntilEmpty();
        return assert.match(log.warnings.join(), /queries run at SERIALIZABLE/);
      }
      const job = await db.transaction(async (transaction) => {
        await db.run(transaction, "SELECT * FROM stock");
        await sql("SET TRANSACTION ISOLATION LEVEL SERIALIZABLE; UPDATE stock SET items = 2");
        await workUntilEmpty();
        return await enqueue(transaction, 2, { delayMs: DAY_MS });
      });
      assert.deepEqual([await ids(), log.warnings], [[job.id], []]);
    });

    for (const schema of [undefined, "public"]) {
      test(`a row in a tenant's schema ${schema ? "is avoided by pinning the table" : "gets one warning"}`, async (t) => {
        const { db, log, ran, enqueue, commit, workUntilEmpty } = await shop(t, { library, schema });
        await sql("CREATE SCHEMA tenant; CREATE TABLE tenant.simpul_outbox (LIKE simpul_outbox)");
        await commit("default");
        await workUntilEmpty();
        assert.deepEqual(log.warnings, []);
        await db.transaction(async (transaction) => {
          await db.run(transaction, "SET LOCAL search_path TO tenant");
          for (const value of ["a", "b"]) await enqueue(transaction, value);
        });
        await workUntilEmpty();
        if (schema) return assert.deepEqual([ran, log.warnings], [["default", "a", "b"], []]);
        await until(() => log.warnings.length > 0);
        assert.equal(log.warnings.length, 1);
        assert.match(log.warnings[0], /in the schema tenant .* but its relay reads the schema public /);
      });
    }
  });
}
