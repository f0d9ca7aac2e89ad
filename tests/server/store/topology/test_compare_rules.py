"""The tool that compares two rules for choosing a primary."""

from types import SimpleNamespace

from simpul_server.store.topology import primary_rule
from tests.harness.nodes.releases import COMMITS, require_commit
from tests.server.store.topology.compare_rules import Verdict, compare, rule_of
from tests.server.store.topology.maintenance_model import MaintainedWorld

START = MaintainedWorld.with_replicas(1)


def test_a_rule_compared_with_itself_is_the_same_in_every_history():
    (same,) = compare(START, 2, primary_rule, primary_rule).values()
    assert same.count == sum(len(list(START.after(event).events())) for event in START.events())


def test_a_rule_that_never_leaves_its_primary_is_worse_by_a_stall():
    staying = SimpleNamespace(better_primary=lambda *_: None, objection=primary_rule.objection)
    assert compare(START, 1, primary_rule, staying)[Verdict.WORSE_BY_A_STALL].example == (("fail_over", 1),)


def test_the_comparison_with_0_12_finds_the_copy_that_had_its_own_failover():
    require_commit(COMMITS["0.12.0"])
    released = rule_of(COMMITS["0.12.0"])
    forward, backward = compare(START, 2, released, primary_rule), compare(START, 2, primary_rule, released)
    assert forward.keys() == {Verdict.SAME, Verdict.BETTER, Verdict.WORSE_AFTER_AN_EARLIER_LOSS}
    assert ("restore_and_fail_over", 2) in forward[Verdict.BETTER].example
    assert backward[Verdict.WORSE_BY_A_LOSS] == forward[Verdict.BETTER]
