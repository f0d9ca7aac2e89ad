"""The loop around the core: one thing at a time, ticks that survive stalls, and an end that is certain."""

import asyncio
from collections.abc import AsyncIterator, Callable
from random import Random
from typing import Any

import pytest

from simpul_server.raft.config import Config
from simpul_server.raft.core import Raft
from simpul_server.raft.disk.storage import Compact, Save
from simpul_server.raft.errors import NotLeader
from simpul_server.raft.event_history import Chronicle
from simpul_server.raft.events import StartedPreVote
from simpul_server.raft.members import Members
from simpul_server.raft.messages import (
    AppendReply,
    AppendRequest,
    Entry,
    EntryKind,
    HardState,
    Heartbeat,
    InstallSnapshot,
    Message,
    Snapshot,
)
from simpul_server.raft.ready import Role
from simpul_server.raft.runner import Runner, Timing
from simpul_server.raft.state import Stored
from simpul_server.raft.waiting import Superseded, Unknown
from tests.harness.in_process.prompt_disk import PromptDisk
from tests.harness.in_process.virtual_time import VIRTUAL_TIME, Backend
from tests.harness.support import eventually

TICK_S = 0.002


class Tape:
    """A state machine that remembers every command in order."""

    def __init__(self) -> None:
        self.played: list[bytes] = []

    def apply(self, index: int, data: bytes) -> Any:
        if data == b"poison":
            raise ValueError("a command that this version does not know")
        self.played.append(data)
        return len(self.played)

    def objection(self, data: bytes) -> str:
        return "garbage" if data == b"garbage" else ""

    snapshot_objection = objection

    def save(self) -> bytes:
        return b"\n".join(self.played)

    def restore(self, data: bytes) -> None:
        self.played = data.split(b"\n") if data else []


class One:
    """A runner with its parts; messages go to `wire`."""

    def __init__(
        self, node: str, members: tuple[str, ...], wire: Callable[[list[Message]], None], stored: Stored | None = None
    ) -> None:
        self.tape = Tape()
        self.disk = PromptDisk()
        self.deaths: list[str] = []
        self.snapshot_entries = 1_000_000
        config = Config(node, members, trailing_entries=4)
        self.runner = Runner(
            Raft(config, Random(node), stored),
            self.tape,
            self.disk,
            Timing(TICK_S, disk_hung_ticks=60),
            Chronicle(node, 2, lambda url: url),
            send=wire,
            fatal=self.deaths.append,
            snapshot_entries=lambda: self.snapshot_entries,
        )


class Three:
    """Three runners whose messages arrive unless their sender or addressee is cut off."""

    def __init__(self) -> None:
        self.cut: set[str] = set()
        self.deaf: set[str] = set()
        names = ("a", "b", "c")
        self.ones = {name: One(name, names, self.carry) for name in names}

    def carry(self, messages: list[Message]) -> None:
        for message in messages:
            if message.to not in self.deaf and not self.cut & {message.sender, message.to}:
                asyncio.get_running_loop().call_soon(self.ones[message.to].runner.step, message)

    async def leader(self, among: str = "abc") -> str:
        return str(
            await eventually(
                lambda: next((name for name in among if self.ones[name].runner.soft_state.role is Role.LEADER), None),
                "a leader",
            )
        )

    def stop(self) -> None:
        for one in self.ones.values():
            one.runner.stop()


@pytest.fixture
def anyio_backend() -> Backend:
    return VIRTUAL_TIME


@pytest.fixture
async def three() -> AsyncIterator[Three]:
    made = Three()
    for one in made.ones.values():
        one.runner.start()
    yield made
    made.stop()


def alone(stored: Stored | None = None) -> One:
    return One("a", ("a",), lambda _: None, stored)


async def leading(one: One) -> One:
    one.runner.start()
    await eventually(one.runner.leads, "it to lead")
    return one


async def test_a_single_node_leads_without_waiting_for_an_election_timeout() -> None:
    started = asyncio.get_running_loop().time()
    one = await leading(alone())
    assert await one.runner.propose(b"x") == 1
    assert asyncio.get_running_loop().time() - started < 20 * TICK_S
    one.runner.stop()


