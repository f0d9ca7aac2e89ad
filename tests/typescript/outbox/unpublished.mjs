// Rows that no relay has published yet: a job's methods publish them in order, and a relay reports stranded ones.
import assert from "node:assert/strict";
import { describe, test } from "node:test";

import pg from "pg";
import { currentJob } from "simpul";
import superjson from "superjson";

import { client, gate, HANG_MS, internals, mockNode, NEVER, output, range, shorten, until } from "./helpers.mjs";
import { ids, shop, sql, untilRows, withoutSweeps } from "./shop.mjs";

const UNKNOWN = { code: "message_unknown", status: 404, message: /outbox/ };
const KEY = { key: "order-7" };

internals("outbox/unknown-jobs").RELAY_WAIT_MS = 0;

const byId = (sp, { topic, id }) => sp.job(topic, id);
const HANDLES = { "the job that enqueue returns": (_, job) => job, "a job that is found by its id": byId };

function spyOnStore(t, method) {
  return t.mock.method(internals("outbox/store").Store.prototype, method).mock;
}

async function untilCalledAgain(spy, times) {
  const count = spy.callCount() + times;
  await until(() => spy.callCount() >= count);
}

async function streamedValues(job, options) {
  const values = [];
  for await (const { kind, value } of job.stream(options)) if (kind === "value") values.push(value);
  return values;
}

/** Another client, whose outbox has used its pool. Each later query first awaits `hooks.beforeQuery`. */
async function hookedClient(t, db, options) {
  const { sp, log } = client(t, options);
  const hooks = { beforeQuery() {} };
  const outbox = sp.outbox(async (text, values) => {
    await hooks.beforeQuery(text);
    return db.pool.query(text, values);
  });
  await outbox.flush();
  return { sp, log, outbox, hooks };
}

