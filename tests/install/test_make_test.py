"""What `make test` installs and runs. CI runs it in an environment of its own, where an unexpected import fails."""

import ast
import os
import re
import subprocess
import sys
from collections.abc import Iterable
from importlib.metadata import packages_distributions
from pathlib import Path

import pytest
from packaging.requirements import Requirement
from packaging.utils import canonicalize_name

from tests.harness.suite.import_contract import possible_modules
from tests.harness.support import ROOT
from tests.install.metadata import WHOLE

CORE = [line for line in (ROOT / "tests/core.txt").read_text().splitlines() if line and not line.startswith("#")]


def commands_of(*arguments: str) -> str:
    """The commands that make would run in a new environment."""
    command = ["make", "--dry-run", "VENV=build/absent", *arguments]
    env = {"PATH": os.environ["PATH"], "PYTHON": sys.executable}
    return subprocess.check_output(command, cwd=ROOT, env=env, text=True)


def words_of(variable: str) -> list[str]:
    """The value of a variable of the Makefile."""
    command = ["make", "--silent", "--file=Makefile", "--file=-", "print-value"]
    rule = f"print-value: ; @echo $({variable})"
    env = {"PATH": os.environ["PATH"]}
    return subprocess.check_output(command, cwd=ROOT, env=env, input=rule, text=True).split()


def test_make_test_installs_no_extra_and_ends_with_the_larger_targets() -> None:
    commands = commands_of("test")
    assert ".[" not in commands
    assert re.findall(r"make ([\w-]+)", commands.splitlines()[-1]) == ["test-full", "test-slow", "check"]


@pytest.mark.parametrize(
    "args",
    [
        "tests/lua",
        "./tests/lua/",
        "-x tests/lua/cache/test_touch.py -k 'stale and not lua'",
        "'tests/lua/cache/test_touch.py::test_touch[a b]' tests/server/store",
        "tests/lua/cache/test_*.py --ignore tests/celery --junitxml=build/report.xml",
        "tests/client/cache/test_cache.py::test_put",
    ],
)
def test_make_test_with_core_paths_installs_only_the_core_environment(args: str) -> None:
    commands = commands_of("test", f"ARGS={args}")
    assert ".[" not in commands
    assert "has-node" not in commands
    assert commands.endswith(f'-m "not slow" {args}\n')


@pytest.mark.parametrize(
    "args",
    [
        "-k celery",
        "tests/typescript -k suite.mjs",
        "tests/lua tests/client/django",
        "tests/lua 'tests/client/django'",
        "tests/lua tests",
        "tests/lua/../celery",
        "tests/lua @arguments.txt",
        "tests/lua `cat paths.txt`",
        "tests/server",
        "tests/client/cache/test_cache.py tests/client/cache",
        "tests/docs/test_examples.py",
        "--ignore tests/lua",
        "--deselect tests/lua/cache",
        "--ignore-glob  'tests/lua/*'",
    ],
)
def test_make_test_with_other_args_installs_everything_for_the_quick_tests(args: str) -> None:
    commands = commands_of("--old-file=js", "test", f"ARGS={args}")  # even a dry run would enter its recipe
    assert ".[test]" in commands
    assert commands.endswith(f'-m "not slow" {args}\n')


def test_core_list_names_existing_files() -> None:
    """For a missing one, pytest-xdist reports only that no tests ran."""
    assert [name for name in CORE if not (ROOT / name.partition("::")[0]).is_file()] == []


def test_core_files_use_no_optional_package() -> None:
    """A skip would let CI pass, and so would its Node."""
    optional = re.compile(r"importorskip|find_spec|tests\.typescript")
    assert [name for name in CORE if "::" not in name and optional.search((ROOT / name).read_text())] == []


def imports_of(files: Iterable[Path]) -> dict[str, Path]:
    """The modules that these files import, also through support modules. Each comes with a file that imports it."""
    importers: dict[str, Path] = {}
    pending = list(files)
    while pending:
        file = pending.pop()
        package = ".".join(file.relative_to(ROOT).parent.parts)
        for node in ast.walk(ast.parse(file.read_bytes())):
            if not isinstance(node, ast.Import | ast.ImportFrom):
                continue
            for name in set(possible_modules(node, package)) - importers.keys():
                importers[name] = file
                path = ROOT.joinpath(*name.split("."))
                pending += [source for source in (path.with_suffix(".py"), path / "__init__.py") if source.is_file()]
    return importers


def test_core_folders_import_only_what_the_core_environment_has() -> None:
    """CI runs them with all packages. If this fails, move the test, or take its folder out of CORE_FOLDERS."""
    folders = [ROOT / folder for folder in words_of("CORE_FOLDERS")]
    assert [folder for folder in folders if not folder.is_dir()] == []
    installed = {canonicalize_name(Requirement(line).name) for line in WHOLE["dependencies"]}
    installed |= {*words_of("CORE_PACKAGES"), "anyio", "hiredis"}  # these two come with starlette and redis
    available = {*sys.stdlib_module_names, "loadtest", "simpul", "simpul_server", "tests", "tools"}
    for module, distributions in packages_distributions().items():
        if not installed.isdisjoint(map(canonicalize_name, distributions)):
            available.add(module)
    needs_more = ("simpul.celery", "simpul.django", "simpul.sqlalchemy", "tests.typescript")

    files = [file for folder in folders for name in ("test_*.py", "conftest.py") for file in folder.rglob(name)]
    missing = {
        name: importer
        for name, importer in imports_of(files).items()
        if name.partition(".")[0] not in available or name.startswith(needs_more)
    }
    assert missing == {}
