"""The outbox of the TypeScript client, with the scenarios of Python's."""

import os
import shutil
from collections.abc import Iterator
from pathlib import Path
from urllib.parse import urlsplit

import pytest

from tests.harness.databases.postgres import pgbouncer
from tests.harness.manual_pages import Page, page
from tests.harness.support import cluster, redis_server
from tests.typescript.dependencies import OFFLINE, installed
from tests.typescript.package import compile_strictly, run

pytestmark = pytest.mark.slow

LIBRARIES = ["pg", "postgres.js", "Drizzle on pg", "Drizzle on postgres.js, with a replica", "Kysely", "function"]


def run_suite(*command: str, folder: Path, env: dict[str, str]) -> None:
    """The program must exit by itself, so no relay keeps it alive."""
    assert "# fail 0" in run("node", "--test-reporter=tap", *command, cwd=folder, env=env)


@pytest.fixture(scope="module")
def pooled_env(env: dict[str, str]) -> Iterator[dict[str, str]]:
    with pgbouncer(urlsplit(env["DATABASE_URL"]).port) as port:
        yield env | {"PGBOUNCER_URL": f"postgresql://postgres@127.0.0.1:{port}/postgres"}


@pytest.mark.parametrize("library", LIBRARIES)
def test_outbox_works_with_library(library: str, folder: Path, pooled_env: dict[str, str]) -> None:
    run_suite("stores.mjs", library, folder=folder, env=pooled_env)


@pytest.mark.release
@pytest.mark.timeout(900)
def test_outbox_works_with_prisma(folder: Path, pooled_env: dict[str, str]) -> None:
    source = Path(__file__).with_name("prisma")
    prisma = installed(source)
    shutil.copy(source / "schema.prisma", prisma)
    # Generating a client needs no schema engine, which Prisma would otherwise download.
    offline = {**os.environ, **OFFLINE, "PRISMA_SCHEMA_ENGINE_BINARY": shutil.which("false")}
    run("node_modules/.bin/prisma", "generate", cwd=prisma, env=offline)
    (folder / "node_modules/@prisma").symlink_to(prisma / "node_modules/@prisma")
    run_suite("stores.mjs", "Prisma", folder=folder, env=pooled_env | OFFLINE)


def test_relay_follows_the_rules_of_the_outbox(folder: Path, env: dict[str, str]) -> None:
    run_suite("relay.mjs", folder=folder, env=env)


def test_steps_store_the_results_of_the_libraries(folder: Path, env: dict[str, str]) -> None:
    run_suite("step-results.mjs", folder=folder, env=env)


def test_outbox_loses_no_job_under_faults(folder: Path, env: dict[str, str], tmp_path: Path) -> None:
    with redis_server(tmp_path / "redis") as redis, cluster(tmp_path, redis.url, 1) as (node,):
        run_suite("faults.mjs", folder=folder, env=env | {"SIMPUL_URL": node.url, "REDIS_PORT": str(redis.port)})


def test_types_of_the_libraries_fit_and_the_example_of_the_guide_runs(folder: Path, env: dict[str, str]) -> None:
    guide = page("docs/guide/outbox.md")
    (example,) = Page(guide.path, guide.section("TypeScript")).blocks
    (folder / "example.ts").write_text(example.text)
    compile_strictly(folder, "types.ts", "example.ts")
    assert run("node", "example.js", cwd=folder, env=env) == "a mail about order 17\n"