describe("a job that is found by its id", () => {
  test("each method publishes the row", async (t) => {
    withoutSweeps(t);
    const { sp, log, commit, work } = await shop(t);
    const committed = async (value) => byId(sp, await commit(value));
    assert.equal((await (await committed("plain")).status()).state, "ready");
    assert.equal(await (await committed("plain")).cancel(), true);
    const [signalled, sent] = [await committed("waitFor"), await committed("receive")];
    const data = { by: "ada" };
    const sending = Promise.all([signalled.signal("go", data), sent.send("go", data)]);
    data.by = "nobody";
    assert.deepEqual(await sending, [true, true]);
    work({ note: (method) => (method === "plain" ? method : currentJob()[method]("go")) });
    assert.deepEqual([await signalled.result(), await sent.result()], [{ by: "ada" }, { by: "ada" }]);
    assert.equal(await (await committed("plain")).result(), "plain");
    assert.deepEqual(await streamedValues(await committed("emit")), ["go"]);
    assert.deepEqual(log.warnings, []);
  });

  test("a signal with a transformer publishes the row, also beside an outbox whose table is missing", async (t) => {
    withoutSweeps(t);
    const { sp, db, topic, commit, work } = await shop(t);
    await assert.rejects(sp.outbox(db.pool, { tableName: "missing" }).flush(), /does not exist/);
    sp.tasks(topic.name, { transformer: superjson });
    const job = byId(sp, await commit(1));
    assert.equal(await job.signal("go", new Date(0)), true);
    work({ note: () => currentJob().waitFor("go") });
    assert.deepEqual(await job.result(), new Date(0));
  });

  test("without an unpublished row, each method fails without a wait, and mentions the outbox", async (t) => {
    shorten(t, "outbox/unknown-jobs", "RELAY_WAIT_MS", Infinity);
    const { sp, topic, outbox, commit } = await shop(t);
    const purged = await commit(1);
    await outbox.flush();
    await topic.purge();
    for (const job of [byId(sp, purged), sp.job(topic.name, "absent")]) {
      const calls = [job.status(), job.result(), job.cancel(), job.signal("a"), job.send("a"), streamedValues(job)];
      await Promise.all(calls.map((call) => assert.rejects(call, UNKNOWN)));
    }
    const withoutOutbox = byId(client(t).sp, purged).status();
    await assert.rejects(withoutOutbox, ({ message }) => !message.includes("outbox"));
  });

  test("the cluster is asked again if a relay has published the row before the search", async (t) => {
    const { db, outbox, commit } = await shop(t);
    const { sp, hooks } = await hookedClient(t, db);
    hooks.beforeQuery = () => outbox.flush();
    assert.equal((await byId(sp, await commit(1)).status()).state, "ready");
  });

  test("a caller that holds the only connection gets its error, and leaves one search in the pool", async (t) => {
    const { sp, db, outbox, commit } = await shop(t);
    await outbox.flush();
    const job = byId(sp, await commit(1));
    const connection = await db.pool.connect();
    shorten(t, "outbox/row-finder", "SEARCH_TIMEOUT_MS", 10);
    try {
      for (const topic of ["a", "b", "c"]) await assert.rejects(sp.job(topic, "absent").status(), UNKNOWN);
      assert.equal(db.pool.waitingCount, 1);
    } finally {
      connection.release();
    }
    internals("outbox/row-finder").SEARCH_TIMEOUT_MS = HANG_MS;
    await until(() => db.pool.idleCount === 1);
    assert.equal((await job.status()).state, "ready");
  });

  const OBSTACLES = { "is busy": () => NEVER, fails: () => Promise.reject(new Error("too many clients")) };
  for (const [obstacle, beforeQuery] of Object.entries(OBSTACLES)) {
    test(`while the pool ${obstacle}, result and stream wait for a relay`, async (t) => {
      shorten(t, "outbox/unknown-jobs", "RELAY_WAIT_MS", HANG_MS);
      shorten(t, "outbox/row-finder", "SEARCH_TIMEOUT_MS", 10);
      const { db, commit, work } = await shop(t);
      const { sp, hooks } = await hookedClient(t, db);
      hooks.beforeQuery = beforeQuery;
      const job = byId(sp, await commit("token"));
      await assert.rejects(job.status(), UNKNOWN);
      const searches = t.mock.method(internals("outbox/row-finder").RowFinder.prototype, "findAndPublish").mock;
      const relaying = untilCalledAgain(searches, 4).then(work);
      const [result, values] = await Promise.all([job.result(), streamedValues(job), relaying]);
      assert.deepEqual([result, values], ["token", []]);
    });
  }

  test("concurrent calls displace nothing from a topic with drop_oldest", async (t) => {
    const { sp, tasks, topic, commitAll, found } = await shop(t, { max: 10 });
    await topic.configure({ max_length: 3, overflow: "drop_oldest" });
    const direct = await tasks.enqueue("note", ["direct"]);
    const jobs = await commitAll(range(20));
    const outcomes = await Promise.allSettled(jobs.map((job) => byId(sp, job).status()));
    const errors = outcomes.flatMap(({ reason }) => reason ?? []);
    assert.deepEqual([errors.length, (await found(direct)).state], [18, "ready"]);
    assert.match(errors[0].message, /waits in the outbox.*the topic is full/);
  });

  test("result and stream wait for a refused row, also through an outage of the database", async (t) => {
    withoutSweeps(t);
    const { db, topic, commit, work } = await shop(t);
    const { sp, hooks } = await hookedClient(t, db);
    await topic.pause();
    const job = byId(sp, await commit("token"));
    const searches = t.mock.method(internals("outbox/row-finder").RowFinder.prototype, "findAndPublish").mock;
    const waits = Promise.all([job.result(), streamedValues(job)]);
    await untilCalledAgain(searches, 4);
    hooks.beforeQuery = () => Promise.reject(new Error("the database is down"));
    await untilCalledAgain(searches, 2);
    hooks.beforeQuery = () => {};
    await topic.resume();
    work({ note: async (value) => void (await currentJob().emit(value)) });
    assert.deepEqual(await waits, [null, ["token"]]);
  });

  test("waitMs, a signal and close end the wait for a refused row", async (t) => {
    const { sp, topic, commit } = await shop(t);
    await topic.pause();
    const job = byId(sp, await commit(1));
    await assert.rejects(job.result({ waitMs: 10 }), { code: "job_pending", retry: "later", message: /paused/ });
    const reads = spyOnStore(t, "read");
    for (const wait of [(options) => job.result(options), (options) => streamedValues(job, options)]) {
      const stop = new AbortController();
      const aborted = assert.rejects(wait({ signal: stop.signal }), { name: "AbortError" });
      const closed = assert.rejects(wait({}), { code: "client_closed" });
      await untilCalledAgain(reads, 4);
      stop.abort();
      await aborted;
      await sp.close();
      await closed;
    }
  });

  test("status waits briefly for a refused row", async (t) => {
    shorten(t, "outbox/unknown-jobs", "RELAY_WAIT_MS", HANG_MS);
    const { sp, topic, commit } = await shop(t);
    await topic.pause();
    const reads = spyOnStore(t, "read");
    const status = byId(sp, await commit(1)).status();
    await untilCalledAgain(reads, 3);
    await topic.resume();
    assert.equal((await status).state, "ready");
  });

  test("with an unused outbox, only result and stream wait for a relay, and nothing is queried", async (t) => {
    shorten(t, "outbox/unknown-jobs", "RELAY_WAIT_MS", HANG_MS);
    const { commit, work } = await shop(t);
    const [{ sp }, query] = [client(t), t.mock.fn()];
    sp.outbox(query);
    const job = byId(sp, await commit("token"));
    const waits = Promise.all([job.result(), streamedValues(job)]);
    await assert.rejects(job.status(), UNKNOWN);
    await assert.rejects(job.result({ waitMs: 0 }), UNKNOWN);
    work();
    assert.deepEqual([await waits, query.mock.callCount()], [["token", []], 0]);
  });

  test("a script that catches message_unknown exits without ending its unused pool", async () => {
    const source = `
      const sp = new (require("simpul").Simpul)({ timeoutMs: ${HANG_MS} });
      sp.outbox(new (require("pg").Pool)({ connectionString: process.env.DATABASE_URL, idleTimeoutMillis: 0 }));
      const job = sp.job("script", "absent");
      for (const call of [job.status(), job.result()]) call.catch((error) => console.log(error.code));`;
    assert.equal(await output(source), "message_unknown\nmessage_unknown");
  });
});

