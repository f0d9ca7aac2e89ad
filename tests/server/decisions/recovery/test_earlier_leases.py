"""A starting node accounts for the leases that an earlier process may have granted."""

import asyncio
import json
from pathlib import Path
from typing import cast

import pytest

from simpul_server.decisions.decide import Decisions
from simpul_server.decisions.recovery import earlier_leases, lease_file
from simpul_server.decisions.recovery.announcement import LeaseAnnouncement
from simpul_server.decisions.recovery.earlier_leases import EarlierLeases
from simpul_server.decisions.recovery.leases import Leases
from simpul_server.decisions.replicated.commands import (
    Command,
    ExpireLeases,
    RegisterNode,
    ReplaceDisk,
    ResumeNode,
    SuspendNode,
)
from simpul_server.decisions.replicated.machine import DecisionMachine
from simpul_server.error_registry import NotCommitted
from simpul_server.runtime.clock import steady_s
from tests.harness.in_process.late_decisions import LateDecisions

ME = "http://127.0.0.1:8001"
ANNOUNCED_MS = 600_000
WORST_MS = ANNOUNCED_MS * 1.01 / 0.99


class Node:
    """One disk and log, kept across restarts."""

    def __init__(self, folder: Path) -> None:
        self.machine = DecisionMachine()
        self.decisions = LateDecisions(self.machine)
        self.path = folder / "leases.json"

    async def register(self, lease_ms: int = ANNOUNCED_MS) -> None:
        await self.decisions.propose(RegisterNode(ME, "n1", "disk"))
        await self.announcement().replace(lease_ms)

    def announcement(self) -> LeaseAnnouncement:
        return LeaseAnnouncement(ME, self.machine, cast("Decisions", self.decisions))

    def start(self, *, is_disk_new: bool = False) -> tuple[EarlierLeases, Leases]:
        leases = Leases()
        decisions = cast("Decisions", self.decisions)
        lives = EarlierLeases(
            self.machine, decisions, self.announcement(), leases, path=self.path, is_disk_new=is_disk_new
        )
        return lives, leases


@pytest.fixture(autouse=True)
def _time_stands_still(monkeypatch: pytest.MonkeyPatch) -> None:
    now_s = steady_s()
    monkeypatch.setattr("simpul_server.runtime.system_calls.clock_s", lambda _: now_s)


@pytest.fixture
def registered_node(tmp_path: Path) -> Node:
    made = Node(tmp_path)
    asyncio.run(made.register())
    return made


def left_ms(node: Node, *, is_disk_new: bool = False) -> int:
    """The remaining lease time that a new process assumes."""
    lives, leases = node.start(is_disk_new=is_disk_new)
    asyncio.run(lives.take_into_account())
    return leases.left_ms()


def test_node_without_a_lease_file_assumes_the_announced_length(registered_node: Node) -> None:
    lives, leases = registered_node.start()
    asyncio.run(lives.take_into_account())
    asyncio.run(registered_node.announcement().replace(3_600_000))
    assert leases.left_ms() == pytest.approx(WORST_MS, abs=1), "announcements of this process do not count"


