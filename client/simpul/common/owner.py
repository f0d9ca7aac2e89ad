"""Names of processes, threads and tasks. They have host and process id, so that people can find a lock's holder."""

from __future__ import annotations

import asyncio
import itertools
import os
import secrets
import socket
import sys
import threading
from typing import Any
from weakref import WeakKeyDictionary

from simpul.common.process import ProcessLocal


def new_process_name() -> str:
    """A unique name for this process, even if every container has the process id 1."""
    return f"{socket.gethostname()[:200]}:{os.getpid()}:{secrets.token_hex(3)}"


class _Names:
    def __init__(self) -> None:
        self.process = new_process_name()
        self.callers: WeakKeyDictionary[object, str] = WeakKeyDictionary()
        """The names of threads, greenlets and tasks. A `threading.local` that was made before gevent patched it would
        be the same for all greenlets."""
        self.numbers = itertools.count(1)


_names = ProcessLocal(_Names)


def thread_owner() -> str:
    """The name of the current thread or greenlet."""
    current_greenlet = getattr(sys.modules.get("greenlet"), "getcurrent", None)
    if current_greenlet is not None and current_greenlet().parent is not None:
        return _numbered(current_greenlet(), "greenlet")
    thread = threading.current_thread()
    names = _names.get()
    name = names.callers.get(thread)
    if name is None:
        name = names.callers[thread] = f"{names.process}:{_clean(thread.name)}-{threading.get_native_id()}"
    return name


def current_task() -> asyncio.Task[Any]:
    """The task that takes a lock. Raises RuntimeError if there is none."""
    task = asyncio.current_task()
    if task is None:
        raise RuntimeError("a lock is entered in a task: use `async with` in a coroutine")
    return task


def task_owner() -> str:
    """The name of the current task; outside of any, that of the thread."""
    task = asyncio.current_task() if asyncio._get_running_loop() else None
    return thread_owner() if task is None else _numbered(task, "task")


def _numbered(caller: object, kind: str) -> str:
    names = _names.get()
    name = names.callers.get(caller)
    if name is None:
        name = names.callers[caller] = f"{names.process}:{kind}-{next(names.numbers)}"
    return name


def _clean(name: str) -> str:
    return "".join(letter if letter.isprintable() else "?" for letter in name[:60])
