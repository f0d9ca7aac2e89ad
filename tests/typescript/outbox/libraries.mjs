// How each library opens a pool of `max` connections, and runs a transaction. `run` takes SQL without parameters.
// `settings` are further options of the library.
import pg from "pg";

function withPg(url, max) {
  const pool = new pg.Pool({ connectionString: url, max });
  async function transaction(work) {
    const client = await pool.connect();
    try {
      await client.query("BEGIN");
      const result = await work(client);
      await client.query("COMMIT");
      return result;
    } catch (error) {
      await client.query("ROLLBACK");
      throw error;
    } finally {
      client.release();
    }
  }
  return { pool, transaction, run: (on, sql) => on.query(sql), close: () => pool.end() };
}

async function withPostgresJs(url, max, options = { transform: "camel" }) {
  const { default: postgres } = await import("postgres");
  const transform = postgres[options.transform];
  const pipelining = url === process.env.PGBOUNCER_URL ? { max_pipeline: 1 } : {}; // PgBouncer 1.18 would hang
  const pool = postgres(url, { max, prepare: false, onnotice() {}, transform, ...pipelining });
  const close = () => pool.end({ timeout: 0 });
  return { pool, transaction: (work) => pool.begin(work), run: (on, sql) => on.unsafe(sql), close };
}

function withDrizzle(pool, { close }) {
  return { pool, transaction: (work) => pool.transaction(work), run: (on, sql) => on.execute(sql), close };
}

async function withSequelize(url, max, settings) {
  const { Sequelize } = await import("sequelize");
  const pool = new Sequelize(url, { pool: { max }, logging: false, ...settings });
  const run = (on, sql, bind) => pool.query(sql, { bind, type: "RAW", transaction: on === pool ? undefined : on });
  return { pool, transaction: (work) => pool.transaction(work), run, close: () => pool.close() };
}

/** The client of Prisma 8, without models. */
export async function prisma8(pool) {
  const { defineContract, postgres15, postgresDriver } = await import("@prisma/orm-postgres/contract-builder");
  const { default: postgres } = await import("@prisma/orm-postgres/runtime");
  const requiredCapabilities = [...postgres15, ...postgresDriver];
  return postgres({ contract: defineContract({ requiredCapabilities }, () => ({ models: {} })), pg: pool });
}

export const LIBRARIES = {
  pg: withPg,
  "postgres.js": withPostgresJs,
  "postgres.js with PascalCase": (url, max) => withPostgresJs(url, max, { transform: "pascal" }),
  async "Drizzle on pg"(url, max) {
    const { drizzle } = await import("drizzle-orm/node-postgres");
    const driver = withPg(url, max);
    return withDrizzle(drizzle(driver.pool), driver);
  },
  async "Drizzle on postgres.js, with a replica"(url, max) {
    const { drizzle } = await import("drizzle-orm/postgres-js");
    const { withReplicas } = await import("drizzle-orm/pg-core");
    const driver = await withPostgresJs(url, max, {});
    return withDrizzle(withReplicas(drizzle(driver.pool), [drizzle.mock()]), driver);
  },
  async Kysely(url, max) {
    const { CamelCasePlugin, Kysely, ParseJSONResultsPlugin, PostgresDialect, sql } = await import("kysely");
    const driver = withPg(url, max);
    const plugins = [new CamelCasePlugin(), new ParseJSONResultsPlugin()];
    const pool = new Kysely({ dialect: new PostgresDialect({ pool: driver.pool }), plugins });
    const transaction = (work) => pool.transaction().execute(work);
    return { pool, transaction, run: (on, text) => sql.raw(text).execute(on), close: driver.close };
  },
  async Prisma(url, max) {
    const { PrismaPg } = await import("@prisma/adapter-pg");
    const { PrismaClient } = await import("@prisma/client");
    const pool = new PrismaClient({ adapter: new PrismaPg({ connectionString: url, max }) }).$extends({});
    const transaction = (work) => pool.$transaction(work, { maxWait: 60_000, timeout: 60_000 });
    return { pool, transaction, run: (on, sql) => on.$executeRawUnsafe(sql), close: () => pool.$disconnect() };
  },
  async "Prisma 8"(url, max) {
    const { pool, close } = withPg(url, max);
    const db = await prisma8(pool);
    const plan = (sql) =>
      db.raw
        .sql(Object.assign([sql], { raw: [sql] }))
        .affectedCount()
        .build();
    const run = (on, sql) => (on === pool ? pool.query(sql) : on.execute(plan(sql)));
    return { pool, transaction: (work) => db.transaction(work), run, close };
  },
  async Knex(url, max, settings) {
    const { default: knex } = await import("knex");
    const pool = knex({ client: "pg", connection: url, pool: { min: 0, max }, ...settings });
    const close = () => pool.destroy();
    return { pool, transaction: (work) => pool.transaction(work), run: (on, sql) => on.raw(sql), close };
  },
  async TypeORM(url, max, settings) {
    const { DataSource } = await import("typeorm");
    const pool = await new DataSource({ type: "postgres", url, poolSize: max, ...settings }).initialize();
    const close = () => pool.destroy();
    return { pool, transaction: (work) => pool.transaction(work), run: (on, sql) => on.query(sql), close };
  },
  Sequelize: withSequelize,
  async "function on Sequelize"(url, max) {
    const driver = await withSequelize(url, max);
    const asFunction = (on) => (sql, values) => driver.run(on, sql, values);
    const transaction = (work) => driver.transaction((opened) => work(asFunction(opened)));
    return { pool: asFunction(driver.pool), transaction, run: (on, sql) => on(sql), close: driver.close };
  },
  function(url, max) {
    const driver = withPg(url, max);
    const asFunction = (on) => async (sql, values) => (await on.query(sql, values)).rows;
    const transaction = (work) => driver.transaction((client) => work(asFunction(client)));
    return { pool: asFunction(driver.pool), transaction, run: (on, sql) => on(sql), close: driver.close };
  },
};
