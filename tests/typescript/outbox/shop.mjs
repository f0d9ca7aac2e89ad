// An application with an outbox in an empty database, and a topic of its own.
import assert from "node:assert/strict";
import { after } from "node:test";

import pg from "pg";
import { Reject } from "simpul";

import { client, internals, until } from "./helpers.mjs";
import { LIBRARIES } from "./libraries.mjs";

export const DAY_MS = 86_400_000;
export const ROLLBACK = new Error("roll back");

const relay = internals("outbox/relay");
Object.assign(relay, { SWEEP_INTERVAL_MS: 20, RETRY_MS: 20, STOP_TIMEOUT_MS: 60_000 });
internals("outbox/queries").QUERY_TIMEOUT_MS = 60_000;
internals("outbox/shared-batches").PREVIOUS_BATCH_WAIT_MS = 60_000;
Object.assign(internals("outbox/row-finder"), { SEARCH_TIMEOUT_MS: 60_000, PUBLISH_TIMEOUT_MS: 60_000 });

const admin = new pg.Pool({ connectionString: process.env.DATABASE_URL, max: 2 });
after(() => admin.end());

/** Runs SQL outside the application. */
export async function sql(text, ...values) {
  return (await admin.query(text, values)).rows;
}

export async function ids() {
  return (await sql("SELECT id FROM public.simpul_outbox ORDER BY enqueued_at")).map(({ id }) => id);
}

export function untilRows(...expected) {
  return until(async () => String(await ids()) === String(expected));
}

/** Makes all rows due, and waits until a relay has checked them. */
export async function checkAgain() {
  await sql("UPDATE simpul_outbox SET check_at = 0");
  await until(async () => (await sql("SELECT 1 FROM simpul_outbox WHERE check_at = 0")).length === 0);
}

/** As between two checks of a row. */
export function withoutSweeps(t) {
  return t.mock.method(internals("outbox/relay").Relay.prototype, "sweep", async () => {}).mock;
}

let topics = 0;

/** `prepare` is SQL that runs before the application connects. Further options are those of the outbox. */
export async function shop(t, setup = {}) {
  const { library = "pg", url = process.env.DATABASE_URL, max = 1, settings, prepare, ...options } = setup;
  await sql("DROP SCHEMA IF EXISTS public, tenant CASCADE; CREATE SCHEMA public; ALTER DATABASE postgres RESET ALL");
  if (prepare) await sql(prepare);
  const { sp, log } = client(t);
  const db = await LIBRARIES[library](url, max, settings);
  t.after(db.close);
  const outbox = sp.outbox(db.pool, options);
  await db.run(db.pool, outbox.createSql);
  const tasks = sp.tasks(`shop ${process.pid} ${++topics}`);
  const ran = [];
  function note(value) {
    if (value === "fail") throw new Reject("it fails");
    ran.push(value);
    return value;
  }
  const enqueue = (transaction, value, { id, ...options } = {}) =>
    outbox.enqueue(transaction, tasks.call("note", [value], options), { id });
  const commit = (value, options) => db.transaction((transaction) => enqueue(transaction, value, options));
  const commitAll = (values, options) =>
    db.transaction(async (transaction) => {
      const jobs = [];
      for (const value of values) jobs.push(await enqueue(transaction, value, options));
      return jobs;
    });
  const work = (functions) => tasks.worker({ note, ...functions }, { visibilityMs: 600_000 });
  async function workUntilEmpty() {
    const worker = work();
    await untilRows();
    await worker.stop();
  }
  /** What the cluster has, without publishing the job's row. */
  const found = ({ topic, id }) =>
    sp
      .call("/queue/find", { topic, id })
      .catch((error) => (error.code === "message_unknown" ? undefined : Promise.reject(error)));
  const { topic } = tasks;
  return { sp, log, db, outbox, tasks, topic, ran, note, enqueue, commit, commitAll, work, workUntilEmpty, found };
}
