/** A TypeScript worker. See worker.py for its twin. */

import { appendFileSync } from "node:fs";
import { setTimeout as timer } from "node:timers/promises";

import { currentJob, Simpul } from "../../../client/js/dist/index.js";

const SLEEP_MS = 30;
const TIMEOUT_MS = 100;
const CONCURRENCY = 4;
const TIMED_OUT = Symbol("timed out");

const [url, topic, ledgerPath] = process.argv.slice(2);
const executions = new Map();

class Declined extends Error {
  constructor(step) {
    super(`${step} was declined`);
    this.step = step;
  }
}

function interpret(job, program) {
  const write = (...line) => appendFileSync(ledgerPath, `${JSON.stringify([job.id, ...line])}\n`);
  const effect = (name, ...cause) => job.step(name, () => write("effect", name, ...cause));

  function count(name) {
    const key = `${job.id} ${name}`;
    executions.set(key, (executions.get(key) ?? 0) + 1);
    return executions.get(key);
  }

  async function sequence(body) {
    for (const operation of body) await operations[operation.op](operation);
  }

  const operations = {
    step: ({ name, failures }) =>
      job.step(name, () => {
        if (count(name) > failures) return write("effect", name);
        write("failed", name);
        throw new Declined(name);
      }),

    sleep: ({ name }) => job.sleep(name, SLEEP_MS),

    crash({ name }) {
      if (count(name) === 1) throw new Error(name);
    },

    async catch({ name, body, handler, rethrows }) {
      try {
        await sequence(body);
      } catch (error) {
        if (!(error instanceof Declined)) throw error;
        write("caught", name, error.step);
        await effect(`${name} reacted`, error.step);
        await sequence(handler);
        if (rethrows) throw error;
        return;
      }
      await effect(`${name} passed`);
    },

    async finalize({ name, body }) {
      const cause = [];
      try {
        await sequence(body);
      } catch (error) {
        if (error instanceof Declined) cause.push(error.step);
        throw error;
      } finally {
        await effect(`${name} reacted`, ...cause);
      }
    },

    async timeout({ name, handler }) {
      const slow = job.step(name, () => (count(name) === 1 ? timer(2 * TIMEOUT_MS) : undefined));
      if ((await Promise.race([slow, timer(TIMEOUT_MS, TIMED_OUT)])) !== TIMED_OUT)
        return await effect(`${name} passed`);
      await effect(`${name} reacted`);
      await sequence(handler);
    },

    gather: ({ branches }) => Promise.all(branches.map(sequence)),
  };

  return sequence(program);
}

const sp = new Simpul({ urls: url });
sp.tasks(topic).worker({ program: (body) => interpret(currentJob(), body) }, { concurrency: CONCURRENCY });
await sp.runWorkers();
