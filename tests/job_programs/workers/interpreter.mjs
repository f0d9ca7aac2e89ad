/** The interpreter for the TypeScript client. See reporting.py and aio.py for its twin. */

import { once } from "node:events";
import { appendFileSync } from "node:fs";

import { currentJob, JobFailed, Reject, Simpul, StepFailed } from "../../../client/js/dist/index.mjs";

const settings = JSON.parse(process.env.JOB_PROGRAMS);
const { topic, topics, task, url, worker } = settings;
const toMs = (seconds) => (seconds ? seconds * 1000 : undefined);
const leaseMs = toMs(settings.lease_s);
const sp = new Simpul({ urls: url, timeoutMs: settings.timeout_s * 1000, log: { warn } });

function warn(text) {
  console.warn(text);
  if (text.includes("continues without them")) report({ job: currentJob() }, "abandoned");
  if (/has waited \d\d+ s/.test(text)) report({ job: currentJob() }, "outlived");
  if (text.includes("never asked for")) report({ job: {} }, "unasked", { text });
}

function report({ job }, kind, fields) {
  const event = { kind, receipt: job.receipt, ...fields, at: Date.now() / 1000 };
  appendFileSync(settings.history, `${JSON.stringify(event)}\n`);
}

async function interpret(argument) {
  const job = currentJob();
  const run = { job, argument };
  const place = { pid: process.pid, worker, pool: settings.kind, topic: job.topic, parent: argument.parent ?? null };
  report(run, "run", { job: argument.name, id: job.id, key: job.key ?? null, owner: argument.owner ?? null, ...place });
  const values = await sequence(run, argument.program);
  report(run, "returned");
  return { ...values, job: argument.name };
}

async function sequence(run, program) {
  const values = {};
  for (const operation of program) Object.assign(values, await operations[operation.op](run, operation));
  return values;
}

async function effect(run, name, ignoresAbort, attempt) {
  const { receipt } = run.job;
  const { signal } = attempt ?? run.job;
  signal.throwIfAborted(); // a worker waits only briefly for a step that ignores it
  let outcome = "interrupted";
  report(run, "step", { name });
  try {
    const query = new URLSearchParams({ receipt, name });
    outcome = await (await fetch(`${url}/step?${query}`, ignoresAbort ? {} : { signal })).text();
  } finally {
    report(run, "step_end", { name, outcome });
    if (signal.reason?.code === "time_limit_exceeded") report(run, "out_of_time");
  }
  if (outcome === "fail" && attempt && !signal.aborted) await once(signal, "abort");
  if (outcome !== "done") throw new (outcome === "reject" ? Reject : Error)(`${name} fails as planned`);
}

function createBatch(run, id, { members, then }) {
  const message = (child) => ({
    data: { task, args: [{ ...child, parent: run.job.id }] },
    id: child.id,
    keep_finished_ms: 3_600_000,
  });
  return sp.call("/queue/batch", { topic, id, messages: members.map(message), then: message(then) });
}

function callsOf({ job, token = null }, { jobs, elsewhere, copies = 1 }) {
  const tasks = sp.tasks(elsewhere ? topics[1] : job.topic, { keepMs: toMs(settings.keep_s) });
  const calls = jobs.map((argument) => {
    const { key, ttl } = argument.options ?? {};
    return tasks.call(task, [{ ...argument, parent: job.id, owner: token }], { key, ttlMs: toMs(ttl) });
  });
  return Array(copies).fill(calls).flat();
}

async function reportOutcome(run, name, results) {
  const ofChild = (result) => (result instanceof JobFailed ? { id: result.id, reason: result.reason } : { result });
  try {
    report(run, "outcome", { name, value: (await results).map(ofChild) });
  } catch (failed) {
    const { errorType, error, attempts } = failed;
    if (failed instanceof StepFailed) report(run, "failure", { name, value: [errorType, error, attempts] });
    if (failed instanceof JobFailed) report(run, "failure", { name, value: [ofChild(failed)] });
    throw failed;
  }
}

const operations = {
  async begin(run, { name }) {
    const { token } = await run.job.step(name, () => ({ token: run.job.receipt }));
    run.token = token;
    report(run, "life", { token });
  },

  async step(run, { name, body = [], batch, signal, padding = 0, attempts, ignores_abort, ...operation }) {
    const policy = { attempts, backoffMs: operation.backoff_ms, timeoutMs: operation.timeout_ms };
    const stored = (attempts ? run.job.retrying(policy) : run.job).step(name, async (attempt) => {
      const values = await sequence(run, body);
      if (batch) await createBatch(run, name, batch);
      if (signal) await sp.job(topic, run.argument.parent).signal(signal, `data of ${signal}`);
      await effect(run, name, ignores_abort, attempt);
      return { values: { ...values, [name]: `result of ${name}` }, padding: "x".repeat(padding) };
    });
    if (attempts)
      await reportOutcome(
        run,
        name,
        stored.then(() => []),
      );
    return (await stored).values;
  },

  children(run, { name, single, return_failures: returnFailures, ...operation }) {
    const calls = callsOf(run, operation);
    const results = single
      ? Promise.all([run.job.child(name, ...calls)])
      : run.job.children(name, calls, { returnFailures });
    return reportOutcome(run, name, results);
  },

  on_failure: (run, operation) => run.job.onFailure(operation.name, ...callsOf(run, operation)),

  async catch(run, { body, undo, is_saga }) {
    try {
      await sequence(run, body);
    } catch (error) {
      if (!(error instanceof StepFailed || error instanceof JobFailed)) throw error;
      await sequence(run, undo);
      if (is_saga) throw error;
    }
  },

  sleep: (run, { name, ms }) => run.job.sleep(name, ms),

  async wait(run, { name, any, ms, queue, signals }) {
    report(run, "wait", { name });
    let value = "timeout";
    try {
      const options = { timeoutMs: ms };
      let winner;
      if (queue) winner = { name: Object.keys(signals)[0], data: await run.job.receive(queue) };
      else if (any) winner = await run.job.waitForAny(any, options);
      else winner = { name, data: await run.job.waitFor(name, options) };
      value = `${winner.name}: ${winner.data}`;
    } catch (error) {
      if (error.code !== "signal_timeout") throw error;
    }
    report(run, "woke", { name, value });
    return { [name]: value };
  },

  async lock(run, { resource, body, is_semaphore }) {
    const options = { ttlMs: leaseMs, waitMs: Infinity, limit: is_semaphore ? 1 : undefined };
    const reportIfLost = (error) => error?.code === "lock_lost" && report(run, "lock_lost");
    try {
      return await sp.withLock(`${topic}:${resource}`, options, (held) => {
        report(run, "locked", { resource: held.name, token: held.token });
        held.signal.addEventListener("abort", () => reportIfLost(held.signal.reason));
        return sequence(run, body);
      });
    } catch (error) {
      reportIfLost(error);
      throw error;
    }
  },

  async group(run, { how, branches }) {
    const started = branches.map((branch) => sequence(run, branch));
    if (how === "race") return void (await Promise.race(started));
    return Object.assign({}, ...(await Promise.all(started)));
  },
};

const timeLimitMs = toMs(settings.time_limit_s);
// This client checks neither arguments nor results, so every deploy renames the task.
const deployedName = settings.version ? "renamed" : task;
for (const name of topics)
  sp.tasks(name).worker({ [deployedName]: interpret }, { concurrency: 3, visibilityMs: leaseMs, timeLimitMs });
await sp.runWorkers(process.env.SIMPUL_WORKER_STOP_TIMEOUT ? { timeoutMs: 0 } : undefined);
