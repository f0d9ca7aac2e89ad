"""The import contract of the tests finds each kind of violation, and accepts imports that run one way."""

from itertools import pairwise
from pathlib import Path

import pytest

from tests.harness.suite.import_contract import violations


def violations_in(root: Path, sources: dict[str, str]) -> list[str]:
    for name, source in sources.items():
        (root / name).parent.mkdir(parents=True, exist_ok=True)
        (root / name).write_text(source)
    return violations(root)


@pytest.mark.parametrize(
    "source",
    [
        "import tests.lock.test_renew",
        "from tests.lock.test_renew import hold",
        "from tests.lock import test_renew as renew",
        "from .test_renew import hold",
        "from . import test_renew",
        "def later(): import tests.lock.test_renew",
    ],
)
def test_import_of_a_test_module_is_reported_in_any_spelling(tmp_path: Path, source: str) -> None:
    (violation,) = violations_in(tmp_path, {"tests/lock/test_renew.py": "", "tests/lock/holds.py": source})
    assert violation.startswith("tests/lock/holds.py:1 imports tests/lock/test_renew.py, a test module.")


@pytest.mark.parametrize(
    "folders",
    [
        ["tests/a", "tests/b"],
        ["tests/a", "tests/b", "tests/c"],
        ["tests/a/x", "tests/a/y"],
        ["tests/a/x", "tests/b/y"],
        ["tests/harness", "loadtest"],
    ],
    ids="+".join,
)
def test_cycle_of_folders_is_reported_with_an_import_for_each_step(tmp_path: Path, folders: list[str]) -> None:
    sources, steps = {}, set()
    for importer, imported in pairwise([*folders, folders[0]]):
        sources[f"{importer}/user.py"] = f"import {imported.replace('/', '.')}.shared"
        sources[f"{imported}/shared.py"] = ""
        steps.add(f"  {importer}/user.py:1 imports {imported}/shared.py")
    (violation,) = violations_in(tmp_path, sources)
    assert set(violation.splitlines()[1:]) == steps


def test_imports_that_run_one_way_or_stay_within_a_folder_are_accepted(tmp_path: Path) -> None:
    sources = {
        "tests/harness/support.py": "",
        "loadtest/rounds.py": "import tests.harness.support",
        "tests/measuring/test_bench.py": "import loadtest.rounds",
        "tests/lua/runner.py": "from tests.harness.support import test_settings",
        "tests/lua/queue/calls.py": "import tests.lua.runner",
        "tests/lua/test_all.py": "import tests.lua.queue.calls",
    }
    assert violations_in(tmp_path, sources) == []
