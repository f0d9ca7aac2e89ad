// Rows whose ids belong to other jobs, and the mark of published rows.
import assert from "node:assert/strict";
import { test } from "node:test";

import { currentJob, SimpulError } from "simpul";

import { internals, until } from "./helpers.mjs";
import { DAY_MS, ids, shop, sql, untilRows, withoutSweeps } from "./shop.mjs";

const id = "order-7";

function daysLater(t) {
  const { now } = Date;
  t.mock.method(Date, "now", () => now() + 3 * DAY_MS);
}

/** As a worker without the outbox does, and then the end of `keepMs`. */
async function endAndForget(sp, topic) {
  const { id, receipt } = await sp.call("/queue/consume", {
    topic: topic.name,
  });
  await sp.call("/queue/ack", { topic: topic.name, receipt });
  await sp.call("/queue/purge", { topic: topic.name, ids: [id] });
}

for (const first of ["enqueued", "in the same transaction"]) {
  test(`a job under the id of another task that is ${first} runs under a new id, and in order`, async (t) => {
    const { db, outbox, tasks, log, ran, enqueue, work, found } = await shop(t);
    await db.transaction(async (transaction) => {
      if (first === "enqueued")
        await tasks.enqueue("ship", [], { id, key: "ada", keepMs: DAY_MS });
      else
        await outbox.enqueue(
          transaction,
          tasks.call("ship", [], { key: "ada" }),
          { id },
        );
      await enqueue(transaction, "invoice", { id, key: "ada" });
      await enqueue(transaction, "thanks", { key: "ada" });
    });
    work({ ship: () => ran.push("ship") });
    await untilRows();
    assert.deepEqual(ran, ["ship", "invoice", "thanks"]);
    assert.equal(
      (await found({ topic: tasks.topic.name, id: `note:${id}` })).result,
      "invoice",
    );
    assert.match(
      log.warnings.join(),
      /Job order-7 of .* is published as note:order-7/,
    );
  });
}

for (const publisher of ["the job's method", "a relay"]) {
  test(`the returned job follows its row to the new id that ${publisher} gives it`, async (t) => {
    const { topic, outbox, commit } = await shop(t);
    await topic.publish("plain", { id });
    const job = await commit("invoice", { id });
    if (publisher === "a relay") await outbox.flush();
    assert.deepEqual((await job.status()).message.data.args, ["invoice"]);
    assert.deepEqual([job.id, ...(await ids())], [`note:${id}`, `note:${id}`]);
  });
}

test("the returned job follows its row after the other task's job is forgotten", async (t) => {
  const { sp, topic, outbox, commit, workUntilEmpty } = await shop(t);
  await topic.publish("plain", { id });
  const job = await commit("invoice", { id });
  await outbox.flush();
  await endAndForget(sp, topic);
  await workUntilEmpty();
  assert.equal(await job.result(), "invoice");
});

for (const method of ["signal", "send"]) {
  test(`the returned job follows its row if its first method is ${method}`, async (t) => {
    const { tasks, commit, found } = await shop(t);
    const shipment = await tasks.enqueue("ship", [], { id });
    const job = await commit("invoice", { id });
    await job[method]("paid", 7);
    const signalsOf = async (job) => (await found(job)).journal?.signals.length ?? 0;
    assert.deepEqual([await signalsOf(shipment), await signalsOf(job)], [0, 1]);
  });
}

test("the returned job keeps its id if that is free again before the row is published", async (t) => {
  const { sp, topic, commit } = await shop(t);
  await topic.publish("plain", { id });
  const job = await commit("invoice", { id });
  await sql("UPDATE simpul_outbox SET check_at = check_at + 3600");
  await assert.rejects(job.status(), { code: "message_unknown" });
  await endAndForget(sp, topic);
  await sql("UPDATE simpul_outbox SET check_at = 0");
  assert.deepEqual([(await job.status()).message.data.args, job.id], [["invoice"], id]);
});

test("a failed lookup does not leave the returned job with the id of another task", async (t) => {
  const { topic, commit } = await shop(t);
  await topic.publish("plain", { id });
  const job = await commit("invoice", { id });
  const outage = new SimpulError("unreachable", "No node responds.", "");
  const find = t.mock.method(internals("outbox/lookup").Lookup.prototype, "find");
  find.mock.mockImplementationOnce(() => Promise.reject(outage));
  await assert.rejects(job.status(), outage);
  assert.deepEqual((await job.status()).message.data.args, ["invoice"]);
});

