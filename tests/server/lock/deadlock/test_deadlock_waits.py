"""The leader's table of reported waits, with duplicate, late and reordered reports."""

import pickle

from simpul_server.lock.deadlock.graph import SHARED, Hold, Wait, WaitQueue, oldest_blocker
from simpul_server.lock.deadlock.reported_waits import ReportedWaits
from simpul_server.lock.deadlock.wait_reports import ReportedWait, WaitReport


def reported_wait(waiter: str, owner: str = "alice") -> ReportedWait:
    return ReportedWait(waiter.encode(), owner.encode(), ("r1",))


def report(
    number: int, *began: ReportedWait, ended: tuple[str, ...] = (), node: str = "n1", incarnation: str = "l1"
) -> WaitReport:
    return WaitReport(node, incarnation, 1, number, began, tuple(waiter.encode() for waiter in ended))


def waiting(table: ReportedWaits, owner: str = "alice") -> list[bytes]:
    return sorted(wait.waiter for wait in table.waits_of(owner.encode()))


def test_waits_are_known_by_owner_until_they_end() -> None:
    table = ReportedWaits()
    assert table.add(report(1, reported_wait("w1"), reported_wait("w2"), reported_wait("w3", "bob"))) == (
        reported_wait("w1"),
        reported_wait("w2"),
        reported_wait("w3", "bob"),
    )
    assert (waiting(table), waiting(table, "bob"), len(table)) == ([b"w1", b"w2"], [b"w3"], 3)
    table.add(report(2, ended=("w1", "w3", "never")))
    assert (waiting(table), waiting(table, "bob"), len(table)) == ([b"w2"], [], 1)
    assert (table.knows(b"w2"), table.knows(b"w1")) == (True, False)
    assert b"bob" not in pickle.dumps(table), "nothing is kept of an owner that waits no more"


def test_waits_are_listed_in_the_order_in_which_nodes_reported_them() -> None:
    table = ReportedWaits()
    for number, (waiter, node) in enumerate((("w1", "n1"), ("w2", "n2"), ("w3", "n1"), ("w1", "n2")), 1):
        table.add(report(number, reported_wait(waiter), node=node))
    assert [wait.waiter for wait in table.all()] == [b"w1", b"w2", b"w3"]


def test_the_oldest_hold_of_a_lock_is_known_while_somebody_waits_for_it() -> None:
    queue = WaitQueue((Hold(b"bob", 8, "exclusive"), Hold(b"eve", 7, "exclusive")), ())
    table = ReportedWaits()
    table.saw("r1", queue)
    assert table.oldest_tokens == {}
    table.add(report(1, reported_wait("w1"), reported_wait("w2")))
    table.saw("r1", queue)
    table.add(report(2, ended=("w2",)))
    assert table.oldest_tokens == {"r1": 7}
    table.add(report(3, ended=("w1",)))
    table.saw("r1", queue)
    assert table.oldest_tokens == {}


def test_oldest_blocker_excludes_the_only_waiter_and_readers_that_block_nobody() -> None:
    holds = Hold(b"a", 1, SHARED), Hold(b"b", 2, SHARED), Hold(b"c", 3, SHARED)
    reader, writer = Wait(b"w1", 1, b"d", SHARED), Wait(b"w2", 2, b"a", "exclusive")
    assert oldest_blocker(WaitQueue(holds, (reader,))) is None
    assert oldest_blocker(WaitQueue(holds, (reader, writer))) == holds[1]
    assert oldest_blocker(WaitQueue((Hold(b"a", 4, "exclusive"),), (writer,))) is None
    assert oldest_blocker(WaitQueue((Hold(b"a", 4, "exclusive"),), (writer, reader))) is not None


def test_duplicate_or_late_report_is_ignored() -> None:
    table = ReportedWaits()
    table.add(report(1, reported_wait("w1")))
    table.add(report(2, ended=("w1",)))
    assert table.add(report(2, reported_wait("w1"))) == ()
    assert table.add(report(1, reported_wait("w1"))) == ()
    assert len(table) == 0


def test_restarted_node_has_no_earlier_waits() -> None:
    table = ReportedWaits()
    table.add(report(9, reported_wait("old")))
    table.add(report(4, reported_wait("other"), node="n2"))
    table.add(report(1, reported_wait("new"), incarnation="l2"))
    assert waiting(table) == [b"new", b"other"]


def test_a_retry_through_another_node_is_the_same_wait_until_both_ended() -> None:
    table = ReportedWaits()
    table.add(report(1, reported_wait("w1")))
    table.add(report(1, reported_wait("w1"), node="n2"))
    assert len(table) == 1
    table.add(report(2, ended=("w1",)))
    assert waiting(table) == [b"w1"]
    table.add(report(2, ended=("w1",), node="n2"))
    assert waiting(table) == []


def test_wait_reported_again_is_returned_as_new_and_counted_once() -> None:
    table = ReportedWaits()
    table.add(report(1, reported_wait("w1")))
    assert table.add(report(2, reported_wait("w1"))) == (reported_wait("w1"),)
    table.add(report(3, ended=("w1",)))
    assert len(table) == 0


def test_new_term_starts_with_an_empty_table() -> None:
    table = ReportedWaits()
    table.add(report(7, ReportedWait(b"w1", b"alice", ("r1",), "client")))
    table.saw("r1", WaitQueue((), ()))
    table.take_over(2)
    assert vars(table) == {**vars(ReportedWaits()), "term": 2}
