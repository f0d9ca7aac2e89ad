"""A node, and a folder in which the programs beside this file run with the guides' modules and the real SDKs."""

import shutil
from collections.abc import Iterator
from pathlib import Path

import pytest
from simpul import Simpul

from tests.harness.manual_pages import page
from tests.harness.support import DEADLINE_S, redis_server, shared_cluster
from tests.typescript.dependencies import installed
from tests.typescript.package import built, compile_strictly
from tests.typescript.telemetry.collector import Collector, collecting
from tests.typescript.telemetry.programs import Programs

_HERE = Path(__file__).parent
_RECIPES = {
    "docs/guide/error-reports.md": ["error_reports.py"],
    "docs/guide/typescript.md": ["client.ts", "error-reports.ts"],
}


@pytest.fixture(scope="session")
def url(tmp_path_factory) -> Iterator[str]:
    folder = tmp_path_factory.mktemp("telemetry-node")
    with redis_server(folder / "redis") as redis, shared_cluster(folder, redis.url, 1) as (node,):
        yield node.url


@pytest.fixture(scope="session")
def project(tmp_path_factory) -> Path:
    folder, packages = tmp_path_factory.mktemp("telemetry"), installed(_HERE) / "node_modules"
    shutil.copytree(_HERE / "project", folder, dirs_exist_ok=True)
    (folder / "package.json").write_text('{"type": "module"}')
    (folder / "node_modules").mkdir()
    for target in (packages / "@opentelemetry", packages / "@sentry"):
        (folder / "node_modules" / target.name).symlink_to(target)
    (folder / "node_modules" / "simpul").symlink_to(built())
    for guide, files in _RECIPES.items():
        texts = {block.file: block.text for block in page(guide).blocks}
        for file in files:
            (folder / file).write_text(texts[file])
    compile_strictly(folder, "client.ts", "error-reports.ts")
    return folder


@pytest.fixture
def programs(project: Path, url: str, tmp_path: Path) -> Iterator[Programs]:
    with Simpul(url, timeout=DEADLINE_S) as sp, Programs(sp, project, tmp_path / "records") as running:
        yield running


@pytest.fixture
def collector() -> Iterator[Collector]:
    with collecting() as collector:
        yield collector
