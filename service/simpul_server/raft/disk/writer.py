"""The thread that writes to the disk, so that the event loop never waits for it.

Jobs are written in order. All jobs that arrive during a flush are written together in the next transaction. So under
load, many jobs share the cost of a flush.
"""

from __future__ import annotations

import asyncio
import logging
from collections.abc import Callable
from pathlib import Path
from queue import Empty, SimpleQueue
from threading import Thread
from time import perf_counter
from typing import NamedTuple

from simpul_server.raft.disk.storage import Identity, Job, Loaded, Save, Storage, StorageFailed, StorageRefused
from simpul_server.runtime.folder_format import FolderRefused, open_folder
from simpul_server.runtime.histogram import LatencyHistogram

log = logging.getLogger("simpul.raft")

BATCH_JOBS_MAX = 256
BATCH_BYTES_MAX = 16 << 20
"""Maximum size of the entries in one transaction. It always contains at least one job."""

Done = Callable[[], None]


class _Order(NamedTuple):
    job: Job
    done: Done


class Writer:
    """Writes jobs from `submit`, which is called on the event loop. The `done` callbacks run there in order, each after
    its job is durable.
    """

    def __init__(self, storage: Storage, on_failure: Callable[[str], None]) -> None:
        """`on_failure` is called once, on the event loop. After that, nothing is written or reported as done."""
        self._storage = storage
        self._on_failure = on_failure
        self._orders: SimpleQueue[_Order | None] = SimpleQueue()
        self._loop: asyncio.AbstractEventLoop | None = None
        # This is a daemon thread, because a thread that hangs in the kernel must not keep the process from ending.
        self._thread = Thread(target=self._run, name="raft writer", daemon=True)
        self.pending = 0
        """The number of jobs that are not reported as done. Only the event loop uses it."""
        self.flush_times = LatencyHistogram()
        self.flushes = 0

    @classmethod
    def open(cls, path: Path, on_failure: Callable[[str], None]) -> Writer:
        """Raises StorageRefused."""
        try:
            open_folder(path.parent)
        except FolderRefused as error:
            raise StorageRefused(str(error)) from None
        except OSError as error:
            raise StorageRefused(f"{path.parent} cannot be written: {error.strerror}") from None
        return cls(Storage(path), on_failure)

    def load(self, expected: Identity) -> Loaded:
        """Read the stored state. Call this once, before `start`. Raises StorageRefused."""
        return self._storage.load(expected)

    def start(self) -> None:
        """Start the thread. It reports to the running event loop."""
        self._loop = asyncio.get_running_loop()
        self._thread.start()

    def submit(self, job: Job, done: Done) -> None:
        """Queue a job. The queue has no limit here: the core limits uncommitted entries, and the runner ends the
        process if the disk does not respond."""
        self.pending += 1
        self._orders.put(_Order(job, done))

    def stop(self, grace_s: float) -> bool:
        """Write what is queued, and then close the file. Returns False if the disk does not respond within `grace_s`
        seconds.
        """
        if not self._thread.is_alive():
            self._storage.close()
            return True
        self._orders.put(None)
        self._thread.join(grace_s)
        return not self._thread.is_alive()

    # Called on the writer's thread

    def _run(self) -> None:
        while True:
            batch, is_last = self._take()
            if batch:
                try:
                    self._write(batch)
                except StorageFailed as error:
                    self._report(self._on_failure, str(error))
                    return
                except Exception as error:
                    log.critical("defect in the storage of Raft", exc_info=error)
                    self._report(self._on_failure, f"a defect in the storage of Raft: {error!r}")
                    return
            if is_last:
                self._storage.close()
                return

    def _take(self) -> tuple[list[_Order], bool]:
        """Waits for a job, and takes all that are queued behind it. Returns True with the last ones."""
        first = self._orders.get()
        if first is None:
            return [], True
        batch, size = [first], _size(first.job)
        while len(batch) < BATCH_JOBS_MAX and size < BATCH_BYTES_MAX:
            try:
                order = self._orders.get_nowait()
            except Empty:
                break
            if order is None:
                return batch, True
            batch.append(order)
            size += _size(order.job)
        return batch, False

    def _write(self, batch: list[_Order]) -> None:
        started = perf_counter()
        self._storage.save(order.job for order in batch)
        self.flush_times.observe(perf_counter() - started)
        self.flushes += 1
        self._report(self._done, batch)

    def _report(self, callback: Callable[..., None], *arguments: object) -> None:
        assert self._loop is not None  # noqa: S101 - set before the thread starts
        if not self._loop.is_closed():
            self._loop.call_soon_threadsafe(callback, *arguments)

    # Called on the event loop

    def _done(self, batch: list[_Order]) -> None:
        self.pending -= len(batch)
        for order in batch:
            order.done()


def _size(job: Job) -> int:
    return sum(len(entry.data) for entry in job.entries) if isinstance(job, Save) else 0
