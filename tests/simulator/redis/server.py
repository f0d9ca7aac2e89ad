"""A real Valkey that answers in zero virtual time and whose clock the simulator sets.

`exchange` sends bytes to Valkey and blocks until all of them are answered. The same calls return the same bytes in
every run, because each source of nondeterminism is removed. The monotonic clock is frozen, so no timers fire. Keys
expire only when they are accessed. The random source returns zeros, so the hash seed is fixed. INFO reports ids that
the simulator chooses.
"""

import re
import select
import shlex
import shutil
import socket
import subprocess
import tempfile
from collections.abc import Hashable, Iterable, Sequence
from pathlib import Path
from typing import Any, Literal

import hiredis

from tests.harness.support import DEFAULT_FLAVOUR, require, wait_until
from tests.simulator.redis.commands import read_commands
from tests.simulator.redis.connection import Connection
from tests.simulator.redis.determinism import Clocks
from tests.simulator.redis.identity import Identity
from tests.simulator.redis.known_scripts import KnownScripts
from tests.simulator.redis.replicas import Replica, Replicas

Chunks = list[tuple[Hashable, bytes]]
"""The bytes that connections received, each with its connection's id."""

_ONE_TURN_BYTES = 8 * 1024
"""Valkey reads and answers this much in one turn of its loop, however the socket splits the data."""

_OPTIONS = {
    "port": "0",
    "save": "",
    "appendonly": "no",
    "enable-debug-command": "yes",
    "hz": "1",
    "dynamic-hz": "no",
    "slowlog-log-slower-than": "-1",
    "latency-tracking": "no",
    # This thread would spin, because the clock that it waits for never advances.
    "jemalloc-bg-thread": "no",
}
_INFO_REPLY = re.compile(rb"\$(\d+)\r\n(?=# \w+\r\n)")
_INFO_FIELDS = (
    b"valkey_version|redis_version|redis_mode|role|loading|maxmemory|maxmemory_policy|db[0-9]+"
    b"|run_id|master_replid|master_replid2|used_memory|server_time_usec"
)
"""The INFO fields that are kept: those that are the same in every run, and those that are overwritten here."""
_INFO_LINE = re.compile(rb"\n((?:#|(%b):)[^\r]*|(?=\r))" % _INFO_FIELDS)

Refusal = Literal["READONLY", "NOREPLICAS", "OOM", "MISCONF", "NOPERM"]
_CAUSE_REFUSAL: dict[Refusal, tuple[str, ...]] = {
    "READONLY": ("REPLICAOF 127.0.0.1 1",),
    "NOREPLICAS": ("CONFIG SET min-replicas-to-write 1",),
    "OOM": ("CONFIG SET maxmemory 1",),
    "MISCONF": ('CONFIG SET save "3600 1"', "BGSAVE"),
    "NOPERM": ("ACL SETUSER default -publish",),
}
_FAILS = ("BGSAVE",)
"""Commands that are expected to fail. BGSAVE cannot fork, which makes Valkey refuse writes while `save` is set."""
_UNDO_REFUSAL: dict[Refusal, str] = {
    "READONLY": "REPLICAOF NO ONE",
    "NOREPLICAS": "CONFIG SET min-replicas-to-write 0",
    "OOM": "CONFIG SET maxmemory 0",
    "MISCONF": 'CONFIG SET save ""',
    "NOPERM": "ACL SETUSER default +@all",
}


