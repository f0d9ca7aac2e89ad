"""The errors of real libraries in replays of the TypeScript client."""

import shutil
from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.harness.support import redis_server, shared_cluster
from tests.typescript.dependencies import installed
from tests.typescript.package import PATH, install_unbundled, run

_HERE = Path(__file__).parent


@pytest.fixture
def env(tmp_path: Path) -> Iterator[dict[str, str]]:
    with redis_server(tmp_path / "redis") as redis, shared_cluster(tmp_path, redis.url, 1) as (node,):
        yield {"PATH": PATH, "SIMPUL_URL": node.url, "AWS_EC2_METADATA_DISABLED": "true"}


@pytest.mark.slow
def test_library_errors_replay_without_their_secrets(tmp_path: Path, env: dict[str, str]) -> None:
    (folder := tmp_path / "program").mkdir()
    install_unbundled(folder)
    for library in ("@aws-sdk", "@prisma", "axios", "gaxios", "stripe", "zod"):
        (folder / "node_modules" / library).symlink_to(installed(_HERE) / "node_modules" / library)
    for file in (_HERE.parent / "helpers.mjs", _HERE / "errors.mjs"):
        shutil.copy(file, folder)
    assert "# fail 0" in run("node", "--test-reporter=tap", "errors.mjs", cwd=folder, env=env)
