"""The two dependencies of the control plane: a real Redis whose connection a test can break, and a log without Raft.

Use it for one component of `decisions/` that reads or installs fences, or that proposes commands. `Log` commits each
command at once; if elections or a lost majority matter, use `raft_members`. No client operation runs here.
Two primaries may share the server: each has half of the partitions.
"""

from __future__ import annotations

import itertools
from collections.abc import Callable, Iterable, Sequence
from types import SimpleNamespace
from typing import Any

import hiredis

from simpul_server.decisions.node.fence_scripts import FenceScripts
from simpul_server.decisions.replicated import commands
from simpul_server.decisions.replicated.commands import ActivateScripts, Command, FoundCluster, Request, StageScripts
from simpul_server.decisions.replicated.machine import DecisionMachine
from simpul_server.error_registry import OutcomeUnknown, StoreUnavailable
from simpul_server.keys import COUNTER_BITS, PARTITIONS, Keys, Partition
from simpul_server.runtime.clock import wall_s
from simpul_server.store.connection.incarnation import Incarnation
from simpul_server.store.lua_build.bundle import pack, shipped
from tests.harness.in_process.blocking_redis import BlockingRedis
from tests.harness.in_process.small_script_set import small_set

_numbers = itertools.count(1)
SET = small_set(1)


class Primary(BlockingRedis):
    """A stand-in for `Link` that completes each call at once."""

    def __init__(self, port: int, name: str) -> None:
        super().__init__(port)
        self.address = name
        self.incarnation: Incarnation | None = Incarnation(
            f"run of {name}", f"data of {name}", "", "master", "9", False
        )
        self.connects = self.connection_number = 1
        self.offers = None
        self.is_admitted, self.may_evict, self.barrier = True, False, None
        self.refusal = StoreUnavailable(address=name, reason="connection refused")
        self.memory = SimpleNamespace(refusal=None)
        self.calls: list[str] = []
        """The names of the scripts that were called."""
        self.on_call: dict[str, Callable[[], Any]] = {}
        """By script: what happens before a call. A string that it returns is the error that Redis replies."""
        self.answers_lost: set[str] = set()
        """Scripts whose reply is lost."""
        self.ended: list[str] = []
        """Why the connection was closed."""
        self.has_doubtful_rights = False
        self.errors: dict[str, str | Exception] = {}
        """By the first word of a command: what Redis replies, or what happens to the connection."""
        self.explained: list[Exception] = []
        """Why it carries no traffic."""

    async def refresh_identity(self) -> None:
        """`incarnation` is always current."""

    def replace(self, **ids: str) -> None:
        """Another process answers, or the same one with other data."""
        assert self.incarnation is not None
        self.incarnation = self.incarnation._replace(**ids)  # type: ignore[arg-type]

    @property
    def is_up(self) -> bool:
        return self.incarnation is not None and self.is_admitted

    async def execute(self, *command: Any) -> Any:
        if self.incarnation is None:
            raise self.refusal
        broken = self.errors.get(command[0])
        if isinstance(broken, Exception):
            raise broken
        if broken:
            return hiredis.ReplyError(broken)
        name = _NAMES.get(command[1], "") if command[0] == "EVALSHA" else ""
        if name:
            self.calls.append(name)
        if name in self.on_call and (error := self.on_call[name]()):
            return hiredis.ReplyError(error)
        reply = self.ask(*command)
        if name in self.answers_lost:
            raise OutcomeUnknown(reason="the connection was lost")
        return reply

    async def execute_all(self, calls: Iterable[Sequence[Any]]) -> list[Any]:
        return [await self.execute(*call) for call in calls]

    def wait_for(self, replicas: tuple[str, ...], minimum: int, excused: tuple[str, ...] = ()) -> None:
        assert (replicas, minimum) == ((), 0), "it has no replicas"

    def reconnect(self, because: str) -> None:
        self.ended.append(because)

    def explain(self, error: Exception) -> None:
        self.explained.append(error)

    def recheck_rights(self) -> None:
        self.has_doubtful_rights = True


_NAMES = {script.sha: name for name, script in shipped().scripts.items() if name.startswith("fence.")}


class FencedRedis:
    """A stand-in for `Primaries`."""

    is_cluster = False
    has_one_address = False
    moving_address = None
    group = None

    def __init__(self, port: int, count: int = 1) -> None:
        self.keys = Keys(f"fenced-{next(_numbers)}")
        self.links = [Primary(port, f"redis{number}") for number in range(1, count + 1)]
        self.table = self.links * (PARTITIONS // count)
        primaries: Any = self
        self.scripts = FenceScripts(shipped(), primaries, self.keys)
        self.heeded: list[str] = []

    def partitions_of(self, link: Primary) -> tuple[Partition, ...]:
        return self.keys.partitions[self.links.index(link) :: len(self.links)]

    def handle_error_reply(self, error: str) -> None:
        self.heeded.append(error)

    def values(self, kind: str) -> list[str | None]:
        """Return the value of this key in each partition."""
        replies = [self.links[0].ask("GET", getattr(one, kind)) for one in self.keys.partitions]
        return [reply and reply.decode() for reply in replies]

    def put(self, kind: str, value: Any, *numbers: int) -> None:
        """Set this key in the given partitions, or in all. None deletes it."""
        for one in [self.keys.partitions[number] for number in numbers] or self.keys.partitions:
            self.links[0].ask(*(("DEL", getattr(one, kind)) if value is None else ("SET", getattr(one, kind), value)))

    def forget(self, *numbers: int) -> None:
        """Delete all data of the given partitions, or of all."""
        for kind in ("fence", "tokens", "versions", "cluster", "findings"):
            self.put(kind, None, *numbers)

    def be_of(self, cluster_id: str, generation: int) -> None:
        """Make the data belong to that cluster and generation."""
        self.put("cluster", cluster_id)
        self.put("fence", f"{generation}.{SET.version}")
        for kind in ("tokens", "versions"):
            self.put(kind, (generation << COUNTER_BITS) + 1)

    def close(self) -> None:
        for link in self.links:
            link.close()


class Log:
    """A stand-in for `Decisions` that commits each command at once."""

    def __init__(self) -> None:
        self.machine = DecisionMachine()
        self.index = 0

    def found(self) -> Log:
        for command in (FoundCluster("ours"), StageScripts(SET.version, pack(SET)), ActivateScripts(SET.version, "")):
            self.decide(command)
        return self

    def decide(self, command: Command, request_id: str | None = None) -> dict[str, Any]:
        self.index += 1
        request = Request(request_id or f"id-{self.index}", command, int(wall_s() * 1000))
        return self.machine.apply(self.index, commands.encode(request)).result()

    async def propose(self, command: Command, request_id: str | None = None, *_: Any, **__: Any) -> dict[str, Any]:
        return self.decide(command, request_id)

    async def confirm_read(self, *_: Any, **__: Any) -> None: ...