for (const [name, handleOf] of Object.entries(HANDLES)) {
  describe(`the order of a key, with ${name}`, () => {
    test("result runs the earlier jobs of the key first, and publishes no others", async (t) => {
      withoutSweeps(t);
      const { sp, ran, commit, commitAll, found, work } = await shop(t);
      const others = [await commit(KEY), await commit(KEY, { key: "order-70" })];
      await commit("reserve", KEY);
      const [, ship, later] = await commitAll(["charge", "ship", "survey"], KEY);
      work();
      await handleOf(sp, ship).result();
      assert.deepEqual(ran, ["reserve", "charge", "ship"]);
      for (const job of [...others, later]) assert.equal(await found(job), undefined);
    });

    test("rows of one millisecond keep their order if the database rounds its floats", async (t) => {
      const prepare = "ALTER DATABASE postgres SET extra_float_digits = 0";
      const { sp, ran, commitAll, workUntilEmpty } = await shop(t, { prepare });
      const frozen = Date.now() - 1;
      const clock = t.mock.method(Date, "now", () => frozen);
      const jobs = await commitAll(range(4), KEY);
      clock.mock.restore();
      await handleOf(sp, jobs.at(-1)).status();
      await workUntilEmpty();
      assert.deepEqual(ran, range(4));
    });

    test("concurrent calls share their work", async (t) => {
      shorten(t, "outbox/sweeper", "BATCH_SIZE", 7);
      const { sp, ran, commitAll, workUntilEmpty } = await shop(t, { max: 5 });
      const jobs = await commitAll(range(30), KEY);
      const publishes = t.mock.method(internals("queue/publisher").Publishers.prototype, "publish").mock;
      await Promise.all(jobs.toReversed().map((job) => handleOf(sp, job).status()));
      assert.ok(publishes.callCount() <= 2 * jobs.length, `${publishes.callCount()} publishes`);
      await workUntilEmpty();
      assert.deepEqual(ran, range(30));
    });

    for (const overflow of ["reject", "drop_oldest"]) {
      test(`a row does not overtake one for which a topic with ${overflow} has no room`, async (t) => {
        const { sp, topic, ran, commitAll, workUntilEmpty } = await shop(t);
        await topic.configure({ max_length: 1, overflow });
        const jobs = await commitAll(range(3), KEY);
        await assert.rejects(handleOf(sp, jobs[2]).status(), UNKNOWN);
        await workUntilEmpty();
        assert.deepEqual(ran, range(3));
      });
    }

    test("an unreadable earlier row is logged, and blocks nothing", async (t) => {
      const { sp, log, commitAll } = await shop(t);
      const [unreadable, , last] = await commitAll(range(3), KEY);
      await sql("UPDATE simpul_outbox SET job = '[' || job WHERE id = $1", unreadable.id);
      assert.equal((await handleOf(sp, last).status()).state, "waiting");
      assert.match(log.errors.join(), new RegExp(unreadable.id));
    });
  });
}

