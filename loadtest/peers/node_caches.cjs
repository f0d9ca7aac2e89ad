// One program for two caches: `node node_caches.cjs ioredis|simpul PORT`.

const { callsPerSecond, runRounds } = require("./node_callers.cjs");

const VALUE = "x".repeat(170);
const [library, port] = process.argv.slice(2);

const LIBRARIES = {
  ioredis() {
    const Redis = require("ioredis");
    const redis = new Redis(Number(port), "127.0.0.1");
    const get = (key) => redis.get(key);
    return { get, strong_get: get, local_get: get, put: (key) => redis.set(key, VALUE), close: () => redis.quit() };
  },

  simpul() {
    const { Simpul } = require("../../client/js");
    const urls = `127.0.0.1:${port}`;
    const sp = new Simpul({ urls });
    const withCopies = new Simpul({ urls, localCache: 10_000 });
    return {
      get: (key) => sp.cache.get(key),
      strong_get: (key) => sp.cache.get(key, { strong: true }),
      local_get: (key) => withCopies.cache.get(key),
      put: (key) => sp.cache.put(key, VALUE),
      close: () => Promise.all([sp.close(), withCopies.close()]),
    };
  },
};

async function measure(cache, call, keys, times) {
  await Promise.all(keys.map(cache.put));
  let left = times;
  const caller = async (key) => {
    while (left-- > 0) {
      const result = await cache[call](key);
      if (call !== "put" && result !== VALUE) throw new Error(`${library} has read ${result} from ${key}`);
    }
  };
  return callsPerSecond(caller, keys, times);
}

runRounds(LIBRARIES[library](), measure);
