"""Jobs that a worker of 0.5.0 has begun are finished after the upgrade, in place or from an export of 0.5.0."""

import io
from pathlib import Path

import pytest
from simpul import Simpul, current_job

from tests.harness.nodes.releases import COMMITS, Release
from tests.harness.support import NodeProcess, RedisServer, running

STEPS = 30
_OLD_PROGRAM = f"""
import os, signal, sys, simpul
assert RELEASE_TREE in simpul.__file__
sp = simpul.Simpul(sys.argv[1])

@sp.task("orders", name="fulfil", keep=3600)
def fulfil():
    job = simpul.current_job()
    for number in range({STEPS}):
        job.step(f"step {{number}}", lambda: "old")
    os.kill(os.getpid(), signal.SIGTERM)  # the worker stops when this run has ended
    job.wait_for("approved")

fulfil.options(id="j").enqueue()
sp.run_workers()
sp.topic("orders").export_to(sys.stdout.buffer)
"""


@pytest.mark.slow
def test_new_worker_finishes_the_job_without_repeating_a_step(tmp_path: Path, server: RedisServer) -> None:
    release, node = Release(COMMITS["0.5.0"], tmp_path), NodeProcess(tmp_path / "node", server.url)
    own_command, own_env = node.command, dict(node.env)
    with running([release.install(node)]), Simpul(node.url) as sp:
        export = release.run(_OLD_PROGRAM, node.url)
        node.stop()
        node.command, node.env = own_command, own_env
        node.start()
        sp.topic("copy").import_from(io.BytesIO(export))

        def fulfil() -> list[str]:
            job = current_job()
            results = [job.step(f"step {number}", lambda: "new") for number in range(STEPS + 1)]
            return [*results, job.wait_for("approved")]

        for topic in ("orders", "copy"):
            sp.task(topic, name="fulfil")(fulfil)
            node.ok("/queue/signal", topic=topic, id="j", name="approved", data="yes")
        with sp.running_workers():
            for topic in ("orders", "copy"):
                found = node.ok("/queue/find", topic=topic, id="j", wait_ms=50_000)
                assert found["result"] == ["old"] * STEPS + ["new", "yes"]
