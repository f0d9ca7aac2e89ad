"""Replication: probing, the window, back-tracking, duplicates, bounds, slow followers."""

from simpul_server.raft.events import SnapshotReceived, SnapshotSent
from simpul_server.raft.members import Members
from simpul_server.raft.messages import (
    AppendReply,
    AppendRequest,
    Entry,
    HardState,
    Heartbeat,
    InstallSnapshot,
    Snapshot,
)
from simpul_server.raft.progress import Mode, Progress
from simpul_server.raft.state import Stored
from tests.server.raft.world import ELECTION, HEARTBEAT, World, log_of

MEMBERS = Members(("n1", "n2", "n3"))


def _follower(world: World, node: str, term: int, log: tuple[Entry, ...]) -> None:
    world.hosts[node].stored = Stored(HardState(term, None, 0), None, log)
    world.restart(node)


def test_a_delayed_duplicate_append_does_not_truncate_later_entries() -> None:
    """§5.3: only a conflict removes entries."""
    world = World(3)
    entries = log_of(1, 1, 1)
    world.give(AppendRequest("n2", "n1", 1, 0, 0, entries, 0))
    world.give(AppendRequest("n2", "n1", 1, 0, 0, entries[:1], 0))
    assert world.core("n1").log.last == 3
    assert [message.match for message in world.of_type(AppendReply)] == [3, 1]


def test_a_follower_commits_no_further_than_a_request_proves() -> None:
    """§5.3: its own tail may be another leader's, whatever the leader has committed."""
    world = World(3)
    _follower(world, "n1", 2, log_of(1, 2, 2))
    world.give(AppendRequest("n2", "n1", 3, 1, 1, (), 3))
    assert world.core("n1").log.commit == 1


def test_a_heartbeat_commits_only_what_the_follower_holds() -> None:
    world = World(3)
    world.elect("n1")
    world.isolate("n3")
    world.propose(b"a")
    world.run(HEARTBEAT)
    world.log_of_messages.clear()
    world.run(HEARTBEAT)
    match = {to: peer.match for to, peer in world.core("n1").peers.items()}
    beats = world.of_type(Heartbeat)
    assert {message.to for message in beats} == {"n2", "n3"}
    assert all(message.commit <= match[message.to] for message in beats)


def test_an_ack_of_an_old_term_does_not_count() -> None:
    """The acknowledged entry may be gone: n3 took it in term 1 and lost it to another leader since."""
    world = World(3)
    world.elect("n1")
    old_term = world.core("n1").term
    world.restart("n1")
    world.elect("n1")
    assert world.core("n1").term > old_term
    world.isolate("n1")
    last = world.propose(b"a", "n1").index
    world.core("n1").step(AppendReply("n3", "n1", old_term, last))
    assert world.core("n1").log.commit < last


def test_a_probing_leader_sends_one_request_until_answered_then_streams() -> None:
    """etcd's probe-and-replicate."""
    world = World(3)
    world.elect("n1")
    world.isolate("n3")
    world.run(2 * ELECTION)
    core = world.core("n1")
    core.report_unreachable("n3")
    assert core.peer_states()["n3"].mode == "probe"
    world.log_of_messages.clear()
    for number in range(5):
        world.propose(b"%d" % number)
    assert [m for m in world.of_type(AppendRequest) if m.to == "n3"] == []
    world.heal()
    world.run(HEARTBEAT + 1)
    assert core.peer_states()["n3"].mode == "replicate"
    assert core.peers["n3"].match == core.log.last


def test_a_rejection_names_the_index_to_retry_from() -> None:
    world = World(3)
    world.elect("n1")
    world.isolate("n3")
    for number in range(5):
        world.propose(b"%d" % number)
    world.core("n1").transfer_leadership("n2")
    world.deliver()
    core = world.core("n2")
    core.step(AppendReply("n3", "n2", core.term, 0, True, core.peers["n3"].next - 1, 2, 1))
    assert core.peers["n3"].next == 3


