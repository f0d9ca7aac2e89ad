// A committed signal reaches its job, and an uncommitted one never does.
import assert from "node:assert/strict";
import { test } from "node:test";

import { currentJob, Reject } from "simpul";
import superjson from "superjson";

import { client, range, until } from "./helpers.mjs";
import { checkAgain, DAY_MS, ids, ROLLBACK, shop, sql, untilRows, withoutSweeps } from "./shop.mjs";

const pay = () => currentJob().waitFor("paid");
const nested = (levels) => JSON.parse("[".repeat(levels) + "]".repeat(levels));
const ageRows = (seconds) => sql("UPDATE simpul_outbox SET enqueued_at = enqueued_at - $1", seconds);

async function payments(t, setup) {
  const opened = await shop(t, setup);
  const { db, outbox, tasks, found } = opened;
  const commitSignal = (job, ...signal) => db.transaction((transaction) => outbox.signal(transaction, job, ...signal));
  const commitJob = (options) => db.transaction((transaction) => outbox.enqueue(transaction, tasks.call("pay", [], options)));
  /** What the cluster has stored. */
  const signalsOf = async (job) => ((await found(job)).journal?.signals ?? []).map(({ name, data }) => [name, data]);
  return { ...opened, commitSignal, commitJob, signalsOf };
}

test("a signal in the transaction of its job arrives, and its row stays until the job has ended", async (t) => {
  const { db, log, outbox, tasks, signalsOf, work } = await payments(t);
  const data = { z: "\0é😀", n: 2n ** 70n, like: [{ a: {}, key: "ada" }] };
  const job = await db.transaction(async (transaction) => {
    const job = await outbox.enqueue(transaction, tasks.call("pay", []));
    await outbox.signal(transaction, job, "paid", data);
    return job;
  });
  await outbox.flush();
  assert.deepEqual([await signalsOf(job), (await ids()).length], [[["paid", data]], 2]);
  work({ pay });
  await untilRows();
  assert.deepEqual([await job.result(), log.warnings], [data, []]);
});

test("a rollback drops the signals of its transaction or savepoint", async (t) => {
  const { db, outbox, tasks, signalsOf } = await payments(t);
  const job = await tasks.enqueue("pay", []);
  const failing = db.transaction(async (transaction) => {
    await outbox.signal(transaction, job, "transaction");
    throw ROLLBACK;
  });
  await assert.rejects(failing, ROLLBACK);
  await db.transaction(async (transaction) => {
    await outbox.signal(transaction, job, "before");
    await transaction.query("SAVEPOINT inner_part");
    await outbox.signal(transaction, job, "savepoint");
    await transaction.query("ROLLBACK TO SAVEPOINT inner_part");
  });
  await outbox.flush();
  assert.deepEqual(await signalsOf(job), [["before", null]]);
});

test("the first signal of a name wins, and a due signal does not overtake one that is not due", async (t) => {
  const { sp, tasks, topic, commitSignal, signalsOf, work } = await payments(t);
  const job = sp.job(topic.name, "order-7");
  await commitSignal(job, "paid", "first");
  await commitSignal(job, "approved");
  await ageRows(3_600); // so the next check is in five minutes
  work({ pay });
  await checkAgain();
  await tasks.enqueue("pay", [], { id: job.id, delayMs: DAY_MS });
  await commitSignal(job, "paid", "second");
  await until(async () => (await signalsOf(job)).length === 2);
  assert.deepEqual(Object.fromEntries(await signalsOf(job)), { paid: "first", approved: null });
});

test("a worker deletes the signals of a job that is not kept, without a sweep", async (t) => {
  const { log, outbox, tasks, commitSignal, work } = await payments(t);
  withoutSweeps(t);
  await commitSignal(await tasks.enqueue("pay", []), "paid");
  await outbox.flush();
  work({ pay });
  await untilRows();
  assert.deepEqual(log.warnings, []);
});

test("a dead letter gets its unsent signal before the row is deleted", async (t) => {
  const { tasks, commitSignal, signalsOf, work } = await payments(t);
  withoutSweeps(t);
  const job = await tasks.enqueue("pay", []);
  await commitSignal(job, "paid", 7);
  work({ pay: () => Promise.reject(new Reject("a bug")) });
  await untilRows();
  assert.deepEqual([(await job.status()).state, await signalsOf(job)], ["dead", [["paid", 7]]]);
});

test("a signal to an unknown job is retried for keepMs, and then deleted with a warning", async (t) => {
  const { sp, log, outbox, tasks, topic, commitSignal, signalsOf } = await payments(t, { keepMs: 7_200_000 });
  const [late, never] = [sp.job(topic.name, "late"), sp.job(topic.name, "never")];
  for (const job of [late, never]) await commitSignal(job, "paid");
  await ageRows(3_600);
  await outbox.flush();
  assert.deepEqual([(await ids()).length, log.warnings], [2, []]);
  await tasks.enqueue("pay", [], { id: "late" });
  await ageRows(3_601);
  await outbox.flush();
  assert.deepEqual([await signalsOf(late), (await ids()).length, log.warnings.length], [[["paid", null]], 1, 1]);
  assert.match(log.warnings[0], /The signal paid to job never of .* is deleted from the outbox after 2 hours/);
});

