// Many TypeScript clients in one program, under the orders of test_rolling_restart.py.
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";

import { Simpul } from "../../client/js/dist/index.js";
import attempt from "../../client/js/dist/transport/attempt.js";
import retryPolicy from "../../client/js/dist/transport/retry-policy.js";

const PATIENT_MS = 60_000;
retryPolicy.INACTIVITY_MS = attempt.CONNECT_MS = PATIENT_MS;

let advancedMs = 0;
const realNow = performance.now.bind(performance);
performance.now = () => realNow() + advancedMs;

const transports = [];

const orders = {
  create(count, urls) {
    for (let made = 0; made < count; made++) {
      transports.push(new Simpul({ urls, timeoutMs: PATIENT_MS }).context.transport);
    }
  },
  "response timeout": (ms) => void (retryPolicy.INACTIVITY_MS = ms),
  advance: (ms) => void (advancedMs += ms),
  /** The node that has served each client. It returns after the refreshes that the calls have started. */
  async call() {
    const responses = await Promise.all(transports.map((transport) => transport.get("/health")));
    while (transports.some(({ background }) => background.list().length > 0)) await sleep(10);
    return responses.map((response) => response.node);
  },
};

for await (const line of createInterface(process.stdin)) {
  const [order, ...args] = JSON.parse(line);
  console.log(JSON.stringify([order, (await orders[order](...args)) ?? null]));
}
