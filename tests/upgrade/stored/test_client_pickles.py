"""Clients and jobs that any release has pickled, as into a session, open in the checkout, and the other way round."""

import pickle
import subprocess
import sys
from pathlib import Path

import pytest
from simpul import AsyncSimpul, Simpul, old_pickles

from tests.harness.nodes.releases import COMMITS, Release
from tests.harness.suite.release_tier import cases

pytestmark = pytest.mark.slow

_DUMP = """
import pickle, sys
from simpul import AsyncSimpul, Simpul

clients = [kind("localhost:1", key="simpul_a", timeout=7) for kind in (Simpul, AsyncSimpul)]
for client in clients:
    getattr(client, "before_publish", id)(print)  # early releases have no hooks
topics = [client.topic("t", max_deliveries=3) for client in clients]
open(sys.argv[1], "wb").write(pickle.dumps(list(zip(clients, topics))))
"""
_LOAD = """
import pickle, sys

for job in pickle.loads(open(sys.argv[1], "rb").read()):
    assert (job.id, job.topic, job._topic._client._timeout_s) == ("j", "t", 7)
"""
_SAVE_AGAIN = """
import pathlib, pickle, sys

file = pathlib.Path(sys.argv[1])
file.write_bytes(pickle.dumps(pickle.loads(file.read_bytes())))
"""


def run_client_of(version: str, program: str, file: Path) -> None:
    release = Release(COMMITS[version], file.parent)
    subprocess.run([sys.executable, "-P", "-c", program, file], env={"PYTHONPATH": release.python_path}, check=True)


# 0.1.0 could not pickle a client.
@pytest.mark.parametrize("version", cases(list(COMMITS)[1:], in_ci=["0.2.0", "0.13.0"]))
def test_client_that_a_release_has_pickled_declares_a_task(version: str, tmp_path: Path) -> None:
    async def resize() -> None: ...

    run_client_of(version, _DUMP, file := tmp_path / "pickle")
    for (client, topic), function in zip(old_pickles.loads(file.read_bytes()), [lambda: None, resize], strict=True):
        assert (client._nodes.urls, client._timeout_s) == (("http://localhost:1",), 7)
        assert client._headers.of("http://localhost:1")["Authorization"] == "Bearer simpul_a"
        assert client._hooks.before_publish == ([print] if b"print" in file.read_bytes() else [])
        assert client.task(topic, name="resize")(function).topic == "t"
        client._workers.clear()  # other tests run the workers of all clients


@pytest.mark.parametrize("version", list(COMMITS)[-2:])
def test_job_that_the_checkout_has_pickled_opens_in_a_release(version: str, tmp_path: Path) -> None:
    jobs = [kind("localhost:1", timeout=7).job("t", "j") for kind in (Simpul, AsyncSimpul)]
    (file := tmp_path / "pickle").write_bytes(pickle.dumps(jobs))
    run_client_of(version, _LOAD, file)


def test_job_opens_again_after_the_last_release_has_saved_its_session(tmp_path: Path) -> None:
    sp = Simpul("localhost:1", timeout=7)
    sp.before_publish(print)  # a hook that every process can import
    (file := tmp_path / "pickle").write_bytes(pickle.dumps(sp.job("t", "j")))
    run_client_of(list(COMMITS)[-1], _SAVE_AGAIN, file)
    client = pickle.loads(file.read_bytes())._topic._client  # noqa: S301 - its own bytes
    assert (client._timeout_s, client._hooks.before_publish) == (7, [print])
