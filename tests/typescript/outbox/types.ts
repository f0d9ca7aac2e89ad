// The libraries' own types fit the outbox. test_outbox.py only compiles this.
import type { NodePgDatabase } from "drizzle-orm/node-postgres";
import type { Kysely } from "kysely";
import type { Pool, PoolClient } from "pg";
import type { Sql } from "postgres";
import type { Job, Outbox, Simpul } from "simpul";

export async function enqueue(
  sp: Simpul,
  pool: Pool,
  client: PoolClient,
  sql: Sql,
  drizzle: NodePgDatabase,
  kysely: Kysely<object>,
) {
  const call = sp.tasks<{ count(text: string): Promise<number> }>("t").call("count", ["a"]);
  const outbox: Outbox = sp.outbox(pool, { tableName: "jobs", schema: "public", keepMs: 7_200_000 });
  const jobs: Job<number>[] = [
    await outbox.enqueue(client, call, { id: "a" }),
    await sql.begin((transaction) => sp.outbox(sql).enqueue(transaction, call)),
    await drizzle.transaction((transaction) => sp.outbox(drizzle).enqueue(transaction, call)),
    await kysely.transaction().execute((transaction) => sp.outbox(kysely).enqueue(transaction, call)),
    await outbox.enqueue((text, values) => client.query(text, values), call),
  ];
  await outbox.signal(client, jobs[0]!, "paid", { by: "card" });
  // @ts-expect-error an id is no job
  await outbox.signal(client, "a", "paid");
  // @ts-expect-error a promise of a connection is no transaction
  await outbox.enqueue(pool.connect(), call);
  return jobs;
}
