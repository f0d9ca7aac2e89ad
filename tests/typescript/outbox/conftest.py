"""A program's folder with the packed client and the libraries of `package.json`, and its servers."""

import shutil
from collections.abc import Iterator
from pathlib import Path
from urllib.parse import urlsplit

import pytest

from tests.harness.databases.postgres import pgbouncer, postgres_server
from tests.harness.support import redis_server, shared_cluster
from tests.typescript.dependencies import installed
from tests.typescript.package import PATH, SOURCES, install_unbundled

_HERE = Path(__file__).parent


def _program_folder(folder: Path, source: Path, *libraries: str) -> Path:
    install_unbundled(folder)
    for name in libraries:
        (folder / "node_modules" / name).symlink_to(installed(source) / "node_modules" / name)
    (folder / "node_modules/superjson").symlink_to(SOURCES / "node_modules/superjson")
    for file in (_HERE.parent / "helpers.mjs", source / "types.ts", *_HERE.glob("*.mjs")):
        shutil.copy(file, folder)
    return folder


@pytest.fixture(scope="session")
def folder(tmp_path_factory: pytest.TempPathFactory) -> Path:
    libraries = "pg", "postgres", "drizzle-orm", "kysely", "@types"
    return _program_folder(tmp_path_factory.mktemp("outbox"), _HERE, *libraries)


@pytest.fixture(scope="session")
def orm_folder(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Has the large libraries of `orms/package.json`, which only tests with the marker `release` install."""
    libraries = "pg", "knex", "sequelize", "typeorm", "drizzle-orm", "drizzle-kit", "@prisma", "@types"
    return _program_folder(tmp_path_factory.mktemp("orms"), _HERE / "orms", *libraries)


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


@pytest.fixture(scope="module")
def pooled_env(env: dict[str, str]) -> Iterator[dict[str, str]]:
    with pgbouncer(urlsplit(env["DATABASE_URL"]).port) as port:
        yield env | {"PGBOUNCER_URL": f"postgresql://postgres@127.0.0.1:{port}/postgres"}
