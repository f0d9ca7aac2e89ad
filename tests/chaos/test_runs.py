"""Bounded runs of what only real processes show: replication, the files of Redis and of the nodes, and their sockets.
`make chaos` has the others, and the simulator lives them all."""

from pathlib import Path

import pytest

from tests.chaos import power_cuts
from tests.chaos.checked_runs import passes


@pytest.mark.first_cases(1)
@pytest.mark.slow
@pytest.mark.parametrize("name", ["lagging_failover", "restart_with_aof", "cache_is_full"])
def test_guarantees_hold_under_injected_faults(name: str, tmp_path: Path) -> None:
    passes(name, tmp_path)


@pytest.mark.first_cases(1)
@pytest.mark.slow
@pytest.mark.parametrize(
    "name", ["group_kill_primary_and_leader", "group_restart_all_servers", "group_no_old_replica_can_load_copy"]
)
def test_replication_group_loses_nothing_under_injected_faults(name: str, tmp_path: Path) -> None:
    passes(name, tmp_path)


@pytest.mark.release
@pytest.mark.slow
@pytest.mark.parametrize("name", ["group_power_cut_during_rewrite", "group_power_cut_after_failover_everysec"])
def test_replication_group_needs_no_operator_after_a_power_cut(name: str, tmp_path: Path) -> None:
    """The first run may be on Valkey 9, which needs no rewrite after a full copy."""
    passes(name, tmp_path, runs=2)


@pytest.mark.release
@pytest.mark.slow
@pytest.mark.parametrize(
    "name",
    [
        "group_disk_of_primary_is_slow",
        "group_disk_of_replica_is_slow",
        "group_primary_dies_beside_slow_replica",
        "group_copies_fail_on_full_disk",
        "group_restart_with_full_disk",
        "group_restart_with_full_disk_of_primary",
    ],
)
def test_replication_group_serves_with_one_sick_disk(name: str, tmp_path: Path) -> None:
    passes(name, tmp_path)


@pytest.mark.release
@pytest.mark.slow
def test_simpul_up_loses_nothing_in_power_cuts(tmp_path: Path) -> None:
    assert not power_cuts.run(power_cuts.CUTS[:2], tmp_path, users=0, seed=0)
