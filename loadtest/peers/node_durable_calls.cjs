// The TypeScript side of the measurement `durable`: `node node_durable_calls.cjs simpul PORT`.

const { Simpul } = require("../../client/js");
const { runRounds } = require("./node_callers.cjs");

const sp = new Simpul({ urls: `127.0.0.1:${process.argv[3]}` });
const topic = sp.topic("messages");

const CALLS = {
  lock: (key) => sp.withLock(key, async () => {}),
  get: async (key, value) => {
    if ((await sp.cache.get(key, { strong: true })) !== value) throw new Error(`${key} has another value`);
  },
  publish: (_, value) => topic.publish(value),
  put: (key, value) => sp.cache.put(key, value),
};

/** `work` is "CALL/BYTES". Each caller repeats the call for this many ms. Returns the calls a second. */
async function measure(_, work, prefixed, ms) {
  const [call, bytes] = work.split("/");
  const value = "x".repeat(Number(bytes));
  const keys = prefixed.map((_, caller) => `caller:${caller}`);
  const began = performance.now();
  let calls = 0;
  const caller = async (key) => {
    do {
      await CALLS[call](key, value);
      calls++;
    } while (performance.now() - began < ms);
  };
  await Promise.all(keys.map(caller));
  return (calls / (performance.now() - began)) * 1000;
}

runRounds(sp, measure);
