"""Carries messages from the threads that fetch them to the thread that drains the connection."""

from __future__ import annotations

import socket
import threading
from collections import deque
from collections.abc import Callable
from contextlib import suppress


class Inbox:
    """Holds what the connection's thread is to do. A socket notifies an event loop."""

    def __init__(self) -> None:
        self._lock = threading.Condition()
        self._due: deque[Callable[[], None]] = deque()
        self._wakeup: tuple[socket.socket, socket.socket] | None = None

    def put(self, action: Callable[[], None]) -> None:
        with self._lock:
            self._due.append(action)
            self._lock.notify()
            if len(self._due) == 1 and self._wakeup:
                self._wakeup[1].send(b"!")

    def take(self, timeout: float | None) -> Callable[[], None] | None:
        """The next action, or None after `timeout` seconds."""
        with self._lock:
            if not self._lock.wait_for(lambda: self._due, timeout):
                return None
            action = self._due.popleft()
            if not self._due and self._wakeup:
                with suppress(BlockingIOError):
                    self._wakeup[0].recv(64)
            return action

    def __len__(self) -> int:
        return len(self._due)

    def wakeup_socket(self) -> socket.socket:
        """A socket that is readable while the inbox is not empty."""
        with self._lock:
            if self._wakeup is None:
                self._wakeup = socket.socketpair()
                self._wakeup[0].setblocking(False)
                if self._due:
                    self._wakeup[1].send(b"!")
            return self._wakeup[0]

    def close(self) -> None:
        with self._lock:
            for end in self._wakeup or ():
                end.close()
            self._wakeup = None
