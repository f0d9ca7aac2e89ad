"""A Windows CPython under Wine, with a virtual environment that has this checkout. It is kept in build/windows."""

import os
import pty
import select
import shutil
import signal
import subprocess
import sys
import tempfile
import termios
import tomllib
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from functools import partial
from pathlib import Path

from packaging.requirements import Requirement

from tests.harness.support import ROOT, wait_until

SLOW_START_S = 240.0
"""The deadline for a program. On a busy machine, Wine takes a minute to start one."""
TEST_TIMEOUT_S = 1800
"""The first test includes the installation, and the tutorial starts a dozen programs."""
_HOME = ROOT / "build" / "windows"
_PYTHON = _HOME / "python"
_VENV = _HOME / "venv"
_VERSION = "3.11"
"""Under Wine 8, later versions crash in `platform.system` and `shutil.copy2`."""
_ON_WINDOWS = {"sys_platform": "win32", "platform_system": "Windows"}
_WINE_SETTINGS = {
    "WINEPREFIX": str(_HOME / "prefix"),
    "WINEDEBUG": "-all",
    # Nothing may open a dialog, and explorer.exe would inherit a program's pipes and never close them.
    "WINEDLLOVERRIDES": "mscoree=;mshtml=;winemenubuilder.exe=;winedbg.exe=;explorer.exe=",
    "LC_ALL": "C.UTF-8",
}


def on_windows(path: Path) -> str:
    """The name that Windows programs have for a file."""
    return "Z:" + str(path).replace("/", "\\")


class Console:
    """A program on a pseudo-terminal, which Wine presents to it as a console."""

    def __init__(self, process: subprocess.Popen[bytes], terminal: int) -> None:
        self._process = process
        self._terminal = terminal
        self._shown = b""

    @property
    def text(self) -> str:
        """All output so far, with the control sequences of the terminal."""
        with suppress(OSError):  # the program has closed the terminal
            while select.select([self._terminal], [], [], 0)[0] and (more := os.read(self._terminal, 65536)):
                self._shown += more
        return self._shown.decode(errors="replace")

    def wait_for(self, word: str) -> None:
        """Takes a single word, because Wine may draw a blank by moving the cursor."""
        wait_until(lambda: word in self.text, f"{word!r} in the console", SLOW_START_S)

    def press_ctrl_c(self) -> None:
        os.write(self._terminal, b"\x03")

    def exit_code(self) -> int:
        wait_until(lambda: self.text is not None and self._process.poll() is not None, "the program to end")
        return self._process.returncode


@dataclass
class Windows:
    """Runs the programs of the virtual environment in a folder, with the environment activated."""

    folder: Path
    variables: dict[str, str]

    def run(self, *words: str, given: bytes = b"") -> subprocess.CompletedProcess[bytes]:
        return subprocess.run(
            **self._options(words), input=given, capture_output=True, timeout=SLOW_START_S, check=False
        )

    def output(self, *words: str, given: bytes = b"") -> bytes:
        """The standard output of a program, which must succeed."""
        done = self.run(*words, given=given)
        assert done.returncode == 0, (done.stdout + done.stderr).decode(errors="replace")
        return done.stdout

    def shell(self, line: str) -> subprocess.CompletedProcess[bytes]:
        """Runs a line in cmd. It goes through a file, because Wine would quote an argument again."""
        (self.folder / "line.bat").write_text(f"@{line}\r\n")
        return self.run("cmd", "/c", "line.bat")

    @contextmanager
    def console(self, *words: str) -> Iterator[Console]:
        ours, theirs = pty.openpty()
        termios.tcsetwinsize(theirs, (50, 400))
        take_terminal = partial(os.login_tty, theirs)
        with subprocess.Popen(**self._options(words), preexec_fn=take_terminal) as process:  # noqa: PLW1509
            os.close(theirs)
            try:
                yield Console(process, ours)
            finally:
                with suppress(ProcessLookupError):
                    os.killpg(process.pid, signal.SIGKILL)
                os.close(ours)

    def _options(self, words: tuple[str, ...]) -> dict:
        script = _VENV / "Scripts" / f"{words[0]}.exe"
        program = str(script) if script.exists() else words[0]
        inherited = {name: value for name, value in os.environ.items() if not name.startswith(("PYTHON", "PYTEST"))}
        env = inherited | _WINE_SETTINGS | {"WINEPATH": on_windows(_VENV / "Scripts")} | self.variables
        return {"args": ["wine", program, *words[1:]], "cwd": self.folder, "env": env}


