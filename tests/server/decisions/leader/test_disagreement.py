"""When a leader hands over to nodes at a new Redis primary that the cluster has already accepted."""

from types import SimpleNamespace
from typing import Any

import pytest

from simpul_server.decisions.leader.disagreement import FOLLOW_S, Disagreement
from simpul_server.decisions.node.reports import Lineage

LINEAGES = {"old": Lineage("a"), "promoted": Lineage("b", "a"), "other shard": Lineage("c")}


@pytest.mark.parametrize(
    ("leader_reaches", "successors"), [(["old"], ["n2", "n3"]), (["old", "promoted"], []), (["other shard"], [])]
)
def test_leader_hands_over_only_if_it_reaches_the_old_primary_in_place_of_the_accepted_new_one(
    leader_reaches: list[str], successors: list[str]
) -> None:
    """On Redis Cluster, the old primary can stay accepted beside the new one."""
    reached = {"n1": leader_reaches, "n2": ["promoted"], "n3": ["promoted"]}
    primaries = [SimpleNamespace(run_id=name, replication_id=ids.current_id) for name, ids in LINEAGES.items()]
    state: Any = SimpleNamespace(primaries=primaries)
    statuses: Any = SimpleNamespace(live=lambda _: list(reached))
    now_s = 0.0
    disagreement = Disagreement("n1", statuses, lambda: now_s)
    for node, run_ids in reached.items():
        report: Any = SimpleNamespace(node=node, run_ids=run_ids, redis=run_ids, lineages=LINEAGES)
        disagreement.record(report)
    assert disagreement.at_new_primary(state) == []
    now_s = FOLLOW_S
    assert disagreement.at_new_primary(state) == successors
