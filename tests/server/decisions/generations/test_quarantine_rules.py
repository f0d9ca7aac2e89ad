"""How long a quarantine lasts, and when the doubt about holds has ended."""

import pytest

from simpul_server.decisions.generations.core import quarantine
from simpul_server.decisions.generations.core.partition import PartitionRecord
from simpul_server.decisions.generations.core.quarantine import Restored
from simpul_server.decisions.generations.core.records import Records
from simpul_server.keys import Keys

NOW_S = 100
PARTITION = Keys("test").partitions[0]


@pytest.mark.parametrize(
    ("ends_at", "is_restored", "unrestored_ms", "shortened_to_ms"),
    [
        pytest.param(None, False, 0, 30_000, id="unknown"),
        pytest.param(160, False, 0, 30_000, id="longer than all old leases"),
        pytest.param(130, False, 0, None, id="holds are not restored"),
        pytest.param(130, True, 0, 0, id="all nodes responded"),
        pytest.param(130, True, 20_000, 20_000, id="a node is missing"),
        pytest.param(120.005, True, 20_000, None, id="not worth a call"),
        pytest.param(100.005, True, 0, 0, id="an end is always worth a call"),
        pytest.param(100, True, 0, None, id="ended"),
    ],
)
def test_quarantine_is_shortened_to_the_unrestored_leases(ends_at, is_restored, unrestored_ms, shortened_to_ms):
    record = PartitionRecord(is_restored=is_restored, quarantine_ends_at=ends_at)
    assert quarantine.shorten_to_ms(record, NOW_S, old_leases_ms=30_000, unrestored_ms=unrestored_ms) == shortened_to_ms


@pytest.mark.parametrize(("forgotten_end_at", "leases_ms"), [(0, 5_000), (107, 7_000)])
def test_forgotten_leases_count_like_those_of_a_missing_node(forgotten_end_at, leases_ms):
    assert quarantine.unrestored_leases_ms(Restored(forgotten_end_at=forgotten_end_at), 5_000, NOW_S) == leases_ms


@pytest.mark.parametrize(
    ("ends_at", "is_restored", "last_missed_change_at", "ended_s_ago"),
    [
        pytest.param(130, True, 90, 10, id="restored"),
        pytest.param(95, False, 90, 10, id="quarantine has ended"),
        pytest.param(130, False, 90, None, id="quarantined and not restored"),
        pytest.param(None, True, 90, None, id="quarantine unknown"),
        pytest.param(130, True, 100, None, id="a missing node may still grant"),
    ],
)
def test_doubt_ends_only_when_every_partition_is_accounted_for(
    ends_at, is_restored, last_missed_change_at, ended_s_ago
):
    records = Records([PARTITION])
    records.on_restoration(frozenset([PARTITION] if is_restored else []))
    if ends_at is not None:
        records.on_quarantine_reported(PARTITION, ends_at)
    assert (
        quarantine.holds_complete_for_s(records, Restored(last_missed_change_at=last_missed_change_at), NOW_S)
        == ended_s_ago
    )
