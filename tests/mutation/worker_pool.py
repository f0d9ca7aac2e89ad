"""A pool of worker processes. Each worker serves one request at a time."""

import multiprocessing
import shutil
import tempfile
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from multiprocessing.connection import Connection, wait
from pathlib import Path
from typing import Any

from tests.mutation.worker import Suite, run_worker


class WorkerPool:
    """Distributes requests among the workers. `results` sends each request to the next free worker."""

    def __init__(self, suite: Suite, connections: list[Connection]) -> None:
        self.suite = suite
        self._free = connections
        self.tests: list[str] = connections[0].recv()
        for other in connections[1:]:
            other.recv()

    def results(self, requests: Iterable[Any]) -> Iterator[tuple[Any, Any]]:
        busy: dict[Connection, Any] = {}
        waiting = iter(requests)
        while True:
            while self._free and (request := next(waiting, None)):
                connection = self._free.pop()
                connection.send(request)
                busy[connection] = request
            if not busy:
                return
            ready = wait(list(busy))
            for connection in [one for one in busy if one in ready]:
                result = connection.recv()
                self._free.append(connection)
                yield busy.pop(connection), result


@contextmanager
def start_pool(jobs: int, suite: Suite) -> Iterator[WorkerPool]:
    context = multiprocessing.get_context("spawn")  # a fork would keep the connections of the others open
    folder = Path(tempfile.mkdtemp(prefix="mutants-"))
    processes, connections = [], []
    try:
        for number in range(jobs):
            ours, theirs = context.Pipe()
            process = context.Process(target=run_worker, args=(theirs, suite, folder / str(number)))
            process.start()
            theirs.close()
            processes.append(process)
            connections.append(ours)
        yield WorkerPool(suite, list(connections))
        for one in connections:
            one.send(None)
        for process in processes:
            process.join()
    finally:
        for process in processes:
            process.terminate()
        shutil.rmtree(folder, ignore_errors=True)