test("concurrent calls with different keys share their queries", async (t) => {
  const { commit } = await shop(t, { max: 5 });
  const jobs = await Promise.all(range(30).map((order) => commit(order, { key: `order-${order}` })));
  const spies = ["read", "unpublishedBefore", "postpone"].map((method) => spyOnStore(t, method));
  await Promise.all(jobs.map((job) => job.status()));
  assert.deepEqual(
    spies.map((spy) => spy.callCount()),
    [1, 1, 1],
  );
});

test("the job that enqueue returns still displaces a message, if no earlier row has its key", async (t) => {
  const { tasks, topic, commit } = await shop(t);
  await topic.configure({ max_length: 1, overflow: "drop_oldest" });
  await tasks.enqueue("note", ["old"]);
  assert.equal((await (await commit("new", KEY)).status()).state, "ready");
});

test("a database user that may not update rows still publishes a key in order", async (t) => {
  const { db, commitAll } = await shop(t);
  const { sp, hooks } = await hookedClient(t, db);
  hooks.beforeQuery = (text) => text.startsWith("UPDATE") && Promise.reject(new Error("permission denied"));
  const [, ship] = await commitAll(["charge", "ship"], KEY);
  assert.equal((await byId(sp, ship).status()).state, "waiting");
});

test("a silent query does not keep later calls from publishing", async (t) => {
  shorten(t, "outbox/shared-batches", "PREVIOUS_BATCH_WAIT_MS", 10);
  const { db, commitAll } = await shop(t);
  const { sp, hooks } = await hookedClient(t, db);
  const [first, second] = await commitAll([1, 2]);
  const [silent, responds] = [gate(), gate()];
  hooks.beforeQuery = async (text) => {
    if (!text.startsWith("UPDATE")) return;
    hooks.beforeQuery = () => {};
    silent.open();
    await responds.opened;
  };
  const blocked = byId(sp, first).status();
  await Promise.race([silent.opened, blocked]);
  assert.equal((await byId(sp, second).status()).state, "ready");
  responds.open();
  await blocked;
});

test("neither a method nor a relay overtakes a row that a quota refuses", async (t) => {
  const { db, commitAll } = await shop(t);
  const accepted = [];
  function respond({ path, body }) {
    if (path === "/queue/find") return [404, { status: 404, code: "message_unknown", detail: "unknown", retry: "no" }];
    const values = (body.messages ?? [body]).map(({ data }) => data.args[0]);
    if (values.includes("charge")) return [429, { status: 429, code: "quota_exceeded", detail: "quota", retry: "no" }];
    accepted.push(...values);
    return [200, { ids: values }];
  }
  const state = { topic: "t", settings: {}, ready: 0, delayed: 0, inflight: 0, waiting: 0 };
  const { address } = await mockNode(t, respond, () => state);
  const { sp, outbox } = await hookedClient(t, db, { urls: address });
  const [, ship] = await commitAll(["charge", "ship"], KEY);
  await assert.rejects(byId(sp, ship).status(), { code: "message_unknown" });
  await assert.rejects(outbox.flush(), { code: "quota_exceeded" });
  assert.deepEqual(accepted, []);
});

