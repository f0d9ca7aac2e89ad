"""The TypeScript programs and table definitions of the guide to the outbox."""

from pathlib import Path

import pytest

from tests.harness.databases.postgres import find_initdb
from tests.harness.manual_pages import page
from tests.typescript.dependencies import OFFLINE
from tests.typescript.package import compile_strictly, run

pytestmark = pytest.mark.slow

EXAMPLES = {block.file: block.text for block in page("docs/guide/outbox.md").blocks if block.file}


def add_examples(folder: Path) -> None:
    for name, text in EXAMPLES.items():
        (folder / name).write_text(text)


@pytest.fixture(scope="module")
def program(folder: Path) -> Path:
    """The compiled examples. The same run of the compiler checks that the libraries' types fit the outbox."""
    add_examples(folder)
    compile_strictly(folder, "types.ts", *(name for name in EXAMPLES if name.endswith(".ts")))
    return folder


@pytest.fixture(params=["DATABASE_URL", "PGBOUNCER_URL"])
def migrated_env(request: pytest.FixtureRequest, program: Path, pooled_env: dict[str, str]) -> dict[str, str]:
    env = pooled_env | {"DATABASE_URL": pooled_env[request.param]}
    run("node", "create-outbox.js", cwd=program, env=env)
    return env


def test_example_runs_its_job(program: Path, migrated_env: dict[str, str]) -> None:
    assert run("node", "place-order.js", cwd=program, env=migrated_env) == "a mail about order 17\n"


def test_transaction_survives_a_restart_of_the_database(program: Path, migrated_env: dict[str, str]) -> None:
    pg_ctl = Path(find_initdb()).with_name("pg_ctl")
    assert run("node", "restart.mjs", pg_ctl, cwd=program, env=migrated_env) == "after the restart\n"


@pytest.mark.release
@pytest.mark.timeout(900)
def test_definitions_for_drizzle_and_prisma_match_the_table(orm_folder: Path, env: dict[str, str]) -> None:
    add_examples(orm_folder)
    assert "# fail 0" in run("node", "--test-reporter=tap", "definitions.mjs", cwd=orm_folder, env=env | OFFLINE)
