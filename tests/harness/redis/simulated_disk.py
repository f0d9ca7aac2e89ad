"""A disk for real servers, whose fsyncs a test can count, slow down and stall. It can also fill it, and cut its power.

simulated_disk.c replaces the fsyncs of Redis, of its child processes, and of nodes. A file's content is durable up to
its last fsync. Creating, renaming and deleting a file are durable at once. This needs Linux and a C compiler.
"""

import ctypes
import mmap
import os
import signal
import struct
from collections.abc import Iterator, Sequence
from contextlib import ExitStack, contextmanager, suppress
from functools import cached_property
from pathlib import Path
from typing import BinaryIO

from tests.harness.preload import compiled_library
from tests.harness.process_state import children_of, is_running
from tests.harness.redis.replication_group import GroupMember, ReplicationGroup
from tests.harness.support import DEFAULT_FLAVOUR, RedisServer, wait_until

_SOURCE = Path(__file__).with_suffix(".c")
_SYNCED_SIZE = "user.synced_size"
_SIZE = struct.Struct("q")
_UNDO_SUFFIX = ".undo"
_UNDO_HEADER = struct.Struct("qq")
_LOG_SUFFIX = ".log"
_REWRITE_RUNS, _REWRITE_HELD, _REWRITE_FAILS = range(3)
_OF_ALL_PROCESSES = ("fsyncs", "fsync_us", "is_stalled", "rewrite_mode", "intercepted_rewrites")
_OF_ONE_FOLDER = ("sick_folder", "sick_fsync_us", "is_full")


class _Control(ctypes.Structure):
    """The memory that is shared with the processes."""

    _fields_ = tuple((name, ctypes.c_int64) for name in (*_OF_ALL_PROCESSES, *_OF_ONE_FOLDER))


class SimulatedDisk:
    """The disk of the processes that are started with `environment`, and keep their files in `folder`."""

    def __init__(self, folder: Path, fsync_ms: float = 0) -> None:
        self.folder = folder
        folder.parent.mkdir(parents=True, exist_ok=True)
        control = folder.with_name(f"{folder.name}.disk")
        control.write_bytes(bytes(ctypes.sizeof(_Control)))
        with control.open("r+b") as file:
            self._control = _Control.from_buffer(mmap.mmap(file.fileno(), 0))
        self.environment = {"LD_PRELOAD": str(compiled_library(_SOURCE)), "SIMULATED_DISK": str(control)}
        self.set_fsync_ms(fsync_ms)

    @property
    def fsyncs(self) -> int:
        """How many fsyncs have ended, in all processes and across their restarts."""
        return int(self._control.fsyncs)

    def set_fsync_ms(self, duration_ms: float) -> None:
        self._control.fsync_us = round(duration_ms * 1000)

    def slow_down(self, duration_ms: float, folder: Path | None = None) -> None:
        """Each fsync of the Redis with its data in `folder` takes so much longer, until `heal`."""
        self._control.sick_fsync_us = round(duration_ms * 1000)
        self._control.sick_folder = (folder or self.folder).stat().st_ino

    def fill(self, folder: Path | None = None) -> None:
        """The Redis with its data in `folder` can store nothing until `heal`, also after a restart."""
        self._control.is_full = True
        self._control.sick_folder = (folder or self.folder).stat().st_ino

    def heal(self) -> None:
        self._control.sick_folder = self._control.sick_fsync_us = self._control.is_full = 0

    def stall(self) -> None:
        """No fsync ends until `resume`."""
        self._control.is_stalled = True

    def resume(self) -> None:
        self._control.is_stalled = False

    def hold_rewrites(self) -> None:
        """No rewrite of the append-only file ends until `release_rewrites`."""
        self._control.rewrite_mode = _REWRITE_HELD

    def fail_rewrites(self) -> None:
        """Each rewrite of the append-only file fails with an I/O error until `release_rewrites`."""
        self._control.rewrite_mode = _REWRITE_FAILS

    def release_rewrites(self) -> None:
        self._control.rewrite_mode = _REWRITE_RUNS

    @property
    def intercepted_rewrites(self) -> int:
        """How many rewrites have been held or made to fail."""
        return int(self._control.intercepted_rewrites)

    def copy_durable_files(self, target: Path) -> Path:
        """Copy what a power cut would leave of the files of a running Redis. A server can start in `target`."""
        with self._open_files() as files:
            sizes = {path: _synced_size(file.fileno()) for path, file in files.items()}
            target.mkdir(parents=True)
            for path, file in files.items():
                copy = target / path.relative_to(self.folder)
                copy.parent.mkdir(parents=True, exist_ok=True)
                copy.write_bytes(file.read(sizes[path]))
        return target

    def drop_unsynced(self, subfolder: Path | None = None) -> int:
        """Undo the writes that no fsync has followed, and return their bytes. The processes must have ended."""
        folder = subfolder or self.folder
        dropped = sum(_undo_overwrites(undo) for undo in list(folder.rglob(f"*{_UNDO_SUFFIX}")))
        for path in _files_in(folder):
            excess = path.stat().st_size - _synced_size(path)
            if excess > 0:
                os.truncate(path, _synced_size(path))
                dropped += excess
        return dropped

    def sync(self) -> None:
        """Make all files durable, such as those that the test has put into the folder."""
        for undo in list(self.folder.rglob(f"*{_UNDO_SUFFIX}")):
            undo.unlink()
        for path in _files_in(self.folder):
            os.setxattr(path, _SYNCED_SIZE, _SIZE.pack(path.stat().st_size))

    @contextmanager
    def _open_files(self) -> Iterator[dict[Path, BinaryIO]]:
        """Opens the files as they are at one moment, although a rewrite may be replacing them."""
        while True:
            inodes = _files_in(self.folder)
            with ExitStack() as stack:
                try:
                    files: dict[Path, BinaryIO] = {path: stack.enter_context(path.open("rb")) for path in inodes}
                except FileNotFoundError:
                    continue
                if _files_in(self.folder) == inodes:
                    yield files
                    return