def test_start_catches_up_with_the_log_before_reading_the_announcement(
    registered_node: Node, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def catch_up(_: float) -> None:
        registered_node.decisions.decide_late()

    monkeypatch.setattr(registered_node.decisions, "confirm_read", catch_up)
    registered_node.decisions.is_late = True
    asyncio.run(registered_node.announcement().replace(6 * ANNOUNCED_MS))
    registered_node.decisions.is_late = False
    assert left_ms(registered_node) == pytest.approx(6 * WORST_MS, abs=1)


def test_cleanly_stopped_node_uses_its_lease_file_once(registered_node: Node) -> None:
    lives, _ = registered_node.start(is_disk_new=True)
    asyncio.run(lives.take_into_account())
    lives.store()
    assert left_ms(registered_node) == 0
    assert left_ms(registered_node) == pytest.approx(WORST_MS, abs=1), (
        "the file is gone: this process may have granted more"
    )


@pytest.mark.parametrize("is_interrupted", [False, True], ids=["started", "stopped again without a leader"])
def test_after_a_reboot_stored_leases_count_from_the_new_start(
    registered_node: Node, monkeypatch: pytest.MonkeyPatch, *, is_interrupted: bool
) -> None:
    lives, leases = registered_node.start(is_disk_new=True)
    asyncio.run(lives.take_into_account())
    leases.forget(steady_s() + 100)
    lives.store()
    monkeypatch.setattr(lease_file, "boot_id", lambda: "another")
    monkeypatch.setattr(earlier_leases, "steady_s", lambda: steady_s() + 50)
    if is_interrupted:
        registered_node.start()[0].store()
    assert left_ms(registered_node) == pytest.approx(150_000, abs=1)


def test_after_a_reboot_a_lease_file_of_release_0_4_0_counts_as_a_crash(registered_node: Node) -> None:
    stored = {"boot": "another", "ends_at": 0.0, "forgotten_end_at": 0.0, "known_at": 5.0, "holds": []}
    registered_node.path.write_text(json.dumps(stored))
    assert left_ms(registered_node) == pytest.approx(WORST_MS, abs=1)


def test_a_node_that_registers_again_announces_before_its_first_grant(tmp_path: Path) -> None:
    """Otherwise the log would look as it did when an earlier process stored its leases."""
    node = Node(tmp_path)
    announcement, decisions = node.announcement(), cast("Decisions", node.decisions)
    asyncio.run(
        EarlierLeases(
            node.machine, decisions, announcement, Leases(), path=node.path, is_disk_new=False
        ).take_into_account()
    )
    asyncio.run(node.decisions.propose(RegisterNode(ME, "n1", "disk")))
    assert announcement.lease_ms == 0
    asyncio.run(announcement.replace(60_000))
    assert announcement.lease_ms == 60_000


def test_leases_expire_only_under_the_suspension_that_the_leader_saw(registered_node: Node) -> None:
    def decide(*commands: Command) -> None:
        for command in commands:
            asyncio.run(registered_node.decisions.propose(command))

    decide(SuspendNode(ME))
    decide(ResumeNode(ME), SuspendNode(ME), ExpireLeases(ME, registered_node.machine.state.suspensions[ME].index))
    assert left_ms(registered_node) == pytest.approx(WORST_MS, abs=1)
    decide(ExpireLeases(ME, registered_node.machine.state.suspensions[ME].index))
    lives, leases = registered_node.start()
    asyncio.run(lives.take_into_account())
    assert leases.left_ms() == 0
    with pytest.raises(NotCommitted, match="do not count the leader's leases"):
        asyncio.run(lives.adopt_leases(1_000))


def test_node_stopped_before_it_knew_its_earlier_leases_writes_no_lease_file(registered_node: Node) -> None:
    lives, _ = registered_node.start()
    lives.store()
    assert left_ms(registered_node) == pytest.approx(WORST_MS, abs=1)


def test_new_disk_has_earlier_leases_only_if_it_replaces_another(registered_node: Node) -> None:
    assert left_ms(registered_node, is_disk_new=True) == 0
    asyncio.run(registered_node.decisions.propose(ReplaceDisk(ME, "disk")))
    assert left_ms(registered_node, is_disk_new=True) == pytest.approx(WORST_MS, abs=1)


def test_late_shorter_announcement_of_an_earlier_process_is_void(registered_node: Node) -> None:
    async def restart_beside_a_late_decision() -> int:
        registered_node.decisions.is_late = True
        await registered_node.announcement().replace(60_000)
        registered_node.decisions.is_late = False
        lives, _ = registered_node.start()
        await lives.take_into_account()
        registered_node.decisions.decide_late()
        return registered_node.announcement().lease_ms

    assert asyncio.run(restart_beside_a_late_decision()) == ANNOUNCED_MS


def test_leases_of_a_former_cluster_are_announced_and_outlive_a_crash(registered_node: Node) -> None:
    lives, leases = registered_node.start(is_disk_new=True)
    with pytest.raises(NotCommitted):
        asyncio.run(lives.adopt_leases(3_600_000))
    asyncio.run(lives.take_into_account())
    asyncio.run(lives.adopt_leases(3_600_000))
    assert leases.left_ms() == pytest.approx(3_600_000 * 1.01 / 0.99, abs=1)
    assert registered_node.announcement().lease_ms == 3_600_000, "so that a silent node counts with them"
    announced = registered_node.announcement().decided
    asyncio.run(lives.adopt_leases(3_600_000))
    assert registered_node.announcement().decided == announced, "a repeat needs no decision"
    assert left_ms(registered_node) == pytest.approx(3_600_000 * 1.01 / 0.99, abs=1)


def test_nothing_is_taken_into_account_while_no_leader_decides(registered_node: Node) -> None:
    async def decide_nothing() -> None:
        registered_node.decisions.is_late = True
        lives, _ = registered_node.start()
        with pytest.raises(NotCommitted, match="which leases this node may grant"):
            await lives.take_into_account()
        assert not lives.is_ready
        registered_node.decisions.is_late = False
        await lives.take_into_account()
        registered_node.decisions.is_late = True
        with pytest.raises(NotCommitted, match="leases of the former cluster"):
            await lives.adopt_leases(3_600_000)

    asyncio.run(decide_nothing())


def test_unregistered_node_adopts_no_leases(tmp_path: Path) -> None:
    async def adopt() -> None:
        node = Node(tmp_path)
        lives, _ = node.start(is_disk_new=True)
        await lives.take_into_account()
        for lease_ms in (1_000, 3_600_000):
            with pytest.raises(NotCommitted):
                await lives.adopt_leases(lease_ms)
        assert not node.machine.state.outcomes, "it proposes nothing that would be refused"

    asyncio.run(adopt())
