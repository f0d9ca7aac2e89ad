"""Programs that read the whole headers of a bulk call, or that rely on the delays of workers."""

import pytest

from tests.client.worker.program.shop import log_at_exit

pytestmark = pytest.mark.slow

COMPARES_HEADERS = """
import assert from "node:assert/strict";
import { currentJob, Simpul } from "simpul";

const sp = new Simpul({ timeoutMs: 60_000 });
const topic = sp.topic(process.env.TOPIC);
const checked = [];
for (const shared of [{ region: "eu" }, {}]) {
  const check = ({ headers }) => {
    assert.deepEqual([headers, structuredClone(headers)], [shared, shared]);
    return checked.push(headers);
  };
  await topic.publishMany(["a", "b"].map((tenant) => ({ data: 1, headers: { tenant, ...shared } })));
  const removeHook = sp.aroundJob((job, run) => check(job) && run());
  let worker;
  const job = await new Promise((resolve) => (worker = topic.bulkWorker(() => resolve(currentJob()), { max: 2 })));
  check(job);
  assert.ok(!("tenant" in job.headers));
  await worker.stop();
  removeHook();
}
await sp.close();
assert.equal(checked.length, 4);
"""
SERIALIZES_HEADERS = """
import contextlib, marshal, yaml
sp = Simpul(timeout=60)

@sp.around_job
def audit(job):
    note((type(job.headers) is dict, yaml.safe_load(yaml.safe_dump(job.headers))))
    return contextlib.nullcontext()

@sp.topic(TOPIC).bulk_worker(max=2, linger=60)
def store(messages):
    note(marshal.loads(marshal.dumps(current_job().headers)))
"""
NACKS = """
sp = Simpul(timeout=60)

@sp.topic(TOPIC, max_deliveries=3).worker
def refuse(message):
    message.nack()
    note(sp.topic(TOPIC).status().delayed)
"""


def test_typescript_program_compares_and_clones_the_headers_of_a_mixed_list(run_javascript):
    run_javascript(COMPARES_HEADERS)


@pytest.mark.parametrize("shared", [{"region": "eu"}, {}])
def test_python_program_serializes_the_headers_of_a_mixed_list(shop, shared):
    for tenant in "ab":
        shop.topic.publish(1, headers={"tenant": tenant, **shared})
    log_at_exit(shop.start(SERIALIZES_HEADERS, "--burst"))
    assert shop.ledger() == [str((True, shared)), str(shared)]


def test_nack_of_a_plain_worker_has_no_delay(shop):
    shop.topic.publish(1)
    log_at_exit(shop.start(NACKS, "--burst"))
    assert shop.ledger() == ["0"] * 3
