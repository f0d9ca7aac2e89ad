"""Bun's stack traces do not show who awaits a step, but its replays keep the winner of a race as Node's do."""

import shutil
from pathlib import Path

import pytest

from tests.harness.support import redis_server, shared_cluster
from tests.typescript.package import PATH, install, run

_NEEDS_BUN = pytest.mark.skipif(not shutil.which("bun"), reason="no Bun on this machine: see tests/README.md")


@pytest.mark.slow
@pytest.mark.parametrize("runtime", [pytest.param("bun --no-install", marks=_NEEDS_BUN), "node"])
def test_late_step_loses_in_replays_and_a_loop_gets_no_extra_entries(runtime: str, tmp_path: Path) -> None:
    (folder := tmp_path / "program").mkdir()
    install(folder)
    shutil.copy(Path(__file__).with_name("lost-races.mjs"), folder)
    with redis_server(tmp_path / "redis") as redis, shared_cluster(tmp_path, redis.url, 1) as (node,):
        env = {"PATH": PATH, "SIMPUL_URL": node.url, "DO_NOT_TRACK": "1"}
        assert run(*runtime.split(), "lost-races.mjs", cwd=folder, env=env).split() == ["declined"]
