"""The TypeScript client on the real Deno, with the permissions that the manual names."""

import os
import re
import shutil
import subprocess
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path
from tempfile import TemporaryDirectory

import pytest

from tests.harness.manual_pages import page
from tests.harness.support import DEADLINE_S, NodeProcess, redis_server, shared_cluster, wait_until
from tests.typescript.dependencies import installed
from tests.typescript.package import install, run
from tests.typescript.ways import Ways

pytestmark = pytest.mark.slow

HERE = Path(__file__).parent
SETTINGS = {"DENO_NO_UPDATE_CHECK": "1", "NO_COLOR": "1"}
LONG_WAIT = re.compile(rb'"wait_ms":20000|"timeout":[1-9]')
"""In a request for messages, or for a lock."""


@pytest.fixture(scope="module")
def project(tmp_path_factory: pytest.TempPathFactory) -> Path:
    folder = tmp_path_factory.mktemp("project")
    install(folder)
    shutil.copy(HERE / "scenarios.mjs", folder)
    shutil.copy(HERE.parent / "lazy-load.cjs", folder)
    return folder


@pytest.fixture(scope="module")
def node(project: Path) -> Iterator[NodeProcess]:
    with redis_server(project / "redis") as redis, shared_cluster(project, redis.url, 1) as (started,):
        yield started


@pytest.fixture(scope="module")
def deno_run() -> list[str]:
    """The command that runs a scenario. The variable DENO may name another Deno than that of the lock file."""
    binary = os.environ.get("DENO") or next(installed(HERE).glob("node_modules/@deno/*/deno"))
    (command,) = (block.text for block in page("docs/reference/typescript.md").blocks if "deno run" in block.text)
    permissions = [word for word in command.split() if word.startswith("--allow-")]
    return [str(binary), "run", "--no-prompt", "--cached-only", *permissions]


@pytest.mark.parametrize("scenario", ["stopWorker", "abortWithLock", "abortAcquireCall"])
def test_aborted_wait_is_not_sent_again(scenario: str, deno_run: list[str], project: Path, node: NodeProcess) -> None:
    waits: list[bytes] = []

    def record_wait(data: bytes) -> bytes:
        if LONG_WAIT.search(data) and b'"request_id"' in data:  # a heartbeat has no request id
            waits.append(data)
        return data

    with closing(Ways([node.port])) as proxy:
        proxy.rewrite = record_wait
        env = {**SETTINGS, "DENO_DIR": str(project / "cache"), "SIMPUL_URL": node.url, "PROXY_URL": proxy.urls[0]}
        command = [*deno_run, "scenarios.mjs", scenario]
        with subprocess.Popen(command, cwd=project, env=env, stdin=subprocess.PIPE, stderr=subprocess.PIPE) as program:
            try:
                wait_until(lambda: waits or program.poll() is not None, "the wait")
                _, log = program.communicate(timeout=DEADLINE_S)
            finally:
                program.kill()
    assert program.returncode == 0, log.decode()
    assert len(waits) == 1


def test_worker_runs_a_durable_job_with_tls(deno_run: list[str], project: Path, tls_env: dict[str, str]) -> None:
    # Temporary folders may be in /dev/shm, and --allow-read covers nothing in /dev.
    with TemporaryDirectory(dir=installed(HERE)) as folder:
        authority = shutil.copy(tls_env["SSL_CERT_FILE"], folder)
        env = {**SETTINGS, "DENO_DIR": str(project / "cache"), **tls_env, "SSL_CERT_FILE": authority}
        run(*deno_run, f"--allow-read={authority}", "scenarios.mjs", "runDurableJob", cwd=project, env=env)


def test_jobs_start_in_a_clean_context_if_a_request_has_loaded_the_package(
    deno_run: list[str], project: Path, node: NodeProcess
) -> None:
    env = {**SETTINGS, "DENO_DIR": str(project / "cache"), "SIMPUL_URL": node.url}
    assert run(*deno_run, "--allow-read", "lazy-load.cjs", cwd=project, env=env).split() == ["ada", "nobody"]
