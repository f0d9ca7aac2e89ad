"""The replicated state is a pure fold: the same commands give the same state everywhere, each request counts once."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from simpul_server.decisions.replicated import commands
from simpul_server.decisions.replicated.commands import (
    CLUSTER_SETTINGS,
    REQUEST_ID_BYTES_MAX,
    ChangeSetting,
    Command,
    FoundCluster,
    Outcome,
    RegisterNode,
    ReplaceDisk,
    Request,
)
from simpul_server.decisions.replicated.machine import DecisionMachine, UnknownCommand
from simpul_server.error_registry import DiskNotRegistered, RaftDiskReplaced

URL = "http://127.0.0.1:8001"


def apply(machine: DecisionMachine, command: Command, request_id: str = "") -> Outcome:
    number = len(machine.state.outcomes)
    return machine.apply(number, commands.encode(Request(request_id or f"id-{number}", command)))


_few = st.sampled_from(["a", "b", "c"])
_commands = st.one_of(
    st.builds(FoundCluster, _few),
    st.builds(RegisterNode, _few, _few, _few),
    st.builds(ReplaceDisk, _few, _few),
    st.builds(ChangeSetting, st.sampled_from([*CLUSTER_SETTINGS, "unknown"]), st.integers(0, 30)),
)
_requests = st.lists(st.builds(Request, st.sampled_from([f"r{n}" for n in range(40)]), _commands), max_size=60)


@given(_requests, st.integers(0, 60))
def test_a_node_restored_from_a_snapshot_ends_where_the_others_do(requests: list[Request], taken_at: int) -> None:
    one, other = DecisionMachine(), DecisionMachine()
    outcomes = []
    for index, request in enumerate(requests):
        if index == taken_at:
            other.restore(one.save())
        outcome = one.apply(index, commands.encode(request))
        if index >= taken_at:
            assert other.apply(index, commands.encode(request)) == outcome
            assert other.save() == one.save()
        outcomes.append(outcome)


@given(_requests)
def test_a_repeated_request_changes_nothing_and_gets_its_first_outcome(requests: list[Request]) -> None:
    machine = DecisionMachine()
    for index, request in enumerate(requests):
        first = machine.apply(index, commands.encode(request))
        before = machine.save()
        if first.code != "request_id_reused":
            assert machine.apply(index, commands.encode(request)) == first
        assert machine.save() == before


def test_a_request_id_with_another_command_is_refused() -> None:
    machine = DecisionMachine()
    apply(machine, ChangeSetting("outcomes_kept", 100), "same")
    assert apply(machine, ChangeSetting("outcomes_kept", 200), "same").code == "request_id_reused"
    assert machine.setting("outcomes_kept") == 100


def test_outcomes_are_forgotten_oldest_first_beyond_their_bound() -> None:
    machine = DecisionMachine()
    apply(machine, ChangeSetting("outcomes_kept", 20), "bound")
    for number in range(50):
        apply(machine, ChangeSetting("snapshot_entries", 100 + number), f"n{number}")
    assert list(machine.state.outcomes) == [f"n{number}" for number in range(30, 50)]


def test_first_found_cluster_command_wins() -> None:
    machine = DecisionMachine()
    assert apply(machine, FoundCluster("first")).fields == {"cluster_id": "first"}
    assert apply(machine, FoundCluster("second")).fields == {"cluster_id": "first"}


def test_a_known_node_keeps_its_disk_until_that_is_declared_lost() -> None:
    machine = DecisionMachine()
    assert apply(machine, RegisterNode(URL, "n1", "old")).code == "ok"
    with pytest.raises(RaftDiskReplaced):
        apply(machine, RegisterNode(URL, "n1", "new")).result()
    with pytest.raises(DiskNotRegistered):
        apply(machine, ReplaceDisk(URL, "new")).result()
    assert apply(machine, ReplaceDisk(URL, "old")).code == "ok"
    assert machine.state.lost_disks == ["old"]
    assert apply(machine, RegisterNode(URL, "n1", "new")).code == "ok"
    assert machine.state.nodes[URL].disk == "new"


def test_a_node_may_change_its_name_but_not_its_disk() -> None:
    machine = DecisionMachine()
    apply(machine, RegisterNode(URL, "n1", "disk"))
    assert apply(machine, RegisterNode(URL, "renamed", "disk")).code == "ok"
    assert machine.state.nodes[URL].name == "renamed"


@pytest.mark.parametrize(("name", "value"), [("snapshot_entries", 15), ("outcomes_kept", 10_001), ("unknown", 50)])
def test_a_setting_out_of_its_range_is_refused(name: str, value: int) -> None:
    machine = DecisionMachine()
    before = dict(machine.state.settings)
    assert apply(machine, ChangeSetting(name, value)).code == "field_invalid"
    assert machine.state.settings == before


def test_a_command_of_a_newer_version_is_not_skipped() -> None:
    with pytest.raises(UnknownCommand, match=r"entry 7 .*Install the latest release"):
        DecisionMachine().apply(7, b"\x92\xa1r\x91\xaaunheard_of")


def test_a_snapshot_with_the_most_and_longest_request_ids_is_small() -> None:
    """A node serves nobody while it puts a snapshot together, which may be after every 16 decisions."""
    machine, kept = DecisionMachine(), CLUSTER_SETTINGS["outcomes_kept"]
    outcome = Outcome("ok", {"name": "snapshot_entries", "value": 4_096})
    machine.state.outcomes = {f"{number:0{REQUEST_ID_BYTES_MAX}}": (2**32, outcome) for number in range(kept.most)}
    assert len(machine.save()) < 8 << 20


def test_lowering_outcomes_kept_forgets_the_oldest_outcomes() -> None:
    machine, kept = DecisionMachine(), CLUSTER_SETTINGS["outcomes_kept"]
    machine.state.outcomes = {f"r{number}": (0, Outcome("ok")) for number in range(100)}
    machine.restore(machine.save())
    apply(machine, ChangeSetting("outcomes_kept", kept.least), "last")
    assert list(machine.state.outcomes) == [f"r{100 - left}" for left in range(kept.least - 1, 0, -1)] + ["last"]
