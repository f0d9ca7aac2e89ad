// The order of an ordering key while one sweep of a relay is busy, and the other serves new rows.
import assert from "node:assert/strict";
import { test } from "node:test";

import { gate, internals, range, until } from "./helpers.mjs";
import { shop, sql, untilRows } from "./shop.mjs";

/** The first sweep that publishes stalls until `resume` is called, which may give it an error. */
function stallSweep(t) {
  const { prototype } = internals("outbox/publishing").RowPublisher;
  const [stalled, resumed, { publishMissing }] = [gate(), gate(), prototype];
  t.mock.method(prototype, "publishMissing").mock.mockImplementationOnce(async function (...args) {
    stalled.open();
    const error = await resumed.opened;
    if (error) throw error;
    return publishMissing.apply(this, args);
  });
  return { stalled: stalled.opened, resume: resumed.open };
}

/** Commits one job for each pair of a key and a value. */
function commitPairs({ db, enqueue }, pairs) {
  return db.transaction(async (transaction) => {
    for (const [key, value] of pairs) await enqueue(transaction, [key, value], { key });
  });
}

const valuesOf = (ran, key) => ran.filter((pair) => pair[0] === key).map((pair) => pair[1]);

for (const [edited, error] of [[2], [110], [2, new Error("the sweep fails")]]) {
  const backlog = error ? "a backlog whose sweep fails" : "the backlog";
  test(`later jobs of ${edited} keys wait for ${backlog}, and that of another key does not`, async (t) => {
    const app = await shop(t);
    const keys = range(edited).map((number) => `"é😀'%_?$1\\${number}`);
    const withValue = (value) => keys.map((key) => [key, value]);
    const { stalled, resume } = stallSweep(t);
    app.work();
    await commitPairs(app, withValue("old"));
    await stalled;
    await commitPairs(app, [...withValue("new"), ["other", "new"]]);
    await until(() => valuesOf(app.ran, "other").length > 0);
    resume(error);
    await untilRows();
    for (const key of keys) assert.deepEqual(valuesOf(app.ran, key), ["old", "new"]);
  });
}

for (const older of ["a job that Redis has lost", "a row that a Python session has left to the relay"]) {
  test(`a later job of a key waits for ${older}`, async (t) => {
    const { topic, outbox, ran, commit, work } = await shop(t);
    await commit("old", { key: "ada" });
    if (older.includes("lost")) await outbox.flush().then(() => topic.purge());
    else await sql("UPDATE simpul_outbox SET check_at = enqueued_at + 5");
    const { stalled, resume } = stallSweep(t);
    work();
    await stalled;
    await commit("new", { key: "ada" });
    await commit("other");
    await until(() => ran.includes("other"));
    resume();
    await untilRows();
    assert.deepEqual(ran, ["other", "old", "new"]);
  });
}

test("a job does not wait for a row that is published, unreadable, newer or has the key as an argument", async (t) => {
  const { outbox, ran, commit, work } = await shop(t);
  await commit("published", { key: "ada" });
  await outbox.flush();
  await commit({ key: "ada" }, { key: "bob" });
  for (const id of ["unreadable", "newer"]) await commit(id, { id, key: "ada" });
  await sql("UPDATE simpul_outbox SET job = '[' || job WHERE id = 'unreadable'");
  await sql("UPDATE simpul_outbox SET enqueued_at = enqueued_at + 3600 WHERE id = 'newer'");
  const { stalled, resume } = stallSweep(t);
  work();
  await stalled;
  await commit("new", { key: "ada" });
  await until(() => ran.includes("new"));
  resume();
  assert.deepEqual(ran, ["published", "new"]);
});
