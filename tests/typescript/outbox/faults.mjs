// The outbox while its database is silent or down, its relay is killed, or Redis is emptied.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { connect, createServer } from "node:net";
import { test } from "node:test";

import { currentJob } from "simpul";

import { client, closedAddress, range, shorten, until } from "./helpers.mjs";
import { checkAgain, ids, shop, sql, untilRows, withoutSweeps } from "./shop.mjs";

const warned = (log, text) => until(() => log.warnings.some((line) => line.includes(text)));

/** A proxy for the database. `silence` affects the open connections, and `isDown` the new ones. */
async function proxy(t) {
  const url = new URL(process.env.DATABASE_URL);
  const [port, sockets] = [Number(url.port), []];
  const faults = {
    isDown: false,
    silence: () => sockets.forEach((socket) => socket.unpipe()),
    reset: () => sockets.splice(0).forEach((socket) => socket.destroy()),
  };
  const server = createServer((incoming) => {
    if (faults.isDown) return incoming.destroy();
    const outgoing = connect(port, "127.0.0.1");
    sockets.push(...[incoming, outgoing].map((socket) => socket.on("error", () => {}).unref()));
    incoming.pipe(outgoing).pipe(incoming);
  });
  await once(server.listen(0, "127.0.0.1").unref(), "listening");
  t.after(() => void server.close());
  url.port = server.address().port;
  return Object.assign(faults, { url: url.href });
}

function insert(topic, id) {
  const job = JSON.stringify({ id, task: "note", args: [id], kwargs: {}, at: null, priority: 0, headers: {} });
  return sql("INSERT INTO simpul_outbox VALUES ($1, $2, '', $3, 1, 1)", topic.name, id, job);
}

for (const library of ["pg", "Drizzle on pg"]) {
  test(`with ${library} and a pool of one, the relay replaces a silent connection`, async (t) => {
    const database = await proxy(t);
    const { log, topic, ran, work } = await shop(t, { library, url: database.url });
    shorten(t, "outbox/queries", "QUERY_TIMEOUT_MS", 300);
    database.silence();
    await insert(topic, "a");
    work();
    await warned(log, "the database has not responded for 0.3 s");
    await untilRows();
    assert.deepEqual(ran, ["a"]);
  });
}

for (const library of ["pg", "Drizzle on pg", "postgres.js"]) {
  test(`with ${library}, a database that is down costs the worker no job, and the relay recovers`, async (t) => {
    const database = await proxy(t);
    const { log, tasks, topic, ran, commit, work } = await shop(t, { library, url: database.url });
    const known = await commit("before");
    const worker = work();
    await untilRows();
    database.isDown = true;
    database.reset();
    await warned(log, "its table cannot be read");
    await insert(topic, "row");
    assert.equal(await (await tasks.enqueue("note", ["direct"], { keepMs: 60_000 })).result(), "direct");
    assert.equal(worker.health().live, true);
    database.isDown = false;
    assert.equal(await known.result(), "before");
    await untilRows();
    assert.deepEqual(ran, ["before", "direct", "row"]);
  });
}

for (const library of ["pg", "Drizzle on pg"]) {
  test(`with ${library}, an idle connection that breaks does not end the process`, async (t) => {
    const database = await proxy(t);
    const { log } = await shop(t, { library, url: database.url });
    database.reset();
    await warned(log, "has lost an idle connection");
  });
}

test("a connection that breaks during a query does not end the process", async (t) => {
  const database = await proxy(t);
  const { db, outbox } = await shop(t, { url: database.url });
  database.silence();
  const flushing = outbox.flush();
  await once(db.pool, "acquire");
  await new Promise(setImmediate);
  database.reset();
  await assert.rejects(flushing, /terminated|ECONNRESET/);
});

test("a worker stops beside a silent database, and frees the pool's connection", async (t) => {
  shorten(t, "outbox/relay", "STOP_TIMEOUT_MS", 50);
  const database = await proxy(t);
  const { sp, db, log, work } = await shop(t, { url: database.url });
  database.silence();
  work();
  await until(() => db.pool.idleCount === 0);
  await sp.close();
  await until(() => db.pool.totalCount === 0);
  assert.deepEqual(log.warnings, ["The outbox relay stops with work in flight. The next relay checks its rows."]);
});

test("a job's method reaches the cluster without the database", async (t) => {
  const database = await proxy(t);
  const { log, outbox, commit } = await shop(t, { url: database.url });
  const job = await commit(1);
  await outbox.flush();
  database.silence();
  await assert.rejects(job.result({ signal: AbortSignal.timeout(10) }), { name: "TimeoutError" });
  database.isDown = true;
  database.reset();
  assert.equal((await job.status()).state, "ready");
  assert.match(log.warnings.join(), /is left to the outbox's relay/);
});

test("a burst throws the database's error after a long outage", async (t) => {
  shorten(t, "worker/burst", "OUTAGE_MS", 100);
  const { sp, log, work } = await shop(t);
  await sql("DROP TABLE simpul_outbox");
  work();
  await assert.rejects(sp.runWorkers({ burst: true }), /"simpul_outbox" does not exist/);
  assert.equal(log.warnings.filter((line) => line.includes("its table cannot be read")).length, 1);
});

test("a commit needs no node, and its row outlasts the outage", async (t) => {
  const { db, tasks, ran, workUntilEmpty } = await shop(t);
  const outbox = client(t, { urls: await closedAddress(), timeoutMs: 50 }).sp.outbox(db.pool);
  await db.transaction((transaction) => outbox.enqueue(transaction, tasks.call("note", [1])));
  await assert.rejects(outbox.flush(), { code: "no_answer" });
  await workUntilEmpty();
  assert.deepEqual(ran, [1]);
});

test("a relay that is killed between its publish and its update loses and repeats no job", async (t) => {
  const { topic, ran, commitAll, workUntilEmpty } = await shop(t);
  await commitAll(range(150));
  const source = `
    const pool = new (require("pg").Pool)({ connectionString: process.env.DATABASE_URL });
    const query = (sql, values) => sql.startsWith("UPDATE") ? process.kill(process.pid, "SIGKILL") : pool.query(sql, values);
    new (require("simpul").Simpul)({ timeoutMs: 60_000 }).outbox(query).flush();`;
  const [, signal] = await once(spawn(process.execPath, ["-e", source], { stdio: "inherit" }), "exit");
  assert.deepEqual([signal, (await topic.counts()).ready], ["SIGKILL", 100]);
  await workUntilEmpty();
  assert.deepEqual(ran, range(150));
});

// Neither the failure to store a step nor an ack of a job that is gone confirms an end.
for (const hasStep of [false, true]) {
  test(`a job runs again if Redis is emptied while it runs${hasStep ? " a step" : ""}`, async (t) => {
    const { outbox, commit, work } = await shop(t);
    const paused = withoutSweeps(t);
    let runs = 0;
    async function emptyOnce() {
      if (++runs > 1) return "shipped";
      const redis = connect(Number(process.env.REDIS_PORT), "127.0.0.1");
      redis.write("FLUSHALL\r\n");
      await once(redis, "data");
      redis.destroy();
    }
    const job = await commit(1);
    await outbox.flush();
    const first = work({ note: () => (hasStep ? currentJob().step("ship", emptyOnce) : emptyOnce()) });
    await until(() => runs > 0);
    await first.stop();
    assert.deepEqual(await ids(), [job.id]);
    paused.restore();
    work({ note: emptyOnce });
    await until(async () => (await checkAgain(), (await ids()).length === 0));
    assert.deepEqual([await job.result(), runs], ["shipped", 2]);
  });
}
