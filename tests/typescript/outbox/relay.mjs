// The rules of the outbox that depend on no library.
import assert from "node:assert/strict";
import { AsyncLocalStorage } from "node:async_hooks";
import { test } from "node:test";

import pg from "pg";
import { currentJob, Reject } from "simpul";
import superjson from "superjson";

import { client, gate, internals, mockNode, NEVER, range, shorten, until } from "./helpers.mjs";
import { checkAgain, DAY_MS, ids, ROLLBACK, shop, sql, untilRows, withoutSweeps } from "./shop.mjs";

const nested = (levels) => JSON.parse("[".repeat(levels) + "]".repeat(levels));
const count = (lines, text) => lines.filter((line) => line.includes(text)).length;

/** Records the ids that are looked up. Each lookup waits for `before`. */
function recordLookups(t, before = () => {}) {
  const { prototype } = internals("outbox/lookup").Lookup;
  const [lookups, { findIn }] = [[], prototype];
  t.mock.method(prototype, "findIn", async function (source, id) {
    lookups.push(id);
    await before(id);
    return findIn.call(this, source, id);
  });
  return lookups;
}

test("a commit that PostgreSQL turns into a rollback drops the job", async (t) => {
  const { db, enqueue } = await shop(t);
  const job = await db.transaction(async (transaction) => {
    const job = await enqueue(transaction, 1);
    await assert.rejects(transaction.query("SELECT 1 / 0"));
    return job;
  });
  await assert.rejects(job.status(), { code: "message_unknown" });
});

test("the relay publishes with the options and headers of the caller", async (t) => {
  const { sp, topic, outbox, commit, found } = await shop(t);
  const tenant = new AsyncLocalStorage();
  sp.beforePublish((_, headers) => void (headers.tenant = tenant.getStore()));
  const options = { key: "ada", priority: 7, headers: { mail: "no" }, delayMs: 3 * DAY_MS, id: "order-7" };
  const job = await tenant.run("acme", () => commit(1, options));
  await sql("UPDATE simpul_outbox SET enqueued_at = enqueued_at - 86400");
  await outbox.flush();
  const [{ id, message }] = await topic.peek("delayed");
  assert.deepEqual([id, message.priority, message.key], ["order-7", 7, "ada"]);
  assert.deepEqual(message.headers, { mail: "no", tenant: "acme" });
  const { until_ms, now_ms } = await found(job);
  assert.equal(Math.round((until_ms - now_ms) / DAY_MS), 2); // the delay counts from `enqueue`
});

test("the relay publishes the notes and the large integers of a row unchanged", async (t) => {
  const { outbox, commit, found } = await shop(t);
  const job = await commit(2n ** 63n + 1n);
  await sql(`UPDATE simpul_outbox SET job = left(job, -1) || ',"notes":{"zones":["Europe/Rome"]}}'`);
  await outbox.flush();
  const { data, notes } = (await found(job)).message;
  assert.deepEqual([data.args, notes], [[2n ** 63n + 1n], { zones: ["Europe/Rome"] }]);
});

test("a small BigInt argument keeps its type", async (t) => {
  const { ran, commit, workUntilEmpty } = await shop(t);
  await commit({ cents: 42n, items: 2 }, { key: "ada" });
  await workUntilEmpty();
  assert.deepEqual(ran, [{ cents: 42n, items: 2 }]);
});

test("jobs of one transaction keep their order, also under a frozen clock", async (t) => {
  const { ran, commitAll, workUntilEmpty } = await shop(t);
  const frozen = Date.now();
  const clock = t.mock.method(Date, "now", () => frozen);
  await commitAll(range(20), { key: "ada" });
  clock.mock.restore();
  await sql("CLUSTER simpul_outbox USING simpul_outbox_pkey");
  await workUntilEmpty();
  assert.deepEqual(ran, range(20));
});

test("a transformer covers the arguments and the result", async (t) => {
  const { sp, topic, ran, commit, work } = await shop(t);
  sp.tasks(topic.name, { transformer: superjson });
  const value = new Map([[2n ** 70n, new Date(0)]]);
  const job = await commit(value);
  work();
  assert.deepEqual([await job.result(), ran], [value, [value]]);
});

