"""Makes a server process deterministic: determinism.c freezes its clocks and removes its randomness.

The clocks are two numbers in shared memory. libfaketime would read a file for each clock call, which costs more than a
Redis command.
"""

import ctypes
import mmap
import os
import shutil
import subprocess
import sys
import tempfile
from functools import cache
from pathlib import Path

from tests.harness.preload import compiled_library

_SOURCE = Path(__file__).with_name("determinism.c")
_INSTALL = "(Debian: apt-get install gcc libc6-dev)"
_BYTES = 16
_START_US = 1_000_000
"""The first value of the monotonic clock. Some programs treat zero as "never"."""


@cache
def skip_reason() -> str:
    """Return why the simulator cannot run on this machine, or an empty string if it can."""
    if sys.platform != "linux" or not hasattr(ctypes.CDLL(None), "prctl"):  # the imitation of macOS lacks it
        return "only Linux lets the tests set the clock of Redis"
    if not shutil.which("cc"):
        return f"there is no C compiler {_INSTALL}"
    if os.statvfs(tempfile.gettempdir()).f_flag & os.ST_NOEXEC:
        return f"{tempfile.gettempdir()} is mounted with noexec: set TMPDIR to another folder"
    try:
        compiled_library(_SOURCE)
    except subprocess.CalledProcessError as error:
        return f"cc cannot compile {_SOURCE.name} {_INSTALL}: {error.stderr.strip()}"
    return ""


class Clocks:
    """The clocks of the processes that are started with `environment`."""

    def __init__(self, folder: Path) -> None:
        path = folder / "clocks"
        path.write_bytes(bytes(_BYTES))
        with path.open("r+b") as file:
            self._numbers = memoryview(mmap.mmap(file.fileno(), _BYTES)).cast("q")
        self._numbers[1] = _START_US
        self.environment = {"LD_PRELOAD": str(compiled_library(_SOURCE)), "SIMULATED_CLOCKS": str(path)}

    def set_wall_us(self, now_us: int) -> None:
        self._numbers[0] = now_us

    def advance_monotonic_us(self, by_us: int) -> None:
        self._numbers[1] += by_us
