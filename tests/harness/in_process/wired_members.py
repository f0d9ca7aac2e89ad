"""The production `Member` of several nodes in one process. Peer requests reach the real handlers without sockets.

Use it for what a member does on its own: founding, joining, restarting from its disk, and noticing its removal.
`raft_members` has Raft alone, which leaves the test in control of what is proposed. Neither has a Redis.
"""

from __future__ import annotations

import asyncio
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest

from simpul_server.decisions.member import Member
from simpul_server.raft.disk.storage import Compact, Identity, Job, Loaded, Save
from simpul_server.raft.peers.channel import Answer, Request
from simpul_server.raft.peers.connection import Connection, Unreachable
from simpul_server.raft.peers.listener import Listener, PeerHandler
from simpul_server.raft.peers.transport import Counts
from simpul_server.raft.state import Stored
from simpul_server.runtime.histogram import LatencyHistogram
from simpul_server.settings import config
from tests.harness.in_process.local_listener import SECRET
from tests.harness.in_process.prompt_disk import PromptDisk
from tests.harness.in_process.virtual_time import until


class Disk(PromptDisk):
    """Survives the members that use it."""

    def __init__(self) -> None:
        super().__init__()
        self.flush_times, self.flushes = LatencyHistogram(), 0
        self.identity: Identity | None = None
        self.error: Exception | None = None
        """Why it cannot be read."""
        self.is_started = False
        self.stopped = 0

    def load(self, expected: Identity) -> Loaded:
        if self.error is not None:
            raise self.error
        self.identity = self.identity or expected
        stored = Stored()
        for job in self.jobs:
            if isinstance(job, Save):
                kept = (
                    stored.entries
                    if not job.entries
                    else tuple(one for one in stored.entries if one.index < job.entries[0].index)
                )
                stored = Stored(job.hard_state or stored.hard_state, stored.snapshot, (*kept, *job.entries))
            elif isinstance(job, Compact):
                kept = tuple(one for one in stored.entries if one.index > job.snapshot.index)
                stored = Stored(stored.hard_state, job.snapshot, kept)
        return Loaded(self.identity, stored, {})

    def start(self) -> None:
        self.is_started = True

    def submit(self, job: Job, done: Callable[[], None]) -> None:
        super().submit(job, done if self.is_started else lambda: None)

    def stop(self, grace_s: float) -> bool:
        self.stopped += 1
        return not self.hangs


class Wire:
    """The network between members. Nodes in `away` neither receive requests nor respond."""

    def __init__(self, monkeypatch: pytest.MonkeyPatch, folder: Path) -> None:
        self.members: dict[str, Member] = {}
        """By their names among the members."""
        self.disks: dict[str, Disk] = {}
        self.away: set[str] = set()
        self.sent: list[tuple[str, str]] = []
        """To whom, and the path."""
        self.open: dict[Connection, str] = {}
        """The connections that were used and not closed, with the path of the last request."""
        self.more_answers: dict[str, dict[str, PeerHandler]] = {}
        self.ended: list[str] = []
        """Members whose processes had to end."""
        self._folder = folder
        wire = self

        async def post(connection: Connection, path: str, body: bytes, deadline_s: float) -> Answer:
            return await wire._post(connection, path, body, deadline_s)

        monkeypatch.setattr(Connection, "post", post)
        monkeypatch.setattr(Connection, "close", lambda connection: wire.open.pop(connection, None))

    async def _post(self, connection: Any, path: str, body: bytes, deadline_s: float) -> Answer:
        sender, to = connection._network._me, connection._node
        self.sent.append((to, path))
        self.open[connection] = path
        there = self.members.get(to) or next((one for one in self.members.values() if one.config.self_url == to), None)
        if there is None or self.away & {sender, there.id}:
            raise Unreachable("nothing listens there")
        answers = {**there.answers(), **self.more_answers.get(there.id, {})}
        if sender in there.network.others:
            there.network.on_contact()
        try:
            async with asyncio.timeout(deadline_s):
                return await Listener(there.network, answers, Counts())._handle(sender, Request(path, body))
        except TimeoutError:
            raise Unreachable(f"no answer within {deadline_s:g} s") from None

    def member(self, name: str, *founders: str, **env: str) -> Member:
        """Create a member with the disk of that name. `founders` are names, too."""
        disk = self.disks.setdefault(name, Disk())
        usual = {
            "NODE_ID": name,
            "SELF_URL": url_of(name),
            "PEERS": ",".join(map(url_of, founders)),
            "SIMPUL_CLUSTER_SECRET": SECRET,
            "SIMPUL_DATA": str(self._folder),
        }
        made = Member(config.load({**usual, **env}), lambda _, on_failure: disk)
        made.end_process = lambda: self.ended.append(made.id)
        self.members[made.id] = made
        return made

    async def found(self, *names: str) -> list[Member]:
        """Found a cluster of these nodes and wait until each is registered. The leader comes first."""
        made = [self.member(name, *names) for name in names]
        for one in made:
            one.start()
        await until(lambda: all(len(one.machine.state.nodes) == len(made) for one in made))
        return sorted(made, key=lambda one: not one.runner.leads())

    async def stop(self) -> None:
        for one in self.members.values():
            await one.stop()


def url_of(name: str) -> str:
    return f"http://{name}:8001"