test("a job beyond the longest delay waits in its row, and an expired one is dropped", async (t) => {
  const { log, ran, commit, found, work } = await shop(t);
  const [far, expired] = [await commit("far", { delayMs: 400 * DAY_MS }), await commit("old", { ttlMs: 3_600_000 })];
  await commit("last", { ttlMs: DAY_MS });
  await sql("UPDATE simpul_outbox SET enqueued_at = enqueued_at - 7200");
  work();
  await untilRows(far.id);
  assert.deepEqual([ran, await found(far), await found(expired)], [["last"], undefined, undefined]);
  assert.equal(count(log.warnings, "has expired in the outbox"), 1);
});

test("a job that the cluster would refuse throws before the insert", async (t) => {
  const { db, outbox, tasks, topic, enqueue } = await shop(t);
  const refused = [
    { id: "" },
    { id: 7 },
    { id: "a\nb" },
    { key: "é".repeat(257) },
    { priority: -1 },
    { priority: 10 },
    { priority: "7" },
    { delayMs: -1 },
    { delayMs: Infinity },
    { delayMs: 5, at: new Date() },
    { at: new Date(NaN) },
    { ttlMs: 0 },
    { ttlMs: 400 * DAY_MS },
    { keepMs: 400 * DAY_MS },
    { headers: { tenant: 7 } },
    { headers: { tenant: "é".repeat(2048) } },
    { headers: Object.fromEntries(range(33).map((number) => [number, ""])) },
    { coalesce: true, key: "k" },
  ];
  const call = tasks.call("note", [1]);
  const deepest = await db.transaction(async (transaction) => {
    for (const options of refused) await assert.rejects(async () => enqueue(transaction, 1, options), TypeError);
    for (const value of ["x".repeat(2 ** 20), nested(127), new Map()]) {
      await assert.rejects(async () => enqueue(transaction, value), TypeError);
    }
    await assert.rejects(outbox.enqueue(transaction, { ...call, options: { coalesce: true } }), /cannot coalesce/);
    await assert.rejects(outbox.enqueue(transaction, call, { delayMs: 5 }), /delayMs is not a valid option/);
    await assert.rejects(outbox.enqueue(transaction, "note"), /is a call of a task/);
    await assert.rejects(outbox.enqueue(undefined, call), /needs a pool or a transaction/);
    await assert.rejects(
      outbox.enqueue(async () => [], call),
      /must run its SQL/,
    );
    return await enqueue(transaction, nested(126));
  });
  await outbox.flush();
  assert.deepEqual([await ids(), (await topic.counts()).ready], [[deepest.id], 1]);
});

test("a job of one mebibyte fits its row", async (t) => {
  const { ran, commit, workUntilEmpty } = await shop(t);
  const text = '"'.repeat(2 ** 19 - 30);
  await commit(text);
  await workUntilEmpty();
  assert.ok(ran[0] === text);
});

test("sp.outbox checks its options, quotes the table's name, and starts one relay for repeated calls", async (t) => {
  const options = { tableName: 'My "outbox"', schema: "tenant" };
  const { sp, db, outbox, commit } = await shop(t, { prepare: "CREATE SCHEMA tenant", ...options });
  assert.equal((await (await commit(1)).status()).state, "ready");
  assert.equal(sp.outbox(db.pool, options), outbox);
  for (const wrong of [{ keepMs: 60_000 }, { keepMs: Infinity }, { table: "t" }, { tableName: "" }, { schema: 1 }]) {
    assert.throws(() => sp.outbox(db.pool, wrong), TypeError);
  }
  assert.throws(() => sp.outbox("postgres://localhost"), /needs a pool/);
});

test("a job is kept as its call or its topic says, and at least for the outbox's keepMs", async (t) => {
  const { topic, outbox, commit, found } = await shop(t, { keepMs: 7_200_000 });
  await topic.configure({ keep_finished_ms: 3 * DAY_MS });
  const jobs = [await commit(1), await commit(2), await commit(3, { keepMs: 1 }), await commit(4, { keepMs: DAY_MS })];
  await jobs[0].status();
  await outbox.flush();
  const kept = (await Promise.all(jobs.map(found))).map(({ keep_finished_ms }) => keep_finished_ms);
  assert.deepEqual(kept, [3 * DAY_MS, 3 * DAY_MS, 7_200_000, DAY_MS]);
});

