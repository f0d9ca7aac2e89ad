// Runs the jobs of a topic with the relay of an earlier release. The argument is the bundle of that release's client.
import { createRequire } from "node:module";

import pg from "pg";

const { Simpul } = createRequire(import.meta.url)(process.argv[2]);
const [sp, pool] = [new Simpul({ timeoutMs: 60_000 }), new pg.Pool({ connectionString: process.env.DATABASE_URL })];
sp.outbox(pool);
sp.tasks("old relay").worker({ note: (value) => console.log(value) });
await sp.runWorkers({ burst: true });
await sp.close();
await pool.end();
