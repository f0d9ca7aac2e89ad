"""Members come and go: voters, learners, and the rules of the thesis's chapter 4."""

import pytest

from simpul_server.raft.errors import ChangeRefused, NotLeader, Obstacle, Transferring, UnknownMember
from simpul_server.raft.log import Log
from simpul_server.raft.members import Members
from simpul_server.raft.messages import Entry, EntryKind, PreVoteReply, Snapshot, VoteReply
from simpul_server.raft.ready import Role
from tests.server.raft.world import ELECTION, HEARTBEAT, World


def grow(world: World, *nodes: str) -> None:
    """Make voters of these, one after another."""
    for node in nodes:
        leader = world.leader()
        world.core(leader).add_learner(node)
        world.run(ELECTION)
        world.core(leader).promote(node)
        world.run(ELECTION)


def obstacle_to(world: World, change: str, *of: str) -> Obstacle:
    """Why the leader refuses; nothing was changed then."""
    core = world.core(world.leader())
    before = (core.log.last, core.log.members)
    with pytest.raises(ChangeRefused) as refusal:
        getattr(core, change)(*of)
    assert (core.log.last, core.log.members) == before
    return refusal.value.obstacle


def test_members_are_written_so_that_releases_without_learners_read_voters() -> None:
    members = Members(("a", "b")).with_learner("d").with_learner("c")
    assert members.lines() == ("a", "b", "c learner", "d learner")
    assert Members.decode(members.encode()) == members
    assert members.with_voter("c") == Members(("a", "b", "c"), ("d",))
    assert members.without("d").without("a") == Members(("b",), ("c",))
    assert Members(("http://a", "http://b"), ("http://b#2", "http://c#1")).at("http://b") == "http://b"
    assert Members(("http://a",), ("http://c#1",)).at("http://c") == "http://c#1"
    assert Members(("http://a",)).at("http://c") is None
    assert members.with_learner("a") == Members(("b",), ("a", "c", "d")), "it loses its vote and stays"
    with pytest.raises(ValueError, match="x is a witness"):
        Members.of_lines(["a", "x witness"])
    assert Members.of_lines([""]) == Members()


def test_a_member_that_moves_keeps_its_name() -> None:
    members = Members(("http://a", "http://b"), ("http://c#1", "http://d#2"))
    moved = members.with_url("http://c#1", "http://x").with_url("http://b", "http://c")
    assert moved.lines() == ("http://a", "http://b voter http://c", "http://c#1 learner http://x", "http://d#2 learner")
    assert Members.decode(moved.encode()) == moved
    assert {moved.at(url) for url in ("http://c", "http://x")} == {"http://b", "http://c#1"}
    assert moved.at("http://b") is None
    assert moved.url_of("http://b") == "http://c"
    assert moved.url_of("http://e#3") == "http://e", "a node that is no member"
    assert moved.with_learner("http://b").with_voter("http://b") == moved
    assert moved.without("http://b").with_learner("http://b").url_of("http://b") == "http://b"
    assert moved.with_url("http://b", "http://y").url_of("http://b") == "http://y"
    assert moved.with_url("http://b", "http://c") == moved, "it is there already"
    back = moved.with_url("http://b", "http://b")
    assert back.url_of("http://b") == "http://b"
    assert [back.earlier_url_of(node) for node in ("http://a", "http://b", "http://c#1")] == [
        "http://a",
        "http://c",
        "http://c",
    ]
    assert Members.decode(back.encode()) == back
    assert back.without("http://b").without("http://c#1") == members.without("http://b").without("http://c#1")


def test_all_members_learn_the_new_address_of_a_member() -> None:
    world = World(3)
    world.elect("n1")
    core = world.core("n1")
    with pytest.raises(UnknownMember):
        core.move("n4", "http://x")
    core.move("n2", "http://x")
    assert obstacle_to(world, "move", "n2", "http://y") is Obstacle.CHANGING
    world.run(ELECTION)
    assert {world.core(node).log.members for node in world.hosts} == {core.log.members}
    assert core.log.members.url_of("n2") == "http://x"
    assert core.log.members.voters == ("n1", "n2", "n3")
    world.propose(b"a")
    world.agree(b"a")


