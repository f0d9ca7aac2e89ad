// A worker that is stopped with SIGSTOP, and continues later, starts no job that another consumer has got meanwhile.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import { test } from "node:test";

import {
  client,
  HANG_MS,
  internals,
  mockNode,
  NEVER,
  shorten,
  until,
} from "./helpers.mjs";

const OK = [200, { refused: [] }];

/** Its first job freezes the process, while the second message waits in the buffer. */
const WORKER = `
  const { Simpul } = require("./node_modules/simpul/dist/index.js");
  require("./node_modules/simpul/dist/worker/leases.js").CONFIRM_TIMEOUT_MS = ${HANG_MS};
  const [topic, kind] = process.argv.slice(1);
  const source = new Simpul().topic(topic);
  function handle({ data }) {
    require("node:fs").writeSync(1, data + "\\n");
    if (data === "first") process.kill(process.pid, "SIGSTOP");
  }
  const options = { concurrency: 2, visibilityMs: 1000 };
  if (kind === "bulk") source.bulkWorker(([message]) => handle(message), { ...options, max: 1 });
  else source.worker(handle, options);
`;

for (const kind of ["single", "bulk"]) {
  test(`a thawed ${kind} worker skips a message that another consumer has acknowledged`, async (t) => {
    const name = `frozen ${kind}`;
    const { sp } = client(t);
    const topic = sp.topic(name);
    for (const data of ["first", "second"]) await topic.publish(data);
    const worker = spawn(process.execPath, ["-e", WORKER, name, kind], {
      stdio: ["ignore", "pipe", "ignore"],
    });
    t.after(() => (worker.kill("SIGKILL"), once(worker, "exit")));
    const lines = createInterface(worker.stdout)[Symbol.asyncIterator]();
    assert.equal((await lines.next()).value, "first");
    for (let count = 0; count < 2; count++) {
      const { receipt } = await sp.call("/queue/consume", {
        topic: name,
        wait_ms: 20_000,
      });
      await sp.call("/queue/ack", { topic: name, receipt });
    }
    await topic.publish("next");
    worker.kill("SIGCONT");
    assert.equal((await lines.next()).value, "next");
  });
}

/** A worker gets two messages after a long poll. The first extension of the second message gets no response. */
async function afterLongPoll(t, responseForFirst) {
  shorten(t, "worker/leases", "CONFIRM_TIMEOUT_MS", 10 * HANG_MS);
  const { advanced } = internals("common/clock");
  const unfetched = ["first", "second"].map((id) => ({
    id,
    receipt: id,
    attempt: 1,
    message: { data: id },
  }));
  const responsesForSecond = [NEVER];
  const { address, requests } = await mockNode(t, ({ path, body }) => {
    if (path === "/queue/extend")
      return body.receipt === "first"
        ? responseForFirst
        : (responsesForSecond.pop() ?? OK);
    if (path !== "/queue/consume") return OK;
    if (unfetched.length === 0) return body.wait_ms ? NEVER : OK;
    advanced.ms += 20_000;
    t.after(() => (advanced.ms -= 20_000));
    return [200, { messages: unfetched.splice(0) }];
  });
  const handled = [];
  const { sp } = client(t, { urls: address });
  sp.topic("t").worker(({ data }) => void handled.push(data), {
    concurrency: 2,
    visibilityMs: 500,
  });
  return { handled, requests };
}

test("one extension confirms all messages of a fetch", async (t) => {
  const { handled } = await afterLongPoll(t, OK);
  await until(() => handled.length === 2);
});

test("one refused extension keeps all messages of a fetch from starting", async (t) => {
  const { handled, requests } = await afterLongPoll(t, [
    409,
    { code: "receipt_expired", retry: "no" },
  ]);
  await until(() =>
    requests.some(({ body }) => body.receipts?.includes("second")),
  );
  assert.deepEqual(handled, []);
});