def test_a_stale_refusal_does_not_move_a_follower_back() -> None:
    peer = Progress(next=10, match=0)
    assert peer.refused(9, 5)
    assert peer.next == 5
    assert not peer.refused(9, 3), "the probe at 9 was already answered"
    peer.acknowledged(7)
    assert (peer.match, peer.next, peer.mode) == (7, 8, Mode.REPLICATE)
    assert not peer.refused(6, 2), "what is acknowledged cannot be refused"
    assert (peer.match, peer.next) == (7, 8)


def test_a_slow_follower_gets_a_snapshot_once_its_entries_are_compacted() -> None:
    """etcd's slow-follower-after-compaction: entries while they last, then one snapshot, then entries."""
    world = World(3, trailing_entries=2)
    world.elect("n1")
    world.isolate("n3")
    for number in range(10):
        world.propose(b"%d" % number)
    world.hosts["n1"].compact()
    world.heal()
    world.run(2 * HEARTBEAT + 1)
    assert len([m for m in world.of_type(InstallSnapshot) if m.to == "n3"]) == 1
    core = world.core("n1")
    assert core.log.snapshot
    assert SnapshotSent(core.term, "n3", core.log.snapshot.index) in world.hosts["n1"].events
    assert SnapshotReceived(core.term, core.log.snapshot.index) in world.hosts["n3"].events
    world.propose(b"after")
    world.agree(*(b"%d" % number for number in range(10)), b"after")
    assert world.core("n1").peers["n3"].mode is Mode.REPLICATE


def test_a_follower_within_the_trailing_entries_gets_no_snapshot() -> None:
    world = World(3, trailing_entries=20)
    world.elect("n1")
    world.isolate("n3")
    for number in range(10):
        world.propose(b"%d" % number)
    world.hosts["n1"].compact()
    world.heal()
    world.run(2 * HEARTBEAT + 1)
    assert world.of_type(InstallSnapshot) == []
    world.agree(*(b"%d" % number for number in range(10)))


def test_a_lost_snapshot_is_sent_again() -> None:
    world = World(3, trailing_entries=0, snapshot_retry_ticks=ELECTION)
    world.elect("n1")
    world.isolate("n3")
    world.propose(b"a")
    world.hosts["n1"].compact()
    world.heal()
    world.lose = lambda message: isinstance(message, InstallSnapshot)
    world.run(ELECTION)
    assert world.of_type(InstallSnapshot)
    world.lose = lambda _message: False
    world.run(2 * ELECTION)
    world.agree(b"a")


def test_a_reported_snapshot_failure_is_retried_at_the_next_heartbeat() -> None:
    world = World(3, trailing_entries=0, snapshot_retry_ticks=100)
    world.elect("n1")
    world.isolate("n3")
    world.propose(b"a")
    world.hosts["n1"].compact()
    world.heal()
    world.lose = lambda message: isinstance(message, InstallSnapshot)
    world.run(ELECTION)
    world.lose = lambda _message: False
    world.core("n1").report_snapshot("n3", delivered=False)
    world.run(2 * HEARTBEAT + 1)
    world.agree(b"a")


def test_a_snapshot_that_the_log_already_covers_only_commits() -> None:
    world = World(3)
    world.give(AppendRequest("n2", "n1", 1, 0, 0, log_of(1, 1, 1, 1), 0))
    world.give(InstallSnapshot("n2", "n1", 1, Snapshot(2, 1, MEMBERS, b"1\n2")))
    assert world.core("n1").log.commit == 2
    assert world.core("n1").log.last == 4
    assert world.hosts["n1"].stored.snapshot is None


def test_an_old_ack_does_not_lower_what_a_follower_is_known_to_hold() -> None:
    peer = Progress(next=1)
    assert peer.acknowledged(5)
    assert not peer.acknowledged(3)
    assert not peer.acknowledged(5)
    assert (peer.match, peer.next) == (5, 6)


def test_a_follower_that_awaits_a_snapshot_is_not_probed_because_of_an_old_refusal() -> None:
    peer = Progress(next=4)
    peer.await_snapshot(9)
    assert not peer.refused(3, 2)
    assert peer.mode is Mode.SNAPSHOT
    assert not peer.may_send(8)
    assert peer.acknowledged(9)
    assert (peer.match, peer.next, peer.mode) == (9, 10, Mode.REPLICATE)