def test_from_one_voter_to_three_and_back() -> None:
    world = World(1, spares=2)
    world.elect("n1")
    world.propose(b"a")
    grow(world, "n2", "n3")
    world.propose(b"b")
    world.agree(b"a", b"b")
    assert {world.core(node).log.members for node in world.hosts} == {Members(("n1", "n2", "n3"))}
    for node in ("n2", "n3"):
        world.core("n1").remove(node)
        world.run(ELECTION)
    assert world.core("n1").log.members == Members(("n1",))
    world.crash("n2", "n3")
    world.propose(b"c")
    assert world.machines("n1") == [[b"a", b"b", b"c"]]


def test_a_learner_gets_the_log_and_decides_nothing() -> None:
    world = World(3, spares=2)
    world.elect("n1")
    for node in ("n4", "n5"):
        world.core("n1").add_learner(node)
        world.run(2)
    world.propose(b"a")
    world.agree(b"a")
    world.isolate("n2", "n3")
    world.propose(b"b")
    assert world.core("n4").log.last == world.core("n1").log.last
    assert world.machines("n1", "n4") == [[b"a"], [b"a"]], "two voters of three are silent"
    assert world.core("n1").best_transferee() in ("n2", "n3")
    world.run(3 * ELECTION)
    assert world.core("n1").role is not Role.LEADER, "the answers of learners keep nobody in office"


def test_a_vote_from_a_learner_does_not_count() -> None:
    world = World(3, spares=1)
    world.elect("n1")
    world.core("n1").add_learner("n4")
    world.run(2)
    core = world.core("n2")
    core.start_prevote()
    core.step(PreVoteReply("n4", "n2", core.term + 1, granted=True))
    assert core.soft_state().role is Role.PRE_CANDIDATE
    core.start_election()
    world.work("n2")
    core.step(VoteReply("n4", "n2", core.term, granted=True))
    assert core.soft_state().role is Role.CANDIDATE


def test_a_learner_never_campaigns() -> None:
    world = World(1, spares=2)
    world.elect("n1")
    world.core("n1").add_learner("n2")
    world.run(ELECTION)
    world.isolate("n1")
    world.run(5 * ELECTION)
    for node in ("n2", "n3"):
        assert world.core(node).role is Role.FOLLOWER
        assert world.core(node).leader is None
        assert not [message for message in world.log_of_messages if message.sender == node and "Vote" in str(message)]


def test_a_joining_node_accepts_an_unknown_leader() -> None:
    world = World(1, spares=1)
    world.elect("n1")
    world.core("n1").add_learner("n2")
    world.run(2)
    assert world.core("n2").leader == "n1"


def test_a_learner_behind_a_snapshot_learns_the_members_from_it() -> None:
    world = World(3, spares=2, trailing_entries=0)
    world.elect("n1")
    world.core("n1").add_learner("n4")
    world.run(2)
    world.propose(b"a")
    world.hosts["n1"].compact()
    world.core("n1").add_learner("n5")
    world.run(ELECTION)
    world.agree(b"a")
    assert world.core("n5").log.members == Members(("n1", "n2", "n3"), ("n4", "n5"))
    world.restart("n5")
    assert world.core("n5").log.members == Members(("n1", "n2", "n3"), ("n4", "n5"))


def test_only_one_membership_change_is_pending_at_a_time() -> None:
    world = World(3, spares=2)
    world.elect("n1")
    world.core("n1").add_learner("n4")
    assert obstacle_to(world, "add_learner", "n5") is Obstacle.CHANGING
    assert obstacle_to(world, "remove", "n2") is Obstacle.CHANGING
    world.run(2)
    world.core("n1").add_learner("n5")


def test_a_new_leader_changes_no_membership_before_it_commits_in_its_term() -> None:
    """Diego Ongaro, "bug in single-server membership changes", raft-dev, 2015."""
    world = World(3, spares=1)
    world.elect("n1")
    world.campaign("n2")
    world.lose = lambda message: "AppendRequest" in str(message)
    world.deliver()
    assert world.core("n2").role is Role.LEADER
    assert obstacle_to(world, "add_learner", "n4") is Obstacle.TERM_NOT_OPEN


