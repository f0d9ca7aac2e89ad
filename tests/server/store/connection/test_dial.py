"""A connection that Redis drops at any moment raises DialError, on every event loop."""

import asyncio
import socket
import struct
from collections.abc import AsyncIterator, Callable, Coroutine
from contextlib import asynccontextmanager, suppress
from typing import Any

import pytest
import uvloop

from simpul_server.settings.redis_url import Server
from simpul_server.store.connection.dial import DialError, dial
from tests.harness.support import DEADLINE_S

TRIES = 100
_NO_LINGER = struct.pack("ii", 1, 0)

Run = Callable[[Coroutine[Any, Any, None]], None]


@pytest.fixture(params=["uvloop", "asyncio"])
def run(request: pytest.FixtureRequest) -> Run:
    """On the loop of a node, and on the one it has where there is no uvloop."""
    factory = uvloop.new_event_loop if request.param == "uvloop" else asyncio.new_event_loop

    def with_loop(work: Coroutine[Any, Any, None]) -> None:
        with asyncio.Runner(loop_factory=factory) as runner:
            runner.run(work)

    return with_loop


@asynccontextmanager
async def server(answers: int) -> AsyncIterator[Server]:
    """Says OK so many times and then resets the connection."""

    async def serve(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        for _ in range(answers):
            if not await reader.read(65536):
                break
            writer.write(b"+OK\r\n" * 10)
        writer.get_extra_info("socket").setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, _NO_LINGER)
        writer.transport.abort()

    listening = await asyncio.start_server(serve, "127.0.0.1")
    try:
        address = f"127.0.0.1:{listening.sockets[0].getsockname()[1]}"
        yield Server(address, f"redis://{address}")
    finally:
        listening.close()
        await listening.wait_closed()


@pytest.mark.parametrize("answers", [0, 1])
def test_a_connection_that_is_reset_while_it_is_made_is_refused(run: Run, answers: int) -> None:
    async def try_often() -> None:
        async with server(answers) as there:
            for _ in range(TRIES):
                try:
                    line = await dial(there, client_name="test", timeout_s=DEADLINE_S)
                except DialError:
                    continue
                line.close()

    run(try_often())


def test_ended_connection_cannot_be_detached(run: Run) -> None:
    async def detach() -> None:
        async with server(answers=5) as there:
            line = await dial(there, client_name="test", timeout_s=DEADLINE_S)
            with suppress(DialError):
                while True:
                    await line.execute("PING")
            with pytest.raises(DialError):
                line.detach()
            line.close()

    run(detach())


def test_a_call_on_a_connection_that_is_closed_is_refused(run: Run) -> None:
    async def call() -> None:
        async with server(answers=5) as there:
            line = await dial(there, client_name="test", timeout_s=DEADLINE_S)
            line.detach().abort()
            with pytest.raises(DialError):
                await line.execute("PING")
            line.close()

    run(call())