async def test_startup_neither_waits_a_whole_election_timeout_nor_reports_false_leader_silence() -> None:
    sent: list[Message] = []
    one = One("a", ("a", "b", "c"), sent.extend)
    one.runner.start()
    await eventually(lambda: sent, "a pre-vote")
    ticks, asked = one.runner.core.history[0]
    assert isinstance(asked, StartedPreVote)
    assert asked.silent_ticks == ticks <= one.runner.config.election_ticks + one.runner.config.heartbeat_ticks
    assert ticks < one.runner.core.timeout_ticks
    one.runner.stop()


async def test_a_restarted_member_does_not_disturb_its_leader(three: Three) -> None:
    leader = await three.leader()
    await three.ones[leader].runner.propose(b"x")
    term = three.ones[leader].runner.soft_state.term
    back = "abc".replace(leader, "")[0]
    three.ones[back].runner.stop()
    core = three.ones[back].runner.core
    stored = Stored(HardState(core.term, core.vote), None, tuple(core.log.entries))
    three.ones[back] = again = One(back, ("a", "b", "c"), three.carry, stored)
    # Deaf until it has asked: the early question must reach a cluster that has a leader.
    three.deaf.add(back)
    again.runner.start()
    await eventually(lambda: again.runner.soft_state.role is Role.PRE_CANDIDATE, "its question")
    three.deaf.clear()
    await eventually(lambda: again.runner.soft_state.leader == leader, "it to follow")
    assert await three.ones[leader].runner.propose(b"y") == 2
    assert {one.runner.soft_state.term for one in three.ones.values()} == {term}
    assert three.ones[leader].runner.leads()


async def test_proposals_of_one_event_loop_iteration_share_their_writes() -> None:
    one = await leading(alone())
    await one.runner.propose(b"first")
    before = len(one.disk.jobs)
    assert await asyncio.gather(*(one.runner.propose(b"x") for _ in range(50))) == list(range(2, 52))
    assert len(one.disk.jobs) - before == 2, "one for the entries, and one for the commit index"
    one.runner.stop()


async def test_outcomes_reach_the_proposer_and_all_state_machines_agree(three: Three) -> None:
    leader = three.ones[await three.leader()]
    outcomes = await asyncio.gather(*(leader.runner.propose(b"%d" % number) for number in range(20)))
    assert outcomes == list(range(1, 21))
    tapes = [one.tape for one in three.ones.values()]
    await eventually(lambda: all(tape.played == tapes[0].played and len(tape.played) == 20 for tape in tapes), "all")


async def test_a_follower_refuses_a_proposal_and_names_the_leader(three: Three) -> None:
    leader = await three.leader()
    follower = next(one for name, one in three.ones.items() if name != leader)
    await eventually(lambda: follower.runner.soft_state.leader == leader, "the follower to know")
    with pytest.raises(NotLeader) as refused:
        await follower.runner.propose(b"x")
    assert refused.value.leader == leader


async def test_a_proposal_that_another_leader_overwrote_is_certainly_not_committed(three: Three) -> None:
    old = await three.leader()
    three.cut.add(old)
    lost = three.ones[old].runner.propose(b"lost")
    new = await three.leader("abc".replace(old, ""))
    await three.ones[new].runner.propose(b"kept")
    three.cut.clear()
    with pytest.raises(Superseded):
        await lost
    assert three.ones[old].tape.played == [b"kept"]


async def test_a_stopping_node_reports_an_unknown_outcome_for_a_pending_proposal(three: Three) -> None:
    old = await three.leader()
    three.cut.add(old)
    waiting = three.ones[old].runner.propose(b"x")
    log = three.ones[old].runner.core.log
    await eventually(lambda: log.entries[-1].data == b"x", "the entry")
    three.stop()
    with pytest.raises(Unknown):
        await waiting


async def test_a_stopping_node_refuses_what_it_has_not_begun() -> None:
    runner = (await leading(alone())).runner
    asked = [runner.propose(b"x"), runner.confirm_read()]
    runner.stop()
    answers = await asyncio.wait_for(asyncio.gather(*asked, return_exceptions=True), 5)
    assert [type(answer) for answer in answers] == [NotLeader, NotLeader]


async def test_leadership_is_handed_over_without_an_election_timeout(three: Three) -> None:
    old = await three.leader()
    await three.ones[old].runner.propose(b"x")
    assert await three.ones[old].runner.hand_over(within_s=0.3)
    assert await three.leader() != old


