// Steps that fail before the job awaits them. Each test has a process of its own, because node:test has listeners.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { test } from "node:test";
import { promisify } from "node:util";

import { HANG_MS } from "./helpers.mjs";

/** Runs one attempt of each task, all at once, and prints their outcomes. */
async function program(functions) {
  const { currentJob, Simpul } = require("simpul");
  const warnings = [];
  const outcomes = {};
  const log = { warn: (line) => warnings.push(line), error: console.error };
  const sp = new Simpul({ log, timeoutMs: 60_000 });
  const tasks = sp.tasks(`unawaited ${process.pid}`, { keepMs: 600_000 });
  await tasks.topic.configure({ max_deliveries: 1 });
  const sharedError = new Error("declined");
  const run = (name) => {
    const job = currentJob();
    const failing = (error = sharedError) => job.step("failing", () => Promise.reject(error));
    // Storing it takes a request, so a plain step that began with it has failed by then.
    const slow = () => job.step("slow", () => "ok");
    return functions[name]({ job, failing, slow });
  };
  tasks.worker({ run }, { concurrency: 20 });
  const jobs = await tasks.enqueueMany(
    "run",
    Object.keys(functions).map((id) => ({ id, args: [id] })),
  );
  for (const job of jobs) outcomes[job.id] = await job.result().catch(({ error, reason }) => error ?? reason);
  console.log(JSON.stringify({ outcomes, warnings }));
  process.exit();
}

async function runTasks(functions, { prelude = "", flags = [] } = {}) {
  const members = Object.entries(functions).map(([name, task]) => `${name}: ${task}`);
  const args = [...flags, "-e", `${prelude}; (${program})({ ${members} })`];
  const { stdout, stderr } = await promisify(execFile)(process.execPath, args, { timeout: HANG_MS });
  return { ...JSON.parse(stdout), stderr };
}

const forgotten = ({ failing, slow }) => {
  void failing();
  return slow();
};

test("a step's error fails the attempt only if it is still unhandled when the job returns", async () => {
  const { outcomes, warnings, stderr } = await runTasks({
    forgotten,
    awaitedLate: async ({ failing, slow }) => {
      const [a, b] = [slow(), failing()];
      await a;
      await b;
    },
    caughtLate: async ({ failing, slow }) => {
      const derived = failing().then(() => {});
      await slow();
      return derived.catch(() => "caught");
    },
    caughtAfterSleep: async ({ job, failing }) => {
      const step = failing();
      await job.sleep("nap", 50);
      return step.catch(() => "caught");
    },
    raceLoser: ({ failing }) => Promise.race([failing(), "won"]),
    afterReturn: ({ failing }) => void failing(),
    thrownText: ({ failing }) => void failing("text").then(() => {}),
    wrapped: ({ failing }) => void failing().catch((cause) => Promise.reject(new Error("wrapped", { cause }))),
    stored: ({ job }) => void job.retrying({ attempts: 1 }).step("last", () => Promise.reject(new Error("no"))),
    timedOut: async ({ job }) => {
      const wait = job.waitFor("never", { timeoutMs: 0 });
      await job.sleep("nap", 50);
      return wait.catch(({ code }) => code);
    },
    otherError: ({ failing }) => {
      void failing();
      throw new Error("own");
    },
  });
  assert.deepEqual(outcomes, {
    forgotten: "Error: declined",
    awaitedLate: "Error: declined",
    caughtLate: "caught",
    caughtAfterSleep: "caught",
    raceLoser: "won",
    afterReturn: "Error: declined",
    thrownText: "text",
    wrapped: "Error: wrapped",
    stored: 'StepFailed: Step "last" has failed after 1 attempt(s): Error: no',
    timedOut: "signal_timeout",
    otherError: "Error: own",
  });
  const warned = warnings.flatMap((line) => /\(id (\w+)\).* without awaiting/.exec(line)?.[1] ?? []);
  assert.deepEqual(warned.sort(), ["afterReturn", "forgotten", "otherError", "stored", "thrownText", "wrapped"]);
  assert.doesNotMatch(stderr, /Warning/);
});

for (const [name, options] of Object.entries({
  "a listener for rejections": { prelude: 'process.once("unhandledRejection", (error) => console.error(error))' },
  "a listener for exceptions": { prelude: 'process.on("uncaughtException", (error) => console.error(error))' },
  "a lenient flag": { flags: ["--unhandled-rejections=warn"] },
})) {
  test(`a program with ${name} gets a forgotten step's error, and its job completes`, async () => {
    const { outcomes, stderr } = await runTasks({ forgotten }, options);
    assert.deepEqual(outcomes, { forgotten: "ok" });
    assert.match(stderr, /declined/);
  });
}

test("any other rejection ends the process, and the log names its job", async () => {
  const first = () => void Promise.reject(new Error("stray"));
  const afterStepError = async ({ failing }) => {
    await failing().catch(() => {});
    void Promise.reject(new Error("stray"));
  };
  for (const culprit of [first, afterStepError]) {
    await assert.rejects(runTasks({ culprit }), {
      code: 1,
      stderr: /Job run \(id culprit\) .* ends the process: Error: stray/,
    });
  }
});
