"""A throw-away Simpul for the tests of any framework."""

from __future__ import annotations

import os
from collections.abc import Iterator
from contextlib import AbstractContextManager, ExitStack, contextmanager
from functools import cache
from multiprocessing.util import Finalize
from pathlib import Path
from tempfile import TemporaryDirectory

from simpul.common.process import ProcessLocal, new_mutex
from simpul.outbox.in_tests import recording
from simpul.testing import SimpulFixture
from simpul.testing.namespace import Namespace, namespace, redirected
from simpul.testing.server import server
from simpul.transport.real_node_guard import ALLOWED, GUARD


@contextmanager
def isolated(url: str | None = None) -> Iterator[SimpulFixture]:
    """In this block, all clients of the process use a server for tests, with names of their own.

    The server is at `url` or SIMPUL_TEST_URL. Without them, one is started, and ends with this process.
    """
    url = url or server_url()
    # SIMPUL_URL is for programs that the test starts.
    with _variables({"SIMPUL_URL": url, GUARD: ALLOWED}), namespace(url), recording(), SimpulFixture(url) as client:
        try:
            yield client
        finally:
            client.end_test()


def server_url() -> str:
    """SIMPUL_TEST_URL, or the address of a server that is started for this process. Raises NotStarted."""
    return os.environ.get("SIMPUL_TEST_URL") or _own_server(os.getpid())


class SharedNamespace:
    """Names on the test server for code that several tests share, such as session fixtures and migrations."""

    def __init__(self) -> None:
        self._names: Namespace | None = None
        self._starting = ProcessLocal(new_mutex)

    def active(self) -> AbstractContextManager[None]:
        """In this block, requests that the guard would refuse use these names. The first one starts the server."""
        return redirected(self._provide)

    def _provide(self) -> Namespace | None:
        if os.environ.get(GUARD, ALLOWED) == ALLOWED:
            return None
        with self._starting.get():
            if self._names is None:
                self._names = Namespace(server_url())
            return self._names

    def close(self) -> None:
        if self._names is not None:
            self._names.remove()


@contextmanager
def _variables(values: dict[str, str]) -> Iterator[None]:
    before = {name: os.environ[name] for name in values if name in os.environ}
    os.environ.update(values)
    try:
        yield
    finally:
        for name in values:
            os.environ.pop(name, None)
        os.environ.update(before)


@cache
def _own_server(pid: int) -> str:
    """A forked process starts another one, because a test may move its time."""
    with ExitStack() as stack:
        url = stack.enter_context(server(Path(stack.enter_context(TemporaryDirectory(prefix="simpul-")))))
        # Unlike atexit, this also runs in the workers of a pool, and not in a fork of the process that asked for it.
        Finalize(None, stack.pop_all().close, exitpriority=0)
    return url
