// The tasks of jobs.py, in TypeScript.
import "./traced.mjs";
import { once } from "node:events";
import { context, propagation, trace } from "@opentelemetry/api";
import { currentJob, Reject, Retry } from "simpul";
import { sp } from "./client.js";
import { record } from "./records.mjs";

const { TOPIC } = process.env;
const tasks = sp.tasks(TOPIC);
const hang = () => new Promise(() => {});
const settle = (path, fields) => sp.call(path, { topic: TOPIC, receipt: currentJob().receipt, ...fields });
const fail = (error) => Promise.reject(error);
class Declined extends Error {}

const endings = {
  returns() {},
  raises: () => fail(new Declined("no money")),
  rejects: () => fail(new Reject("no money")),
  retries: () => fail(new Retry("no money", { delayMs: 600_000 })),
  postpones: () => fail(new Retry("later", { delayMs: 600_000, countAttempt: false })),
  nacks: () => settle("/queue/nack", { delay_ms: 600_000, error: "no money" }),
  "nacks uncounted": () => settle("/queue/nack", { delay_ms: 600_000, count_attempt: false }),
  buries: () => settle("/queue/bury", { reason: "no money" }),
  sleeps: (job) => job.step("outer", () => job.sleep("nap", 600_000)),
  "is cancelled": (job) => job.step("work", () => once(job.signal, "abort").then(() => job.signal.throwIfAborted())),
  "is stopped": (job) => job.step("work", hang),
};

const functions = {
  ends: (how) => endings[how](currentJob()),
  upsets_tracing: () => currentJob().step("work", () => "done"),
  async has_steps() {
    const job = currentJob();
    let calls = 0;
    await job.retrying({ backoffMs: 0 }).step("flaky", () => {
      trace.getTracer("shop").startSpan("query").end();
      if (++calls === 1) throw new Declined("busy");
    });
    await job.onFailure("undo", tasks.call("reads_baggage", []));
    await job.child("child", tasks.call("reads_baggage", []));
    await job.step("last", () => "");
  },
  reads_baggage() {
    const entries = propagation.getActiveBaggage()?.getAllEntries() ?? [];
    return Object.fromEntries(entries.map(([name, { value }]) => [name, value]));
  },
  async publishes(role, padding) {
    const call = tasks.call("lists_headers", [], { headers: { padding: "x".repeat(padding) } });
    await (role === "child" ? currentJob().child("it", call) : currentJob().onFailure("it", call));
    throw new Reject("to start the cleanup");
  },
  lists_headers() {
    const { headers } = currentJob();
    record("note", { of: headers["parent-id"] ?? headers["cleanup-of"], headers: Object.keys(headers) });
  },
};

await tasks.topic.configure({ max_deliveries: 1 });
await sp.topic(`${TOPIC}-limited`).configure({ max_deliveries: 1 });
// A framework may start a worker inside a request, whose span and baggage must not reach the jobs.
const ofRequest = propagation.setBaggage(context.active(), propagation.createBaggage({ visitor: { value: "ada" } }));
trace.getTracer("shop").startActiveSpan("request", {}, ofRequest, (span) => {
  tasks.worker(functions, { concurrency: 4 });
  span.end();
});
sp.tasks(`${TOPIC}-limited`).worker({ hangs: () => currentJob().step("work", hang) }, { timeLimitMs: 1000 });
const audit = (messages) => {
  messages[1].nack({ delayMs: 600_000, countAttempt: false });
  messages[2].bury("no money");
};
sp.topic(`${TOPIC}-bulk`, { subscription: "audit" }).bulkWorker(audit, { max: 150, lingerMs: 60_000 });
await sp.runWorkers({ timeoutMs: 10 });
