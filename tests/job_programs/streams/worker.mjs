/** The task `talk` of plans.py, in a TypeScript worker. */

import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";

import { currentJob, Simpul, StepFailed } from "../../../client/js/dist/index.js";

const PAUSE_MS = 20;
const sp = new Simpul();

class PlannedError extends Error {}

async function emitSlowly(tokens) {
  for (const token of tokens) {
    currentJob().emit(token);
    await sleep(PAUSE_MS);
  }
}

async function speak(step, attempt) {
  const call = await sp.cache.increment(`${currentJob().id}:${step.name}`);
  const ending = step.endings[call - 1];
  const tokens = Array.from({ length: step.tokens }, (_, position) => `${call}.${position} `);
  if (ending === "kill" || ending === "freeze") {
    tokens.push(`!${ending} ${process.env.WORKER} `, ...Array(500).fill(`${call}.more `));
  }
  await emitSlowly(tokens);
  const inner = step.inner ? await runStep(step.inner) : {};
  if (ending === "timeout") {
    if (!attempt.signal.aborted) await once(attempt.signal, "abort");
    await emitSlowly(Array(20).fill("late "));
  }
  if (ending === "error" || ending === "timeout") throw new PlannedError();
  return { [step.name]: tokens.join(""), ...inner };
}

async function runStep(step) {
  const job = currentJob();
  const timeoutMs = step.timeout ? 1_000 : undefined;
  const steps = step.attempts ? job.retrying({ attempts: step.attempts, backoffMs: 0, timeoutMs }) : job;
  try {
    return await steps.step(step.name, (attempt) => speak(step, attempt));
  } catch (error) {
    if (error instanceof StepFailed || (error instanceof PlannedError && step.is_caught)) return {};
    throw error;
  }
}

async function talk(plan) {
  currentJob().emit("run ");
  const texts = {};
  for (const step of plan) {
    Object.assign(texts, await runStep(step));
    if (step.sleeps_after) await currentJob().sleep(`after ${step.name}`, 10);
  }
  return { texts };
}

sp.tasks(process.env.TOPIC).worker({ talk }, { visibilityMs: 3_000, concurrency: 8 });
await sp.runWorkers();
