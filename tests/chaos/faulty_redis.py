"""A Redis whose clock and whose disk a fault can reach: by libfaketime, and by a limit on the size of its files."""

import resource
import subprocess
from pathlib import Path

from tests.harness.support import DEFAULT_FLAVOUR, RedisServer, require

FAKETIME = Path("/usr/lib/x86_64-linux-gnu/faketime/libfaketime.so.1")
"""Debian: apt-get install faketime."""
SETTABLE = "settable"
_VERSION_MOST_S = 3.0


def why_no_other_clock() -> str:
    """Why a Redis cannot have a clock of its own on this machine; empty when it can."""
    if not FAKETIME.exists():
        return "faketime is not installed (Debian: apt-get install faketime)"
    program = require(DEFAULT_FLAVOUR)
    try:
        command = ["env", f"LD_PRELOAD={FAKETIME}", program, "--version"]
        subprocess.run(command, capture_output=True, timeout=_VERSION_MOST_S, check=True)
    except subprocess.TimeoutExpired:
        # The shared library jemalloc asks for the time while libfaketime asks for memory.
        return f"{program} does not start under faketime; those of `make servers` do"
    return ""


class FillableDisk(RedisServer):
    def command(self, *options: str) -> list[str]:
        # A write beyond the limit is to fail as on a full disk, not to end the process.
        return ["env", "--ignore-signal=XFSZ", *super().command(*options)]

    def fill_disk(self) -> None:
        """Nothing more can be added to its append-only file."""
        assert self.process
        (log,) = (*self.folder.glob("appendonlydir/*.incr.aof"), *self.folder.glob("appendonly.aof"))
        _, most = resource.prlimit(self.process.pid, resource.RLIMIT_FSIZE)
        resource.prlimit(self.process.pid, resource.RLIMIT_FSIZE, (log.stat().st_size, most))

    def free_disk(self) -> None:
        assert self.process
        _, most = resource.prlimit(self.process.pid, resource.RLIMIT_FSIZE)
        resource.prlimit(self.process.pid, resource.RLIMIT_FSIZE, (most, most))


class FaultyRedis(FillableDisk):
    """`clock` is the rate at which its time runs, such as `x1.02`, or `SETTABLE`; empty for that of the machine."""

    def __init__(self, folder: Path, *options: str, clock: str = "") -> None:
        super().__init__(folder, DEFAULT_FLAVOUR, *options, "--enable-debug-command", "local")
        self._clock = clock

    def command(self, *options: str) -> list[str]:
        env, ignore_signal, *server = super().command(*options)
        return [env, ignore_signal, *self._fake_clock(), *server]

    def _fake_clock(self) -> list[str]:
        if not self._clock:
            return []
        # What Redis times by its monotonic clock, such as its event loop, goes on as it does.
        fake = [f"LD_PRELOAD={FAKETIME}", "FAKETIME_DONT_FAKE_MONOTONIC=1"]
        if self._clock != SETTABLE:
            return [*fake, f"FAKETIME=+0 {self._clock}"]
        self.set_clock(0)
        return [*fake, f"FAKETIME_TIMESTAMP_FILE={self._clock_file}", "FAKETIME_NO_CACHE=1"]

    @property
    def _clock_file(self) -> Path:
        return self.folder / "clock"

    def set_clock(self, offset_s: float) -> None:
        """Step it to this much before or after the time of the machine."""
        # Replaced as a whole: Redis reads the file at every look at its clock.
        new = self._clock_file.with_suffix(".new")
        new.write_text(f"{offset_s:+.3f}\n")
        new.replace(self._clock_file)
