"""A replica as a machine on the simulated network. It only says who it is."""

from __future__ import annotations

from collections.abc import Callable

from tests.simulator.redis.commands import read_commands
from tests.simulator.system.machine import Machine
from tests.simulator.system.network import Network
from tests.simulator.system.pipe import Segment
from tests.simulator.system.transport import Transport


class ReplicaServer:
    def __init__(self, machine: Machine, network: Network, info: Callable[[], str]) -> None:
        self.machine = machine
        self.info = info
        self._network = network

    def accept(self, client: Transport) -> None:
        self._network.join(client, _Connection(self, client))
        client.out.splits = False


class _Connection:
    def __init__(self, server: ReplicaServer, client: Transport) -> None:
        self.machine = server.machine
        self._server = server
        self._client = client

    def arrived(self, segment: Segment, *, is_last: bool = False) -> None:
        if segment.data:
            self._client.out.was_read(len(segment.data))
            info = self._server.info().encode()
            commands = read_commands(segment.data).parsed
            replies = (b"$%d\r\n%b\r\n" % (len(info), info) if one[0] == b"INFO" else b"+OK\r\n" for one in commands)
            self._client.back.send(b"".join(replies))
        if segment.end == "eof":
            self._client.back.send(b"", "eof")
