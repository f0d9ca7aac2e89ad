// The application's migration.
import { outbox, pool } from "./jobs/client";

void pool.query(`CREATE TABLE users (email text); ${outbox.createSql}`).then(() => pool.end());
