// Creates a worker inside a span, as a web framework may, runs one job, and ends. A launcher has set up OpenTelemetry.
import { once } from "node:events";
import * as api from "@opentelemetry/api";
import { sp } from "../client.js";

const tasks = sp.tasks(process.env.TOPIC);
const worker = api.trace.getTracer("shop").startActiveSpan("request", (span) => {
  const created = tasks.worker({ returns() {} });
  span.end();
  return created;
});
await once(worker, "completed");
await sp.close();
