"""Names of owners. They contain host, process and thread, so that people can find the holder of a lock."""

from __future__ import annotations

import asyncio
import itertools
import os
import secrets
import socket
import sys
import threading
from contextvars import ContextVar
from typing import Any
from weakref import WeakKeyDictionary


class _Process:
    def __init__(self) -> None:
        self.name = f"{socket.gethostname()[:200]}:{os.getpid()}:{secrets.token_hex(3)}"
        """A string that is unique to this process, even if every container has the process id 1."""
        self.callers: WeakKeyDictionary[object, str] = WeakKeyDictionary()
        """The names of threads, greenlets and tasks. A `threading.local` that was made before gevent patched it would
        be the same for all greenlets."""
        self.numbers = itertools.count(1)


_process = _Process()
_in_context: ContextVar[tuple[str, str]] = ContextVar("simpul_owner", default=("", ""))
"""The thread that has taken a lock in this context, and its name there."""


def _after_fork() -> None:
    global _process  # noqa: PLW0603
    _process = _Process()


if hasattr(os, "register_at_fork"):
    os.register_at_fork(after_in_child=_after_fork)


def process_owner() -> str:
    """The name of this process as a consumer."""
    return _process.name


def thread_owner() -> str:
    """The name of the current thread or greenlet."""
    current_greenlet = getattr(sys.modules.get("greenlet"), "getcurrent", None)
    if current_greenlet is not None and current_greenlet().parent is not None:
        return _numbered(current_greenlet(), "greenlet")
    thread = threading.current_thread()
    name = _process.callers.get(thread)
    if name is None:
        name = _process.callers[thread] = f"{_process.name}:{_clean(thread.name)}-{threading.get_native_id()}"
    return name


def context_owner(caller: str) -> str:
    """The name of a caller as an owner. A thread has a new name in each context of `contextvars`, because frameworks
    run the requests of many users in one thread. A task has only one context.
    """
    if caller != thread_owner():
        return caller
    known, name = _in_context.get()
    if known != caller:
        name = f"{caller}.{next(_process.numbers)}"
        _in_context.set((caller, name))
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
    name = _process.callers.get(caller)
    if name is None:
        name = _process.callers[caller] = f"{_process.name}:{kind}-{next(_process.numbers)}"
    return name


def _clean(name: str) -> str:
    return "".join(letter if letter.isprintable() else "?" for letter in name[:60])
