"""Behaviours that MIT 6.5840's Raft labs test. The simulator shows the others: that elections, losses, restarts and
snapshots lose and repeat nothing."""

from dataclasses import replace
from random import Random

import pytest

from simpul_server.raft.errors import NotLeader
from simpul_server.raft.messages import AppendReply, AppendRequest, Entry, HardState, Message
from simpul_server.raft.ready import Role
from simpul_server.raft.state import Stored
from tests.server.raft.world import ELECTION, HEARTBEAT, World


def test_each_command_is_sent_to_each_follower_once() -> None:
    world = World(3)
    world.elect("n1")
    before = world.entry_bytes_sent
    for _ in range(10):
        world.propose(b"x" * 5000)
    assert world.entry_bytes_sent - before == 2 * 10 * 5000


def test_back_track_over_long_wrong_logs_costs_a_round_per_term_not_per_entry() -> None:
    """Figure 7's followers, long: refusals must skip whole terms (§5.3)."""
    world = World(5)
    world.elect("n1")
    world.isolate("n1", "n2")
    for number in range(50):
        world.propose(b"wrong %d" % number, "n1")
    world.elect("n3")
    for number in range(50):
        world.propose(b"right %d" % number, "n3")
    # A leader starts probing at the end of its own log, so the long way back begins with a new leader.
    world.core("n3").transfer_leadership("n4")
    world.deliver()
    assert "n4" in world.leaders()
    world.heal()
    before = len(world.of_type(AppendRequest))
    world.run(ELECTION)
    world.agree(*(b"right %d" % number for number in range(50)))
    refused = [reply for reply in world.log_of_messages if getattr(reply, "rejected", False)]
    assert len(refused) <= 6, f"{len(refused)} refusals for two wrong followers"
    assert len(world.of_type(AppendRequest)) - before < 40


def test_idle_and_busy_message_counts_are_bounded() -> None:
    world = World(3)
    world.elect_somebody()
    assert sum(world.sent.values()) <= 40, f"an election took {dict(world.sent)}"
    world.run(ELECTION)
    world.sent.clear()
    world.run(20)
    assert sum(world.sent.values()) <= 40, f"20 idle ticks took {dict(world.sent)}"
    world.sent.clear()
    core = world.core(world.leader())
    for number in range(10):
        core.propose(b"%d" % number)
    world.deliver()
    assert sum(world.sent.values()) <= 12, f"10 batched commands took {dict(world.sent)}"


def _without_entries_of_newer_terms_than_three(message: Message) -> Message:
    """What a leader that batches less would have sent first."""
    if not isinstance(message, AppendRequest):
        return message
    return replace(message, entries=tuple(entry for entry in message.entries if entry.term <= 3))


def test_figure_8_an_old_term_entry_on_a_majority_is_not_committed_by_count() -> None:
    """§5.4.2, figure 8: from the logs of (b), through (c), to (d)."""
    world = World(5)
    first, two, three = Entry(1, 1, b"1"), Entry(2, 2, b"2"), Entry(3, 2, b"3")
    for node, term, log in (
        ("n1", 2, (first, two)),
        ("n2", 2, (first, two)),
        ("n3", 3, (first,)),
        ("n4", 3, (first,)),
        ("n5", 3, (first, three)),
    ):
        world.hosts[node].stored = Stored(HardState(term, None, 0), None, log)
        world.restart(node)
    world.crash("n5")
    world.alter = _without_entries_of_newer_terms_than_three
    world.elect("n1")
    world.run(2 * HEARTBEAT)
    core = world.core("n1")
    assert core.peers["n2"].match == core.peers["n3"].match == 2, "(c): entry 2 is on a majority"
    assert core.log.commit < 2, "an entry of an older term was committed by counting"
    world.crash("n1")
    world.restart("n5")
    world.alter = lambda message: message
    world.elect("n5")
    world.run(ELECTION)
    assert all(world.hosts[node].machine == [b"1", b"3"] for node in ("n2", "n3", "n4", "n5")), "(d)"