const NO_ANSWER = new SimpulError("no_answer", "No node responds.", "", { retry: "later" });
const WAITS = {
  result: (job) => job.result(),
  stream: (job) => job.stream().next(),
};

for (const [method, wait] of Object.entries(WAITS)) {
  test(`${method} of the returned job outlasts an outage that fails the lookup`, async (t) => {
    const { commit, workUntilEmpty } = await shop(t);
    const job = await commit("invoice", { id });
    await workUntilEmpty();
    const find = t.mock.method(internals("outbox/lookup").Lookup.prototype, "find");
    find.mock.mockImplementationOnce(() => Promise.reject(NO_ANSWER));
    await wait(job);
    assert.equal(find.mock.callCount(), 2);
  });

  test(`${method} of the returned job throws client_closed if the lookup fails after close`, async (t) => {
    const { sp, commit } = await shop(t);
    const job = await commit("invoice", { id });
    t.mock.method(internals("outbox/lookup").Lookup.prototype, "find", async () => {
      await sp.close();
      throw NO_ANSWER;
    });
    await assert.rejects(wait(job), { code: "client_closed" });
  });
}

test("result of the returned job throws the error of a failed lookup after waitMs", async (t) => {
  const { commit } = await shop(t);
  const job = await commit("invoice", { id });
  t.mock.method(internals("outbox/lookup").Lookup.prototype, "find", () => Promise.reject(NO_ANSWER));
  await assert.rejects(job.result({ waitMs: 0 }), NO_ANSWER);
});

test("the end of the other task spares the unpublished row", async (t) => {
  withoutSweeps(t);
  const { tasks, ran, commit, work } = await shop(t);
  await commit("invoice", { id });
  await tasks.enqueue("ship", [], { id });
  const worker = work({ ship: () => ran.push("ship") });
  await until(() => ran.length > 0);
  await worker.stop();
  assert.deepEqual(await ids(), [id]);
});

for (const [month, errors] of [
  ["May", 0],
  ["June", 1],
]) {
  test(`a row for ${month} under the id of May's job adds none, and logs ${errors} errors`, async (t) => {
    const { tasks, log, ran, commit, workUntilEmpty } = await shop(t);
    await tasks.enqueue("note", ["May"], { id, keepMs: DAY_MS });
    await commit(month, { id });
    await workUntilEmpty();
    assert.deepEqual(ran, ["May"]);
    assert.equal(
      new Set(log.errors.filter((line) => line.includes("other arguments")))
        .size,
      errors,
    );
  });
}

test("a relay that starts after days runs only the unpublished rows", async (t) => {
  const { sp, topic, outbox, ran, commit, workUntilEmpty } = await shop(t);
  await (await commit("published by its method", { key: "ada" })).status();
  await commit("published by a relay");
  await outbox.flush();
  await (await commit("published by its method, and never checked")).status();
  for (let count = 0; count < 3; count++) await endAndForget(sp, topic);
  await commit("unpublished");
  daysLater(t);
  await workUntilEmpty();
  assert.deepEqual(ran, ["unpublished"]);
});

test("a marked row from before the last loss of data runs", async (t) => {
  const { topic, outbox, ran, commit, workUntilEmpty } = await shop(t);
  await commit("lost");
  await outbox.flush();
  await topic.purge();
  // Before the cluster began.
  await sql(
    "UPDATE simpul_outbox SET enqueued_at = enqueued_at - 259200, check_at = check_at - 259200",
  );
  await workUntilEmpty();
  assert.deepEqual(ran, ["lost"]);
});

test("a job that a full topic has dropped runs after days", async (t) => {
  const { topic, tasks, outbox, ran, commit, workUntilEmpty } = await shop(t);
  await topic.configure({ max_length: 1, overflow: "drop_oldest" });
  await commit("dropped");
  await outbox.flush();
  await tasks.enqueue("note", ["newer"]);
  daysLater(t);
  await workUntilEmpty();
  assert.deepEqual(ran, ["newer", "dropped"]);
});

test("a signal follows its job to the new id", async (t) => {
  const { db, outbox, tasks, found, work } = await shop(t);
  const shipment = await tasks.enqueue("ship", [], { id });
  const job = await db.transaction(async (transaction) => {
    const job = await outbox.enqueue(transaction, tasks.call("pay", []), { id });
    await outbox.signal(transaction, job, "paid", 7);
    return job;
  });
  await outbox.flush();
  await outbox.flush();
  assert.deepEqual((await found(shipment)).journal?.signals ?? [], []);
  work({ ship() {}, pay: () => currentJob().waitFor("paid") });
  assert.equal(await job.result(), 7);
});
