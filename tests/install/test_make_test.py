"""What `make test` installs and runs. CI runs it in an environment of its own, where an unexpected import fails."""

import os
import re
import subprocess

from tests.harness.support import ROOT

CORE = [line for line in (ROOT / "tests/core.txt").read_text().splitlines() if line and not line.startswith("#")]


def commands_of(*arguments: str) -> str:
    """The commands that make would run in a new environment. Even a dry run would enter the recipe of `js`."""
    command = ["make", "--dry-run", "--old-file=js", "VENV=build/absent", *arguments]
    return subprocess.check_output(command, cwd=ROOT, env={"PATH": os.environ["PATH"]}, text=True)


def test_make_test_installs_no_extra_and_ends_with_the_larger_targets() -> None:
    commands = commands_of("test")
    assert ".[" not in commands
    assert re.findall(r"make ([\w-]+)", commands.splitlines()[-1]) == ["test-full", "test-slow", "check"]


def test_make_test_with_args_chooses_among_all_quick_tests() -> None:
    commands = commands_of("test", "ARGS=-k celery")
    assert ".[test]" in commands
    assert commands.endswith('-m "not slow" -k celery\n')


def test_core_list_names_existing_files() -> None:
    """For a missing one, pytest-xdist reports only that no tests ran."""
    assert [name for name in CORE if not (ROOT / name.partition("::")[0]).is_file()] == []


def test_core_files_use_no_optional_package() -> None:
    """A skip would let CI pass, and so would its Node."""
    optional = re.compile(r"importorskip|find_spec|tests\.typescript")
    assert [name for name in CORE if "::" not in name and optional.search((ROOT / name).read_text())] == []
