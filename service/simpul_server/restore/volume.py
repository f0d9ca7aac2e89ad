"""The steps of a restore that change the folder of one Redis server.

The driver sends this file to the host or container that has the folder, so it imports only the standard library.
Its argument is a request in JSON, and it prints the result as JSON. It touches only the files that are named here.
"""

from __future__ import annotations

import errno
import fcntl
import json
import os
import re
import shutil
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

LOCK_FILE = "volume.lock"
"""A server of the chart holds a shared lock on it. NFS would not show the lock of a folder to other machines."""
_STAGED_PREFIX = "restore-staged"
_PREVIOUS_PREFIX = "before-restore-"
_PRIMARY_FLAG = "was-primary"
"""An empty file that moves aside with the data of the primary, the only data that is sure to be complete."""
_CHUNK_BYTES = 1 << 20
_SNAPSHOT_END = re.compile(r"(?m)^\[offset (\d+)\] (?:Checksum OK|RDB file was saved with checksum disabled)")


class Refused(Exception):
    """A step cannot be taken. The message says why."""


class Volume:
    """`run` names one attempt at a restore. `settings` are those of Redis, as far as the platform knows them."""

    def __init__(self, folder: str, mark: str, settings: dict[str, str], run: str) -> None:
        self._folder = Path(folder)
        self._mark = self._folder / mark
        self._run = run
        self._staged = self._folder / f"{_STAGED_PREFIX}-{run}"
        self._is_append_only = settings.get("appendonly") == "yes"
        self._dump_name = settings.get("dbfilename", "dump.rdb")
        self._parts_name = settings.get("appenddirname", "appendonlydir")
        self._aof_name = settings.get("appendfilename", "appendonly.aof")

    def describe(self) -> dict[str, Any]:
        """Changes nothing."""
        previous = [_describe(folder) for folder in self._folder.iterdir() if folder.name.startswith(_PREVIOUS_PREFIX)]
        return {"is_swapped": self._is_swapped(), "previous": previous}

    # Staging: the new data is put beside the old, while Redis may run.

    def stage_snapshot(self, size: int) -> None:
        """Reads the snapshot from standard input."""
        chunks = _read_input(size)
        try:
            with self._staging(size):
                received = self._staged / self._dump_name
                with received.open("wb") as file:
                    file.writelines(chunks)
                self._start_append_only_file(received)
        finally:
            for _ in chunks:  # `kubectl exec` can hang if a command ends before it has read its input
                pass

    def stage_previous(self, name: str) -> None:
        """Copies the data that an earlier restore has moved aside."""
        source = self._folder / name
        parts, dump = source / self._parts_name, self._staged / self._dump_name
        has_parts, has_dump = parts.is_dir(), (source / self._dump_name).exists()
        if not (has_parts or has_dump):
            raise Refused(f"{source} has neither {self._parts_name} nor {self._dump_name}")
        with self._staging(_size_of(source)):
            if has_dump and not (has_parts and self._is_append_only):
                shutil.copyfile(source / self._dump_name, dump)
            if has_parts:
                self._copy_append_only_file(parts)
            else:
                self._start_append_only_file(dump)

    @contextmanager
    def _staging(self, size: int) -> Iterator[None]:
        """Leaves either a complete, flushed folder or none."""
        self._remove_staged()
        needed, free = 2 * size, shutil.disk_usage(self._folder).free  # a running server must keep room to write
        if free < needed:
            raise Refused(f"{self._folder} has {free >> 20} MiB free, and needs {(needed >> 20) + 1} MiB")
        self._staged.mkdir()
        try:
            yield
            self._hand_to_redis()
        except BaseException:
            self._remove_staged()
            raise

    def _start_append_only_file(self, snapshot: Path) -> None:
        """With `appendonly yes`, Redis ignores a snapshot unless it is the base of that file."""
        _check_and_trim(snapshot)
        parts = self._staged / self._parts_name
        parts.mkdir()
        base = parts / f"{self._aof_name}.1.base.rdb"
        if self._is_append_only:
            snapshot.rename(base)
        else:
            shutil.copyfile(snapshot, base)  # Redis then finds the data with either setting
        (parts / f"{self._aof_name}.manifest").write_text(f"file {base.name} seq 1 type b\n", encoding="utf-8")

    def _copy_append_only_file(self, source: Path) -> None:
        """The base gets the number 1, by which keep_overwritten.sh distinguishes a restore from a full copy."""
        parts, manifest_name = self._staged / self._parts_name, f"{self._aof_name}.manifest"
        parts.mkdir()
        manifest = (source / manifest_name).read_text(encoding="utf-8")
        lines = []
        for name, number, kind, rest in re.findall(r"(?m)^file (\S+) seq (\d+) type ([bi])(.*)", manifest):
            new_number = "1" if kind == "b" else number
            new_name = name.replace(f".{number}.base.", ".1.base.")
            shutil.copyfile(source / name, parts / new_name)
            lines.append(f"file {new_name} seq {new_number} type {kind}{rest}\n")
        if not lines:
            raise Refused(f"{source / manifest_name} lists no file")
        (parts / manifest_name).write_text("".join(lines), encoding="utf-8")

    def _hand_to_redis(self) -> None:
        """Gives the staged files to the user of Redis, and flushes them. A new volume has only its folder."""
        parts = self._folder / self._parts_name
        owner = (parts if parts.exists() else self._folder).stat()
        for path in (*self._staged.rglob("*"), self._staged):
            if os.geteuid() == 0:
                os.chown(path, owner.st_uid, owner.st_gid)
            _flush(path)

    def _remove_staged(self) -> None:
        for folder in self._folder.glob(f"{_STAGED_PREFIX}*"):
            shutil.rmtree(folder)

    # The mark: a server does not start while its folder has it.

    def mark(self, primary: bool | None) -> None:
        """`primary` says whether this server is the primary; None if no server is known to be."""
        is_swapped = self._is_swapped()
        if primary and not is_swapped:
            (self._folder / _PRIMARY_FLAG).touch()
        elif primary is not None and not is_swapped:
            (self._folder / _PRIMARY_FLAG).unlink(missing_ok=True)
        self._write_mark(is_swapped=is_swapped)

    def swap(self, gets_data: bool, outdated: list[str]) -> dict[str, Any] | None:
        """Moves the data of the stopped server aside, and describes its new folder. Returns None without data.

        It never deletes data, so a repeated restore keeps that of the earlier attempt too.
        """
        with self._exclusive():
            self._require_own_mark()
            if gets_data and not self._staged.is_dir():
                raise Refused("another restore has removed the staged data")
            self._write_mark(is_swapped=True)
            previous = self._move_aside()
            if gets_data:
                for path in self._staged.iterdir():
                    path.rename(self._folder / path.name)
            for name in outdated:
                (self._folder / name).unlink(missing_ok=True)
            _flush(self._folder)
        return previous

    def finish(self) -> None:
        self._require_own_mark()
        self._unmark()

    def cancel(self) -> None:
        if self._is_swapped():
            raise Refused("another restore has replaced the data meanwhile")
        self._unmark()

    def _move_aside(self) -> dict[str, Any] | None:
        paths = [self._folder / name for name in (self._parts_name, self._dump_name)]
        if not any(path.exists() for path in paths):
            return None
        previous = self._folder / f"{_PREVIOUS_PREFIX}{self._run}"
        previous.mkdir()
        for path in (*paths, self._folder / _PRIMARY_FLAG):
            if path.exists():
                path.rename(previous / path.name)
        _flush(previous)
        return _describe(previous)

    def _unmark(self) -> None:
        self._remove_staged()
        (self._folder / _PRIMARY_FLAG).unlink(missing_ok=True)
        self._mark.unlink(missing_ok=True)
        _flush(self._folder)

    def _mark_words(self) -> list[str]:
        return self._mark.read_text(encoding="utf-8").split() if self._mark.exists() else []

    def _is_swapped(self) -> bool:
        """Whether an unfinished restore may have moved the data. Only the word `intact` rules that out."""
        return self._mark.exists() and "intact" not in self._mark_words()

    def _require_own_mark(self) -> None:
        if self._run not in self._mark_words():
            raise Refused("another restore has taken over this volume")

    def _write_mark(self, *, is_swapped: bool) -> None:
        scratch = self._mark.with_suffix(".new")
        scratch.write_text(f"{self._run} {'swapped' if is_swapped else 'intact'}\n", encoding="utf-8")
        _flush(scratch)
        scratch.replace(self._mark)
        _flush(self._folder)

    @contextmanager
    def _exclusive(self) -> Iterator[None]:
        with (self._folder / LOCK_FILE).open("ab") as file:
            try:
                fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
            except BlockingIOError:
                raise Refused("a Redis server or another restore is using the volume") from None
            except OSError as error:
                if error.errno not in (errno.ENOLCK, errno.ENOSYS, errno.EOPNOTSUPP):
                    raise  # on a volume without locks, the mark alone keeps servers out
            yield


