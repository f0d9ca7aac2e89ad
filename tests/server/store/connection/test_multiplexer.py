"""The shared connection, against a server that the test scripts: the one place where a fake stands for Redis."""

import asyncio
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager
from typing import Any
from unittest.mock import Mock

import hiredis
import pytest

from simpul_server.error_registry import OutcomeUnknown, StoreBusy, StoreUnavailable
from simpul_server.store.connection import multiplexer
from simpul_server.store.connection.congestion import CALLS_MIN, CallPriority
from simpul_server.store.connection.multiplexer import Multiplexer
from tests.harness.support import DEADLINE_S

Serve = Callable[[asyncio.StreamReader, asyncio.StreamWriter], Awaitable[None]]


@asynccontextmanager
async def connected(serve: Serve, *, in_flight_max: int = 1000, timeout_s: float = DEADLINE_S) -> AsyncIterator[Any]:
    """A multiplexer on a real socket whose other end runs `serve`; yields it and the list of reasons it was lost."""

    async def served(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        try:
            await serve(reader, writer)
        except ConnectionError:
            return
        finally:
            writer.close()

    server = await asyncio.start_server(served, "127.0.0.1", 0)
    port = server.sockets[0].getsockname()[1]
    transport, _ = await asyncio.get_running_loop().create_connection(asyncio.Protocol, "127.0.0.1", port)
    lost: list[str] = []
    shared = Multiplexer(address="here", in_flight_max=in_flight_max, timeout_s=timeout_s, on_lost=lost.append)
    shared.attach(transport)
    try:
        yield shared, lost
    finally:
        shared.close("the test is over")
        server.close()
        await server.wait_closed()


async def echo(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
    """Answers each `ECHO x` with x."""
    commands = hiredis.Reader()
    while data := await reader.read(65536):
        commands.feed(data)
        while (command := commands.gets()) is not False:
            writer.write(hiredis.pack_command((command[1],)).removeprefix(b"*1\r\n"))


async def silence(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
    while await reader.read(65536):
        continue


def call(number: int) -> bytes:
    parts: Any = ("ECHO", f"reply {number}")
    return bytes(hiredis.pack_command(parts))


async def test_replies_reach_their_callers_in_order_whatever_was_cancelled() -> None:
    async with connected(echo) as (shared, _):
        futures = [shared.send(call(number)) for number in range(100)]
        for future in futures[::3]:
            future.cancel()
        for number, future in enumerate(futures):
            if number % 3:
                assert await future == f"reply {number}".encode()
        assert shared.in_flight == 0


@pytest.mark.parametrize(("is_batching", "calls_per_write"), [(False, [1, 8, 3]), (True, [12])])
async def test_calls_of_one_loop_iteration_share_writes(is_batching: bool, calls_per_write: list[int]) -> None:
    async with connected(echo) as (shared, _):
        shared.is_batching = is_batching
        transport = shared._transport = Mock(wraps=shared._transport)
        await asyncio.gather(*(shared.send(call(number)) for number in range(12)))
        assert [write.args[0].count(b"ECHO") for write in transport.write.call_args_list] == calls_per_write


async def test_calls_sent_together_take_one_write_and_keep_their_own_replies() -> None:
    async with connected(echo) as (shared, _):
        transport = shared._transport = Mock(wraps=shared._transport)
        futures = [*shared.send_together([call(0), call(1), call(2)]), shared.send(call(3))]
        transport.write.assert_called_once_with(call(0) + call(1) + call(2))
        assert await asyncio.gather(*futures) == [b"reply %d" % number for number in range(4)]


async def test_lost_connection_fails_calls_in_flight_as_outcome_unknown_without_a_resend() -> None:
    received: list[bytes] = []

    async def hang_up(reader: asyncio.StreamReader, _: asyncio.StreamWriter) -> None:
        received.append(await reader.read(65536))

    async with connected(hang_up) as (shared, lost):
        futures = [shared.send(call(number)) for number in range(3)]
        replies = await asyncio.gather(*futures, return_exceptions=True)
        assert [type(reply) for reply in replies] == [OutcomeUnknown] * 3
        assert len(lost) == 1
        assert b"".join(received).count(b"ECHO") == 3
        with pytest.raises(StoreUnavailable):
            shared.send(call(4))


async def test_a_server_that_does_not_answer_is_given_up_after_the_timeout() -> None:
    async with connected(silence, timeout_s=0.1) as (shared, lost):
        with pytest.raises(OutcomeUnknown, match=r"did not respond for 0\.1 s"):
            await shared.send(call(1))
        assert len(lost) == 1


class Clock(asyncio.SelectorEventLoop):
    """A loop whose time can be advanced, as if it had done nothing meanwhile."""

    advanced_s = 0.0

    def time(self) -> float:
        return super().time() + self.advanced_s


def test_an_idle_connection_is_not_given_up() -> None:
    async def scenario(clock: Clock) -> None:
        async with connected(echo) as (shared, lost):
            for number in range(3):
                assert await shared.send(call(number)) == f"reply {number}".encode()
                clock.advanced_s += 3_600
            assert lost == []

    with asyncio.Runner(loop_factory=Clock) as runner:
        runner.run(scenario(runner.get_loop()))  # type: ignore[arg-type]


def test_a_stalled_event_loop_is_not_taken_for_a_silent_server() -> None:
    async def scenario(clock: Clock) -> None:
        async with connected(echo) as (shared, lost):
            future = shared.send(call(1))
            await asyncio.sleep(0)
            clock.advanced_s += 3_600
            assert await future == b"reply 1"
            assert lost == []

    with asyncio.Runner(loop_factory=Clock) as runner:
        runner.run(scenario(runner.get_loop()))  # type: ignore[arg-type]


async def test_calls_in_flight_are_bounded_and_a_refused_call_is_not_sent() -> None:
    async with connected(silence, in_flight_max=10) as (shared, _):
        futures = [shared.send(call(number)) for number in range(10)]
        with pytest.raises(StoreBusy):
            shared.send(call(11))
        assert shared.in_flight == 10
        shared.close("enough")
        await asyncio.gather(*futures, return_exceptions=True)


async def test_a_slow_reader_is_busy_before_memory_fills(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(multiplexer, "WRITE_BUFFER_BYTES_MAX", 1 << 20)

    async def scenario() -> None:
        is_over = asyncio.Event()

        async def never_read(reader: asyncio.StreamReader, _: asyncio.StreamWriter) -> None:
            await is_over.wait()

        async with connected(never_read) as (shared, _):
            futures = []

            async def fill() -> None:
                for _ in range(1000):
                    futures.append(shared.send(b"x" * (1 << 16)))
                    await asyncio.sleep(0)

            with pytest.raises(StoreBusy):
                await fill()
            shared.close("enough")
            await asyncio.gather(*futures, return_exceptions=True)
            is_over.set()

    task = asyncio.create_task(scenario())
    done, _ = await asyncio.wait([task], timeout=DEADLINE_S)
    assert done
    await task


async def test_completions_and_internal_calls_have_priority_over_new_requests() -> None:
    received: list[bytes] = []

    async def record(reader: asyncio.StreamReader, _: asyncio.StreamWriter) -> None:
        while data := await reader.read(65536):
            received.append(data)

    async with connected(record) as (shared, _):
        new_requests = [shared.send(call(number), CallPriority.NEW_REQUEST) for number in range(CALLS_MIN + 1)]
        others = [shared.send(call(20), CallPriority.COMPLETION), shared.send(call(30), CallPriority.INTERNAL)]
        with pytest.raises(StoreBusy):
            await new_requests[-1]
        shared.close("enough")
        for future in (*new_requests[:-1], *others):
            with pytest.raises(OutcomeUnknown):
                await future
        sent = b"".join(call(number) for number in (*range(CALLS_MIN), 20, 30))
        assert b"".join(received) == sent, "what was refused was not sent"


async def test_bulk_calls_leave_the_window_to_other_clients() -> None:
    async with connected(silence) as (shared, _):
        bulk = [shared.send(call(number), CallPriority.BULK) for number in range(64)]
        new_requests = [shared.send(call(number), CallPriority.NEW_REQUEST) for number in range(CALLS_MIN + 1)]
        shared.close("enough")
        errors = await asyncio.gather(*bulk, *new_requests, return_exceptions=True)
        assert [type(error) for error in errors] == [OutcomeUnknown] * (64 + CALLS_MIN) + [StoreUnavailable]


async def test_an_unsent_call_fails_with_store_unavailable_when_the_connection_closes() -> None:
    async with connected(silence) as (shared, _):
        futures = [shared.send(call(number), CallPriority.NEW_REQUEST) for number in range(CALLS_MIN + 1)]
        shared.close("enough")
        replies = await asyncio.gather(*futures, return_exceptions=True)
        assert [type(reply) for reply in replies] == [OutcomeUnknown] * CALLS_MIN + [StoreUnavailable]


@pytest.mark.parametrize("bytes_sent", [b"not resp\r\n", b"+unasked\r\n+for\r\n+reply\r\n"])
async def test_bytes_out_of_order_end_the_connection(bytes_sent: bytes) -> None:
    async def talk(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        await reader.read(65536)
        writer.write(bytes_sent)
        await silence(reader, writer)

    async with connected(talk) as (shared, lost):
        # The call ends with the reply it got, or with the connection: in both cases the rest was read with it.
        await asyncio.gather(shared.send(call(1)), return_exceptions=True)
        assert "unexpected reply" in lost[0]


async def test_poll_tolerates_a_transport_that_has_lost_its_socket() -> None:
    """A TLS transport drops its socket one event-loop iteration before it calls `connection_lost`."""
    shared = Multiplexer(address="here", in_flight_max=1, timeout_s=DEADLINE_S, on_lost=lambda _: None)
    transport = Mock(asyncio.Transport)
    transport.get_extra_info.return_value = None
    shared.attach(transport)
    pending = shared.send(call(1))
    shared._poll_redis()
    shared.connection_lost(ConnectionResetError())
    with pytest.raises(OutcomeUnknown):
        await pending
