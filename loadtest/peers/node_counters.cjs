// One program for counters and rate limits: `node node_counters.cjs ioredis|rate-limiter-flexible|simpul PORT`.

const { callsPerSecond, runRounds } = require("./node_callers.cjs");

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

function measure(client, call, keys, times) {
  const count = client[call];
  let left = times;
  const caller = async (key) => {
    for (let calls = 1; left-- > 0; calls++) {
      const counted = await count(key);
      if (counted !== calls) throw new Error(`${library} has counted ${counted} of ${calls} calls for ${key}`);
    }
  };
  return callsPerSecond(caller, keys, times);
}

runRounds(LIBRARIES[library](), measure);