def lossy(world: World, seed: int, loss: float) -> None:
    """Lose each message with probability `loss`, the same ones for the same seed."""
    random = Random(seed)
    world.lose = lambda _message: random.random() < loss


def test_figure_8_unreliable_many_leaders_with_uncommitted_tails_converge() -> None:
    world = World(5)
    random = Random(8)
    lossy(world, 8, 0.2)
    accepted = 0
    for number in range(300):
        leaders = world.leaders()
        for node in leaders:
            try:
                world.propose(b"%d" % number, node, deliver=False)
                accepted += 1
            except NotLeader as refusal:
                raise AssertionError(node) from refusal
        world.run(random.randrange(1, 4))
        if leaders and random.random() < 0.3:
            world.isolate(leaders[0])
        if random.random() < 0.2:
            world.heal()
    assert accepted > 50
    world.heal()
    world.lose = lambda _message: False
    world.elect_somebody()
    world.propose(b"end")
    world.run(2 * ELECTION)
    machines = world.machines()
    assert machines.count(machines[0]) == 5
    assert machines[0][-1] == b"end"


@pytest.mark.parametrize("loss", [0.0, 0.1])
def test_churn_of_crashes_and_restarts_loses_no_acknowledged_command(loss: float) -> None:
    world = World(5)
    random = Random(13)
    acknowledged: list[bytes] = []
    for number in range(120):
        lossy(world, number, loss)
        down = [node for node, host in world.hosts.items() if host.core is None]
        if down and random.random() < 0.4:
            world.restart(random.choice(down))
        elif len(down) < 2 and random.random() < 0.4:
            world.crash(random.choice([node for node in world.hosts if node not in down]))
        world.run(random.randrange(1, 6))
        if world.leaders():
            leader = world.leader()
            command = b"%d" % number
            world.propose(command, leader)
            if command in world.hosts[leader].machine:
                acknowledged.append(command)
    world.lose = lambda _message: False
    world.restart(*(node for node, host in world.hosts.items() if host.core is None))
    world.elect_somebody()
    world.run(2 * ELECTION)
    machines = world.machines()
    assert machines.count(machines[0]) == 5
    assert len(acknowledged) > 20
    assert [command for command in machines[0] if command in set(acknowledged)] == acknowledged


def test_a_cluster_restarted_from_snapshots_alone_goes_on() -> None:
    """The labs' snapshot-init test: the log is empty but its indexes are not."""
    world = World(3, trailing_entries=0)
    world.elect_somebody()
    for number in range(6):
        world.propose(b"%d" % number)
    world.run(2)
    for host in world.hosts.values():
        host.compact()
    world.restart("n1", "n2", "n3")
    assert all(world.core(node).log.entries == [] for node in world.hosts)
    world.elect_somebody()
    world.propose(b"after")
    world.run(2)
    world.restart("n1", "n2", "n3")
    world.elect_somebody()
    world.run(ELECTION)
    world.agree(*(b"%d" % number for number in range(6)), b"after")


def test_a_single_member_leads_and_commits_alone() -> None:
    world = World(1)
    world.elect_somebody()
    world.propose(b"a")
    world.core("n1").read_index(b"r")
    world.deliver()
    assert [read.context for read in world.hosts["n1"].reads] == [b"r"]
    world.agree(b"a")
    assert world.core("n1").role is Role.LEADER


def test_a_member_ignores_misaddressed_messages_and_replies_from_non_members() -> None:
    world = World(3)
    world.elect("n1")
    core = world.core("n2")
    strangers: list[Message] = [
        AppendReply("n9", "n2", core.term + 5, 0),
        AppendRequest("n1", "n3", core.term + 5, 0, 0, (), 0),
        AppendRequest("n2", "n2", core.term + 5, 0, 0, (), 0),
    ]
    before = (core.term, core.leader)
    for message in strangers:
        core.step(message)
    assert (core.term, core.leader) == before
