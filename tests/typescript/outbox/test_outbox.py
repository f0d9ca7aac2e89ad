"""The outbox of the TypeScript client, with the scenarios of Python's."""

import os
import shutil
from pathlib import Path

import pytest

from tests.harness.manual_pages import page
from tests.harness.support import cluster, redis_server
from tests.typescript.dependencies import OFFLINE, installed
from tests.typescript.package import compile_strictly, run

pytestmark = pytest.mark.slow

LIBRARIES = ["pg", "postgres.js", "Drizzle on pg", "Drizzle on postgres.js, with a replica", "Kysely", "function"]
ORMS = ["Knex", "TypeORM", "Sequelize", "function on Sequelize", "Prisma 8"]


def run_suite(*command: str, folder: Path, env: dict[str, str]) -> None:
    """The program must exit by itself, so no relay keeps it alive."""
    assert "# fail 0" in run("node", "--test-reporter=tap", *command, cwd=folder, env=env)


@pytest.mark.parametrize(
    "library", [*LIBRARIES, pytest.param("postgres.js with PascalCase", marks=pytest.mark.release)]
)
@pytest.mark.first_cases(2)
def test_outbox_works_with_library(library: str, folder: Path, pooled_env: dict[str, str]) -> None:
    run_suite("stores.mjs", library, folder=folder, env=pooled_env)


@pytest.mark.release
@pytest.mark.timeout(900)
def test_outbox_works_with_prisma(folder: Path, pooled_env: dict[str, str]) -> None:
    source = Path(__file__).with_name("prisma")
    prisma = installed(source)
    (model,) = (block.text for block in page("docs/guide/outbox.md").blocks if block.file == "schema.prisma")
    (prisma / "schema.prisma").write_text((source / "schema.prisma").read_text() + model)
    # Generating a client needs no schema engine, which Prisma would otherwise download.
    offline = {**os.environ, **OFFLINE, "PRISMA_SCHEMA_ENGINE_BINARY": shutil.which("false")}
    run("node_modules/.bin/prisma", "generate", cwd=prisma, env=offline)
    (folder / "node_modules/@prisma").symlink_to(prisma / "node_modules/@prisma")
    run_suite("stores.mjs", "Prisma", folder=folder, env=pooled_env | OFFLINE)


@pytest.mark.release
@pytest.mark.timeout(900)
@pytest.mark.parametrize("orm", ORMS)
def test_outbox_works_with_orm(orm: str, orm_folder: Path, pooled_env: dict[str, str]) -> None:
    run_suite("stores.mjs", orm, folder=orm_folder, env=pooled_env | OFFLINE)


@pytest.mark.release
@pytest.mark.timeout(900)
def test_outbox_works_with_settings_of_the_orms(orm_folder: Path, env: dict[str, str]) -> None:
    run_suite("orm-settings.mjs", folder=orm_folder, env=env)


@pytest.mark.release
@pytest.mark.timeout(900)
def test_types_of_the_orms_fit(orm_folder: Path) -> None:
    compile_strictly(orm_folder, "types.ts")


@pytest.mark.parametrize("url", ["DATABASE_URL", pytest.param("PGBOUNCER_URL", marks=pytest.mark.release)])
def test_unpublished_rows_are_published_in_order_or_reported(
    url: str, folder: Path, pooled_env: dict[str, str]
) -> None:
    key = run("simpul", "keys", "create", "web", "--allow", "queue:publish:shop", cwd=folder, env=pooled_env).strip()
    run_suite("unpublished.mjs", folder=folder, env=pooled_env | {"DATABASE_URL": pooled_env[url], "PUBLISH_KEY": key})


def test_relay_follows_the_rules_of_the_outbox(folder: Path, env: dict[str, str]) -> None:
    run_suite("relay.mjs", folder=folder, env=env)


def test_rows_with_taken_ids_run_and_published_rows_do_not_run_again(folder: Path, env: dict[str, str]) -> None:
    run_suite("taken-ids.mjs", folder=folder, env=env)


def test_committed_signals_reach_their_jobs(folder: Path, env: dict[str, str]) -> None:
    run_suite("signals.mjs", folder=folder, env=env)


def test_sweeps_keep_the_order_of_a_key(folder: Path, env: dict[str, str]) -> None:
    run_suite("key-order.mjs", folder=folder, env=env)


def test_steps_store_the_results_of_the_libraries(folder: Path, env: dict[str, str]) -> None:
    run_suite("step-results.mjs", folder=folder, env=env)


def test_outbox_loses_no_job_under_faults(folder: Path, env: dict[str, str], tmp_path: Path) -> None:
    with redis_server(tmp_path / "redis") as redis, cluster(tmp_path, redis.url, 1) as (node,):
        run_suite("faults.mjs", folder=folder, env=env | {"SIMPUL_URL": node.url, "REDIS_PORT": str(redis.port)})
