"""The stored cause of a generation. Nodes of other releases parse these texts, so they must not change."""

from itertools import product

import pytest

from simpul_server.decisions.generations.core.cause import Cause, cause_of, describe
from simpul_server.decisions.generations.core.finding import Finding, Found
from simpul_server.decisions.generations.core.verdict import Origin, Verdict
from simpul_server.decisions.replicated.state import Generation
from simpul_server.keys import Keys

PARTITIONS = Keys("test").partitions[:2]
SAME, NEW = Origin(), Origin(is_new=True)
ADDED = Origin(is_new=True, was_added=True)
MISSING, OLDER = Finding(Found.MISSING), Finding(Found.OLDER, 1)


def parse(text):
    return cause_of(Generation(2, text, 0, ()))


@pytest.mark.parametrize(
    ("origin", "losses", "text"),
    [
        (SAME, (MISSING, MISSING), "Redis at r was emptied"),
        (SAME, (OLDER, MISSING), "Redis at r lost keys in 1 of 2 partitions"),
        (NEW, (MISSING, MISSING), "Redis at r was restarted or replaced, and is empty"),
        (NEW, (MISSING,), "Redis at r was restarted or replaced, and lost keys in 1 of 2 partitions"),
        (ADDED, (MISSING, MISSING), "the primary at r was added to Redis Cluster, and is empty"),
    ],
)
def test_stored_text_of_an_emptying_is_unchanged_and_recognized(origin, losses, text):
    assert describe([Verdict("r", PARTITIONS, origin, losses=losses)]) == text
    assert parse(text).has_empty_partition


@pytest.mark.parametrize(
    ("origin", "facts", "text"),
    [
        (NEW, {}, "Redis at r was restarted or replaced, and may have lost its latest writes"),
        (NEW._replace(was_complete=True), {}, "the in-sync replica at r took over, and nothing was lost"),
        (NEW._replace(lacks_only_renewals=True), {}, "the in-sync replica at r took over, and nothing was lost"),
        (
            NEW._replace(was_restarted_cleanly=True),
            {},
            "Redis at r was restarted after a clean stop, and nothing was lost",
        ),
        (ADDED, {}, "the primary at r was added to Redis Cluster"),
        (SAME, {"clock_jump_ms": 2_540}, "the clock of Redis at r went ahead by 2.5 s"),
        (SAME, {"is_in_doubt": True}, "Redis at r may have lost its latest writes"),
        (SAME, {"is_unfenced": True}, "Redis at r had not received the last generation, and nothing was lost"),
        (
            SAME,
            {"losses": (OLDER,)},
            "Redis at r has older data than before: a backup, or that of a replica that lagged behind",
        ),
        (
            SAME,
            {"losses": (Finding(Found.NEWER, 8),)},
            "Redis at r has data of generation 8, which this cluster has not decided yet",
        ),
        (
            SAME,
            {"losses": (Finding(Found.OTHER_CLUSTER, 8, "theirs"),)},
            "Redis at r has the data of the adopted cluster theirs",
        ),
    ],
)
def test_stored_text_of_another_cause_is_unchanged(origin, facts, text):
    assert describe([Verdict("r", PARTITIONS, origin, **facts)]) == text
    assert not parse(text).has_empty_partition


def test_clock_jump_does_not_hide_an_emptying():
    verdict = Verdict("r", PARTITIONS, SAME, losses=(MISSING, MISSING), clock_jump_ms=9_000)
    assert describe([verdict]) == "Redis at r was emptied"


def test_marks_that_other_releases_read_are_unchanged():
    cause = Cause("why", is_only_clock_jump=True, has_unreached_partitions=True)
    assert cause.text == "clock jump: why; some partitions could not be reached"


@pytest.mark.parametrize("marks", list(product((False, True), repeat=2)))
def test_cause_of_many_primaries_fits_into_the_log_with_its_marks(marks):
    cause = Cause(describe([Verdict("r", PARTITIONS, NEW)] * 64), *marks)
    assert len(cause.text) <= 500
    assert parse(cause.text) == cause
