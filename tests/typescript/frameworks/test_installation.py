"""The manual's ways to install the TypeScript client, from a checkout in which nothing was built."""

import re
import shutil
import subprocess
from pathlib import Path

import pytest

from tests.harness.manual_pages import page
from tests.harness.support import ROOT
from tests.typescript.frameworks.projects import GUIDE, environment, install_frameworks
from tests.typescript.package import SOURCES, built, run

pytestmark = pytest.mark.timeout(900)  # one test may install the frameworks, and build the client twice

NPM_COMMAND = page("docs/guide/typescript.md").blocks[0].text.splitlines()[0]


@pytest.fixture
def program(tmp_path: Path) -> Path:
    built()  # skips without Node
    folder = tmp_path / "program"
    folder.mkdir()
    (folder / "package.json").write_text("{}")
    return folder


@pytest.fixture
def checkout(tmp_path: Path) -> Path:
    folder = tmp_path / "simpul"
    shutil.copytree(SOURCES, folder / "client/js", ignore=shutil.ignore_patterns("node_modules", "dist", "openapi.ts"))
    (folder / "docs").mkdir()
    shutil.copy(ROOT / "docs/api_spec.yaml", folder / "docs")
    return folder


def attempt(command: str, program: Path, env: dict[str, str]) -> subprocess.CompletedProcess[str]:
    return subprocess.run(
        ["sh", "-c", command], cwd=program, env=env, capture_output=True, text=True, timeout=300, check=False
    )


def assert_client_loads(program: Path) -> None:
    """Both builds: Node's, and that of bundlers."""
    script = 'import("simpul").then(({ Simpul }) => console.log(typeof Simpul))'
    for condition in ("default", "module"):
        assert run("node", f"--conditions={condition}", "-e", script, cwd=program).strip() == "function"


@pytest.mark.release
@pytest.mark.usefixtures("checkout")
def test_npm_install_command_works_with_a_fresh_checkout(program: Path) -> None:
    run("sh", "-c", NPM_COMMAND, cwd=program, env=environment())
    assert_client_loads(program)


@pytest.mark.slow
def test_npm_install_command_fails_and_names_a_wrong_path(program: Path) -> None:
    done = attempt(NPM_COMMAND, program, environment(npm_config_offline="true"))
    assert done.returncode != 0, done.stdout
    assert "simpul/client/js" in done.stderr
    assert (program / "package.json").read_text() == "{}"


@pytest.mark.release
def test_pnpm_installs_a_working_client_from_a_git_url(program: Path, checkout: Path, tmp_path: Path) -> None:
    install_frameworks()
    run("git", "init", cwd=checkout)
    run("git", "add", ".", cwd=checkout)
    run("git", "-c", "user.name=Test", "-c", "user.email=test@example.org", "commit", "-m", "Start", cwd=checkout)
    command = re.search(r"`(pnpm add .*?)`", GUIDE.text)[1].replace("<repository URL>", checkout.as_uri())
    env = environment(npm_config_store_dir=str(tmp_path / "store"))

    refusal = attempt(command, program, env).stdout
    permission = re.search(r"onlyBuiltDependencies:\n.*", refusal)
    assert permission, refusal
    (program / "pnpm-workspace.yaml").write_text(permission[0])
    run("sh", "-c", command, cwd=program, env=env)
    assert_client_loads(program)


@pytest.mark.release
def test_pnpm_installs_the_tarball_offline(program: Path, tmp_path: Path) -> None:
    install_frameworks()
    packed = run("npm", "pack", "--silent", "--ignore-scripts", SOURCES, cwd=program, env=environment()).strip()
    run("pnpm", "add", "--offline", "--store-dir", tmp_path / "store", f"./{packed}", cwd=program, env=environment())
    assert_client_loads(program)