async def test_hand_over_to_a_node_without_a_vote_does_not_stop_the_leader(three: Three) -> None:
    runner = three.ones[await three.leader()].runner
    await runner.hand_over(within_s=0.01, to="not a voter")
    assert not runner.is_dead


async def test_a_read_shows_what_was_committed_before_it(three: Three) -> None:
    leader = await three.leader()
    follower = next(one for name, one in three.ones.items() if name != leader)
    await eventually(lambda: follower.runner.soft_state.leader == leader, "the follower to know")
    await three.ones[leader].runner.propose(b"x")
    await follower.runner.confirm_read()
    assert follower.tape.played == [b"x"]


async def test_a_follower_in_contact_with_its_leader_counts_all_ticks_with_few_timer_wake_ups(three: Three) -> None:
    leader = await three.leader()
    await three.ones[leader].runner.propose(b"x")
    runner = next(one.runner for name, one in three.ones.items() if name != leader)
    await eventually(lambda: runner.soft_state.leader == leader, "the follower to know")
    woken: list[float] = []
    on_timer = runner._on_timer
    runner._on_timer = lambda: (woken.append(0), on_timer())[1]  # type: ignore[method-assign, func-returns-value]
    loop = asyncio.get_running_loop()
    ticks, began = runner.core.ticks, loop.time()
    await eventually(lambda: runner.core.ticks - ticks >= 200, "200 ticks")
    took_ticks = (loop.time() - began) / TICK_S
    assert 190 <= runner.core.ticks - ticks <= took_ticks + 10
    assert len(woken) < 100, "half as often as it ticks"


@pytest.mark.parametrize(("passed_ticks", "counted"), [(4, 4), (9, 0)], ids=["asleep", "stalled"])
async def test_elapsed_ticks_are_counted_before_a_message_unless_the_loop_stalled(
    passed_ticks: int, counted: int
) -> None:
    one = One("a", ("a", "b", "c"), lambda _: None)
    one.runner.start()
    await eventually(lambda: one.runner.core.ticks and not one.runner._must_reset_timer, "a pause between two ticks")
    assert one.runner._timer
    one.runner._timer.cancel()
    before = one.runner.core.ticks
    passed = iter([passed_ticks])
    one.runner._ticks_due = lambda: next(passed, 0)  # type: ignore[method-assign]
    one.runner.step(Heartbeat("b", "a", 1, 0, 0))
    while one.runner.soft_state.leader != "b":  # noqa: ASYNC110 - no time may pass
        await asyncio.sleep(0)
    one.runner.stop()
    assert one.runner.core.ticks - before == counted
    assert one.runner.core.election_elapsed == 0, "what passed before the leader spoke is no silence of it"


async def test_a_read_that_is_not_urgent_is_confirmed_without_a_round_of_its_own(three: Three) -> None:
    leader = three.ones[await three.leader()]
    await leader.runner.propose(b"x")
    round_before = leader.runner.core.read_round
    confirmed = [leader.runner.confirm_read(is_urgent=False) for _ in range(20)]
    await asyncio.gather(*confirmed)
    assert leader.runner.core.read_round == round_before + 1


async def test_a_stall_of_the_loop_does_not_count_as_the_leaders_silence(three: Three) -> None:
    leader = await three.leader()
    await three.ones[leader].runner.propose(b"x")
    term = three.ones[leader].runner.soft_state.term
    for _ in range(3):
        asyncio.get_running_loop().pass_time(100 * TICK_S)  # the stall itself: five election timeouts
        await three.ones[leader].runner.propose(b"x")
    assert three.ones[leader].runner.stalls >= 3
    assert {one.runner.soft_state.term for one in three.ones.values()} == {term}


async def test_a_hung_disk_stops_the_leader_and_another_takes_over(three: Three) -> None:
    old = await three.leader()
    three.ones[old].disk.hangs = True
    waiting = three.ones[old].runner.propose(b"x")
    new = await three.leader("abc".replace(old, ""))
    await eventually(lambda: three.ones[old].deaths, "its end")
    assert "the disk has not completed" in three.ones[old].deaths[0]
    assert not three.ones[old].runner.leads()
    assert await three.ones[new].runner.propose(b"y") == len(three.ones[new].tape.played)
    await asyncio.wait([waiting])
    assert waiting.exception() is None or isinstance(waiting.exception(), Superseded | Unknown)


