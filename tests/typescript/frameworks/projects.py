"""Projects that have the packed client and the frameworks of `package.json`."""

import os
import shutil
import signal
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass, field
from pathlib import Path
from tempfile import NamedTemporaryFile, TemporaryDirectory

from tests.harness.manual_pages import Page, page
from tests.harness.support import DEADLINE_S, ROOT, START_MOST_S, wait_until
from tests.typescript.dependencies import OFFLINE, installed
from tests.typescript.package import PATH, install

GUIDE = page("docs/guide/node-frameworks.md")
_HERE = Path(__file__).parent
_INSTALLED = ROOT / "build" / "frameworks"


def environment(**variables: str) -> dict[str, str]:
    """Has the frameworks' commands on its PATH, with telemetry and update checks off."""
    return {
        **os.environ,
        "PATH": f"{_INSTALLED / 'node_modules/.bin'}{os.pathsep}{PATH}",
        **OFFLINE,
        **variables,
    }


def install_frameworks() -> None:
    installed(_HERE)


@dataclass(frozen=True)
class Process:
    popen: subprocess.Popen[bytes]
    log: Path

    def wait_for(self, text: str) -> None:
        wait_until(lambda: text in self.log.read_text() or self.popen.poll() is not None, text, START_MOST_S)
        assert text in self.log.read_text()

    def terminate(self) -> int:
        """Sends SIGTERM, and returns the exit code."""
        self.popen.terminate()
        return self.popen.wait(DEADLINE_S)


@dataclass(frozen=True)
class Project:
    folder: Path
    node_url: str
    variables: dict[str, str] = field(default_factory=dict)

    def write(self, name: str, text: str) -> None:
        file = self.folder / name
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(text)

    def add_examples(self, heading: str) -> None:
        for block in Page(GUIDE.path, GUIDE.section(heading)).blocks:
            self.write(block.file, block.text)

    def run(self, command: str) -> str:
        """Returns the output and the log of a command, which must succeed."""
        with self.start(command) as process:
            assert process.popen.wait(300) == 0
            return process.log.read_text()

    @contextmanager
    def start(self, command: str, **variables: str) -> Iterator[Process]:
        env = environment(SIMPUL_URL=self.node_url, **self.variables, **variables)
        with NamedTemporaryFile() as log:
            popen = subprocess.Popen(
                command.split(),
                cwd=self.folder,
                env=env,
                stdin=subprocess.DEVNULL,
                stdout=log,
                stderr=log,
                start_new_session=True,
            )
            process = Process(popen, Path(log.name))
            try:
                yield process
            finally:
                with suppress(ProcessLookupError):
                    os.killpg(popen.pid, signal.SIGKILL)
                popen.wait()
                print(f"$ {command}\n{process.log.read_text()}")


@contextmanager
def project(template: str, node_url: str) -> Iterator[Project]:
    """Copies a folder beside this file to below the frameworks, because Next.js follows no link out of its root."""
    install_frameworks()
    with TemporaryDirectory(dir=_INSTALLED) as name:
        folder = Path(name)
        install(folder)
        (folder / "package-lock.json").unlink()  # Next.js finds its root by the lock file
        (folder / "package.json").write_text("{}")  # CommonJS, as in a new project of Next.js or NestJS
        shutil.copytree(_HERE / template, folder, dirs_exist_ok=True)
        yield Project(folder, node_url)
