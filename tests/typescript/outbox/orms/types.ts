// The ORMs' own types fit the outbox. test_outbox.py only compiles this.
import type postgres from "@prisma/orm-postgres/runtime";
import type { PostgresTransactionContext } from "@prisma/orm-postgres/runtime";
import type { Knex } from "knex";
import type { Pool } from "pg";
import type { Sequelize } from "sequelize";
import type { Job, Simpul } from "simpul";
import type { DataSource } from "typeorm";

export async function enqueue(
  sp: Simpul,
  pool: Pool,
  knex: Knex,
  sequelize: Sequelize,
  dataSource: DataSource,
  prismaTransaction: PostgresTransactionContext<ReturnType<typeof postgres>["contract"]>,
): Promise<Job<number>[]> {
  const call = sp.tasks<{ count(text: string): Promise<number> }>("t").call("count", ["a"]);
  return [
    await knex.transaction((transaction) => sp.outbox(knex).enqueue(transaction, call)),
    await sequelize.transaction((transaction) => sp.outbox(sequelize).enqueue(transaction, call)),
    await dataSource.transaction((manager) => sp.outbox(dataSource).enqueue(manager, call)),
    await sp.outbox(dataSource).enqueue(dataSource.createQueryRunner(), call),
    await sp.outbox(pool).enqueue(prismaTransaction, call),
  ];
}
