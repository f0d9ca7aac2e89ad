"""Nodes of 0.18.0 parse a generation's text, and later ones read its flags. Both must find the same cause."""

import json

import msgspec
import pytest

from simpul_server.decisions.generations.core import plan
from simpul_server.decisions.generations.core.cause import FIRST_START, Cause, cause_of, takeover_cause
from simpul_server.decisions.generations.core.finding import Finding, Found
from simpul_server.decisions.generations.core.plan import NewGeneration
from simpul_server.decisions.generations.core.verdict import Origin, Verdict
from simpul_server.decisions.replicated import commands
from simpul_server.decisions.replicated.cause_flags import CauseFlags
from simpul_server.decisions.replicated.commands import BeginGeneration, RaiseGeneration, Request
from simpul_server.decisions.replicated.machine import DecisionMachine
from simpul_server.keys import Keys
from tests.harness.nodes.releases import COMMITS, Release, require_commit

PARTITIONS = Keys("test").partitions[:1]
EMPTIED = cause_of([Verdict("r", PARTITIONS, Origin(), losses=(Finding(Found.MISSING),))])
CAUSES = [
    FIRST_START,
    takeover_cause(8),
    cause_of([Verdict("r", PARTITIONS, Origin(), clock_jump_ms=2_540)]),
    cause_of([Verdict("r", PARTITIONS, Origin(), losses=(Finding(Found.OTHER_CLUSTER, 8, "theirs"),))]),
    EMPTIED,
    plan.with_unreached_partitions(NewGeneration(2, EMPTIED)).cause,
]
FLAGS = [cause.flags for cause in CAUSES]

OLD_NODE = """
import json, sys
import msgspec
from simpul_server.decisions.generations.core.cause import cause_of
from simpul_server.decisions.replicated import commands
from simpul_server.decisions.replicated.machine import DecisionMachine

def flags(machine):
    causes = map(cause_of, machine.state.generations)
    return [[c.is_only_clock_jump, c.has_unreached_partitions, c.has_empty_partition, c.is_adoption] for c in causes]

snapshot, *entries = map(bytes.fromhex, sys.argv[1:])
applied, restored = DecisionMachine(), DecisionMachine()
for index, entry in enumerate(entries, 1):
    applied.apply(index, entry)
restored.restore(snapshot)
own_entries = [msgspec.msgpack.encode(commands.decode(entry)).hex() for entry in entries]
found = {"applied": flags(applied), "restored": flags(restored)}
print(json.dumps({**found, "entries": own_entries, "snapshot": applied.save().hex()}))
"""


def commit(machine: DecisionMachine, cause: Cause, *, has_in_sync_sets: bool = False) -> bytes:
    """Applies the leader's proposal for this cause, and returns its entry."""
    state, number = machine.state, machine.state.generation + 1
    raising = plan.proposal(state, NewGeneration(number, cause), (), has_inspected_all=True)
    command: BeginGeneration | RaiseGeneration = raising
    if has_in_sync_sets:
        command = BeginGeneration(raising, state.in_sync_index, (), is_intact=True)
    entry = commands.encode(Request(f"request-{number}", command))
    assert machine.apply(number, entry).code == "ok"
    return entry


def flags_of(machine: DecisionMachine) -> list[CauseFlags]:
    return [generation.flags for generation in machine.state.generations]


@pytest.mark.slow
def test_0_18_0_and_this_release_find_the_same_causes_in_each_others_entries_and_snapshots(tmp_path):
    require_commit(COMMITS["0.18.0"])
    new = DecisionMachine()
    entries = [commit(new, cause, has_in_sync_sets=bool(at % 2)) for at, cause in enumerate(CAUSES)]

    output = Release(COMMITS["0.18.0"], tmp_path).run(OLD_NODE, new.save().hex(), *(entry.hex() for entry in entries))

    old = json.loads(output)
    assert old["applied"] == old["restored"] == [list(msgspec.structs.astuple(flags)) for flags in FLAGS]
    applied, restored = DecisionMachine(), DecisionMachine()
    for index, entry in enumerate(map(bytes.fromhex, old["entries"]), 1):
        assert entry not in entries
        applied.apply(index, entry)
    restored.restore(bytes.fromhex(old["snapshot"]))
    assert flags_of(applied) == flags_of(restored) == FLAGS
    assert applied.state.generations == restored.state.generations == new.state.generations


def test_text_is_not_parsed_if_the_record_has_flags():
    machine, restored = DecisionMachine(), DecisionMachine()
    commit(machine, Cause("clock jump: Redis at r was emptied"))
    restored.restore(machine.save())
    assert flags_of(machine) == flags_of(restored) == [CauseFlags()]
