"""What nodes exchange outside Raft: ended leases and installed scripts."""

import asyncio
from types import SimpleNamespace
from typing import Any

import pytest

from simpul_server.decisions.node import script_sources
from simpul_server.decisions.node.script_sources import ScriptSources
from simpul_server.decisions.recovery import ended_leases
from simpul_server.decisions.recovery.ended_leases import NOTIFY_EVERY_S, EndedLeases
from simpul_server.decisions.recovery.leases import Leases
from simpul_server.error_registry import RaftMessageInvalid, ScriptSetNotInstalled
from simpul_server.raft.peers.channel import Answer
from simpul_server.raft.peers.connection import Unreachable
from simpul_server.runtime import background
from simpul_server.runtime.clock import steady_s
from simpul_server.store.lua_build.bundle import pack
from tests.harness.in_process.fenced_redis import Log
from tests.harness.in_process.small_script_set import small_set
from tests.harness.in_process.virtual_time import VIRTUAL_TIME, Backend

A, B = "http://a", "http://b"


@pytest.fixture
def anyio_backend() -> Backend:
    return VIRTUAL_TIME


class Others:
    """A fake network with connections to the other nodes."""

    def __init__(self) -> None:
        self.others: tuple[str, ...] = (A, B)
        self.leases = {A: Leases(), B: Leases()}
        self.notified: list[str] = []
        self.answers: dict[str, Answer | Exception] = {}
        self.closed: list[str] = []

    def connect(self, _: Any, node: str, __: int, **_timeouts: float) -> Any:
        async def post(_: str, body: bytes, __: float) -> Answer:
            self.notified.append(node)
            answer = self.answers.get(node, Answer("", b""))
            if isinstance(answer, Exception):
                raise answer
            if not answer.refusal:
                network: Any = self
                await EndedLeases(self.leases[node], network).handle("", body)
            return answer

        return SimpleNamespace(post=post, close=lambda: self.closed.append(node))


class TestEndedLeases:
    @pytest.fixture
    def others(self, monkeypatch: pytest.MonkeyPatch) -> Others:
        made = Others()
        monkeypatch.setattr(ended_leases, "Connection", made.connect)
        monkeypatch.setattr(background, "phase_s", 0.25)  # by chance, the first round could be left out
        return made

    def releasing(self, others: Others) -> EndedLeases:
        network: Any = others
        return EndedLeases(Leases(), network)

    async def test_every_other_node_is_notified_once_with_retries_until_it_accepts(self, others: Others) -> None:
        for leases in others.leases.values():
            leases.granted(b"lock", b"alice", 7, "exclusive", 600_000, sent_at=steady_s())
        ended = self.releasing(others)
        others.answers = {A: Unreachable("lost"), B: Answer("raft_stranger", b"")}
        ended.note(b"lock", b"alice", 7, 1)
        ended.start()
        await asyncio.sleep(3 * NOTIFY_EVERY_S)
        assert (others.notified.count(A), others.notified.count(B)) == (3, 3)
        others.answers.clear()
        await asyncio.sleep(5 * NOTIFY_EVERY_S)
        assert (others.notified.count(A), others.notified.count(B)) == (4, 4)
        assert [leases.left_ms() for leases in others.leases.values()] == [0, 0]
        await ended.stop()
        assert sorted(others.closed) == [A, B]

    async def test_nothing_is_kept_for_a_node_that_left(self, others: Others) -> None:
        ended = self.releasing(others)
        others.answers = {A: Unreachable("lost"), B: Unreachable("lost")}
        ended.note(b"lock", b"alice", 7, 1)
        ended.start()
        await asyncio.sleep(1.5 * NOTIFY_EVERY_S)
        others.others = (A,)
        others.notified.clear()
        await asyncio.sleep(2 * NOTIFY_EVERY_S)
        assert (others.notified, others.closed) == ([A, A], [B])
        await ended.stop()

    async def test_oldest_notifications_are_dropped_when_too_many_are_pending(
        self, others: Others, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        monkeypatch.setattr(ended_leases, "PENDING_MAX", 2)
        for token in (1, 2, 3):
            others.leases[A].granted(b"%d" % token, b"alice", token, "exclusive", 600_000, sent_at=steady_s())
        ended = self.releasing(others)
        for token in (1, 2, 3):
            ended.note(b"%d" % token, b"alice", token, 1)
        ended.start()
        await asyncio.sleep(1.5 * NOTIFY_EVERY_S)
        assert [others.leases[A].token_of(b"%d" % token, b"alice") for token in (1, 2, 3)] == [1, 0, 0]
        await ended.stop()

    async def test_malformed_notification_is_refused(self, others: Others) -> None:
        with pytest.raises(RaftMessageInvalid):
            await self.releasing(others).handle(A, b"?")


class TestScriptSources:
    OWN, OTHER = small_set(1), small_set(2)

    @pytest.mark.parametrize(
        ("version", "offered", "is_staged"),
        [
            (OWN.version, None, True),
            (OTHER.version, Answer("", pack(OTHER)), True),
            (OTHER.version, Answer("", pack(OWN)), False),
            (OTHER.version, Answer("", b"damaged"), False),
            (OTHER.version, Answer("", b""), False),
            (OTHER.version, Answer("raft_stranger", pack(OTHER)), False),
            (OTHER.version, None, False),
        ],
    )
    async def test_scripts_come_only_from_an_installation_that_has_them(
        self, version: str, offered: Answer | None, is_staged: bool, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        async def request_once(*_: Any, **__: Any) -> Answer | None:
            return offered

        monkeypatch.setattr(script_sources, "request_once", request_once)
        log = Log()
        decisions: Any = log
        network: Any = SimpleNamespace(others=(A, B))
        sources = ScriptSources(self.OWN, log.machine, decisions, network)
        if not is_staged:
            with pytest.raises(ScriptSetNotInstalled):
                await sources.stage(version, None, by="")
            return
        for _ in range(2):
            await sources.stage(version, None, by="")
            assert ([*log.machine.state.script_sets], log.index) == ([version], 1)

    async def test_node_serves_only_the_script_set_it_was_installed_with(self) -> None:
        nothing: Any = None
        sources = ScriptSources(self.OWN, Log().machine, nothing, nothing)
        assert await sources.handle(A, self.OWN.version.encode()) == pack(self.OWN)
        assert await sources.handle(A, self.OTHER.version.encode()) == b""
