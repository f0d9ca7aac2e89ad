// The application's migration.
import { JobClient } from "./job-client";

const { outbox, pool } = new JobClient();
void pool.query(outbox.createSql).then(() => pool.end());
