/** The twin of interpreter.py. */

import { randomUUID } from "node:crypto";
import { appendFileSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as timer } from "node:timers/promises";
import { pathToFileURL } from "node:url";

import { libraries, require } from "./library_errors.mjs";

const SLEEP_MS = 30;
const TIMEOUT_MS = 100;
const TIMED_OUT = Symbol("timed out");

class Declined extends Error {
  constructor(step) {
    super(`${step} was declined`);
    this.step = step;
  }
}

/** Each takes a function, and calls one at a time. */
async function loadLimiters() {
  const load = async (name) => (await import(pathToFileURL(require.resolve(name)))).default;
  const [pLimit, PQueue] = await Promise.all(["p-limit", "p-queue"].map(load));
  const queue = new PQueue({ concurrency: 1 });
  return { "p-limit": pLimit(1), "p-queue": (work) => queue.add(work) };
}

/** `client` is the module, which may be that of a release. */
export async function interpret(program, { client, sp, folder, interrupt }) {
  const limiters = JSON.stringify(program).includes('"limited"') ? await loadLimiters() : {};
  const job = client.currentJob();
  const write = (...line) => appendFileSync(join(folder, "ledger"), `${JSON.stringify(line)}\n`);

  function count(event) {
    appendFileSync(join(folder, "counts"), `${event}\n`);
    const events = readFileSync(join(folder, "counts"), "utf8").split("\n");
    return events.filter((other) => other === event).length;
  }

  /** Returns the function that runs a body in this scope, and returns the values. */
  function branch(scope, isConcurrent) {
    const values = [];
    const writeEffect = (name, ...details) => write("effect", scope + name, ...details);
    const effect = (name, ...details) => step(name, () => writeEffect(name, ...details));

    function onReturn(name) {
      if (interrupt && !isConcurrent && count(`${scope}${name} returned`) === 1) interrupt();
    }

    async function step(name, work, steps = job) {
      const result = await steps.step(name, work);
      onReturn(name);
      return result;
    }

    async function sequence(body) {
      for (const operation of body) await operations[operation.op](operation);
      return values;
    }

    const operations = {
      async step({ name, failures }) {
        const path = scope + name;
        const work = () => {
          if (count(path) <= failures) {
            write("failed", path);
            throw new Declined(path);
          }
          writeEffect(name);
          return path;
        };
        values.push(await step(name, work));
      },

      limited: ({ name, limiter }) => limiters[limiter](() => operations.step({ name, failures: 0 })),

      pivot: ({ name }) => step(name, () => writeEffect(name), job.pivot()),

      report: ({ name }) => effect(name, values),

      crash({ name }) {
        if (count(scope + name) === 1) throw new Error(name);
      },

      reject() {
        throw new client.Reject("rejected as planned");
      },

      async catch({ name, body, handler, rethrows }) {
        try {
          await sequence(body);
        } catch (error) {
          if (!(error instanceof Declined)) throw error;
          write("caught", scope + name, error.step);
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
        const slow = job.step(name, () => (count(scope + name) === 1 ? timer(2 * TIMEOUT_MS) : undefined));
        if ((await Promise.race([slow, timer(TIMEOUT_MS, TIMED_OUT)])) !== TIMED_OUT)
          return await effect(`${name} passed`);
        await effect(`${name} reacted`);
        await sequence(handler);
      },

      async rescue({ name, library, is_nested: isNested }) {
        const { fail, errorClass, read } = libraries[library]();
        const work = () => (count(scope + name) === 1 ? fail() : undefined);
        try {
          await step(name, isNested ? () => step(`${name} request`, work) : work);
        } catch (error) {
          if (!(error instanceof errorClass)) return await effect(`${name} unknown`);
          values.push(read(error));
          await effect(`${name} handled`);
        }
      },

      async helper({ name, body }) {
        values.push(await step(name, () => branch(`${scope}${name}/`, isConcurrent)(body)));
      },

      async gather({ branches }) {
        values.push(await Promise.all(branches.map((body) => branch(scope, true)(body))));
      },

      async sale({ name, shape }) {
        const sellInOneStep = () => effect(name, "stock is current");
        async function sellInTwoSteps(hold) {
          const readUnder = await step(`${name} read`, () => hold);
          await effect(`${name} write`, readUnder === hold ? "stock is current" : "stock is stale");
        }
        async function sellAfterSleep() {
          await operations.sleep({ name: `${name} pause` });
          await sellInOneStep();
        }
        function locked(work) {
          const hold = randomUUID();
          return sp.withLock(hold, {}, () => work(hold));
        }
        const shapes = {
          "one step": () => locked(sellInOneStep),
          "two steps": () => locked(sellInTwoSteps),
          "after a sleep": () => locked(sellAfterSleep),
          "nested steps": () => locked((hold) => step(name, () => sellInTwoSteps(hold))),
          "lock in step": () => step(name, () => locked(() => writeEffect(name, "stock is current"))),
        };
        await shapes[shape]();
      },

      async sleep({ name }) {
        const isFirstCall = count(scope + name) === 1;
        await job.sleep(name, SLEEP_MS);
        if (isFirstCall && !isConcurrent) write("skipped", scope + name);
      },

      async wait({ name, signal }) {
        const path = scope + name;
        if (signal === "path" || signal === "shared") {
          values.push(await job.waitFor(signal === "path" ? path : name));
        } else {
          try {
            const timeoutMs = signal === "missing" ? SLEEP_MS : undefined;
            values.push((await job.waitForAny([path], { name, timeoutMs })).data);
          } catch (error) {
            if (error.code !== "signal_timeout") throw error;
            values.push("timed out");
          }
        }
        onReturn(name);
      },

      /** A Set keeps the order of insertion, so "set" is rotated, too. */
      async children({ name, items: given, order, reuses_list: reusesList, is_topic_full: isTopicFull }) {
        const path = scope + name;
        const start = order === "list" ? 0 : count(path) % given.length;
        const items = [...given.slice(start), ...given.slice(0, start)];
        const tasks = sp.tasks(`${job.topic}-${isTopicFull ? "scarce" : "children"}`);
        const chunk = [];
        const calls = items.map((item) => {
          chunk.push(item);
          const call = tasks.call("price", [path, reusesList ? chunk : [item]]);
          chunk.pop();
          return call;
        });
        const outcomes = await job.children(name, calls, { returnFailures: true });
        const prices = outcomes.map((outcome) => (outcome instanceof client.JobFailed ? "failed" : outcome));
        const pairs = items.map((item, index) => `${item}: ${prices[index]}`).sort();
        values.push(pairs);
        await effect(`${name} paired`, pairs);
      },

      async cleanup({ name, has_path: hasPath }) {
        await job.onFailure(name, sp.tasks(job.topic).call("undo", [hasPath ? scope + name : name]));
        onReturn(name);
      },

      async message({ how, text }) {
        const topic = `${job.topic}-messages`;
        const data = { args: [text] };
        if (how === "send") await sp.job(topic, "inbox").send("item", text);
        else if (how === "enqueue") values.push((await sp.tasks(topic).enqueue("mail", [text])).id);
        else if (how === "publish") values.push((await sp.topic(topic).publish(data)).id);
        else values.push(...(await sp.topic(topic).publishMany([{ data }, { data }])).map(({ id }) => id));
      },
    };

    return sequence;
  }

  await branch("", false)(program);
}