test("two transactions with one id both commit, and add one job", async (t) => {
  const { ran, commit, workUntilEmpty } = await shop(t);
  for (const value of ["first", "second"]) await commit(value, { id: "order-7" });
  await workUntilEmpty();
  assert.deepEqual(ran, ["first"]);
});

test("signals to a committed job publish its row first, keep their data, and are awaited by close", async (t) => {
  withoutSweeps(t);
  const { sp, db, outbox, tasks, work } = await shop(t);
  const job = await db.transaction((transaction) => outbox.enqueue(transaction, tasks.call("collect", [])));
  const data = { by: "ada" };
  const signalled = job.signal("approved", data);
  data.by = "nobody";
  await sp.close();
  assert.equal(await Promise.race([signalled, new Promise(setImmediate)]), true);
  assert.equal(await job.send("part", 1), true);
  work({ collect: async () => [await currentJob().waitFor("approved"), await currentJob().receive("part")] });
  assert.deepEqual(await job.result(), [{ by: "ada" }, 1]);
  assert.deepEqual(JSON.parse(JSON.stringify(job)), { topic: job.topic, id: job.id });
});

test("reading the stream of a committed job publishes its row first", async (t) => {
  withoutSweeps(t);
  const { commit, work } = await shop(t);
  const job = await commit("token");
  const stream = job.stream();
  const first = stream.next();
  work({ note: (value) => Promise.all([currentJob().emit(value), first]) });
  assert.deepEqual([(await first).value.kind, (await stream.next()).value.value], ["begin", "token"]);
});

test("a job's method does not publish an uncommitted row, and does so after the commit", async (t) => {
  const { db, enqueue } = await shop(t, { max: 2 });
  const job = await db.transaction(async (transaction) => {
    const job = await enqueue(transaction, 1);
    await assert.rejects(job.status(), { code: "message_unknown" });
    return job;
  });
  assert.equal((await job.status()).state, "ready");
});

test("workers relay only their own topics, also one that starts later, and flush relays all", async (t) => {
  const { sp, db, outbox, note, commit, found, work } = await shop(t);
  const commitTo = (topic) => db.transaction((tx) => outbox.enqueue(tx, sp.tasks(topic).call("note", [topic])));
  const [later, foreign] = [await commitTo("outbox later"), await commitTo("outbox foreign")];
  await sql("UPDATE simpul_outbox SET check_at = check_at + 3600 WHERE id = $1", later.id);
  await commit("own");
  const first = work();
  await untilRows(later.id, foreign.id);
  sp.tasks("outbox later").worker({ note });
  await first.stop();
  await untilRows(foreign.id);
  assert.equal(await found(foreign), undefined);
  await outbox.flush();
  assert.equal((await found(foreign)).state, "ready");
});

test("an outbox that is created after its worker, in a request, queries outside every caller's context", async (t) => {
  const { db, topic, tasks, note } = await shop(t);
  const [request, contexts] = [new AsyncLocalStorage(), new Set()];
  const query = (text, values) => (contexts.add(request.getStore()), db.pool.query(text, values));
  await request.run("visitor", async () => {
    const { sp } = client(t);
    sp.tasks(topic.name).worker({ note });
    const outbox = sp.outbox(query);
    const job = await db.transaction((transaction) => outbox.enqueue(transaction, tasks.call("note", [1])));
    await job.result();
    await untilRows();
    await outbox.flush();
    await sp.close();
  });
  assert.deepEqual([...contexts], [undefined]);
});

test("a relay on the transaction's own connection publishes no uncommitted row", async (t) => {
  const { sp, db, enqueue, found } = await shop(t);
  const sharing = db.transaction(async (transaction) => {
    const job = await enqueue(transaction, 1);
    await assert.rejects(sp.outbox(transaction).flush(), /is in a transaction/);
    assert.equal(await found(job), undefined);
    throw ROLLBACK;
  });
  await assert.rejects(sharing, ROLLBACK);
});

