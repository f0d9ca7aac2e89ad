// Concurrent callers of a rate limit: `node node_rate_limits.cjs rate-limiter-flexible|simpul PORT`.

const { callsPerSecond, runRounds } = require("./node_callers.cjs");
const { LIMITERS, totalCounted } = require("./node_limiters.cjs");

const [library, port] = process.argv.slice(2);
const generous = LIMITERS[library](port, 1_000_000);
const strict = LIMITERS[library](port, 1);

/** Runs a caller for each item of `keys`, and throws at the first verdict other than `isAllowed`. */
function hitsPerSecond(limiter, keys, times, isAllowed) {
  let left = times;
  const caller = async (key) => {
    while (left-- > 0) {
      const { allowed } = await limiter.hit(key);
      if (allowed !== isAllowed) throw new Error(`${library} has ${allowed ? "allowed" : "refused"} a call for ${key}`);
    }
  };
  return callsPerSecond(caller, keys, times);
}

async function allowedPerSecond(keys, times) {
  const perSecond = await hitsPerSecond(generous, keys, times, true);
  const counted = await totalCounted(generous, [...new Set(keys)]);
  if (counted !== times) throw new Error(`${library} has counted ${counted} of ${times} calls`);
  return perSecond;
}

const WORKS = {
  own_keys: allowedPerSecond,
  one_key: (keys, times) => allowedPerSecond(Array(keys.length).fill(keys[0]), times),
  async refused(keys, times) {
    for (const key of keys) await hitsPerSecond(strict, [key], 1, true);
    return hitsPerSecond(strict, keys, times, false);
  },
};

const limiters = { close: () => Promise.all([generous.close(), strict.close()]) };
runRounds(limiters, (_, work, keys, times) => WORKS[work](keys, times));
