"""SIGTERM and Ctrl-C for a program with workers. The processes that its functions fork get ordinary signal handling."""

from __future__ import annotations

import asyncio
import os
import signal
import sys
import threading
from collections.abc import Callable, Iterable, Iterator
from contextlib import ExitStack, contextmanager, suppress
from typing import Any

_DEFAULTS: dict[int, Any] = {signal.SIGTERM: signal.SIG_DFL, signal.SIGINT: signal.default_int_handler}
_is_catching = False
_masks: dict[int, Iterable[int]] = {}
"""The blocked signals of each thread that is forking now."""


@contextmanager
def catching_first(action: Callable[[], None]) -> Iterator[None]:
    """Calls `action` in the running event loop at the first signal. A second one has its usual effect. Only the main
    thread can receive signals; in others nothing happens.
    """
    handlers = ExitStack()
    is_waiting = True

    def on_signal() -> None:
        nonlocal is_waiting
        if is_waiting:  # the loop may have queued this call before its handler was removed
            is_waiting = False
            action()
            handlers.close()
            handlers.enter_context(_interrupting_between_callbacks())

    handlers.callback(_catch(on_signal))
    try:
        yield
    finally:
        is_waiting = False
        handlers.close()


@contextmanager
def _interrupting_between_callbacks() -> Iterator[None]:
    """Lets the event loop raise the KeyboardInterrupt of a Ctrl-C. Inside asyncio's own code, that exception can leave
    a task that never ends, and the program would wait for it. A further Ctrl-C also interrupts a blocked loop.
    """
    global _is_catching  # noqa: PLW0603
    loop = asyncio.get_running_loop()

    def interrupt_soon(*_: object) -> None:
        signal.signal(signal.SIGINT, signal.default_int_handler)
        loop.call_soon_threadsafe(signal.default_int_handler, signal.SIGINT, None)

    _is_catching = True
    signal.signal(signal.SIGINT, interrupt_soon)
    try:
        yield
    finally:
        signal.signal(signal.SIGINT, signal.default_int_handler)
        _is_catching = False


def _catch(action: Callable[[], None]) -> Callable[[], None]:
    """Returns a function that restores the default handlers."""
    global _is_catching  # noqa: PLW0603
    loop = asyncio.get_running_loop()
    try:
        for number in _DEFAULTS:
            loop.add_signal_handler(number, action)
    except NotImplementedError:  # Windows
        return _catch_without_loop(lambda: loop.call_soon_threadsafe(action))
    except (RuntimeError, ValueError):
        return lambda: None
    _is_catching = True

    def end() -> None:
        global _is_catching  # noqa: PLW0603
        _is_catching = False
        for number in _DEFAULTS:
            loop.remove_signal_handler(number)

    return end


def has_sigterm_handler() -> bool:
    return signal.getsignal(signal.SIGTERM) != signal.SIG_DFL


def ignore() -> None:
    """Ignores the signals in a child process, whose parent decides when it ends. A supervisor may send them to all
    processes of a service. SIG_IGN would be inherited by the programs that a function starts.
    """
    global _is_catching  # noqa: PLW0603
    for number in _DEFAULTS:
        signal.signal(number, lambda *_: None)
    _is_catching = True


def _catch_without_loop(action: Callable[[], object]) -> Callable[[], None]:
    with suppress(ValueError):
        for number in _DEFAULTS:
            signal.signal(number, lambda *_: action())
        return _use_defaults
    return lambda: None


def _use_defaults() -> None:
    for number, handler in _DEFAULTS.items():
        signal.signal(number, handler)


if sys.platform != "win32":
    # A child inherits the socket through which a signal wakes the event loop, so its signals would stop the parent.
    # They are blocked until it has released that socket, because a parent may end a child at once.

    def _block() -> None:
        if _is_catching:
            _masks[threading.get_ident()] = signal.pthread_sigmask(signal.SIG_BLOCK, _DEFAULTS)

    def _unblock() -> None:
        if (mask := _masks.pop(threading.get_ident(), None)) is not None:
            signal.pthread_sigmask(signal.SIG_SETMASK, mask)

    def _begin_child() -> None:
        global _is_catching  # noqa: PLW0603
        if threading.get_ident() in _masks:
            _is_catching = False
            signal.set_wakeup_fd(-1)
            _use_defaults()
        _unblock()
        _masks.clear()

    if hasattr(os, "register_at_fork"):
        os.register_at_fork(before=_block, after_in_parent=_unblock, after_in_child=_begin_child)