test("a row in another database gets a warning", async (t) => {
  const { log, outbox, enqueue } = await shop(t);
  await sql("CREATE DATABASE other");
  const other = new pg.Client(process.env.DATABASE_URL.replace(/postgres$/, "other"));
  await other.connect();
  await other.query(outbox.createSql);
  await enqueue(other, 1);
  await other.end();
  await until(() => count(log.warnings, "of the database other, but its relay reads") === 1);
});

for (const isEnqueuedAgain of [false, true]) {
  test(`a cleanup deletes the row of its purged job${isEnqueuedAgain ? ", but not a later one" : ""}`, async (t) => {
    withoutSweeps(t);
    const { db, outbox, tasks, topic, ran, commit, work } = await shop(t);
    async function book() {
      await currentJob().onFailure("undo", tasks.call("note", ["undone"]));
      await currentJob().waitFor("paid");
    }
    const job = await db.transaction((transaction) => outbox.enqueue(transaction, tasks.call("book", [])));
    const first = work({ book });
    await until(async () => (await job.status()).state === "delayed");
    await first.stop();
    await job.cancel();
    await topic.purge("finished");
    if (isEnqueuedAgain) await commit("again", { id: job.id });
    const second = work({ book });
    await until(() => ran.includes("undone"));
    await second.stop();
    assert.deepEqual(await ids(), isEnqueuedAgain ? [job.id] : []);
  });
}

test("a stopping worker deletes the rows of its ended jobs, and keeps that of a failed attempt", async (t) => {
  withoutSweeps(t);
  const { topic, outbox, commitAll, work } = await shop(t);
  await topic.configure({ backoff_ms: 600_000 });
  const [, , cancelled, retried] = await commitAll(["done", "fail", "cancelled", "retried"]);
  await outbox.flush();
  const last = gate();
  const worker = work({
    async note(value) {
      if (value === "cancelled") await cancelled.cancel();
      if (value === "retried") last.open();
      if (value === "fail") throw new Reject("it fails");
      if (value !== "done") throw new Error("it fails");
    },
  });
  await last.opened;
  await worker.stop();
  assert.deepEqual(await ids(), [retried.id]);
});

test("a running relay publishes a purged job again", async (t) => {
  const { topic, commit, found, work } = await shop(t);
  await topic.pause({ publish: false });
  const job = await commit(1);
  work();
  await checkAgain();
  assert.equal(await topic.purge(), 1);
  await until(async () => (await checkAgain(), found(job)));
  assert.equal((await found(job)).state, "ready");
});

test("a row stays until the copies of all subscriptions have ended", async (t) => {
  const { sp, topic, commit } = await shop(t);
  for (const subscription of ["own", "audit"]) await sp.call("/queue/subscribe", { topic: topic.name, subscription });
  const job = await commit(1);
  const own = sp.topic(topic.name, { subscription: "own" }).worker(() => {});
  await new Promise((resolve) => own.once("completed", resolve));
  await checkAgain();
  await own.stop();
  assert.deepEqual(await ids(), [job.id]);
  sp.topic(topic.name, { subscription: "audit" }).worker(() => {});
  await until(async () => (await checkAgain(), (await ids()).length === 0));
});

test("rows that cannot be read, or that the cluster refuses, do not block the others", async (t) => {
  const { log, ran, commitAll, work } = await shop(t);
  const [unreadable, , refused] = await commitAll(["unreadable", "a", "refused", "b"]);
  await sql("UPDATE simpul_outbox SET job = '[' WHERE id = $1", unreadable.id);
  await sql(`UPDATE simpul_outbox SET job = replace(job, '"priority":0', '"priority":99') WHERE id = $1`, refused.id);
  work();
  await untilRows(unreadable.id, refused.id);
  assert.deepEqual(ran, ["a", "b"]);
  for (const { id } of [unreadable, refused]) assert.ok(count(log.errors, `Job ${id} of`) > 0);
});

