"""Commands of contributors, as dry runs of make."""

import os
import subprocess

import pytest

from tests.harness.support import ROOT

pytestmark = pytest.mark.slow


@pytest.fixture
def dry_run(release, tmp_path):
    """Returns the commands that make would run. The fake micromamba enables the other versions of Python."""
    (tmp_path / "micromamba").touch(mode=0o755)
    env = {"PATH": f"{tmp_path}:{os.environ['PATH']}"}

    def commands_of(*arguments):
        folder = release.tree if release else ROOT
        return subprocess.check_output(["make", "--dry-run", *arguments], cwd=folder, env=env, text=True).splitlines()

    return commands_of


def test_make_test_all_needs_no_linux_namespaces_and_passes_args_only_to_pytest(dry_run):
    commands = dry_run("test-all", "ARGS=--exitfirst")
    assert not [command for command in commands if "second_faults" in command]
    assert {"-m pytest" in command for command in commands if "--exitfirst" in command} == {True}


@pytest.mark.parametrize(("target", "version"), [("test-middle-pythons", "3.12"), ("test-newest-python", "3.14")])
def test_dry_run_shows_the_pytest_command_of_another_python(dry_run, target, version):
    assert any(command.startswith(f"build/venv-{version}/bin/python -m pytest") for command in dry_run(target))


@pytest.mark.parametrize(("target", "listed"), [("help", "make run"), ("help-all", "make chaos")])
def test_help_works_from_another_folder(release, tmp_path, target, listed):
    """0.17.0 did not find the included files."""
    makefile = (release.tree if release else ROOT) / "Makefile"
    env = {"PATH": os.environ["PATH"]}
    done = subprocess.run(["make", "-f", makefile, target], cwd=tmp_path, env=env, capture_output=True, check=False)
    assert (done.returncode, done.stderr) == (0, b"")
    assert listed in done.stdout.decode()