def test_a_truncated_membership_change_is_reverted() -> None:
    world = World(3, spares=1)
    world.elect("n1")
    world.isolate("n1")
    world.core("n1").add_learner("n4")
    world.run(1)
    assert "n4" in world.core("n1").log.members
    world.elect("n2")
    world.heal()
    world.run(ELECTION)
    assert {world.core(node).log.members for node in ("n1", "n2", "n3")} == {Members(("n1", "n2", "n3"))}


def test_a_leader_does_not_remove_itself() -> None:
    world = World(3)
    world.elect("n1")
    assert obstacle_to(world, "remove", "n1") is Obstacle.LEADS


def test_a_voter_becomes_a_learner_by_one_change() -> None:
    world = World(3)
    world.elect("n1")
    assert obstacle_to(world, "demote", "n1") is Obstacle.LEADS
    world.core("n1").demote("n3")
    assert obstacle_to(world, "demote", "n2") is Obstacle.CHANGING
    world.run(ELECTION)
    assert world.core("n3").log.members.learners == ("n3",), "it gets the change once that is committed"
    world.propose(b"a")
    world.agree(b"a")
    assert {world.core(node).log.members for node in world.hosts} == {Members(("n1", "n2"), ("n3",))}
    with pytest.raises(UnknownMember):
        world.core("n1").demote("n3")
    world.core("n1").promote("n3")
    world.run(2)
    assert world.core("n3").log.members == Members(("n1", "n2", "n3"))


def test_a_demotion_that_is_interrupted_leaves_a_cluster_that_elects() -> None:
    world = World(3)
    world.elect("n1")
    world.run(2)
    world.isolate("n2")
    world.core("n1").demote("n3")
    world.run(HEARTBEAT + 1)
    world.crash("n1")
    world.heal()
    world.run(5 * ELECTION)
    assert world.leaders() in (["n2"], ["n3"])
    assert world.core("n2").log.members == world.core("n3").log.members == Members(("n1", "n2", "n3"))


def test_a_learner_is_promoted_only_once_it_has_caught_up() -> None:
    world = World(3, spares=1, promotion_lag_entries=2)
    world.elect("n1")
    world.core("n1").add_learner("n4")
    world.run(2)
    world.isolate("n4")
    for number in range(3):
        world.propose(b"%d" % number)
    assert obstacle_to(world, "promote", "n4") is Obstacle.NOT_CAUGHT_UP
    world.heal()
    world.run(2 * ELECTION)
    world.isolate("n4")
    world.run(2 * ELECTION)
    assert obstacle_to(world, "promote", "n4") is Obstacle.NOT_CAUGHT_UP, "it has all of it, and is silent"
    world.heal()
    world.run(2)
    world.propose(b"3", deliver=False)
    world.core("n1").promote("n4")


def test_a_change_that_too_few_could_commit_is_refused() -> None:
    world = World(3)
    world.elect("n1")
    world.crash("n3")
    world.run(2 * ELECTION)
    assert obstacle_to(world, "remove", "n2") is Obstacle.NO_QUORUM
    world.core("n1").remove("n3")
    world.run(2)
    assert world.core("n1").log.commit == world.core("n1").log.last


def test_a_new_leader_does_not_count_voters_without_contact_as_available() -> None:
    world = World(3, spares=1)
    world.elect("n1")
    world.core("n1").add_learner("n4")
    world.run(2)
    world.crash("n1", "n4")
    world.elect("n2")
    assert obstacle_to(world, "remove", "n3") is Obstacle.NO_QUORUM
    assert obstacle_to(world, "promote", "n4") is Obstacle.NOT_CAUGHT_UP


def test_promotion_has_the_same_preconditions_as_other_membership_changes() -> None:
    world = World(3, spares=3)
    world.elect("n1")
    for node in ("n4", "n5"):
        world.core("n1").add_learner(node)
        world.run(2)
    world.core("n1").add_learner("n6")
    assert obstacle_to(world, "promote", "n4") is Obstacle.CHANGING
    world.run(2)
    world.core("n1").promote("n4")
    world.run(2)
    world.crash("n2", "n6")
    world.run(ELECTION)
    world.core("n1").promote("n5")
    world.run(2)
    assert world.core("n1").log.members.voters == ("n1", "n2", "n3", "n4", "n5")


