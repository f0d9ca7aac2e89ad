"""Owners of the same name that belong to different clients."""

import pytest

from simpul_server.lock.deadlock.clients import with_clients, without_clients
from simpul_server.lock.deadlock.graph import Hold, Wait, WaitQueue
from simpul_server.lock.deadlock.needs import Step
from simpul_server.lock.deadlock.wait_reports import ReportedWait

HOLD = Hold(b"bob", 1, "exclusive")
MINE = ReportedWait(b"w1", b"bob", ("mine/2",), "me", (b"mine/", b"both/"))
THEIRS = ReportedWait(b"w2", b"bob", ("theirs/1",), "somebody else", (b"theirs/", b"both/"))
KEYLESS = ReportedWait(b"w3", b"bob", ("any",))


@pytest.mark.parametrize(
    ("resource", "reported", "is_one_with"),
    [
        ("mine/1", [MINE, THEIRS], MINE),
        ("theirs/2", [MINE, THEIRS], THEIRS),
        ("mine/1", [THEIRS], None),
        ("both/1", [MINE, THEIRS], None),
        ("both/1", [MINE], MINE),
        ("any", [KEYLESS], KEYLESS),
    ],
)
def test_a_hold_belongs_to_the_client_that_waits_in_its_name_and_may_use_its_lock(
    resource: str, reported: list[ReportedWait], is_one_with: ReportedWait | None
) -> None:
    waits = tuple(Wait(one.waiter, 1, one.owner, "exclusive") for one in reported)
    qualified = with_clients({b"l": WaitQueue((HOLD,), waits)}, {b"l": resource}, lambda _: reported)[b"l"]
    same = [one.waiter for one in qualified.waits if one.owner == qualified.holds[0].owner]
    assert same == ([is_one_with.waiter] if is_one_with else [])
    assert without_clients((Step(b"l", qualified.waits[0], qualified.holds[0]),)) == (Step(b"l", waits[0], HOLD),)
