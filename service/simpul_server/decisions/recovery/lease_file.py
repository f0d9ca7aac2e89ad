"""Stores what this node knows of leases. The record is written when the node stops regularly, not when it crashes.

After a crash, a node must assume that its longest possible lease still runs. Without a record, this would also apply to
every regular restart. If Redis was restarted at the same time, all locks would be held back for that long. The times in
the record are counted from the start of the machine, so changes of the wall clock do not affect them. After a reboot,
only their differences have a meaning.
"""

import errno
import logging
import os
import tempfile
from contextlib import suppress
from pathlib import Path
from typing import Self

import msgspec

from simpul_server.decisions.recovery.leases import KnownHold, Leases
from simpul_server.runtime.clock import COUNTS_FROM_BOOT, boot_id, steady_s
from simpul_server.runtime.private_files import scratch_file_of, sync_folder, write_atomically

log = logging.getLogger("simpul.decisions")

_PROBE_BYTES = 64 << 10


class LogPosition(msgspec.Struct, frozen=True):
    """A node's latest lease announcement. Each process replaces it before it grants anything."""

    cluster_id: str
    node: str
    index: int


class LeaseRecord(msgspec.Struct):
    """Times are those of runtime/clock.py."""

    boot: str
    ends_at: float
    """When the last lease ends."""
    forgotten_end_at: float | None = None
    """When the last lease ends that is not in `holds`; None if the record has no `holds`."""
    known_at: float = 0.0
    holds: list[KnownHold] = []
    position: LogPosition | None = None
    """None if the node was not registered, or had a release before 0.5.0."""

    @classmethod
    def of(cls, leases: Leases, position: LogPosition | None) -> Self:
        """What `leases` knows. Call this only when nothing more can be granted."""
        # Read first, so that no remaining time is too short when it is counted from `known_at`.
        holds = list(leases.known())
        return cls(boot_id(), leases.end_at(), leases.forgotten_end_at, steady_s(), holds, position)

    @property
    def is_of_this_boot(self) -> bool:
        return COUNTS_FROM_BOOT and self.boot == boot_id() != ""

    def load(self, leases: Leases) -> None:
        """Add a record of this boot to `leases`."""
        leases.inherit(self.holds, self.known_at)
        leases.forget(self._unnamed_end_at)

    def load_after_reboot(self, leases: Leases, started_at: float) -> None:
        """Add a record of an earlier boot to `leases`.

        Nobody knows how long the machine was off. So each lease may have all its remaining time at `started_at`, and
        may just as well have ended: it keeps others out, but it proves nothing for a renewal.
        """
        replace = msgspec.structs.replace
        uncertain = (replace(hold, certain_ms=0, hold_left_ms=min(hold.hold_left_ms, 1)) for hold in self.holds)
        leases.inherit(uncertain, started_at)
        if self._unnamed_end_at > self.known_at:
            leases.forget(started_at + self._unnamed_end_at - self.known_at)

    @property
    def _unnamed_end_at(self) -> float:
        return self.ends_at if self.forgotten_end_at is None else self.forgotten_end_at


def read_and_delete(path: Path) -> LeaseRecord | None:
    """The record, or None if there is no readable one.

    It is deleted before it is used, so that it cannot be found again after a later crash.
    """
    try:
        text = path.read_bytes()
        path.unlink()
        sync_folder(path.parent)
        return msgspec.json.decode(text, type=LeaseRecord)
    except FileNotFoundError:
        return None
    except (OSError, msgspec.DecodeError) as error:
        log.warning("%s cannot be read (%s): locks are held back as after a crash", path, error)
        return None


def write(path: Path, record: LeaseRecord) -> None:
    try:
        write_atomically(path, msgspec.json.encode(record))
    except OSError as error:
        log.warning("%s cannot be written (%s): the next start will recover as after a crash", path, error)


def check_writable(path: Path) -> None:
    """Raises the OSError that `write` would meet now, as far as it can be foreseen. Leaves no file."""
    with tempfile.TemporaryFile(dir=path.parent) as probe:
        probe.write(bytes(_PROBE_BYTES))
    if path.is_dir():
        raise IsADirectoryError(errno.EISDIR, os.strerror(errno.EISDIR))
    with suppress(FileNotFoundError):
        scratch_file_of(path).open("r+b").close()