def test_membership_changes_require_the_leader_and_a_known_member() -> None:
    world = World(3, spares=1)
    with pytest.raises(NotLeader):
        world.core("n1").add_learner("n4")
    world.elect("n1")
    assert obstacle_to(world, "add_learner", "n2") is Obstacle.IS_MEMBER
    for change in (world.core("n1").promote, world.core("n1").remove):
        with pytest.raises(UnknownMember):
            change("n4")
    world.core("n1").add_learner("n4")
    world.run(2)
    with pytest.raises(UnknownMember):
        world.core("n1").transfer_leadership("n4")
    world.isolate("n2")
    world.core("n1").transfer_leadership("n2")
    with pytest.raises(Transferring):
        world.core("n1").remove("n3")


def test_a_member_restarts_with_the_members_of_its_log() -> None:
    world = World(3, spares=1, trailing_entries=2)
    world.elect("n1")
    world.core("n1").add_learner("n4")
    world.run(2)
    for number in range(5):
        world.propose(b"%d" % number)
    for node in ("n1", "n4"):
        log = world.core(node).log
        assert log.members_at(log.commit) == Members(("n1", "n2", "n3"), ("n4",))
        world.hosts[node].compact()
        assert log.members == Members(("n1", "n2", "n3"), ("n4",))
        world.restart(node)
        assert world.core(node).log.members == Members(("n1", "n2", "n3"), ("n4",))


def test_the_members_at_an_index_are_those_of_the_last_change_before_it() -> None:
    first, second = Members(("a",), ("b",)), Members(("a", "b"))
    entries = (
        Entry(1, 1, b"x"),
        Entry(1, 2, first.encode(), EntryKind.MEMBERS),
        Entry(1, 3, b"y"),
        Entry(1, 4, second.encode(), EntryKind.MEMBERS),
    )
    log = Log(None, entries, 1, Members(("a",)))
    assert [log.members_at(index) for index in range(5)] == [Members(("a",))] * 2 + [first] * 2 + [second]
    log.truncate_from(4)
    assert log.members == first
    log.truncate_from(2)
    assert log.members == Members(("a",))
    log.restore(Snapshot(2, 1, second))
    assert log.changes == [(2, second)], "what a snapshot says counts from there on"


def test_changes_before_a_snapshot_are_forgotten_with_their_entries() -> None:
    members = [Members(("a",), tuple("bcd"[:count])) for count in range(4)]
    entries = tuple(Entry(1, count, members[count].encode(), EntryKind.MEMBERS) for count in range(1, 4))
    log = Log(None, entries, 3, members[0])
    log.applied = log.applying = 3
    log.compact(Snapshot(2, 1, members[2]), 0)
    assert log.changes == [(2, members[2]), (3, members[3])]


def test_promotion_is_refused_while_too_few_voters_respond() -> None:
    world = World(3, spares=1)
    world.elect("n1")
    world.core("n1").add_learner("n4")
    world.run(2)
    world.crash("n2", "n3")
    world.run(2 * HEARTBEAT + 1)
    assert world.core("n1").role is Role.LEADER
    assert obstacle_to(world, "promote", "n4") is Obstacle.NO_QUORUM


def test_a_learner_may_lack_as_many_entries_as_the_setting_says() -> None:
    world = World(3, spares=1, promotion_lag_entries=2)
    world.elect("n1")
    world.core("n1").add_learner("n4")
    world.run(2)
    world.isolate("n4")
    for number in range(2):
        world.propose(b"%d" % number)
    world.core("n1").promote("n4")


def test_a_voter_counts_as_responsive_until_it_misses_two_heartbeats() -> None:
    for ticks in (2 * HEARTBEAT, 2 * HEARTBEAT + 1):
        world = World(3)
        world.elect("n1")
        world.run(2)
        world.queue.clear()
        silent = world.core("n1").peers["n3"].silent_ticks
        world.tick("n1", ticks - silent)
        if ticks == 2 * HEARTBEAT:
            world.core("n1").remove("n2")
        else:
            assert obstacle_to(world, "remove", "n2") is Obstacle.NO_QUORUM
