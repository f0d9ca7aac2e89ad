"""Programs that read the whole headers of a bulk call, or that rely on the delays of workers."""

import pytest

from tests.client.worker.program.shop import log_at_exit

pytestmark = pytest.mark.slow

COPIES_HEADERS = """
import assert from "node:assert/strict";
import { currentJob, Simpul } from "simpul";

const sp = new Simpul({ timeoutMs: 60_000 });
const topic = sp.topic(process.env.TOPIC);
await topic.publishMany(["a", "b"].map((tenant) => ({ data: 1, headers: { tenant, region: "eu" } })));
const seen = [];
sp.aroundJob((job, run) => seen.push(job.headers, structuredClone(job.headers), { ...job.headers }) && run());
topic.bulkWorker(() => assert.deepEqual(currentJob().headers, { region: "eu" }), { max: 2, lingerMs: 60_000 });
await sp.runWorkers({ burst: true });
await sp.close();
assert.deepEqual(seen, Array(3).fill({ region: "eu" }));
"""
SERIALIZES_HEADERS = """
import json, pickle, msgspec
sp = Simpul(timeout=60)

@sp.topic(TOPIC).bulk_worker(max=2, linger=60)
def store(messages):
    headers = current_job().headers
    for copy in (json.loads(json.dumps(headers)), pickle.loads(pickle.dumps(headers)), msgspec.to_builtins(headers)):
        note(copy)
    note(headers)
"""
NACKS = """
sp = Simpul(timeout=60)

@sp.topic(TOPIC, max_deliveries=3).worker
def refuse(message):
    message.nack()
    note(sp.topic(TOPIC).status().delayed)
"""


def test_typescript_program_compares_and_clones_the_headers_of_a_mixed_list(run_javascript):
    run_javascript(COPIES_HEADERS)


def test_python_program_serializes_the_headers_of_a_mixed_list(shop):
    for tenant in "ab":
        shop.topic.publish(1, headers={"tenant": tenant, "region": "eu"})
    log_at_exit(shop.start(SERIALIZES_HEADERS, "--burst"))
    assert shop.ledger() == ["{'region': 'eu'}"] * 4


def test_nack_of_a_plain_worker_has_no_delay(shop):
    shop.topic.publish(1)
    log_at_exit(shop.start(NACKS, "--burst"))
    assert shop.ledger() == ["0"] * 3
