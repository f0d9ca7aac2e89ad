"""TypeScript programs without an outbox, beside the code that the outbox shares with them."""

from collections.abc import Callable

import pytest

pytestmark = pytest.mark.slow

PROGRAM = """
import assert from "node:assert/strict";
import { inspect } from "node:util";
import { Simpul } from "simpul";

const [sp, topic] = [new Simpul({ timeoutMs: 60_000 }), process.env.TOPIC];
const tasks = sp.tasks(topic, { keepMs: 60_000 });

// A duplicate job equals its original, wherever a program shows or compares it.
const [first, second] = [await tasks.enqueue("a", [], { id: "7" }), await tasks.enqueue("a", [], { id: "7" })];
assert.deepEqual(second, first);
assert.equal(JSON.stringify(second), JSON.stringify({ topic, id: "7" }));
assert.deepEqual(Object.keys(second), ["topic", "id"]);
assert.equal(inspect(second), inspect(first));

// A receipt that was stored as bytes.
const { receipt } = await sp.rateLimit(topic, { limit: 10, perMs: 600_000 });
assert.equal(await sp.correctRateLimit(Buffer.from(receipt), { cost: 3 }), 2);

// A burst, and a stopped worker that is no longer counted.
const worker = tasks.worker({ a: () => "done" });
await sp.runWorkers({ burst: true });
await worker.stop();
await assert.rejects(sp.runWorkers(), /no workers to run/);
console.log(await first.result());
"""


def test_jobs_receipts_and_bursts_need_no_outbox(run_javascript: Callable[[str], str]) -> None:
    assert run_javascript(PROGRAM).splitlines()[-1] == "done"


OWN_MEMBERS = """
import assert from "node:assert/strict";
import { currentJob, Simpul } from "simpul";

const [sp, topic] = [new Simpul({ timeoutMs: 60_000 }), process.env.TOPIC];
const tasks = sp.tasks(topic, { keepMs: 60_000 });

const job = await tasks.enqueue("a", [], { id: "7" });
job.isDuplicate = false;
job.isDuplicate ||= true;
assert.equal(JSON.stringify(job), JSON.stringify({ topic, id: "7", isDuplicate: true }));

const members = { isDuplicate: "maybe", stream: "own" };
assert.deepEqual({ ...Object.assign(sp.job(topic, "7"), members) }, { topic, id: "7", ...members });
assert.equal(Object.assign(sp, { outbox: "own" }).outbox, "own");

tasks.worker({ a: () => Object.assign(currentJob(), { emit: "own" }).emit });
console.log(await job.result());
await sp.close();
"""


def test_program_can_assign_is_duplicate_and_other_newer_members(run_javascript: Callable[[str], str]) -> None:
    assert run_javascript(OWN_MEMBERS).splitlines()[-1] == "own"
