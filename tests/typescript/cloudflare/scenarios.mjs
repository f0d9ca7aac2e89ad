// A Cloudflare Worker. Each request runs the scenario that its path names, with the arguments in its body.
import { currentJob, Reject, Simpul } from "simpul";

const HANG_MS = 60_000;
const warnings = [];
const log = { warn: (line) => warnings.push(line) };
const options = { timeoutMs: HANG_MS, log, ...JSON.parse(process.env.CLIENT_OPTIONS ?? "{}") };
const sp = new Simpul(options);

/** The paths of the subrequests, since the scenario `takeSubrequests` last ran. */
const subrequests = [];
const origins = new Set();
const runtimeFetch = fetch;
globalThis.fetch = (url, init) => {
  subrequests.push(new URL(url).pathname);
  origins.add(new URL(url).origin);
  return runtimeFetch(url, init);
};

const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));

async function until(condition) {
  while (!(await condition())) await sleep(5);
}

let arrivals = 0;

/** It polls, because a promise must not be shared between requests. */
function waitForOthers(count) {
  const complete = Math.ceil(++arrivals / count) * count;
  return until(() => arrivals >= complete);
}

const describe = ({ code, retry, message }) => ({ code, retry, message });

const scenarios = {
  warnings: () => warnings,
  takeSubrequests: () => subrequests.splice(0),
  origins: () => [...origins],
  /** What `close()` would wait for. */
  countInFlight: () => sp.context.transport.pending.list().length + sp.context.publishers.detached.list().length,

  /** The client would choose its first node at random. */
  startWithNode({ url }) {
    sp.context.transport.nodes.current = url;
  },

  async rateLimit({ key, limit }) {
    return (await sp.rateLimit(key, { limit, perMs: 3_600_000 })).allowed;
  },

  async cache({ prefix, index }) {
    const key = `${prefix}:${index}`;
    await Promise.all([sp.cache.put(key, `é😀${index}`), sp.cache.put(`${key}:other`, index)]);
    const values = await Promise.all([key, `${key}:other`].map((name) => sp.cache.get(name, { strong: true })));
    const computeOnce = () => sp.cache.increment(`${prefix}:computed`);
    return [...values, await sp.cache.getOrPut(prefix, { ttlMs: 600_000, computeMs: HANG_MS }, computeOnce)];
  },

  countUnderLock({ name }) {
    return sp.withLock(name, { waitMs: HANG_MS, ttlMs: HANG_MS }, async () => {
      const count = ((await sp.cache.get(name, { strong: true })) ?? 0) + 1;
      await sp.cache.put(name, count);
      return count;
    });
  },

  holdUntilRenewed({ name, ttlMs }) {
    return sp.withLock(name, { ttlMs }, async (held) => {
      await until(() => subrequests.filter((path) => path === "/lock/renew").length >= 2 || held.signal.aborted);
      return held.signal.aborted;
    });
  },

  publish({ topic, index }) {
    return Promise.all([0, 1, 2].map((position) => sp.topic(topic).publish([index, position])));
  },

  async publishWithoutAwait({ topic, index, hasOwnClient }) {
    const client = hasOwnClient ? new Simpul(options) : sp;
    void client.topic(topic).publish([index, 0]);
    await null; // the next message begins another batch
    await null;
    void client.topic(topic).publish([index, 1]);
    await client.close();
  },

  publishAfterResponse({ topic }, context) {
    context.waitUntil(sp.topic(topic).publish("late"));
  },

  async enqueue({ topic, task, args, id }) {
    await sp.tasks(topic, { keepMs: 600_000 }).enqueue(task, args, { id });
  },

  async readJob({ topic, index }) {
    const job = sp.job(topic, `job-${index}`);
    const readStream = async () => {
      let text = "";
      for await (const { kind, value } of job.stream()) if (kind === "value") text += value;
      return text;
    };
    return Promise.all([readStream(), job.result()]);
  },

  result: ({ topic, id }) => sp.job(topic, id).result().catch(describe),

  async burst({ topic, hasFailingLog }) {
    const failingLog = {
      warn() {
        throw new Error("the log is down");
      },
    };
    const own = new Simpul(hasFailingLog ? { ...options, log: failingLog } : options);
    own.tasks(topic, { keepMs: 600_000 }).worker(tasksOf(own), { concurrency: 5 });
    await own.runWorkers({ burst: true });
  },

  /** Responds while these calls are pending, so the runtime cancels them without a callback. */
  async abandonCalls({ name, isSent }) {
    const calls = [
      sp.rateLimit(name, { limit: 1000, perMs: 1000 }),
      sp.cache.get(name),
      sp.cache.put(name, 1),
      sp.cache.putMany({ [name]: 1 }),
      sp.topic(name).publish("abandoned"),
      sp.job(name, "never-run").result(),
    ];
    for (const call of calls) call.catch(() => {});
    if (isSent) await until(() => subrequests.includes("/queue/find"));
  },

  abandonRateLimit({ key }) {
    void sp.rateLimit(key, { limit: 1, perMs: 1000 });
  },

  rejectUnhandled() {
    void Promise.reject(new Error("a mistake of the program"));
  },

  async abandonProbe({ topic, id }) {
    void sp.job(topic, id).result();
    await until(() => subrequests.includes("/livez"));
  },

  close: () => sp.close(),

  async declare({ topic, thenWaitMs }) {
    await sp.topic(topic).configure({ backoff_ms: 1 });
    await sp.topic(topic).schedule("yearly", null, { cron: "0 0 1 1 *" });
    await sleep(thenWaitMs);
    await sp.cache.get(topic);
  },

  put: ({ key, length = 1 }) => sp.cache.put(key, "é".repeat(length)).catch(describe),
  length: async ({ key }) => (await sp.cache.get(key, { strong: true })).replaceAll("é", ".").match(/^\.*$/)[0].length,
};

function tasksOf(client) {
  return {
    async spell(word) {
      const job = currentJob();
      await job.step("emit", () => [...word].forEach((letter) => job.emit(letter)));
      return job.step("shout", () => client.withLock(word, { ttlMs: HANG_MS }, () => word.toUpperCase()));
    },
    async retry() {
      const job = currentJob();
      const attempt = await job.step("charge", () => {
        if (job.attempt === 1) throw new Error("the gateway is busy");
        return job.attempt;
      });
      await job.sleep("pause", 1);
      return attempt;
    },
    async throwInStep() {
      await currentJob().step("charge", () => Promise.reject(new Error("the card is declined")));
    },
    async rejectInStep() {
      await currentJob().step("charge", () => Promise.reject(new Reject("the card is declined")));
    },
    async forgetStep() {
      const job = currentJob();
      void job.step("charge", () => Promise.reject(new Error("the card is declined")));
      await job.step("wait", () => sleep(50));
    },
  };
}

export default {
  async fetch(request, _env, context) {
    const { together = 1, ...given } = await request.json();
    if (together > 1) await waitForOthers(together);
    try {
      return Response.json((await scenarios[new URL(request.url).pathname.slice(1)](given, context)) ?? null);
    } catch (error) {
      return new Response(error.stack, { status: 500 });
    }
  },
};