test("jobs that the topic refuses are published later, with one warning", async (t) => {
  const { log, topic, outbox, ran, commitAll, work } = await shop(t);
  await topic.pause();
  const [job] = await commitAll([1, 2]);
  await assert.rejects(outbox.flush(), { code: "topic_paused" });
  await assert.rejects(job.status(), { code: "message_unknown" });
  assert.equal(count(log.warnings, "is left to the outbox's relay"), 1);
  const lookups = recordLookups(t);
  work();
  await until(() => lookups.length > 4);
  await topic.resume();
  await untilRows();
  assert.deepEqual([ran, count(log.warnings, "The outbox relay will retry")], [[1, 2], 1]);
});

for (const overflow of ["drop_oldest", "reject"]) {
  test(`the relay loses and displaces nothing in a full topic with ${overflow}`, async (t) => {
    const { log, topic, ran, commitAll, work } = await shop(t);
    await topic.configure({ max_length: 3, overflow });
    await topic.pause({ publish: false });
    await commitAll(range(10));
    work();
    await until(() => count(log.warnings, "cannot be relayed") > 0);
    await topic.resume();
    await untilRows();
    assert.deepEqual(ran, range(10));
  });
}

test("the row of an ended job is deleted behind rows that the topic refuses", async (t) => {
  shorten(t, "outbox/sweeper", "BATCH_SIZE", 2);
  const { topic, commit, commitAll, work } = await shop(t);
  const refused = await commitAll(range(3));
  await (await commit("cancelled")).cancel();
  await topic.pause();
  work();
  await untilRows(...refused.map(({ id }) => id));
});

test("rows of a backlog share lookups, and a new row needs none and does not wait for them", async (t) => {
  shorten(t, "outbox/sweeper", "BATCH_SIZE", 10);
  const { topic, outbox, ran, commit, commitAll, found, work } = await shop(t);
  const jobs = await commitAll(range(150), { delayMs: DAY_MS });
  await outbox.flush();
  await jobs.pop().cancel();
  await topic.purge({ ids: [jobs.at(-1).id] });
  const lookups = recordLookups(t, () => until(() => ran.length > 0));
  work();
  await until(() => lookups.length > 1);
  const added = await commit("new");
  await untilRows(...jobs.map(({ id }) => id));
  await until(() => found(jobs.at(-1)));
  assert.equal(lookups.filter((id) => id !== added.id).length, 10 + 2); // the first batch, and the jobs that are not pending
});

test("a job that commits its own id gets IdTaken", async (t) => {
  const { commit, work } = await shop(t);
  work({ note: () => commit(2, { id: "poll-7" }).catch(({ name, reason }) => [name, reason]) });
  assert.deepEqual(await (await commit(1, { id: "poll-7" })).result(), ["IdTaken", "own_id"]);
});

test("a burst waits until the relay has checked its rows, except those of a paused topic", async (t) => {
  withoutSweeps(t);
  const { sp, db, outbox, ran, note, commit, work } = await shop(t);
  const paused = sp.tasks("outbox paused");
  await paused.topic.pause();
  const left = await db.transaction((transaction) => outbox.enqueue(transaction, paused.call("note", ["paused"])));
  await commit("first");
  paused.worker({ note });
  work({ note: async (value) => void (note(value) === "first" && (await commit("second"))) });
  await sp.runWorkers({ burst: true });
  assert.deepEqual([ran, await ids()], [["first", "second"], [left.id]]);
});

test("a burst starts no job if its key may not publish", async (t) => {
  const { db } = await shop(t);
  const deliveries = [{ id: "a", receipt: "r", attempt: 1, message: { data: 1 } }];
  function respond({ path, body }) {
    if (path === "/queue/publish") return [403, { code: "scope_missing", detail: "no scope", retry: "no" }];
    if (path === "/queue/consume" && deliveries.length > 0) return [200, deliveries.pop()];
    return body.wait_ms ? NEVER : [200, { refused: [] }];
  }
  const { address } = await mockNode(t, respond, () => ({ ready: 1, settings: {} }));
  const [{ sp }, handle] = [client(t, { urls: address }), t.mock.fn()];
  sp.outbox(db.pool);
  sp.topic("t").worker(handle);
  await assert.rejects(sp.runWorkers({ burst: true }), { code: "scope_missing" });
  assert.equal(handle.mock.callCount(), 0);
});
