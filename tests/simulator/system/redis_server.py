"""Redis as a machine on the simulated network. Its commands go to a real Valkey, which answers in zero time."""

from __future__ import annotations

from collections.abc import Collection
from functools import cache

from simpul_server.store.lua_build.bundle import shipped
from tests.simulator.redis.commands import read_commands
from tests.simulator.redis.replicas import Replica, split_at_wait
from tests.simulator.redis.server import DeterministicValkey
from tests.simulator.releases import newer_scripts
from tests.simulator.system.machine import Machine
from tests.simulator.system.network import Acceptor, Network
from tests.simulator.system.pipe import Pipe, Segment
from tests.simulator.system.replica_server import ReplicaServer
from tests.simulator.system.transport import Transport
from tests.simulator.system.world import MS, World

PORT = 6379


class RedisServer:
    """One Redis server with its address. `valkey` is its real process."""

    def __init__(self, world: World, network: Network, valkey: DeterministicValkey, number: int = 1) -> None:
        self.machine = Machine(world, network, f"redis{number}", f"10.0.1.{number}", "redis")
        self._number = number
        self.url = f"redis://{self.machine.host}:{PORT}/0"
        self.valkey = valkey
        self.sessions: dict[int, ServerConnection] = {}
        self._network = network
        self._old_primary: RedisServer | None = None
        """The primary that this server replaced. The next promotion reuses that primary's process."""
        network.listeners[(self.machine.host, PORT)] = self

    def accept(self, client: Transport) -> None:
        session = self.sessions[client.number] = ServerConnection(self, client.number)
        self._network.join(client, session)
        session.incoming, session.back = client.out, client.back
        # Splitting adds nothing here: Redis would only wait for the second half of the command.
        client.out.splits = False
        client.out.scripts_in = _scripts_in
        self._set_time()
        self.valkey.open_connection(session.number)

    def _set_time(self) -> None:
        self.valkey.set_time_ms(int(self.machine.clocks.wall_s * 1000))

    def add_replica(self) -> Replica:
        """Connect one more replica, which is in step."""
        number = sum(host.startswith("10.0.4.") for host, _ in self._network.listeners) + 1
        machine = Machine(self.machine.world, self._network, f"replica{number}", f"10.0.4.{number}", "redis")
        replica = Replica(machine.host, f"{number:040d}")

        def info() -> str:
            role, now_us = (
                "master" if replica.is_promoted else "slave",
                (self.machine.clocks.wall_s + replica.clock_ahead_s) * 1e6,
            )
            fields = {"run_id": replica.run_id, "role": role, "master_replid": self.valkey.identity.replication_id}
            return "".join(f"{name}:{value}\r\n" for name, value in {**fields, "server_time_usec": int(now_us)}.items())

        self._network.listeners[machine.host, PORT] = ReplicaServer(machine, self._network, info)
        self.valkey.replicas.all.append(replica)
        return replica

    def exchange(self, session: ServerConnection, data: bytes) -> None:
        blocked_ms = 0
        if b"WAIT" in read_commands(data).others:
            data, blocked_ms = self.valkey.replicas.without_wait(data)
        if blocked_ms:
            earlier, data = split_at_wait(data)
            if earlier:
                self._run(session, earlier)
            self.machine.world.after(
                blocked_ms * MS, lambda: session.number in self.sessions and self._run(session, data)
            )
        else:
            self._run(session, data)

    def _run(self, session: ServerConnection, data: bytes) -> None:
        scripts = _scripts_in(data)
        if not read_commands(data).others.isdisjoint((b"SUBSCRIBE", b"UNSUBSCRIBE")):
            session.subscribe_commands += data
        self._set_time()
        for to, received in self.valkey.exchange(session.number, data):
            answered = scripts if to == session.number else ("publication",)
            self.sessions[to].back.send(received, scripts=answered)  # type: ignore[index]

    def close(self, number: int) -> None:
        if self.sessions.pop(number, None) is not None:
            self.valkey.close_connection(number)

    def promote_replica(self) -> RedisServer:
        """Return a second server that has this server's data and accepts writes, like a promoted replica."""
        spare, self.valkey.spare = self.valkey.spare, None
        assert spare is not None
        if self._old_primary is not None:
            self._old_primary.sessions.clear()
        spare.reset()
        spare.identity = self.valkey.identity
        promoted = RedisServer(self.machine.world, self._network, spare, self._number + 1)
        promoted._old_primary = self
        promoted._set_time()
        spare.fail_over(self.valkey.copy())
        spare.identity = spare.identity.on_another_host()
        spare.spare = self.valkey
        return promoted

    def restore(self, data: bytes) -> None:
        """Restore the data, the scripts and the connections after another run has used the Valkey process."""
        valkey = self.valkey
        valkey.reset([*valkey.scripts.sources.values()])
        self._set_time()
        valkey.go_back(data)
        for number, session in self.sessions.items():
            valkey.open_connection(number)
            if session.subscribe_commands:
                valkey.exchange(number, session.subscribe_commands)


class SharedAddress:
    """A listener that routes the machines in `names` to `other`, and all other machines to `server`."""

    def __init__(self, server: Acceptor, other: Acceptor, names: Collection[str]) -> None:
        self._server, self._other, self._names = server, other, names

    def accept(self, client: Transport) -> None:
        server = self._other if client.machine.name in self._names else self._server
        server.accept(client)


class ServerConnection:
    """Redis's end of a connection."""

    def __init__(self, server: RedisServer, number: int) -> None:
        self.machine = server.machine
        self.number = number
        self.incoming: Pipe
        self.back: Pipe
        self.subscribe_commands = b""
        """The SUBSCRIBE and UNSUBSCRIBE commands so far. `restore` replays them."""
        self._server = server

    def arrived(self, segment: Segment, *, is_last: bool = False) -> None:
        if self.number not in self._server.sessions:
            return
        if segment.data:
            self.incoming.was_read(len(segment.data))
            self._server.exchange(self, segment.data)
        if segment.end:
            self._server.close(self.number)
            if segment.end == "eof":
                self.back.send(b"", "eof")


def _scripts_in(data: bytes) -> tuple[str, ...]:
    return _names_of(read_commands(data).hashes)


@cache
def _names_of(hashes: tuple[bytes, ...]) -> tuple[str, ...]:
    return tuple(_names().get(sha, "") for sha in hashes)


@cache
def _names() -> dict[bytes, str]:
    """Return the names of the scripts by their SHA."""
    return {script.sha.encode(): script.name for one in (shipped(), newer_scripts()) for script in one.scripts.values()}
