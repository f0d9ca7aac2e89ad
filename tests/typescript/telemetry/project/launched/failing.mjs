// Reports three dead letters with the guide's recipe, and ends. A launcher has set up Sentry.
import * as Sentry from "@sentry/node";
import { currentJob } from "simpul";
import { sp } from "../client.js";
import { isolateJobs, reportDeadLetters } from "../error-reports.js";

async function fails(how) {
  const { id } = currentJob();
  Sentry.setUser({ id });
  if (how === "hangs") await new Promise(() => {});
  throw new RangeError(id); // Sentry drops an error that repeats the last
}

isolateJobs(sp);
const tasks = sp.tasks(process.env.TOPIC);
await tasks.topic.configure({ max_deliveries: 1 });
const worker = tasks.worker({ fails }, { concurrency: 3, timeLimitMs: 100 });
reportDeadLetters(worker);
let left = 3;
worker.on("failed", () => --left || void sp.close());
await sp.runWorkers();
