"""The client beside what else a Node program has: a transformer, listeners of the process, a tracer, a build."""

import shutil
from pathlib import Path

import pytest

from tests.typescript.package import SOURCES, install_unbundled, run

SUITES = [
    "transformer.mjs",
    "unawaited.mjs",
    "host-process.mjs",
    "streams.mjs",
    "mistaken-arguments.mjs",
    "generators.mjs",
    "intent-warnings.mjs",
    "topic-workers.mjs",
    "large-integers.mjs",
    "caught-steps.mjs",
    "step-endings.mjs",
    "task-retries.mjs",
    "fail-open.mjs",
    "sends-outside-steps.mjs",
    "nested-calls.mjs",
    "limiters.mjs",
    "pivots.mjs",
    "backoffs.mjs",
]


@pytest.fixture(scope="module")
def folder(tmp_path_factory: pytest.TempPathFactory) -> Path:
    made = tmp_path_factory.mktemp("program")
    install_unbundled(made)
    for library in ("superjson", "p-limit", "p-queue"):
        (made / "node_modules" / library).symlink_to(SOURCES / "node_modules" / library)
    for name in ("helpers.mjs", *SUITES):
        shutil.copy(Path(__file__).with_name(name), made)
    return made


@pytest.mark.slow
@pytest.mark.parametrize("suite", SUITES)
def test_the_suite_for_node_programs_passes(suite: str, folder: Path, tls_env: dict[str, str]) -> None:
    assert "# fail 0" in run("node", "--test-reporter=tap", suite, cwd=folder, env=tls_env)
