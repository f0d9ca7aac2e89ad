// One program for two caches: `node node_caches.cjs ioredis|simpul PORT`.
// Reads lines of "CALL:CALLERS PREFIX TIMES", and prints the calls per second for each. Each caller has its own key.

const { createInterface } = require("node:readline");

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

async function callsPerSecond(cache, call, keys, times) {
  await Promise.all(keys.map(cache.put));
  let left = times;
  const caller = async (key) => {
    while (left-- > 0) {
      const result = await cache[call](key);
      if (call !== "put" && result !== VALUE) throw new Error(`${library} has read ${result} from ${key}`);
    }
  };
  const began = performance.now();
  await Promise.all(keys.map(caller));
  return (times / (performance.now() - began)) * 1000;
}

(async () => {
  const cache = LIBRARIES[library]();
  for await (const line of createInterface({ input: process.stdin })) {
    const [work, prefix, times] = line.split(" ");
    const [call, callers] = work.split(":");
    const keys = Array.from({ length: Number(callers) }, (_, caller) => `${prefix}:${caller}`);
    console.log(String(await callsPerSecond(cache, call, keys, Number(times))));
  }
  await cache.close();
})();