async def test_a_dead_runner_sends_no_messages_and_refuses_proposals() -> None:
    sent: list[Message] = []
    one = One("a", ("a", "b", "c"), sent.extend)
    one.runner.start()
    await eventually(lambda: sent, "a campaign")
    one.runner.die("test")
    sent.clear()
    await asyncio.sleep(50 * TICK_S)
    assert not sent
    with pytest.raises(NotLeader):
        await one.runner.propose(b"x")
    assert one.deaths == ["test"]


async def test_a_command_that_cannot_be_applied_stops_the_member() -> None:
    one = await leading(alone())
    with pytest.raises(Unknown):
        await one.runner.propose(b"poison")
    assert "does not know" in one.deaths[0]


OTHERS_SAY = {
    "a commit beyond the log": Heartbeat("b", "a", 5, 99, 0),
    "a second leader of the term": Heartbeat("c", "a", 3, 0, 0),
    "entries that leave a gap": AppendRequest("b", "a", 5, 1, 1, (Entry(5, 9, b"x"),), 9),
    "an entry of a term to come": AppendRequest("b", "a", 5, 1, 1, (Entry(6, 2, b"x"),), 2),
    "a command that nobody can read": AppendRequest("b", "a", 5, 1, 1, (Entry(5, 2, b"garbage"),), 2),
    "members of a kind not known here": AppendRequest(
        "b", "a", 5, 1, 1, (Entry(5, 2, b"a\nb witness", EntryKind.MEMBERS),), 2
    ),
    "a state that nobody can read": InstallSnapshot("b", "a", 5, Snapshot(9, 5, Members(("a", "b", "c")), b"garbage")),
    "the last term there is": Heartbeat("b", "a", 2**63 - 1, 0, 0),
}


@pytest.mark.parametrize("message", OTHERS_SAY.values(), ids=OTHERS_SAY)
async def test_no_peer_message_stops_a_member_or_corrupts_its_log(message: Message) -> None:
    stored = Stored(HardState(1, None, 1), None, (Entry(1, 1, b"x"),))
    one = One("a", ("a", "b", "c"), lambda _: None, stored)
    one.runner.start()
    one.runner.step(Heartbeat("b", "a", 3, 1, 0))
    one.runner.step(message)
    one.runner.step(AppendRequest("b", "a", one.runner.core.term + 10, 1, 1, (Entry(4, 2, b"z"),), 2))
    await eventually(lambda: one.tape.played == [b"x", b"z"], "it to go on as before")
    assert one.deaths == []
    assert one.runner.core.term < 100
    one.runner.stop()


async def test_no_acknowledgement_stops_a_leader(three: Three) -> None:
    leader = await three.leader()
    runner = three.ones[leader].runner
    other = next(name for name in "abc" if name != leader)
    runner.step(AppendReply(other, leader, runner.core.term, 10**6))
    assert await runner.propose(b"x") == 1
    assert three.ones[leader].deaths == []


async def test_snapshots_bound_the_log_and_restore_the_machine() -> None:
    one = alone()
    one.snapshot_entries = 10
    await leading(one)
    for number in range(35):
        await one.runner.propose(b"%d" % number)
    snapshots = [job.snapshot for job in one.disk.jobs if isinstance(job, Compact)]
    assert len(snapshots) >= 3
    assert len(one.runner.core.log.entries) < 20
    one.runner.stop()
    again = alone(_stored_by(one.disk))
    again.tape.restore(snapshots[-1].data)
    await leading(again)
    assert await again.runner.propose(b"last") == 36
    assert again.tape.played == [*(b"%d" % number for number in range(35)), b"last"]
    again.runner.stop()


def _stored_by(disk: PromptDisk) -> Stored:
    """What a restart would find."""
    snapshot: Snapshot | None = None
    entries = {}
    hard_state = Stored().hard_state
    for job in disk.jobs:
        if isinstance(job, Compact):
            snapshot = job.snapshot
        elif isinstance(job, Save):
            hard_state = job.hard_state or hard_state
            entries.update({entry.index: entry for entry in job.entries})
    assert snapshot is not None
    kept = tuple(entry for index, entry in sorted(entries.items()) if index > snapshot.index)
    return Stored(hard_state, snapshot, kept)
