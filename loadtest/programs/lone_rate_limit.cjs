// lone_rate_limit.py for the TypeScript client, whose folder is the argument.
const assert = require("node:assert/strict");
const { createInterface } = require("node:readline");

const { Simpul } = require(process.argv[2]);

const RATE = { limit: 1_000_000, perMs: 3_600_000 };

async function main() {
  const sp = new Simpul();
  for await (const line of createInterface({ input: process.stdin })) {
    const [key, calls] = line.split(" ");
    const began = performance.now();
    let verdict;
    for (let call = 0; call < Number(calls); call++) verdict = await sp.rateLimit(key, RATE);
    assert.equal(RATE.limit - verdict.remaining, Number(calls), "Simpul has not counted each call once");
    console.log(String((performance.now() - began) / 1000));
  }
  await sp.close();
}

main();
