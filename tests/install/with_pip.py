"""Each way to install gives a program that works outside the checkout, with the lowest versions that we allow.

These tests need a package index, so only `make install-test` collects them. They share one environment, and each begins
with our own distributions removed from it.
"""

import os
import select
import signal
import subprocess
import sys
import venv
import zipfile
from contextlib import contextmanager
from pathlib import Path

import pytest

from simpul_server import __version__
from tests.harness.manual_pages import page
from tests.harness.nodes.releases import COMMITS, LAYOUT_2_BUILD, require_commit
from tests.harness.support import DEFAULT_FLAVOUR, ROOT, START_MOST_S, call, free_port, require
from tests.install.metadata import CLIENT, WHOLE, lowest

pytestmark = pytest.mark.timeout(600)

RELEASES = {LAYOUT_2_BUILD: ["."], COMMITS["0.1.0"]: ["client", "."]}
"""The folders of the distributions of each release."""
IMPORT_ALL = """
import importlib, pkgutil, sys
for module in pkgutil.walk_packages(importlib.import_module(sys.argv[1]).__path__, sys.argv[1] + "."):
    if not module.name.endswith(("__main__", "pytest_plugin")):
        try:
            importlib.import_module(module.name)
        except ModuleNotFoundError as error:
            assert f"Install the client with its extra `{module.name.removeprefix('simpul.')}`" in str(error), error
"""


def run(*command, **options) -> str:
    done = subprocess.run(list(map(str, command)), capture_output=True, text=True, check=False, **options)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


def build_wheel(source: Path, folder: Path) -> Path:
    run(sys.executable, "-m", "hatchling", "build", "--target", "wheel", "--directory", folder, cwd=source)
    (wheel,) = folder.glob("*.whl")
    return wheel


class Environment:
    """A user's virtual environment, and beside it their program, which has a module `service` of its own."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        self.bin = folder / "venv/bin"
        venv.create(folder / "venv", symlinks=True)
        (folder / "service.py").write_text("raise SystemExit('this is the module of the user')\n")
        self.env = {name: value for name, value in os.environ.items() if not name.startswith(("SIMPUL_", "PYTHON"))}
        self.env |= {"PYTHONPATH": str(folder), "XDG_STATE_HOME": str(folder), "PYTHONUNBUFFERED": "1"}
        self.env["PATH"] = os.pathsep.join((str(Path(require(DEFAULT_FLAVOUR)).parent), os.defpath))

    def pip(self, *words) -> str:
        return run(sys.executable, "-m", "pip", "--python", self.bin / "python", *words, cwd=ROOT)

    def fetch(self, *requirements: str) -> None:
        self.pip("install", "--no-compile", *requirements)

    def install(self, *words) -> None:
        """Without an index, so a dependency that is not there yet is an error."""
        self.pip("install", "--no-compile", "--no-index", "--no-build-isolation", *words)

    def run(self, program: str, *words: str) -> str:
        return run(self.bin / program, *words, cwd=self.folder, env=self.env)

    @contextmanager
    def start(self, program: str, *words: str):
        """Yields a function that returns its next line."""
        command = [self.bin / program, *words]
        with subprocess.Popen(command, cwd=self.folder, env=self.env, stdout=subprocess.PIPE, bufsize=0) as process:

            def next_line() -> str:
                assert select.select([process.stdout], [], [], START_MOST_S)[0], f"{command} prints nothing"
                return process.stdout.readline().decode()

            try:
                yield next_line
            finally:
                process.send_signal(signal.SIGTERM)
                process.communicate()

    @contextmanager
    def up(self, data: Path):
        """Yields the address of a node."""
        port = free_port()
        options = ("--nodes", "1", "--port", str(port), "--metrics-port", "0", "--data", str(data))
        with self.start("simpul", "up", *options) as next_line:
            assert next_line(), "simpul up has ended"
            yield f"http://127.0.0.1:{port}"


@pytest.fixture(scope="module")
def shared(tmp_path_factory) -> Environment:
    made = Environment(tmp_path_factory.mktemp("user"))
    made.fetch("hatchling", *lowest(CLIENT))
    return made


@pytest.fixture(scope="module")
def with_all_dependencies(shared) -> Environment:
    shared.fetch(*lowest(WHOLE))
    return shared


@pytest.fixture
def user(with_all_dependencies) -> Environment:
    with_all_dependencies.pip("uninstall", "--yes", "simpul", "simpul-client")
    return with_all_dependencies


def test_the_client_needs_nothing_of_the_server(shared) -> None:
    """It is the first test, so the dependencies of the server are not there yet."""
    shared.install("./client")
    shared.run("python", "-c", IMPORT_ALL, "simpul")
    commands = shared.run("simpul", "--help")
    assert "\n  lock " in commands
    assert "\n  up " not in commands


def test_one_wheel_serves_the_example_of_the_readme(user, tmp_path) -> None:
    wheel = build_wheel(ROOT, tmp_path)
    with zipfile.ZipFile(wheel) as files:
        names = {name.split("/")[0] for name in files.namelist()}
    assert names == {"simpul", "simpul_server", f"simpul-{__version__}.dist-info"}
    user.install(wheel)
    user.run("python", "-c", IMPORT_ALL, "simpul_server")
    user.run("simpul", "certs", "localhost")
    (example,) = (block.text for block in page("README.md").blocks if block.file == "shop.py")
    with user.up(tmp_path / "data") as url:
        with user.start("python", "-c", example.replace("http://localhost:8001,http://localhost:8002", url)) as printed:
            assert printed().startswith("writing the report of 2031-05-01 with token ")
        schedule = {"topic": "t", "name": "s", "cron": "0 3 * * *", "time_zone": "Asia/Jakarta", "data": 1}
        assert call(f"{url}/queue/schedule", "POST", schedule).status == 200
        assert call(f"{url}/lock/acquire", "POST", {"resource": 1}).status == 422
        for path in ("/", "/metrics", "/openapi.json", "/docs/CHANGELOG.md", "/console/manual/main.js"):
            assert call(url + path).status == 200, path
        assert "n1" in user.run("simpul", "status", "--url", url)


def test_the_address_of_the_repository_is_enough(user, tmp_path) -> None:
    require_commit("HEAD")
    user.install(f"git+{ROOT.as_uri()}")
    user.run("python", "-c", "from simpul import Simpul")
    with user.up(tmp_path / "data") as url:
        assert call(f"{url}/readyz").status == 200


def test_the_client_alone_installs_from_the_address_of_the_repository(user) -> None:
    require_commit("HEAD")
    user.install(f"git+{ROOT.as_uri()}#subdirectory=client")
    commands = user.run("simpul", "--help")
    assert "\n  lock " in commands
    assert "\n  up " not in commands


@pytest.mark.parametrize("release", RELEASES)
def test_both_distributions_replace_a_release(user, tmp_path, release) -> None:
    """Pip removes the files of the old ones between the installations, and the command is one of those files."""
    require_commit(release)
    run("git", "archive", "--output", tmp_path / "old.tar", release, cwd=ROOT)
    run("tar", "xf", "old.tar", cwd=tmp_path)
    user.install("--no-deps", *(tmp_path / folder for folder in RELEASES[release]))
    user.install("./client", ".")
    assert user.run("simpul", "version").startswith(f"simpul {__version__},")
    user.run("simpul", "lock", "--help")
    user.run("python", "-c", "from simpul import Simpul")
    assert list(user.bin.parent.glob("lib/*/site-packages/service")) == []
