"""For each line of input, forks a Python worker that runs one delivery, and then prints its exit code.

This process only imports modules and sets up libraries, as a program does before it starts its workers.
"""

import asyncio
import json
import os
import signal
import sys
import threading
import traceback
from importlib import import_module
from pathlib import Path
from typing import Any

from simpul import AsyncSimpul, Simpul, current_job

from tests.job_programs.replays import library_errors
from tests.job_programs.replays.interpreter import Interpreter, finish
from tests.job_programs.replays.job_files import JobFiles

_LIFETIME_S = 300
"""A fork that hangs must not outlive the tests."""


class SingleRun:
    def __init__(self, url: str, topic: str, folder: str, is_killed: bool, *, is_blocking: bool) -> None:
        self._files, self._is_killed, self._is_blocking = JobFiles(Path(folder)), is_killed, is_blocking
        self._has_started = threading.Event()
        self._receipt: str | None = None
        client_class = Simpul if is_blocking else AsyncSimpul
        self._sp: Any = client_class(url)
        without_workers: Any = client_class(url)

        async def program(body: list[dict[str, Any]]) -> None:
            await self._interpreter().sequence(body)

        async def undo(label: str) -> None:
            self._kill()

        async def price(path: str, items: list[str]) -> str:
            raise AssertionError("the trial plays the children")

        def blocking_program(body: list[dict[str, Any]]) -> None:
            finish(program(body))

        def blocking_undo(label: str) -> None:
            self._kill()

        def blocking_price(path: str, items: list[str]) -> str:
            raise AssertionError("the trial plays the children")

        functions = (blocking_program, blocking_undo, blocking_price) if is_blocking else (program, undo, price)
        self._sp.task(topic, name="program", concurrency=1)(functions[0])
        self._tasks = {
            "undo": self._sp.task(topic, name="undo", concurrency=1)(functions[1]),
            "price": without_workers.task(f"{topic}-children", name="price")(functions[2]),
            "scarce price": without_workers.task(f"{topic}-scarce", name="price")(functions[2]),
        }

    def run(self) -> None:
        if self._is_blocking:
            with self._sp.running_workers():
                self._has_started.wait()
        else:
            asyncio.run(self._run_async())

    async def _run_async(self) -> None:
        async with self._sp.running_workers():
            await asyncio.to_thread(self._has_started.wait)

    def _interpreter(self) -> Interpreter:
        """The client may call the function again within one delivery."""
        receipt = current_job().message.receipt
        self._receipt = self._receipt or receipt
        if receipt != self._receipt:  # a second delivery has overtaken the worker's stop
            self._kill()
        self._has_started.set()
        interrupt = self._kill if self._is_killed else None
        return Interpreter(self._sp, self._files, self._is_blocking, self._tasks, interrupt)

    def _kill(self) -> None:
        self._files.leave_receipt(current_job().message.receipt)
        os._exit(0)


def run_in_fork(kind: str, libraries: list[str], **request: Any) -> int:
    for name in libraries:
        library_errors.load(name)
    if pid := os.fork():
        return os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1])
    try:
        signal.alarm(_LIFETIME_S)
        SingleRun(**request, is_blocking=kind == "blocking").run()
    except BaseException:
        traceback.print_exc()
        os._exit(1)
    os._exit(0)


if __name__ == "__main__":
    for module in ("simpul.aio.workers", "simpul.blocking.workers"):  # each fork would import them again
        import_module(module)
    for line in sys.stdin:
        print(run_in_fork(**json.loads(line)), flush=True)
