"""Following, and what a Ready shows: rules so small that larger scenarios mostly work without them."""

from random import Random

from simpul_server.raft.core import Raft
from simpul_server.raft.members import Members
from simpul_server.raft.messages import (
    AppendReply,
    AppendRequest,
    HardState,
    HeartbeatReply,
    InstallSnapshot,
    Snapshot,
    VoteReply,
)
from simpul_server.raft.ready import ApplyAck
from simpul_server.raft.state import Stored
from tests.server.raft.world import ELECTION, World, config, log_of

MEMBERS = Members(("n1", "n2", "n3"))


def test_an_old_append_below_the_compacted_log_is_acknowledged_not_refused() -> None:
    world = World(3, trailing_entries=0)
    world.elect("n1")
    world.propose(b"a")
    world.propose(b"b")
    world.hosts["n2"].compact()
    core = world.core("n2")
    world.log_of_messages.clear()
    world.give(AppendRequest("n1", "n2", core.term, 1, core.term, (), 1))
    [reply] = world.of_type(AppendReply)
    assert (reply.rejected, reply.match) == (False, core.log.commit)


def test_the_sender_of_a_snapshot_is_the_leader_and_gets_an_acknowledgement() -> None:
    world = World(3)
    core = world.core("n1")
    world.tick("n1", ELECTION)
    world.give(InstallSnapshot("n2", "n1", 1, Snapshot(5, 1, MEMBERS)))
    assert (core.leader, core.election_elapsed) == ("n2", 0)
    assert world.of_type(AppendReply) == [AppendReply("n1", "n2", 1, 5)]


def test_a_reply_of_an_old_term_is_ignored() -> None:
    core = Raft(config("n1", 3), Random(1), Stored(HardState(5)))
    for message in (VoteReply("n2", "n1", 3, True), AppendReply("n2", "n1", 3, 0), HeartbeatReply("n2", "n1", 3, 0)):
        core.step(message)
    assert not core.has_ready()


def test_ready_includes_proposals_without_a_prior_has_ready_call() -> None:
    world = World(3)
    world.elect("n1")
    core = world.core("n1")
    core.propose(b"a")
    assert [message.to for message in core.ready().messages if isinstance(message, AppendRequest)] == ["n2", "n3"]


def test_an_old_or_excessive_apply_ack_moves_nothing() -> None:
    world = World(3)
    world.elect("n1")
    world.propose(b"a")
    core = world.core("n1")
    applied = core.log.applied
    core.advance(ApplyAck(applied + 5))
    core.advance(ApplyAck(0))
    assert core.log.applied == core.log.applying == applied


def test_a_redundant_snapshot_is_still_acknowledged() -> None:
    """Or the leader would send it again and again: one the commit index has passed, and one whose entry is held."""
    core = Raft(config("n1", 3), Random(1), Stored(HardState(1, None, 2), None, log_of(1, 1, 1)))
    core.step(InstallSnapshot("n2", "n1", 1, Snapshot(1, 1, MEMBERS, b"1")))
    core.step(InstallSnapshot("n2", "n1", 1, Snapshot(3, 1, MEMBERS, b"1\n2\n3")))
    said = [(m.match, m.rejected) for m in core.ready().messages if isinstance(m, AppendReply)]
    assert said == [(2, False), (3, False)]
    assert core.log.commit == 3


def test_an_apply_ack_counts_no_further_than_it_says() -> None:
    core = Raft(config("n1", 3, max_apply_bytes=1), Random(1), Stored(HardState(1, None, 2), None, log_of(1, 1)))
    first, second = core.ready().apply_ack, core.ready().apply_ack
    assert (first, second) == (ApplyAck(1), ApplyAck(2))
    core.advance(ApplyAck(1))
    assert (core.log.applied, core.log.applying) == (1, 2)
