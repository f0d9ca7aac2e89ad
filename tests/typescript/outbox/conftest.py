"""A program's folder with the packed client and the libraries of `package.json`, and its servers."""

import shutil
from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.harness.databases.postgres import postgres_server
from tests.harness.support import redis_server, shared_cluster
from tests.typescript.dependencies import installed
from tests.typescript.package import PATH, SOURCES, install

_HERE = Path(__file__).parent


@pytest.fixture(scope="session")
def folder(tmp_path_factory: pytest.TempPathFactory) -> Path:
    made = tmp_path_factory.mktemp("outbox")
    install(made)
    for name in ("pg", "postgres", "drizzle-orm", "kysely", "@types"):
        (made / "node_modules" / name).symlink_to(installed(_HERE) / "node_modules" / name)
    (made / "node_modules/superjson").symlink_to(SOURCES / "node_modules/superjson")
    for source in (_HERE.parent / "helpers.mjs", _HERE / "types.ts", *_HERE.glob("*.mjs")):
        shutil.copy(source, made)
    return made


@pytest.fixture(scope="module")
def env(tmp_path_factory: pytest.TempPathFactory) -> Iterator[dict[str, str]]:
    data = tmp_path_factory.mktemp("servers")
    with (
        redis_server(data / "redis") as redis,
        shared_cluster(data, redis.url, 1) as (node,),
        postgres_server() as port,
    ):
        database = f"postgresql://postgres@127.0.0.1:{port}/postgres"
        yield {"PATH": PATH, "SIMPUL_URL": node.url, "DATABASE_URL": database}
