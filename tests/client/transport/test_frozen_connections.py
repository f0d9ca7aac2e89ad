"""A NAT forgets connections while the process is frozen. The next call must not be sent on one of them."""

import asyncio
from collections.abc import AsyncIterator, Callable, Iterator
from typing import Any

import pytest
from simpul import AsyncSimpul, Simpul
from simpul.common import clock
from simpul.transport.wire import IDLE_S, was_read_late

from tests.harness.network.proxy import Proxy, ProxyThread


class Nat(Proxy):
    """The clock of the client moves instead of a real freeze, as on a machine that is suspended."""

    before_response: Callable[[], None] | None = None
    sent_on_forgotten = 0

    def __init__(self, thread: ProxyThread, port: int, monkeypatch: pytest.MonkeyPatch) -> None:
        super().__init__(thread, port)
        self.used: set[asyncio.StreamReader] = set()
        self._forgotten: set[asyncio.StreamReader] = set()
        self._monkeypatch = monkeypatch

    def freeze_client(self, seconds: float) -> None:
        self._forgotten |= self.used
        self._monkeypatch.setattr(clock, "moved_s", clock.moved_s + seconds)

    async def edit_request(self, chunk: bytes, rest: asyncio.StreamReader) -> bytes:
        self.used.add(rest)
        if rest in self._forgotten:
            self.sent_on_forgotten += 1
            raise ConnectionResetError  # a NAT would stay silent, and the call would use up its timeout
        return chunk

    async def edit_reply(self, chunk: bytes, rest: asyncio.StreamReader) -> bytes:
        action, self.before_response = self.before_response, None
        if action is not None:
            action()
        return chunk


@pytest.fixture
def nat(urls: list[str], monkeypatch: pytest.MonkeyPatch) -> Iterator[Nat]:
    monkeypatch.setattr("simpul.transport.nodes.FIRST_REFRESH_S", 100_000)
    thread = ProxyThread()
    yield Nat(thread, int(urls[0].rpartition(":")[2]), monkeypatch)
    thread.stop()


@pytest.fixture(params=["blocking", "async"])
async def put(request: pytest.FixtureRequest, nat: Nat, name: Callable[[], str]) -> AsyncIterator[Callable[[], Any]]:
    address = f"127.0.0.1:{nat.port}"
    if request.param == "async":
        async with AsyncSimpul(address) as asp:
            yield lambda: asp.put(name(), 1)
    else:
        with Simpul(address) as sp:
            yield lambda: asyncio.to_thread(sp.put, name(), 1)


async def test_connection_that_was_idle_during_a_freeze_is_not_reused(nat: Nat, put: Callable[[], Any]) -> None:
    await put()
    nat.freeze_client(IDLE_S)
    await put()
    assert nat.sent_on_forgotten == 0


async def test_connection_whose_response_was_read_after_a_freeze_is_not_reused(
    nat: Nat, put: Callable[[], Any]
) -> None:
    nat.before_response = lambda: nat.freeze_client(3600)
    await put()
    await put()
    assert nat.sent_on_forgotten == 0


def test_response_shortly_after_a_short_timeout_keeps_its_connection() -> None:
    assert not was_read_late(elapsed_s=1, timeout_s=0.05)