@contextmanager
def installed() -> Iterator[None]:
    """Installs what is missing, and this checkout. In the end, stops all programs of this Wine prefix."""
    for program, advice in (("wine", "apt-get install wine wine64"), ("micromamba", "it installs Python for Windows")):
        assert shutil.which(program), f"{program} is not installed: {advice}"
    _HOME.mkdir(parents=True, exist_ok=True)
    windows = Windows(_HOME, {})
    try:
        _install_python(windows)
        _install_dependencies()
        _install_checkout(windows)
        yield
    finally:
        subprocess.run(["wineserver", "--kill"], env=os.environ | _WINE_SETTINGS, check=False)


def _install_python(windows: Windows) -> None:
    if (_VENV / "Scripts" / "python.exe").exists():
        return
    channel = ["--platform", "win-64", "--override-channels", "-c", "conda-forge"]
    _run_on_linux("micromamba", "create", "-y", "-p", str(_PYTHON), *channel, f"python={_VERSION}")
    shutil.rmtree(_PYTHON / "lib", ignore_errors=True)  # made for Linux. Wine would confuse it with Lib
    # Wine's services inherit the output of the program that starts them, so it must not be a pipe.
    with (_HOME / "boot.log").open("wb") as log:
        boot = ["wine", "winecfg", "-v", "win10"]
        subprocess.run(boot, env=os.environ | _WINE_SETTINGS, stdout=log, stderr=log, check=True)
    windows.output(str(_PYTHON / "python.exe"), "-m", "venv", "--without-pip", on_windows(_VENV))


def _install_dependencies() -> None:
    """Linux's pip installs them. It evaluates markers for Linux, so those of the project are evaluated here."""
    declared = tomllib.loads((ROOT / "pyproject.toml").read_text())["project"]["dependencies"]
    requirements = [Requirement(text) for text in declared]
    needed = [
        str(item).partition(";")[0] for item in requirements if not item.marker or item.marker.evaluate(_ON_WINDOWS)
    ]
    needed += ["pytest", "colorama"]  # click and pytest need colorama only on Windows
    stamp, wanted = _VENV / "installed.txt", "\n".join([*needed, (ROOT / "constraints.txt").read_text()])
    if stamp.exists() and stamp.read_text() == wanted:
        return
    packages = _VENV / "Lib" / "site-packages"
    shutil.rmtree(packages, ignore_errors=True)
    target = ["--target", str(packages), "--platform", "win_amd64", "--python-version", _VERSION]
    choice = ["--only-binary", ":all:", "-c", str(ROOT / "constraints.txt")]
    _run_on_linux(sys.executable, "-m", "pip", "install", *target, *choice, *needed)
    stamp.write_text(wanted)


def _install_checkout(windows: Windows) -> None:
    """Windows's pip installs the wheel, and so writes simpul.exe."""
    (pip,) = (_PYTHON / "Lib" / "ensurepip" / "_bundled").glob("pip-*.whl")
    with tempfile.TemporaryDirectory() as folder:
        _run_on_linux(sys.executable, "-m", "hatchling", "build", "-t", "wheel", "-d", folder)
        (wheel,) = Path(folder).iterdir()
        options = ["--isolated", "--no-index", "--no-deps", "--no-compile", "--force-reinstall"]
        windows.output("python", on_windows(pip / "pip"), "install", *options, on_windows(wheel))


def _run_on_linux(*command: str) -> None:
    done = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
