"""Programs that a release once made worse. They run on this checkout, or on the release that AGAINST_RELEASE names:

    AGAINST_RELEASE=0.11.0 make test-slow ARGS=tests/regressions

The tests themselves always import this checkout. So run a program in a process: with `shop` for Python, or with
`run_javascript`. Both use `node`. For nodes of your own, call `release.install` unless `release` is None.
A test of a feature that earlier releases lack takes the mark `since` from features.py.
"""

import os
import subprocess
import uuid
from collections.abc import Callable, Generator, Iterator
from dataclasses import dataclass
from pathlib import Path

import pytest
from simpul import Simpul

from tests.client.worker.program.shop import Shop
from tests.harness.nodes.releases import COMMITS, Release
from tests.harness.support import DEADLINE_S, PATIENT, NodeProcess, keep_delegation, redis_server, running
from tests.regressions.features import AGAINST_RELEASE
from tests.typescript.package import built, bundle_client


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(call: pytest.CallInfo[None]) -> Generator[None, pytest.TestReport, pytest.TestReport]:
    """Fails a test that skips itself on this checkout. Marks and the harness may skip for what the machine lacks."""
    report = yield
    if not AGAINST_RELEASE and call.excinfo and call.excinfo.errisinstance(pytest.skip.Exception):
        callers = call.excinfo.traceback.filter(call.excinfo)
        if callers and Path(callers[-1].path).is_relative_to(Path(__file__).parent):
            report.outcome = "failed"
            report.longrepr = (
                f"The test skipped itself on this checkout: {call.excinfo.value}. For a feature that earlier releases "
                "lack, use `since` from tests/regressions/features.py. For what a machine lacks, use `skipif`."
            )
    return report


@pytest.fixture(scope="session")
def release(tmp_path_factory: pytest.TempPathFactory) -> Release | None:
    """None for this checkout."""
    version = AGAINST_RELEASE
    if not version:
        return None
    if version not in COMMITS:
        pytest.exit(f"AGAINST_RELEASE is {version!r}. Name one of {', '.join(COMMITS)}.", pytest.ExitCode.USAGE_ERROR)
    return Release(COMMITS[version], tmp_path_factory.mktemp("release"))


@pytest.fixture(scope="session")
def node(release: Release | None, tmp_path_factory: pytest.TempPathFactory) -> Iterator[NodeProcess]:
    folder = tmp_path_factory.mktemp("regressions")
    with redis_server(folder / "redis") as redis:
        node = NodeProcess(folder, redis.url, METRICS_PORT="0", **PATIENT)
        with running([release.install(node) if release else node]):
            keep_delegation(node, {})
            yield node


@pytest.fixture
def shop(release: Release | None, node: NodeProcess, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Shop]:
    if release:
        monkeypatch.setenv("PYTHONPATH", release.python_path)
    with Simpul(node.url, timeout=DEADLINE_S) as sp:
        shop = Shop(sp, uuid.uuid4().hex, tmp_path)
        yield shop
    for process in shop.processes:
        with process:
            process.kill()


@dataclass(frozen=True)
class JavaScript:
    """Runs ES modules that import "simpul"."""

    folder: Path
    node_url: str

    def run(self, source: str, runtime: str = "node", **variables: str) -> subprocess.CompletedProcess[str]:
        (self.folder / "program.mjs").write_text(source)
        env = os.environ | {"SIMPUL_URL": self.node_url, "TOPIC": uuid.uuid4().hex} | variables
        command = [runtime, "program.mjs"]
        return subprocess.run(
            command, cwd=self.folder, env=env, capture_output=True, text=True, timeout=300, check=False
        )


@pytest.fixture(scope="session")
def javascript(release: Release | None, node: NodeProcess, tmp_path_factory: pytest.TempPathFactory) -> JavaScript:
    folder, checkout = tmp_path_factory.mktemp("javascript"), built()
    package = folder / "node_modules" / "simpul"
    package.parent.mkdir()
    if release:
        bundle_client(release.tree, package / "index.js")
    else:
        package.symlink_to(checkout)
    return JavaScript(folder, node.url)


@pytest.fixture(scope="session")
def run_javascript(javascript: JavaScript) -> Callable[[str], str]:
    """Returns the output of a module, which must succeed."""

    def run_module(source: str) -> str:
        done = javascript.run(source)
        assert done.returncode == 0, done.stdout + done.stderr
        return done.stdout

    return run_module