test("a signal outlasts keepMs while its job has a row, and follows each publication of that job", async (t) => {
  const { outbox, topic, commitJob, commitSignal, signalsOf } = await payments(t);
  await topic.pause();
  const job = await commitJob();
  await commitSignal(job, "paid", 7);
  await ageRows(2 * 86_400);
  await assert.rejects(outbox.flush(), { code: "topic_paused" });
  await topic.resume();
  await outbox.flush();
  assert.deepEqual(await signalsOf(job), [["paid", 7]]);
  await topic.purge(); // as when Redis loses its data
  await outbox.flush();
  assert.deepEqual(await signalsOf(job), [["paid", 7]]);
  await job.cancel();
  await outbox.flush();
  assert.deepEqual(await ids(), []);
});

test("a full journal is reported once, and blocks no other signal", async (t) => {
  const { log, outbox, tasks, commitSignal, signalsOf } = await payments(t);
  const [full, other] = [await tasks.enqueue("pay", []), await tasks.enqueue("pay", [])];
  await Promise.all(range(100).map(() => full.send("item")));
  for (const job of [full, other]) await commitSignal(job, "paid");
  await outbox.flush();
  await outbox.flush();
  assert.deepEqual([await signalsOf(other), log.warnings.length], [[["paid", null]], 1]);
  assert.match(log.warnings[0], /was not delivered from the outbox: .*limit of 100 signals/);
});

test("a signal after the timeout of its wait is reported", async (t) => {
  const { log, outbox, tasks, commitSignal, found, work } = await payments(t);
  const job = await tasks.enqueue("giveUp", []);
  async function giveUp() {
    await currentJob().waitFor("paid", { timeoutMs: 1 }).catch((error) => assert.equal(error.code, "signal_timeout"));
    await currentJob().sleep("rest", DAY_MS);
  }
  const worker = work({ giveUp });
  await until(async () => (await found(job)).journal?.steps.some(({ name }) => name === "rest"));
  await worker.stop();
  await commitSignal(job, "paid");
  await outbox.flush();
  assert.match(log.warnings.join(), /the job's wait for it has timed out/);
});

test("a job with a transformer gets the transformed data, and a plain job the plain data", async (t) => {
  const { sp, log, outbox, topic, commitJob, commitSignal, signalsOf, work } = await payments(t);
  const plain = await client(t).sp.tasks(topic.name).enqueue("pay", [], { delayMs: DAY_MS });
  sp.tasks(topic.name, { transformer: superjson });
  const [job, map] = [await commitJob(), new Map([[1n, new Date(0)]])];
  await commitSignal(job, "paid", map);
  await commitSignal(plain, "map", map);
  await commitSignal(plain, "date", new Date(0));
  await outbox.flush();
  assert.deepEqual(await signalsOf(plain), [["date", "1970-01-01T00:00:00.000Z"]]);
  assert.match(log.warnings.join(), /The signal map .* its data needs a transformer/);
  work({ pay });
  assert.deepEqual(await job.result(), map);
});

test("a signal whose data has a key is no earlier row of that ordering key", async (t) => {
  const { log, tasks, commit, commitSignal } = await payments(t);
  await commitSignal(await tasks.enqueue("pay", []), "paid", { a: {}, key: "ada" });
  assert.equal((await (await commit(1, { key: "ada" })).status()).state, "ready");
  assert.deepEqual([log.warnings, log.errors], [[], []]);
});

test("a signal that the cluster would refuse throws before the commit", async (t) => {
  const { db, outbox, tasks, commit, commitSignal, signalsOf } = await payments(t);
  const job = await tasks.enqueue("pay", []);
  const refused = [[""], ["a\nb"], [7], [], ["paid", "x".repeat(256 * 1024)], ["paid", NaN], ["paid", nested(129)]];
  for (const signal of refused) await assert.rejects(commitSignal(job, ...signal), TypeError);
  for (const target of [job.id, Promise.resolve(job), undefined]) {
    await assert.rejects(commitSignal(target, "paid"), /sp\.job\(topic, id\)/);
  }
  await assert.rejects(outbox.signal(db.pool, job, "paid"), /signal got the pool/);
  await assert.rejects(commit(1, { id: "simpul-signal:7" }), /reserved/);
  await commitSignal(job, "largest", "x".repeat(256 * 1024 - 2));
  await commitSignal(job, "deepest", nested(128));
  await outbox.flush();
  assert.deepEqual([(await signalsOf(job)).length, (await ids()).length], [2, 2]);
});
