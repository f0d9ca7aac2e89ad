// Concurrent callers that increment: `node node_counters.cjs ioredis|simpul PORT`.

const { callsPerSecond, runRounds } = require("./node_callers.cjs");

const [library, port] = process.argv.slice(2);

const LIBRARIES = {
  ioredis() {
    const Redis = require("ioredis");
    const redis = new Redis(Number(port), "127.0.0.1");
    return { increment: (key) => redis.incr(key), close: () => redis.quit() };
  },

  simpul() {
    const { Simpul } = require("../../client/js");
    const sp = new Simpul(`127.0.0.1:${port}`);
    return { increment: (key) => sp.cache.increment(key), close: () => sp.close() };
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
