"""Workers of 0.18.0 run beside new ones, and so meet the notes and the stored failures that those write."""

from pathlib import Path

import pytest

from tests.harness.nodes.releases import COMMITS, Release
from tests.harness.support import PATIENT, NodeProcess, RedisServer, running

WORKER = """
import sys
from simpul import Simpul, current_job

sp = Simpul(sys.argv[1], timeout=60)

@sp.task("orders", name="fulfil", keep=3600, eager_timeouts=True)
def fulfil(order):
    job = current_job()
    return [order, job.step("charge", lambda: "charged again"), job.step("ship", lambda: "shipped")]

with sp.running_workers():
    print(fulfil.options(id="j").enqueue(7).result(60))
"""


@pytest.mark.release
def test_worker_of_0_18_0_finishes_a_job_with_notes_and_a_stored_failure(tmp_path: Path, server: RedisServer) -> None:
    with running([NodeProcess(tmp_path, server.url, **PATIENT)]) as (node,):
        call = {"task": "fulfil", "args": [7]}
        node.ok("/queue/publish", topic="orders", id="j", data=call, notes={"0": 1}, keep_finished_ms=3_600_000)
        delivery = {"topic": "orders", "receipt": node.ok("/queue/consume", topic="orders")["receipt"]}
        node.ok("/queue/step", **delivery, name="charge", result="charged", notes={"zone": "Europe/Rome"})
        node.ok("/queue/step", **delivery, name="ship (failure 1)", result={"calls": 1}, nested=True)
        node.ok("/queue/nack", **delivery, count_attempt=False)

        output = Release(COMMITS["0.18.0"], tmp_path).run(WORKER, node.url)

    assert output.decode().strip() == "[7, 'charged', 'shipped']"
