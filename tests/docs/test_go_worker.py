"""The worker in Go of the HTTP guide runs the jobs of a Python program."""

import os
import shutil
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest
from simpul import Simpul
from simpul.testing.server import server

from tests.harness.support import DEADLINE_S, ROOT, free_port, wait_until

pytestmark = [
    pytest.mark.slow,
    pytest.mark.timeout(600),
    pytest.mark.skipif(shutil.which("go") is None, reason="go is not installed (Debian: apt-get install golang-go)"),
]


def built(source: Path, folder: Path) -> Path:
    env = {**os.environ, "CGO_ENABLED": "0"}
    subprocess.run(["go", "build", "-o", "worker", source], cwd=folder, env=env, check=True)
    return folder / "worker"


@pytest.fixture(scope="module")
def program(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return built(ROOT / "docs/guide/worker.go", tmp_path_factory.mktemp("go"))


@pytest.fixture(scope="module")
def url(tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    with server(tmp_path_factory.mktemp("server")) as address:
        yield address


@contextmanager
def running(program: Path, **env: str) -> Iterator[subprocess.Popen[str]]:
    with subprocess.Popen([program], env=env, stderr=subprocess.PIPE, text=True) as worker:
        try:
            yield worker
        finally:
            worker.kill()


def test_jobs_succeed_fail_and_are_cancelled_while_the_first_node_is_down(program: Path, url: str) -> None:
    with Simpul(url) as sp, running(program, SIMPUL_URL=f"http://127.0.0.1:{free_port()},{url}") as worker:
        sums = sp.topic("sums", max_deliveries=2)
        assert sp.enqueue(sums, "add", [1, 2], keep=600).result(DEADLINE_S) == 3

        unknown, malformed = sp.enqueue(sums, "divide", keep=600), sp.enqueue(sums, "add", ["one"], keep=600)
        wait_until(lambda: unknown.status().state == malformed.status().state == "dead", "two dead letters")
        assert (unknown.status().attempts, malformed.status().attempts) == (2, 1)
        assert unknown.status().error == 'unknown task "divide" with 0 arguments'

        endless = sp.enqueue(sums, "pause", [3600], keep=600)
        wait_until(lambda: endless.status().state == "inflight", "the job to begin")
        endless.cancel()
        wait_until(lambda: endless.status().state == "cancelled", "the job to stop")
        assert sp.enqueue(sums, "add", [3, 4], keep=600).result(DEADLINE_S) == 7

        worker.terminate()
        assert worker.wait(DEADLINE_S) == 0


def test_a_panic_fails_only_its_job(tmp_path: Path, url: str) -> None:
    source = (ROOT / "docs/guide/worker.go").read_text().replace(" && len(j.Args) == 2:", ":")
    (tmp_path / "worker.go").write_text(source)
    with Simpul(url) as sp, running(built(tmp_path / "worker.go", tmp_path), SIMPUL_URL=url) as worker:
        sums = sp.topic("sums", max_deliveries=2)
        broken = sp.enqueue(sums, "add", [1], keep=600)
        wait_until(lambda: worker.poll() is not None or broken.status().state == "dead", "the job to fail")
        assert "index out of range" in str(broken.status().error)
        assert sp.enqueue(sums, "add", [1, 2], keep=600).result(DEADLINE_S) == 3


def test_an_invalid_key_ends_the_worker(program: Path, url: str) -> None:
    with running(program, SIMPUL_URL=url, SIMPUL_KEY="simpul_0123456789ab_wrong") as worker:
        _, log = worker.communicate(timeout=DEADLINE_S)
    assert worker.returncode == 1
    assert "key_unknown" in log
