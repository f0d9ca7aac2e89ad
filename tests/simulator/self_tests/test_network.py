"""Tests that simulated connections behave like TCP: ordering, flow control and half-open connections."""

import asyncio
from collections.abc import Coroutine, Iterator
from typing import Any

import pytest

from tests.simulator.injection_points import InjectionPoint, Trigger
from tests.simulator.system.machine import Machine
from tests.simulator.system.network import Network
from tests.simulator.system.transport import HIGH_BYTES, KERNEL_BYTES
from tests.simulator.system.world import S, World

PORT = 80


class Pair:
    """A client and a server, and what the server has read."""

    def __init__(self) -> None:
        self.world = World(1)
        self.network = Network(self.world)
        self.client = Machine(self.world, self.network, "client", "10.0.0.1")
        self.server = Machine(self.world, self.network, "server", "10.0.0.2")
        self.read = b""
        self.ended_by: type[BaseException] | None = None
        self._writers: list[asyncio.StreamWriter] = []
        """The writers stay referenced, because Python warns when an open one is collected."""
        self._may_read = asyncio.Event()
        self._may_read.set()

    def hold_reading(self) -> None:
        self._may_read.clear()

    def read_on(self) -> None:
        self.server.start(_set(self._may_read))

    def run(self, work: Coroutine[Any, Any, Any], most_s: float = 10.0) -> Any:
        task = self.client.start(work)
        assert self.world.run_until(self.world.now_us + int(most_s * S), task.done), "it does not end"
        return task.result()

    async def connect(self) -> tuple[asyncio.StreamReader, asyncio.StreamWriter]:
        if not self.network.listeners:
            self.server.start(asyncio.start_server(self._serve, self.server.host, PORT))
            await asyncio.sleep(0.01)
        reader, writer = await asyncio.open_connection(self.server.host, PORT)
        self._writers.append(writer)
        return reader, writer

    async def _serve(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        try:
            while True:
                await self._may_read.wait()
                more = await reader.read(1 << 16)
                if not more:
                    break
                self.read += more
        except OSError as error:
            self.ended_by = type(error)
        writer.close()


async def _set(event: asyncio.Event) -> None:
    event.set()


@pytest.fixture
def pair() -> Iterator[Pair]:
    made = Pair()
    yield made
    made.client.end_process()
    made.server.end_process()


@pytest.mark.parametrize("seed", range(20))
def test_data_held_by_a_cut_arrives_before_later_data(pair: Pair, seed: int) -> None:
    pair.world.reseed(str(seed))

    async def send() -> None:
        _, writer = await pair.connect()
        for number in range(100):
            if number == 40:
                pair.network.cut("client", "server")
            if number == 60:
                pair.network.mend("client", "server")
            writer.write(b"%02d" % number)
            await asyncio.sleep(0.00005)
        await asyncio.sleep(1)

    pair.run(send())
    assert pair.read == b"".join(b"%02d" % number for number in range(100))


def test_a_writer_is_paused_until_the_other_side_reads(pair: Pair) -> None:
    pair.hold_reading()
    sent = bytes(4 * (KERNEL_BYTES + HIGH_BYTES))

    async def send() -> float:
        _, writer = await pair.connect()
        writer.write(sent)
        pair.world.after(2 * S, pair.read_on)
        await writer.drain()
        drained_at_us = pair.world.now_us
        await asyncio.sleep(1)
        return drained_at_us

    assert pair.run(send()) > 2 * S
    assert pair.read == sent


@pytest.mark.parametrize("power_loss", [False, True])
def test_a_peer_sees_a_process_exit_but_not_a_power_loss(pair: Pair, power_loss: bool) -> None:
    async def wait() -> bytes:
        reader, _ = await pair.connect()
        pair.world.after(1000, lambda: pair.server.end_process(power_loss=power_loss))
        async with asyncio.timeout(5):
            return await reader.read(1)

    if power_loss:
        with pytest.raises(TimeoutError):
            pair.run(wait())
    else:
        assert pair.run(wait()) == b""


@pytest.mark.parametrize("power_loss", [False, True])
def test_only_a_power_loss_leaves_a_connection_half_open(pair: Pair, power_loss: bool) -> None:
    pair.hold_reading()
    pair.run(pair.connect())
    assert pair.network.half_open(pair.server, PORT) == 0
    pair.client.end_process(power_loss=power_loss)
    assert pair.network.half_open(pair.server, PORT) == power_loss


def test_connecting_to_a_port_without_a_listener_fails(pair: Pair) -> None:
    with pytest.raises(ConnectionRefusedError):
        pair.run(asyncio.open_connection(pair.server.host, PORT))


def test_a_reset_loses_data_in_flight_and_reaches_both_ends(pair: Pair) -> None:

    async def send() -> None:
        reader, writer = await pair.connect()
        writer.write(b"first")
        await asyncio.sleep(0.1)
        writer.write(b"lost")
        pair.network.break_connections("client", "server")
        with pytest.raises(ConnectionResetError):
            await reader.read(1)
        await asyncio.sleep(0.1)

    pair.run(send())
    assert pair.read == b"first"
    assert pair.ended_by is ConnectionResetError


def test_a_triggered_fault_fires_before_the_message_arrives(pair: Pair) -> None:
    triggered: list[InjectionPoint | None] = []

    async def inject() -> None:
        trigger = Trigger("a fault", 0.0, pair.world.rng("fault"))
        triggered.append(await pair.network.injection_points.next(pair.client.loop, trigger))
        pair.network.break_connections("client", "server")

    async def send() -> None:
        _, writer = await pair.connect()
        writer.write(b"a")
        await asyncio.sleep(0.1)
        fault = asyncio.create_task(inject())
        for _ in range(10):
            await asyncio.sleep(0.01)
            writer.write(b"b")
        await fault

    pair.run(send())
    assert triggered[0] is not None
    assert triggered[0].kind == "word"
    assert pair.read.count(b"b") < 5


def test_timers_follow_the_clock_of_their_machine(pair: Pair) -> None:
    pair.client.clocks.run_at(0.5)
    pair.run(asyncio.sleep(1))
    assert pair.world.now_us == pytest.approx(2 * S, abs=100)


def test_overlapping_suspensions_never_turn_the_clock_of_a_loop_back(pair: Pair) -> None:
    machine, began_s = pair.client, pair.client.clocks.loop_s
    for step in (machine.suspend, machine.suspend, machine.resume, machine.resume):
        step()
        pair.world.run_until(pair.world.now_us + S)
    assert machine.clocks.loop_s - began_s == pytest.approx(2)
