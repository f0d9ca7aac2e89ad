// One program for counters and rate limits: `node node_counters.cjs ioredis|rate-limiter-flexible|simpul PORT`.
// Reads lines of "CALL:CALLERS PREFIX TIMES", and prints the calls per second for each. Each caller has its own key.

const { createInterface } = require("node:readline");

const LIMIT = 1_000_000;
const WINDOW_S = 3600;
const [library, port] = process.argv.slice(2);

function connectToRedis() {
  const Redis = require("ioredis");
  return new Redis(Number(port), "127.0.0.1");
}

// Each call resolves to the number of calls that its key has counted.
const LIBRARIES = {
  ioredis() {
    const redis = connectToRedis();
    return { increment: (key) => redis.incr(key), close: () => redis.quit() };
  },

  "rate-limiter-flexible"() {
    const { RateLimiterRedis } = require("rate-limiter-flexible");
    const redis = connectToRedis();
    const limiter = new RateLimiterRedis({ storeClient: redis, points: LIMIT, duration: WINDOW_S });
    return { rate_limit: async (key) => (await limiter.consume(key)).consumedPoints, close: () => redis.quit() };
  },

  simpul() {
    const { Simpul } = require("../../client/js");
    const sp = new Simpul(`127.0.0.1:${port}`);
    const rate = { limit: LIMIT, perMs: WINDOW_S * 1000 };
    return {
      increment: (key) => sp.cache.increment(key),
      rate_limit: async (key) => LIMIT - (await sp.rateLimit(key, rate)).remaining,
      close: () => sp.close(),
    };
  },
};

async function callsPerSecond(count, keys, times) {
  let left = times;
  const caller = async (key) => {
    for (let calls = 1; left-- > 0; calls++) {
      const counted = await count(key);
      if (counted !== calls) throw new Error(`${library} has counted ${counted} of ${calls} calls for ${key}`);
    }
  };
  const began = performance.now();
  await Promise.all(keys.map(caller));
  return (times / (performance.now() - began)) * 1000;
}

(async () => {
  const client = LIBRARIES[library]();
  for await (const line of createInterface({ input: process.stdin })) {
    const [work, prefix, times] = line.split(" ");
    const [call, callers] = work.split(":");
    const keys = Array.from({ length: Number(callers) }, (_, caller) => `${prefix}:${caller}`);
    console.log(String(await callsPerSecond(client[call], keys, Number(times))));
  }
  await client.close();
})();
