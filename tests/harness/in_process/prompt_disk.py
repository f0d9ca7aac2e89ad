"""A disk for runners in a test's own process."""

import asyncio
from collections.abc import Callable

from simpul_server.raft.disk.storage import Job


class PromptDisk:
    """Storage whose writes are durable in the next event-loop iteration, unless it hangs."""

    def __init__(self) -> None:
        self.pending = 0
        self.hangs = False
        self.jobs: list[Job] = []

    def submit(self, job: Job, done: Callable[[], None]) -> None:
        self.pending += 1
        self.jobs.append(job)
        if not self.hangs:
            asyncio.get_running_loop().call_soon(self._done, done)

    def _done(self, done: Callable[[], None]) -> None:
        self.pending -= 1
        done()
