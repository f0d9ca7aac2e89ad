"""Aborts the blocking client's requests that wait at an unresponsive node."""

from __future__ import annotations

import socket
import threading
import time
from collections import defaultdict
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress

from simpul.transport import silent_nodes
from simpul.transport.shared_threads import start_shared_thread


class _Waiting:
    """A request that waits for its response."""

    def __init__(self, connection: socket.socket) -> None:
        self._connection = connection
        self.is_ended = False

    def end(self) -> None:
        """Make the thread that reads the response fail."""
        self.is_ended = True
        with suppress(OSError):  # the connection has just been closed
            # The method of a TLS socket would change the object while the other thread uses it.
            socket.socket.shutdown(self._connection, socket.SHUT_RDWR)


class SilentNodes:
    """Checks the nodes at which requests wait, in a thread that ends when there are none."""

    def __init__(self, is_alive: Callable[[str], bool]) -> None:
        """`is_alive` probes a node."""
        self._is_alive = is_alive
        self._waiting: defaultdict[str, set[_Waiting]] = defaultdict(set)
        self._changing = threading.Lock()
        self._is_running = False

    @contextmanager
    def watch(self, url: str, connection: socket.socket) -> Iterator[None]:
        """Watches a request while it waits. Raises TimeoutError if the node becomes unresponsive."""
        waiting = _Waiting(connection)
        with self._changing:
            self._waiting[url].add(waiting)
            if not self._is_running:
                self._is_running = True
                start_shared_thread("simpul-silent-nodes", self._run)
        try:
            yield
        except Exception:
            if waiting.is_ended:
                raise TimeoutError from None
            raise
        finally:
            with self._changing:
                self._waiting[url].discard(waiting)
                if not self._waiting[url]:
                    del self._waiting[url]

    def _run(self) -> None:
        while True:
            time.sleep(silent_nodes.CHECKED_EVERY_S)
            with self._changing:
                urls = [*self._waiting]
                self._is_running = bool(urls)
            if not urls:
                return
            for url in urls:
                if not self._is_alive(url):
                    self._end(url)

    def _end(self, url: str) -> None:
        with self._changing:
            for waiting in self._waiting.get(url, ()):
                waiting.end()