class DeterministicValkey:
    """One Valkey process. It serves any number of runs, with a `reset` between them."""

    def __init__(self) -> None:
        memory = Path("/dev/shm")
        self.folder = Path(tempfile.mkdtemp(prefix="simpul-redis-", dir=memory if memory.is_dir() else None))
        self._address = str(self.folder / "socket")
        self._clocks = Clocks(self.folder)
        self._connections: dict[Hashable, Connection] = {}
        self._subscribed: dict[Hashable, Connection] = {}
        self._subscriber_poll = select.poll()
        """Finds the subscribers that have data with one system call."""
        self._process: subprocess.Popen[bytes] | None = None
        self._refusal: Refusal | None = None
        self.identity = Identity()
        self.replicas = Replicas()
        self.scripts = KnownScripts(self._compiled)
        self.spare: DeterministicValkey | None = None
        """A second process, for faults that need two servers."""

    def start(self) -> None:
        options = {**_OPTIONS, "dir": str(self.folder), "unixsocket": self._address}
        command = [word for name, value in options.items() for word in (f"--{name}", value)]
        with (self.folder / "valkey.log").open("wb") as log:
            self._process = subprocess.Popen(
                [require(DEFAULT_FLAVOUR), *command], env=self._clocks.environment, stdout=log, stderr=log
            )
        wait_until(lambda: self._is_listening, f"Valkey, see {self.folder}/valkey.log")
        self._control = Connection(self._address)
        # Advancing the clock lets Valkey's timers fire once. They never fire again.
        self._clocks.advance_monotonic_us(1_000_000)
        self.command("DEBUG SET-ACTIVE-EXPIRE 0")

    @property
    def pid(self) -> int:
        assert self._process is not None
        return self._process.pid

    @property
    def _is_listening(self) -> bool:
        with socket.socket(socket.AF_UNIX) as probe:
            return probe.connect_ex(self._address) == 0

    def stop(self) -> None:
        if self._process is not None:
            for connection in (*self._connections.values(), self._control):
                connection.close()
            self._process.kill()
            self._process.wait()
            self._process = None
        shutil.rmtree(self.folder, ignore_errors=True)

    def set_time_ms(self, wall_ms: int) -> None:
        self._clocks.set_wall_us(wall_ms * 1000)

    def open_connection(self, id: Hashable) -> None:
        self._connections[id] = Connection(self._address)

    def close_connection(self, id: Hashable) -> None:
        """Close a connection. All of its commands have been executed by then."""
        connection = self._connections.pop(id)
        connection.is_subscribed = False
        self._update_subscriber(id, connection)
        connection.close()

    def exchange(self, id: Hashable, data: bytes) -> Chunks:
        """Send whole commands and return everything that Valkey sends in response. Raises StuckError.

        The connection's own reply comes first. Publications follow in the order in which the subscribers subscribed.
        """
        connection = self._connections[id]
        self.replicas.offset += bool(read_commands(data).hashes)
        translated = self.scripts.translate(data)
        answer = connection.ask(translated)
        if len(translated) > _ONE_TURN_BYTES or len(answer) > _ONE_TURN_BYTES:
            self._control.ask(b"")  # one more turn of Valkey's loop flushes the publications
        if b"INFO" in read_commands(data).others:
            answer = self._deterministic_info(answer)
        received: Chunks = [(id, answer)] if answer else []
        if readable := dict(self._subscriber_poll.poll(0)):
            for other_id, other in self._subscribed.items():
                if other_id != id and other.number in readable and (published := other.read_publications()):
                    received.append((other_id, published))
        if connection.is_subscribed != (id in self._subscribed):
            self._update_subscriber(id, connection)
        return received

    @property
    def subscribers(self) -> list[Any]:
        """The ids of the connections that have subscriptions."""
        return [*self._subscribed]

    def _update_subscriber(self, id: Hashable, connection: Connection) -> None:
        """Start or stop polling a connection, depending on whether it has subscriptions."""
        if connection.is_subscribed:
            self._subscribed[id] = connection
            self._subscriber_poll.register(connection.number, select.POLLIN)
        elif self._subscribed.pop(id, None):
            self._subscriber_poll.unregister(connection.number)

    def _deterministic_info(self, answer: bytes) -> bytes:
        """Remove the lines that differ between runs from each INFO reply in `answer`."""
        parts, at = [], 0
        while found := _INFO_REPLY.search(answer, at):
            end = found.end() + int(found[1])
            info = self._filter_info(answer[found.end() : end])
            parts += [answer[at : found.start()], b"$%d\r\n%b" % (len(info), info)]
            at = end
        return b"".join((*parts, answer[at:]))

    def _filter_info(self, info: bytes) -> bytes:
        ids = {b"run_id": self.identity.run_id, b"master_replid": self.identity.replication_id}
        ids[b"master_replid2"] = self.identity.earlier_replication_id
        ids[b"used_memory"] = "1"  # within the maxmemory of the OOM refusal
        lines = (
            b"%b:%b\r\n" % (name, ids[name].encode()) if name in ids else line + b"\r\n"
            for line, name in _INFO_LINE.findall(b"\n" + info)
        )
        return b"".join(lines) + self.replicas.info_lines()

    def reset(self, scripts: Iterable[bytes] = ()) -> None:
        """Remove all data and connections, including those of forked processes, and load only `scripts`."""
        for line in _UNDO_REFUSAL.values():
            self.command(line)
        self._refusal = None
        for id in list(self._connections):
            self.close_connection(id)
        self.go_back(b"")
        self._compile(scripts)
        for kind in ("normal", "pubsub"):
            self.command(f"CLIENT KILL TYPE {kind}")
        self.identity, self.replicas = Identity(), Replicas()

    def _compile(self, scripts: Iterable[bytes]) -> None:
        """Make `scripts` the only known scripts, and compile those that the process lacks."""
        self.scripts.forget()
        self.scripts.learn(scripts)
        known = self.scripts.sources
        for source, is_compiled in zip(known.values(), self._compiled([*known]), strict=True):
            if not is_compiled:
                self.command("SCRIPT LOAD", source)

    def _compiled(self, hashes: Sequence[bytes]) -> list[int]:
        return self.command("SCRIPT EXISTS", *hashes) if hashes else []

    # -- faults

    def copy(self) -> bytes:
        """Return an RDB snapshot of the data. A fault can restore it here or in another process."""
        self.command("SAVE")
        return self._file.read_bytes()

    def restart(self, data: bytes | None = None) -> list[Hashable]:
        """Simulate a restart and return the ids of the connections that it closed.

        `data` is the snapshot that the new process finds on its disk. Empty bytes mean no data, and None means no loss.
        """
        cut = list(self._connections)
        for id in cut:
            self.close_connection(id)
        self.scripts.forget()
        if data is not None:
            self.go_back(data)
        self.identity = self.identity.restarted()
        return cut

    def fail_over(self, data: bytes) -> list[Hashable]:
        """Simulate a failover to a replica that has `data`. Unlike after `restart`, INFO names the old primary."""
        followed = self.identity
        cut = self.restart(data)
        self.identity = followed.promoted()
        return cut

    def let_lag(self, replica: Replica) -> None:
        """The replica gets no more writes."""
        replica.data, replica.offset = self.copy(), self.replicas.offset

    def promote(self, replica: Replica) -> list[Hashable]:
        """Simulate a failover to this replica. The others follow it."""
        cut = self.fail_over(self.copy() if replica.data is None else replica.data)
        self.identity = self.identity._replace(run_id=replica.run_id)
        self.replicas.all.remove(replica)
        for other in self.replicas.all:
            other.data = None
        return cut

    def go_back(self, data: bytes) -> None:
        """Replace the data of the running server, as restoring a machine snapshot would. Writes are accepted again."""
        self.accept_writes()
        if not data:
            self.command("FLUSHALL SYNC")
            return
        self._file.write_bytes(data)
        self.command("DEBUG RELOAD NOSAVE")

    def refuse_writes(self, refusal: Refusal) -> None:
        """Refuse writes until `accept_writes`. READONLY makes the server a replica. NOPERM refuses only PUBLISH."""
        self.accept_writes()
        self._refusal = refusal
        for line in _CAUSE_REFUSAL[refusal]:
            self.command(line)

    def accept_writes(self) -> None:
        if self._refusal is None:
            return
        self.command(_UNDO_REFUSAL[self._refusal])
        if self._refusal == "READONLY":
            self.identity = self.identity.promoted(in_place=True)
        self._refusal = None

    def names(self) -> list[bytes]:
        """Return all keys. They are sorted, so that a random choice among them is repeatable."""
        return sorted(self.command("KEYS *"))

    def members(self, key: bytes) -> list[bytes]:
        """Return the members of a sorted set, the values of a hash, or a string."""
        kind = self.command("TYPE", key)
        if kind == b"string":
            return [self.command("GET", key)]
        return list(self.command("ZRANGE", key, b"0", b"-1") if kind == b"zset" else self.command("HVALS", key))

    def expires(self, key: bytes) -> bool:
        return bool(self.command("PTTL", key) != -1)

    def evict(self, keys: list[bytes]) -> None:
        """Delete the keys, unless the server is refusing writes."""
        if self._refusal is not None:
            return
        for key in keys:
            self.command("UNLINK", key)

    @property
    def _file(self) -> Path:
        return self.folder / "dump.rdb"

    def command(self, line: str, *more: bytes) -> Any:
        """Run a command on the control connection and return its reply. Raises hiredis.ReplyError."""
        reader = hiredis.Reader()
        words: Any = (*shlex.split(line), *more)
        reader.feed(self._control.ask(hiredis.pack_command(words)))
        reply = reader.gets()
        if isinstance(reply, hiredis.ReplyError) and line not in _FAILS:
            raise reply
        return reply
