"""What the cluster decides: which commands it refuses, how much it keeps, and what it remembers of a request."""

from collections.abc import Sequence
from typing import Any

import pytest

from simpul_server.api.scope import key_id_of
from simpul_server.decisions.replicated import commands
from simpul_server.decisions.replicated.commands import (
    AdoptData,
    AnnounceLongestLease,
    AssignPartitions,
    Command,
    CreateKey,
    EnforceKeys,
    ForceRelease,
    ForgetNode,
    FoundCluster,
    RegisterNode,
    RemoveTenant,
    ReplaceDisk,
    Request,
    RevokeKey,
    RotateKey,
    SetTenant,
)
from simpul_server.decisions.replicated.machine import DecisionMachine
from simpul_server.decisions.replicated.rules import access, forced_releases, generations, membership
from simpul_server.keys import PARTITIONS
from simpul_server.limits import LEASE_MS_MAX, LEASE_MS_MIN

A, B = "http://127.0.0.1:8001", "http://127.0.0.1:8002"
SHOP = SetTenant("shop", "shop/", 0, 0)
SHOPS_KEY = CreateKey(b"0" * 32, "billing", ("queue:publish:shop/",), "shop")
KEY_ID = key_id_of(SHOPS_KEY.digest)


class Log:
    """Its entries, applied one after the other."""

    def __init__(self, *begins_with: Command) -> None:
        self.machine = DecisionMachine()
        self.index = 0
        assert {self.add(one) for one in begins_with} <= {"ok"}

    def add(self, command: Command, request_id: str = "") -> str:
        self.index += 1
        request = Request(request_id or f"id-{self.index}", command, at_ms=1_000)
        return self.machine.apply(self.index, commands.encode(request)).code


def numbered(number: int) -> dict[str, Sequence[Command]]:
    """Commands that add one more of something, by the limit for it."""
    url, name = f"http://127.0.0.1:{number}", f"name-{number}"
    return {
        "NODES_MAX": [RegisterNode(url, name, name)],
        "LOST_DISKS_MAX": [RegisterNode(A, "a", name), ReplaceDisk(A, name)],
        "TENANTS_MAX": [SetTenant(name, f"{name}/", 0, 0)],
        "KEYS_MAX": [CreateKey(b"%d" % number * 32, name, ("queue:publish:",))],
        "ADOPTED_MAX": [AdoptData(name, 0)],
    }


@pytest.mark.parametrize("limit", numbered(0))
def test_permanent_state_has_a_size_limit(limit: str, monkeypatch: pytest.MonkeyPatch) -> None:
    (module,) = (one for one in (access, generations, membership) if hasattr(one, limit))
    monkeypatch.setattr(module, limit, 2)
    log = Log(*numbered(1)[limit], *numbered(2)[limit])
    *_, refused = [log.add(one) for one in numbered(3)[limit]]
    assert refused != "ok"
    if limit != "LOST_DISKS_MAX":
        assert [log.add(one) for one in numbered(2)[limit]] == ["ok"], "it is there already"


@pytest.mark.parametrize(
    ("before", "command", "is_taken"),
    [
        ([], AdoptData("other", 0), True),
        ([], AdoptData("other", LEASE_MS_MAX), True),
        ([], AdoptData("other", LEASE_MS_MAX + 1), False),
        ([FoundCluster("own")], AdoptData("own", 0), False),
        ([RegisterNode(A, "a", "d")], AnnounceLongestLease(A, 0, LEASE_MS_MIN), True),
        ([RegisterNode(A, "a", "d")], AnnounceLongestLease(A, 0, LEASE_MS_MIN - 1), False),
        ([], AnnounceLongestLease(A, 0, LEASE_MS_MIN), False),
        ([], SHOPS_KEY, False),
        ([SHOP], SHOPS_KEY, True),
        ([SHOP, RemoveTenant("shop")], SHOPS_KEY, False),
        ([], RemoveTenant("shop"), False),
        ([SHOP, SHOPS_KEY], RemoveTenant("shop"), False),
        ([SHOP, SHOPS_KEY, RevokeKey(KEY_ID)], RemoveTenant("shop"), True),
        ([SHOP, SHOPS_KEY], SetTenant("shop", "other/", 0, 0), False),
        ([], RevokeKey(KEY_ID), False),
        ([], RotateKey(KEY_ID, b"1" * 32, 0, 0), False),
        ([RegisterNode(A, "a", "d"), AssignPartitions(0, (A,) * PARTITIONS)], ForgetNode(A), False),
    ],
    ids=repr,
)
def test_command_is_accepted_only_if_it_is_valid_in_the_current_state(
    before: list[Command], command: Any, is_taken: bool
) -> None:
    assert (Log(*before).add(command) == "ok") is is_taken


def test_nothing_is_known_of_a_forgotten_node() -> None:
    log = Log(
        RegisterNode(A, "a", "d"), RegisterNode(B, "b", "e"), AnnounceLongestLease(A, 0, LEASE_MS_MIN), ForgetNode(A)
    )
    assert (list(log.machine.state.nodes), log.machine.state.covers) == ([B], {})


def test_every_change_of_keys_and_tenants_is_announced_by_its_index() -> None:
    log = Log()
    for command in (SHOP, SHOPS_KEY, EnforceKeys(True), RevokeKey(KEY_ID), RemoveTenant("shop")):
        assert log.add(command) == "ok"
        assert log.machine.state.access_index == log.index


def test_the_latest_forced_releases_are_kept_and_the_last_one_whole(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(forced_releases, "FORCED_KEPT", 3)
    monkeypatch.setattr(forced_releases, "FORCED_HOLDS_KEPT", 4)

    def kept(*sizes: int) -> list[int]:
        log = Log(*(ForceRelease("r", tuple((f"o{at}", at) for at in range(size)), "why") for size in sizes))
        return [len(one.holds) for one in log.machine.state.forced]

    assert kept(1, 1, 1, 1) == [1, 1, 1]
    assert kept(1, 2, 2) == [2, 2]
    assert kept(1, 5) == [5]


def test_a_request_id_has_one_outcome_also_after_a_restart() -> None:
    log, other, changes = Log(), DecisionMachine(), []
    assert log.add(SHOP, "once") == log.add(SHOP, "once") == "ok"
    other.on_change(lambda: changes.append(other.state))
    other.restore(log.machine.save())
    log.machine = other
    assert changes == [other.state]
    assert (log.add(SHOP, "once"), log.add(SHOPS_KEY, "once")) == ("ok", "request_id_reused")


def test_unreadable_entry_or_snapshot_is_detected_before_it_is_applied() -> None:
    machine = DecisionMachine()
    assert machine.objection(commands.encode(Request("id", SHOP))) == machine.snapshot_objection(machine.save()) == ""
    assert machine.objection(b"?")
    assert machine.snapshot_objection(b"?")
