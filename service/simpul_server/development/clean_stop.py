"""The record that a local Redis was stopped with everything saved. It is valid for the next start only."""

import logging
from pathlib import Path

import msgspec

from simpul_server.development import redis_files

log = logging.getLogger("simpul.redis")

_FILE = "clean-stop"


class _Record(msgspec.Struct):
    run_id: str
    files: dict[str, tuple[int, int]]


def record(folder: Path, run_id: str) -> None:
    try:
        (folder / _FILE).write_bytes(msgspec.json.encode(_Record(run_id, _sizes_and_times(folder))))
    except OSError as error:
        log.warning("the next start will report a possible data loss, because this stop was not recorded: %s", error)


def consume(folder: Path) -> str | None:
    """Removes the record. Returns the run id of the stopped process, if its files are still as it left them."""
    path = folder / _FILE
    try:
        content = path.read_bytes()
        path.unlink()
        stored = msgspec.json.decode(content, type=_Record)
    except (OSError, ValueError, msgspec.DecodeError):
        return None  # without a record, the nodes report a possible data loss
    return stored.run_id if stored.files == _sizes_and_times(folder) else None


def _sizes_and_times(folder: Path) -> dict[str, tuple[int, int]]:
    return {file.name: (file.stat().st_size, file.stat().st_mtime_ns) for file in redis_files.aof_files(folder)}
