// Jobs that set Sentry's user, tags and breadcrumbs, under the guide's recipe. reported.py has the same.
import * as Sentry from "@sentry/node";
import { currentJob, Simpul } from "simpul";
import { isolateJobs, reportDeadLetters } from "./error-reports.js";
import { record } from "./records.mjs";

Sentry.init({
  transport: () => ({ send: async () => ({}), flush: async () => true }),
  beforeSend(event) {
    record("sentry", {
      error: event.exception.values.at(-1).type,
      user: event.user?.id ?? null,
      tags: event.tags ?? {},
      breadcrumbs: (event.breadcrumbs ?? [])
        .filter(({ category }) => category === "shop")
        .map(({ message }) => message),
    });
    return null;
  },
});
Sentry.addBreadcrumb({ category: "shop", message: "started" });

async function serve(user, how) {
  if (user) {
    Sentry.setUser({ id: user });
    Sentry.setTag(user, "yes");
    Sentry.addBreadcrumb({ category: "shop", message: user });
  }
  if (how === "raises") throw new RangeError(currentJob().id); // Sentry drops an error that repeats the last
  if (how === "hangs") await new Promise(() => {});
}

const sp = new Simpul();
isolateJobs(sp);
for (const [suffix, options] of Object.entries({ "": { concurrency: 4 }, "-limited": { timeLimitMs: 100 } })) {
  const tasks = sp.tasks(process.env.TOPIC + suffix);
  await tasks.topic.configure({ max_deliveries: 1 });
  reportDeadLetters(tasks.worker({ serve }, options));
}
await sp.runWorkers({ timeoutMs: 10 });