describe("an API key that may only publish", () => {
  test("a job that is found by its id is left to a relay, which knows the topic's room", async (t) => {
    const { db, tasks, topic, commit, found, outbox } = await shop(t);
    const { sp } = await hookedClient(t, db, { key: process.env.PUBLISH_KEY });
    await topic.configure({ max_length: 1, overflow: "drop_oldest" });
    const direct = await tasks.enqueue("note", ["direct"]);
    const job = byId(sp, await commit(1));
    await assert.rejects(job.signal("go"), UNKNOWN);
    await assert.rejects(job.send("go"), UNKNOWN);
    assert.equal((await found(direct)).state, "ready");

    shorten(t, "outbox/unknown-jobs", "RELAY_WAIT_MS", HANG_MS);
    const signalled = job.signal("go");
    await topic.purge();
    await outbox.flush();
    assert.equal(await signalled, true);
  });

  test("the job that enqueue returns needs no relay, and keeps the order of its key", async (t) => {
    const { db, tasks, ran, commit, workUntilEmpty } = await shop(t);
    const { outbox, log } = await hookedClient(t, db, { key: process.env.PUBLISH_KEY });
    await commit("charge", KEY);
    const ship = await db.transaction((tx) => outbox.enqueue(tx, tasks.call("note", ["ship"], KEY)));
    assert.equal(await ship.signal("go"), true);
    await workUntilEmpty();
    assert.deepEqual([ran, log.warnings], [["charge", "ship"], []]);
  });

  test("the job that enqueue returns follows its row if another task has its id", async (t) => {
    const { db, tasks, found } = await shop(t);
    const { outbox } = await hookedClient(t, db, { key: process.env.PUBLISH_KEY });
    const other = await tasks.enqueue("ship", [], { id: "order-7" });
    const job = await db.transaction((tx) => outbox.enqueue(tx, tasks.call("note", [1]), { id: other.id }));
    assert.equal(await job.signal("go"), true);
    assert.deepEqual([job.id, (await found(other)).journal?.signals ?? []], ["note:order-7", []]);
  });

  test("the job that enqueue returns keeps its new id after its row is deleted", async (t) => {
    const { db, tasks, found, outbox: relay } = await shop(t);
    const { outbox } = await hookedClient(t, db, { key: process.env.PUBLISH_KEY });
    const other = await tasks.enqueue("ship", [], { id: "order-7" });
    const job = await db.transaction((tx) => outbox.enqueue(tx, tasks.call("note", [1]), { id: other.id }));
    await relay.flush();
    await job.send("go");
    await sql("DELETE FROM simpul_outbox");
    await job.send("go");
    assert.deepEqual([job.id, (await found(other)).journal?.signals ?? []], ["note:order-7", []]);
  });

  test("the job that enqueue returns follows its row if an unpublished row has its id", async (t) => {
    const { db, tasks, found } = await shop(t);
    const { outbox } = await hookedClient(t, db, { key: process.env.PUBLISH_KEY });
    const commit = (task) => db.transaction((tx) => outbox.enqueue(tx, tasks.call(task, []), { id: "order-7" }));
    const [other, job] = [await commit("ship"), await commit("note")];
    assert.equal(await job.signal("go"), true);
    assert.deepEqual([job.id, (await found(other)).journal?.signals ?? []], ["note:order-7", []]);
  });
});

describe("connections that cannot report the transaction of an insert", () => {
  test("a transaction that pg pipelines gets no warning", async (t) => {
    const { log, enqueue } = await shop(t);
    const connection = new pg.Client({ connectionString: process.env.DATABASE_URL, pipeline: true });
    await connection.connect();
    t.after(() => connection.end());
    const socket = connection.connection.stream.pause(); // so that all responses are read together
    const committing = Promise.all([connection.query("BEGIN"), enqueue(connection, 1), connection.query("COMMIT")]);
    await until(async () => (await ids()).length === 1);
    socket.resume();
    await committing;
    assert.deepEqual(log.warnings, []);
  });

  test("enqueue works if pg delegates getTransactionStatus to a pg-native that lacks it", async (t) => {
    const { db, log, enqueue } = await shop(t);
    const asNative = (connection) => ({
      native: {},
      query: (text, values) => connection.query(text, values),
      getTransactionStatus() {
        return this.native.getTransactionStatus();
      },
    });
    const job = await db.transaction((connection) => enqueue(asNative(connection), 1));
    assert.deepEqual([await ids(), log.warnings], [[job.id], []]);
  });
});

