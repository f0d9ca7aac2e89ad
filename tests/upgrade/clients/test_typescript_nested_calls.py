"""A new TypeScript worker finishes a job of 0.19.0, whose inner calls have flat names, and its enqueues no header."""

import os
from pathlib import Path

import pytest

from tests.harness.nodes.releases import COMMITS, Release
from tests.harness.support import PATIENT, NodeProcess, RedisServer, running
from tests.typescript.package import SOURCES, built, bundle_client, run

WORKERS = """
import assert from "node:assert/strict";
import { createRequire } from "node:module";

const [old, current] = process.argv.slice(1).map(createRequire(import.meta.url));
const [events, warnings] = [[], []];

/** Runs the job up to its next wait. With a signal, it first sends that, and then lets the job end. */
async function work({ currentJob, Simpul }, signal) {
  const sp = new Simpul({ timeoutMs: 60_000, log: { warn: (line) => warnings.push(line) } });
  const tasks = sp.tasks("orders", { keepMs: 600_000 });
  const job = await tasks.enqueue("order", [], { id: "j" });
  if (signal) await job.signal(signal);
  tasks.worker({
    price: (item) => (events.push(`price ${item}`), item * 10),
    refund: () => events.push("refund"),
    async order() {
      const { step, children, waitFor, onFailure } = currentJob();
      const record = (name) => step(name, () => (events.push(name), name));
      const bill = await step("bill", async () => {
        await onFailure("refund", tasks.call("refund", []));
        const charge = await record("charge");
        const prices = await children("prices", [1, 2].map((item) => tasks.call("price", [item])));
        await waitFor("deployed");
        return [charge, prices, await record("mail")];
      });
      await sp.withLock("stock", () => record("read").then(() => record("write")));
      await waitFor("end");
      return bill;
    },
  });
  const waitsFor = signal ? "end" : "deployed";
  let status;
  do status = await job.status();
  while (status.state !== "delayed" || !status.journal?.steps.some(({ name }) => name === waitsFor));
  if (signal) await job.signal("end");
  const result = signal && (await job.result());
  await sp.close();
  return { ...status.journal, result };
}

await work(old);
const { steps, cleanups, result } = await work(current, "deployed");
assert.deepEqual(result, ["charge", [10, 20], "mail"]);
assert.deepEqual(events, ["charge", "price 1", "price 2", "mail", "read", "write"]);
const names = [...cleanups, ...steps].map(({ name }) => name);
assert.deepEqual(names, ["refund", "charge", "prices", "deployed", "mail", "bill", "read", "write", "end"]);
assert.deepEqual(warnings, []);

/** Runs a job whose calls have other arguments in each run, up to its wait. With a signal, it returns the result. */
let stamp = 0;
async function enqueueStamped({ currentJob, Simpul }, id, signal) {
  const sp = new Simpul({ timeoutMs: 60_000 });
  const [tasks, mails] = [sp.tasks(id, { keepMs: 600_000 }), sp.tasks(`${id}-mails`)];
  const outcomeOf = (enqueueing) => enqueueing.then((job) => job.isDuplicate, (error) => error.reason);
  const one = (id) => outcomeOf(mails.enqueue("mail", [stamp++], { id }));
  const many = (id) => outcomeOf(mails.enqueueMany("mail", [{ args: [stamp++], id }]).then(([job]) => job));
  await one("of a request");
  const job = await tasks.enqueue("order", [], { id });
  if (signal) await job.signal(signal);
  tasks.worker({
    async order() {
      const { step, waitFor } = currentJob();
      const outside = [await one("outside"), await many("in a list")];
      const inside = await step("bill", () => one("inside").then((outcome) => waitFor("end").then(() => outcome)));
      return [...outside, inside, ...(id === "new" ? [await one("of a request")] : [])];
    },
  });
  const result = signal && (await job.result());
  while (!signal && (await job.status()).state !== "delayed");
  await sp.close();
  return result;
}

await enqueueStamped(old, "old");
assert.deepEqual(await enqueueStamped(current, "old", "end"), [true, true, true]);
await enqueueStamped(current, "new");
assert.deepEqual(await enqueueStamped(current, "new", "end"), [true, true, true, "other_arguments"]);
"""


@pytest.mark.slow
def test_jobs_of_0_19_0_keep_flat_names_locked_steps_and_repeated_ids(tmp_path: Path, server: RedisServer) -> None:
    current, old = built(), tmp_path / "old.cjs"
    bundle_client(Release(COMMITS["0.19.0"], tmp_path).tree, old)
    with running([node := NodeProcess(tmp_path, server.url, **PATIENT)]):
        env = os.environ | {"SIMPUL_URL": node.url}
        run("node", "--input-type=module", "-e", WORKERS, old, current, cwd=SOURCES, env=env)