def _files_in(folder: Path) -> dict[Path, int]:
    """The inode of each file. Logs are left out, so that they survive for whoever reads a failed test."""
    while True:
        with suppress(FileNotFoundError):  # the server has renamed a file meanwhile
            paths = [path for path in folder.rglob("*") if _LOG_SUFFIX not in path.suffixes]
            return {path: path.stat().st_ino for path in paths if path.is_file()}


def _synced_size(file: Path | int) -> int:
    if _SYNCED_SIZE not in os.listxattr(file):
        return 0
    return int(_SIZE.unpack(os.getxattr(file, _SYNCED_SIZE))[0])


def _undo_overwrites(undo: Path) -> int:
    """Restore the old bytes, delete the undo file, and return the count of bytes."""
    records = []
    with undo.open("rb") as file:
        while len(header := file.read(_UNDO_HEADER.size)) == _UNDO_HEADER.size:
            offset, count = _UNDO_HEADER.unpack(header)
            records.append((offset, file.read(count)))
    undo.unlink()
    with suppress(FileNotFoundError), undo.with_suffix("").open("r+b") as file:  # it may have been deleted since
        for offset, old_bytes in reversed(records):
            file.seek(offset)
            file.write(old_bytes)
    return sum(len(old_bytes) for _, old_bytes in records)


def kill_at_once(pids: Sequence[int]) -> None:
    """Kill these processes and their descendants. All are stopped first, so none reacts to the end of another."""
    stopped: set[int] = set()
    found = set(pids)
    while found:
        _send(signal.SIGSTOP, found)
        stopped |= found
        found = set(children_of(stopped)) - stopped
    _send(signal.SIGKILL, stopped)
    wait_until(lambda: not any(map(is_running, stopped)), "the killed processes to end")


def _send(number: int, pids: set[int]) -> None:
    for pid in pids:
        with suppress(ProcessLookupError):
            os.kill(pid, number)


class DiskServer(RedisServer):
    """A server on a simulated disk. `kill` is a crash of the process, which loses no written byte."""

    @cached_property
    def disk(self) -> SimulatedDisk:
        return SimulatedDisk(self.folder)

    def command(self, *options: str) -> list[str]:
        variables = [f"{name}={value}" for name, value in self.disk.environment.items()]
        return ["env", *variables, *super().command(*options)]


class DiskMember(DiskServer, GroupMember):
    """A server of a replication group on a simulated disk."""


def cut_power(*servers: DiskServer) -> int:
    """Kill the servers at one moment, and drop what they have not fsynced. Returns the count of dropped bytes."""
    kill_at_once([server.process.pid for server in servers if server.process])
    for server in servers:
        server.kill()
    return sum(server.disk.drop_unsynced() for server in servers)


class DiskGroup(ReplicationGroup):
    servers: list[DiskMember]


@contextmanager
def disk_group(
    folder: Path, flavours: Sequence[str] = (DEFAULT_FLAVOUR,) * 3, *options: str, fsync_ms: float = 0
) -> Iterator[DiskGroup]:
    """Unassigned servers with `appendfsync always`, one for each of `flavours`."""
    settings = ("--appendfsync", "always", *options)
    servers = [DiskMember(folder / f"redis{number}", flavour, *settings) for number, flavour in enumerate(flavours)]
    with ExitStack() as stack:
        stack.callback(cut_power, *servers)
        for server in servers:
            server.disk.set_fsync_ms(fsync_ms)
            server.start()
        yield DiskGroup(servers)
