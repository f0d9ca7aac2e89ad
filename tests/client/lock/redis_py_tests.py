"""Redis-py's own tests of its `Lock`, fetched and run against `simpul.redis_lock`.

    python -m tests.client.lock.redis_py_tests

What they do to Redis itself is done to Simpul: they look at the lease of the holder, and take the lock by force.
"""

import argparse
import os
import subprocess
import sys
import tarfile
import tempfile
from collections.abc import Iterator, Sequence
from importlib.metadata import version
from pathlib import Path
from typing import Any

import pytest
import redis
from simpul import Simpul
from simpul.redis_lock import Lock

from simpul_server.limits import CLOCK_DRIFT_MAX
from tests.harness.support import ROOT, call, cluster, redis_server

NO_END = "a lock without a timeout has no end in Redis; here it is a lease that is renewed"
OWN_CLOCK = "counts how often redis-py asks again; here a node answers when it is time"
EXCLUDED = {
    "test_lock": NO_END,
    "test_lock_token": NO_END,
    "test_lock_token_thread_local_false": NO_END,
    "test_blocking_timeout": OWN_CLOCK,
    "test_context_manager_blocking_timeout": OWN_CLOCK,
    "test_extend_lock_zero_additional_time_replace_ttl_raises_error": NO_END,
    "test_extend_lock_zero_timeout_without_replace_raises_error": NO_END,
    "test_reacquire_lock_zero_timeout_keeps_lock": NO_END,
    "test_reacquire_lock": "shortens the time to live in Redis, and a lease is never shortened",
}


class InsteadOfRedis:
    """Answers what the tests ask Redis about their key."""

    def __init__(self) -> None:
        self._sp = Simpul()
        self._url = os.environ["SIMPUL_URL"]

    def lock(self, name: str, *, lock_class: type[Any], **options: Any) -> Any:
        return (Lock if lock_class is redis.lock.Lock else lock_class)(self._sp, name, **options)

    def get(self, name: str) -> bytes | None:
        holder = self._holder(name)
        return None if holder is None else holder["owner"].encode()

    def pttl(self, name: str) -> int:
        """The remaining time as the holder sees it: Redis keeps a lease a little longer, for slow clocks."""
        holder = self._holder(name)
        return -2 if holder is None else int(holder["expires_in_ms"] * (1 - CLOCK_DRIFT_MAX) / (1 + CLOCK_DRIFT_MAX))

    def ttl(self, name: str) -> float:
        return self.pttl(name) / 1000

    def set(self, name: str, owner: str) -> None:
        """Somebody else has the lock from now on."""
        self.delete(name)
        call(f"{self._url}/lock/acquire", "POST", {"resource": name, "owner": owner})

    def delete(self, name: str) -> None:
        call(f"{self._url}/lock/force-release", "POST", {"resource": name, "reason": "a test of redis-py"})

    def _holder(self, name: str) -> dict[str, Any] | None:
        holders: list[dict[str, Any]] = call(f"{self._url}/lock/{name}").json["holders"]
        return holders[0] if holders else None


def _get_client(*_: object, **__: object) -> InsteadOfRedis:
    """By this name the tests ask for a client of their own."""
    return InsteadOfRedis()


@pytest.fixture
def r() -> Iterator[InsteadOfRedis]:
    client = _get_client()
    yield client
    client.delete("foo")


def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    items[:] = [item for item in items if item.name not in EXCLUDED]


def fetch(folder: Path) -> Path:
    """The sources of the redis-py that is installed here."""
    wanted = f"redis=={version('redis')}"
    pip = [sys.executable, "-m", "pip", "download", "-q", "--no-binary", "redis", "--no-deps", "--dest", str(folder)]
    subprocess.run([*pip, wanted], check=True)
    return next(folder.glob("redis-*.tar.gz"))


def run(sources: Path, folder: Path, url: str) -> int:
    package = folder / "of_redis_py"
    package.mkdir()
    (package / "__init__.py").touch()
    (package / "conftest.py").write_text(
        "from tests.client.lock.redis_py_tests import _get_client, pytest_collection_modifyitems, r\n"
    )
    with tarfile.open(sources) as archive:
        found = archive.extractfile(f"{sources.name.removesuffix('.tar.gz')}/tests/test_lock.py")
        assert found
        (package / "test_lock.py").write_bytes(found.read())
    pytest_here = [
        sys.executable,
        "-m",
        "pytest",
        "-v",
        "-p",
        "no:cacheprovider",
        f"--rootdir={folder}",
        "-c",
        os.devnull,
        "-o",
        "simpul_real=true",
    ]
    env = {**os.environ, "SIMPUL_URL": url, "PYTHONPATH": str(ROOT)}
    return subprocess.run([*pytest_here, "of_redis_py"], cwd=folder, env=env, check=False).returncode


def main(arguments: Sequence[str]) -> int:
    parser = argparse.ArgumentParser(prog="python -m tests.client.lock.redis_py_tests", description=__doc__)
    parser.add_argument("--sources", type=Path, help="redis-X.tar.gz from PyPI, instead of fetching it")
    options = parser.parse_args(arguments)
    with tempfile.TemporaryDirectory() as name, redis_server(Path(name) / "redis") as server:
        folder = Path(name)
        sources = options.sources or fetch(folder)
        with cluster(folder, server.url, nodes=1) as (node,):
            code = run(sources.absolute(), folder, node.url)
    for test, reason in EXCLUDED.items():
        print(f"left out: {test}: {reason}")
    return code


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
