// The guide's definitions of the table, which test_guide.py writes beside this file, against that of `createSql`.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { resolve } from "node:path";
import { test } from "node:test";

import { defineConfig, postgres15, postgresDriver, prisma7Schema } from "@prisma/orm-postgres/config";
import { createPostgresControlClient } from "@prisma/orm-postgres/control";

import { ids, shop, sql } from "./shop.mjs";

const { DATABASE_URL } = process.env;

function pushDrizzleSchema() {
  const options = ["--dialect=postgresql", "--schema=outbox-schema.ts", `--url=${DATABASE_URL}`, "--verbose"];
  return execFileSync(process.execPath, ["node_modules/drizzle-kit/bin.cjs", "push", ...options], { encoding: "utf8" });
}

function describeTable() {
  return Promise.all([
    sql("SELECT * FROM information_schema.columns WHERE table_name = 'simpul_outbox' ORDER BY ordinal_position"),
    sql("SELECT indexdef FROM pg_indexes WHERE tablename = 'simpul_outbox' ORDER BY indexname"),
  ]);
}

test("drizzle-kit push keeps the table of createSql, and creates an equal one", async (t) => {
  const { commit } = await shop(t);
  const [job, expected] = [await commit(1), await describeTable()];
  assert.match(pushDrizzleSchema(), /No changes detected/);
  assert.deepEqual(await ids(), [job.id]);
  await sql("DROP TABLE simpul_outbox");
  pushDrizzleSchema();
  assert.deepEqual(await describeTable(), expected);
});

function withHeader(file, header) {
  const path = resolve(`whole-${file}`);
  writeFileSync(path, `${header}\n${readFileSync(file, "utf8")}`);
  return path;
}

// Prisma 8 verifies both models, because Prisma 7 would have to download its schema engine.
const requiredCapabilities = [...postgres15, ...postgresDriver];
const CONTRACTS = {
  "Prisma 7": () =>
    prisma7Schema(withHeader("schema.prisma", 'datasource db {\n  provider = "postgresql"\n}'), {
      requiredCapabilities,
    }),
  "Prisma 8": () => ({ path: withHeader("contract.prisma", "// use prisma-8"), requiredCapabilities }),
};

for (const [version, source] of Object.entries(CONTRACTS)) {
  test(`the model for ${version} matches the table of createSql`, async (t) => {
    await shop(t);
    const control = createPostgresControlClient({ connection: DATABASE_URL });
    t.after(() => control.close());
    const emitted = await control.emit({ contractConfig: defineConfig({ contract: source() }).contract });
    assert.ok(emitted.ok, JSON.stringify(emitted));
    const verify = () => control.schemaVerify({ contract: JSON.parse(emitted.value.contractJson), strict: true });
    const verdict = await verify();
    assert.ok(verdict.ok, JSON.stringify(verdict));
    await sql("DROP INDEX ix_simpul_outbox_check_at");
    assert.equal((await verify()).ok, false);
  });
}
