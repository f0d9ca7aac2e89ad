"""A new worker finishes the jobs in which a worker of 0.18.0 has caught the error of a step."""

import json
import os
import subprocess
import sys
from pathlib import Path

import pytest

from tests.harness.nodes.releases import COMMITS, Release
from tests.harness.support import PATIENT, START_MOST_S, NodeProcess, RedisServer, running

WORKER = """
import json, sys
from simpul import Retry, Simpul, current_job

sp, phase, ledger, failures = Simpul(timeout=60), sys.argv[1], [], {"finally": 1, "fallback": 5}

def ship(order):
    failures[order] -= 1
    if failures[order] >= 0:
        raise ConnectionError
    ledger.append(f"ship {order}")

@sp.task("orders", keep=3600)
def in_finally():
    try:
        current_job().step("ship", ship, "finally")
    except ConnectionError:
        raise Retry(3600 if phase == "begin" else 0)
    finally:
        current_job().step("record", ledger.append, "record")

@sp.task("orders", keep=3600)
def fallback():
    try:
        current_job().step("ship", ship, "fallback")
    except ConnectionError:
        current_job().step("refund", ledger.append, "refund")
    current_job().wait_for("deployed")
    current_job().step("close", ledger.append, "close")

jobs = [task.options(id=task.name).enqueue() for task in (in_finally, fallback)]
if phase == "finish":
    sp.topic("orders").kick(["in_finally"])
    jobs[1].signal("deployed")
    with sp.running_workers():
        for job in jobs:
            job.result(60)
else:
    sp.run_workers(burst=True)
print(json.dumps(sorted(ledger)))
"""


@pytest.mark.release
def test_jobs_with_caught_errors_finish_after_the_upgrade(tmp_path: Path, server: RedisServer) -> None:
    old, ledgers = {"PYTHONPATH": Release(COMMITS["0.18.0"], tmp_path).python_path}, []
    with running([node := NodeProcess(tmp_path, server.url, **PATIENT)]):
        for phase, release in (("begin", old), ("finish", {})):
            env = os.environ | {"SIMPUL_URL": node.url} | release
            command = [sys.executable, "-P", "-c", WORKER, phase]
            ended = subprocess.run(command, env=env, stdout=subprocess.PIPE, timeout=START_MOST_S * 2, check=True)
            ledgers.append(json.loads(ended.stdout))
    assert ledgers == [["record", "refund"], ["close", "ship finally"]]