def _read_input(size: int) -> Iterator[bytes]:
    """Yields exactly `size` bytes, because some container runtimes do not pass on the end of the input."""
    left = size
    while left:
        chunk = sys.stdin.buffer.read(min(left, _CHUNK_BYTES))
        if not chunk:
            raise Refused(f"only {size - left} of the snapshot's {size} bytes have arrived")
        left -= len(chunk)
        yield chunk


def _check_and_trim(snapshot: Path) -> None:
    """`redis-cli --rdb -` leaves a marker after the snapshot, with which Redis refuses an append-only file."""
    checker = shutil.which("redis-check-rdb") or shutil.which("valkey-check-rdb")
    if not checker:
        raise Refused("neither redis-check-rdb nor valkey-check-rdb is installed")
    check = subprocess.run([checker, snapshot], capture_output=True, text=True, errors="replace", check=False)
    if check.returncode:
        raise Refused(f"{Path(checker).name} refuses the snapshot: {' '.join(check.stdout.split())[-500:]}")
    if end := _SNAPSHOT_END.search(check.stdout):
        os.truncate(snapshot, int(end[1]))


def _describe(previous: Path) -> dict[str, Any]:
    return {"name": previous.name, "bytes": _size_of(previous), "was_primary": (previous / _PRIMARY_FLAG).exists()}


def _size_of(folder: Path) -> int:
    return sum(path.stat().st_size for path in folder.rglob("*") if path.is_file())


def _flush(path: Path) -> None:
    descriptor = os.open(path, os.O_RDONLY)
    try:
        os.fsync(descriptor)
    finally:
        os.close(descriptor)


def main() -> None:
    os.umask(0o077)
    request = json.loads(sys.argv[1])
    step = getattr(Volume(**request["volume"]), request["step"])
    try:
        json.dump(step(**request["arguments"]), sys.stdout)
    except (Refused, OSError) as error:
        sys.exit(str(error))


if __name__ == "__main__":
    main()
