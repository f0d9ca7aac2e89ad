"""The page "Change a script", in a copy of the checkout with its own `simpul up`."""

import shutil
import subprocess
from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.docs.example_environment import OWN_CLUSTER_PAGE, example_environment
from tests.docs.shell import Shell, matches
from tests.harness.manual_pages import page, steps
from tests.harness.support import free_port, wait_until

pytestmark = [pytest.mark.slow, pytest.mark.skipif(not shutil.which("redis-cli"), reason="redis-cli is not installed")]


class Checkout:
    def __init__(self, folder: Path) -> None:
        self._root, self._env = folder / "newer", example_environment(folder)
        self._env["PATH"] = f"{folder}/new/bin:{self._env['PATH']}"
        self._port = free_port()
        self._up: subprocess.Popen[bytes] | None = None
        self.log = folder / "up.log"
        self.shell = Shell(self._root, self._env)
        self.run("git init -q && git add lua")

    def run(self, command: str) -> str:
        return self.shell.run(command.replace(":8001", f":{self._port}")).text

    def restart(self, shown: str) -> subprocess.Popen[bytes]:
        """Does what `make run` does, with one node on a free port. Waits for the output that begins as shown."""
        self.stop()
        command = ["simpul", "up", "--nodes=1", f"--port={self._port}", "--metrics-port=0", "--redis-port=0"]
        with self.log.open("w") as log:
            up = self._up = subprocess.Popen(command, cwd=self._root, env=self._env, stdout=log, stderr=log)

        def has_printed() -> bool:
            return matches(f"{shown}\n...", self.log.read_text(), {})

        wait_until(lambda: up.poll() is not None or has_printed(), shown)
        assert has_printed(), self.log.read_text()
        return up

    def stop(self) -> None:
        if self._up:
            self._up.terminate()
            self._up.wait()


@pytest.fixture
def checkout(tmp_path: Path) -> Iterator[Checkout]:
    copy = Checkout(tmp_path)
    yield copy
    copy.stop()
    copy.shell.close()


@pytest.mark.release
def test_page_works_after_a_first_start_with_a_syntax_error(checkout: Checkout) -> None:
    checkout.run("perl -pi -e 's/local us =/local us ==/' lua/lib/clock.lua")
    assert checkout.restart("...\n...cannot load the scripts: syntax error at lua/lib/clock.lua:...").wait() == 1
    checkout.run("git restore lua")

    known: dict[str, str] = {}
    for block in page(OWN_CLUSTER_PAGE).blocks:
        for command, shown in steps(block) if block.language == "console" else [(block.text, "")]:
            if command == "make run":
                checkout.restart(shown)
            else:
                printed = checkout.run(command)
                assert matches(shown, printed, known), f"{block}: $ {command}\n{printed}"
            if "see this node's log" in shown:
                logged = f"cache.touch, at lua/cache/lib/entry.lua:{known['line']}"
                wait_until(lambda text=logged: text in checkout.log.read_text(), "the error in the log")

    checkout.run("echo '-- edited' >> lua/cache/touch.lua")
    assert matches("...active already...\n...restart them...", checkout.run("simpul scripts activate"), {})
    assert "restart" in checkout.run("simpul scripts stage")
    assert "active only for a moment" in checkout.run("simpul scripts rollback --wait 50")