describe("rows of other topics", () => {
  test("a relay warns once for each topic whose rows stay unpublished, and does not publish them", async (t) => {
    shorten(t, "outbox/stranded-rows", "CHECK_INTERVAL_MS", 0);
    shorten(t, "outbox/stranded-rows", "WARN_AFTER_MS", 50);
    const { sp, db, log, outbox, found, work } = await shop(t);
    const commitTo = (topic) => db.transaction((tx) => outbox.enqueue(tx, sp.tasks(topic).call("note", [])));
    await (await commitTo("published")).status();
    const stranded = [await commitTo("mails"), await commitTo("mails"), await commitTo("texts")];
    work();
    await until(() => log.warnings.length >= 2);
    await untilCalledAgain(spyOnStore(t, "oldestUnpublished"), 3);
    const topics = log.warnings.map((line) => /^Jobs of (\w+) have stayed unpublished.*sp\.outbox/.exec(line)[1]);
    assert.deepEqual(topics.sort(), ["mails", "texts"]);
    assert.match(log.warnings[0], /call job\.status\(\) after each commit/); // as for the topic "published"
    for (const job of stranded) assert.equal(await found(job), undefined);
  });

  test("an old row that a long transaction has just committed gets no warning", async (t) => {
    shorten(t, "outbox/stranded-rows", "CHECK_INTERVAL_MS", 0);
    const { sp, log, note, commit } = await shop(t);
    await commit(1);
    await sql("UPDATE simpul_outbox SET enqueued_at = 1, check_at = 1");
    sp.tasks("another topic").worker({ note });
    await untilCalledAgain(spyOnStore(t, "oldestUnpublished"), 3);
    assert.deepEqual(log.warnings, []);
  });
});

describe("shapes of query results", () => {
  const renamed = (rows, rename) =>
    rows.map((row) => Object.fromEntries(Object.entries(row).map(([name, value]) => [rename(name), value])));
  const READABLE = {
    "[rows, metadata]": (result) => [result.rows, result],
    "[rows, count]": ({ rows, rowCount }) => [rows, rowCount],
    "upper-case columns": ({ rows }) => renamed(rows, (name) => name.toUpperCase()),
  };
  const UNREADABLE = {
    "rows as arrays": ({ rows }) => rows.map(Object.values),
    "a list of results": (result) => [result],
    "only a count": ({ rowCount }) => [[], rowCount],
    "prefixed columns": ({ rows }) => renamed(rows, (name) => `_${name}`),
  };

  async function commitAndWork(t, reshape) {
    const { db, tasks, topic, ran, note } = await shop(t);
    const { sp, log } = client(t);
    const reshaping = (on) => (text, values) => on.query(text, values).then(reshape);
    const outbox = sp.outbox(reshaping(db.pool));
    for (const value of [1, 2])
      await db.transaction((tx) => outbox.enqueue(reshaping(tx), tasks.call("note", [value])));
    sp.tasks(topic.name).worker({ note });
    return { log, outbox, ran };
  }

  for (const [shape, reshape] of Object.entries(READABLE)) {
    test(`with ${shape}, jobs run`, async (t) => {
      const { log, ran } = await commitAndWork(t, reshape);
      await untilRows();
      assert.deepEqual([ran, log.warnings], [[1, 2], []]);
    });
  }

  for (const [shape, reshape] of Object.entries(UNREADABLE)) {
    test(`with ${shape}, enqueue works, the relay warns, and flush throws`, async (t) => {
      const { log, outbox } = await commitAndWork(t, reshape);
      await assert.rejects(outbox.flush(), /returns each row as an object/);
      await until(() => log.warnings.length > 0);
      assert.match(log.warnings[0], /returns each row as an object/);
      assert.equal((await ids()).length, 2);
    });
  }
});
