// Rate limiters with one interface, on Simpul and on rate-limiter-flexible.

const WINDOW_S = 3600;

// `hit` counts a call, and resolves to `{ allowed, remaining }`. `counted` resolves to the calls that a key has counted.
const LIMITERS = {
  "rate-limiter-flexible"(port, limit) {
    const Redis = require("ioredis");
    const { RateLimiterRedis, RateLimiterRes } = require("rate-limiter-flexible");
    const redis = new Redis(Number(port), "127.0.0.1");
    const limiter = new RateLimiterRedis({ storeClient: redis, points: limit, duration: WINDOW_S });
    const allowed = (result) => ({ allowed: true, remaining: result.remainingPoints });
    const refused = (result) => {
      if (!(result instanceof RateLimiterRes)) throw result;
      return { allowed: false, remaining: result.remainingPoints };
    };
    return {
      hit: (key) => limiter.consume(key).then(allowed, refused),
      counted: async (key) => (await limiter.get(key))?.consumedPoints ?? 0,
      close: () => redis.quit(),
    };
  },

  simpul(port, limit) {
    const { Simpul } = require("../../client/js");
    const sp = new Simpul(`127.0.0.1:${port}`);
    const rate = { limit, perMs: WINDOW_S * 1000 };
    return {
      hit: (key) => sp.rateLimit(key, rate),
      counted: async (key) => limit - (await sp.rateLimit(key, { ...rate, cost: 0 })).remaining,
      close: () => sp.close(),
    };
  },
};

async function totalCounted(limiter, keys) {
  const counts = await Promise.all(keys.map(limiter.counted));
  return counts.reduce((sum, count) => sum + count, 0);
}

module.exports = { LIMITERS, totalCounted };
