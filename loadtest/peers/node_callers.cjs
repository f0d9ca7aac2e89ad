// The main loop of the Node programs that measure concurrent callers.

const { createInterface } = require("node:readline");

/**
 * Reads lines of "CALL:CALLERS PREFIX TIMES", and prints the result of `measure(client, call, keys, times)` for each.
 * Each caller has its own key. The client is closed at the end of the input.
 */
async function runRounds(client, measure) {
  for await (const line of createInterface({ input: process.stdin })) {
    const [work, prefix, times] = line.split(" ");
    const [call, callers] = work.split(":");
    const keys = Array.from({ length: Number(callers) }, (_, caller) => `${prefix}:${caller}`);
    console.log(String(await measure(client, call, keys, Number(times))));
  }
  await client.close();
}

/** Runs `caller` for all keys at once. Together, the callers must make `times` calls. */
async function callsPerSecond(caller, keys, times) {
  const began = performance.now();
  await Promise.all(keys.map(caller));
  return (times / (performance.now() - began)) * 1000;
}

module.exports = { callsPerSecond, runRounds };
