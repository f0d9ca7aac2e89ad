"""The stored cause of a generation. Nodes of earlier releases parse these texts, so they must not change."""

from itertools import product

import msgspec
import pytest

from simpul_server.decisions.generations.core.cause import FIRST_START, Cause, cause_of, takeover_cause
from simpul_server.decisions.generations.core.finding import Finding, Found
from simpul_server.decisions.generations.core.verdict import Origin, Verdict
from simpul_server.decisions.replicated.cause_flags import CauseFlags, parse_flags
from simpul_server.keys import Keys

PARTITIONS = Keys("test").partitions[:2]
SAME, NEW = Origin(), Origin(is_new=True)
ADDED = Origin(is_new=True, was_added=True)
MISSING, OLDER = Finding(Found.MISSING), Finding(Found.OLDER, 1)
ADOPTED = Finding(Found.OTHER_CLUSTER, 8, "theirs")
MARKS = list(product((False, True), repeat=2))


def describe(verdicts):
    return cause_of(verdicts).description


def with_marks(cause, is_only_clock_jump, has_unreached_partitions):
    marks = {"is_only_clock_jump": is_only_clock_jump, "has_unreached_partitions": has_unreached_partitions}
    return cause._replace(flags=msgspec.structs.replace(cause.flags, **marks))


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
    assert parse_flags(text).has_empty_partition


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
        (SAME, {"is_fence_ambiguous": True}, "Redis at r may have lost its latest writes"),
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
    assert not parse_flags(text).has_empty_partition


def every_verdict():
    """Each origin, with each combination of findings in its two partitions, and of the other facts."""
    findings = [finding for kind in Found if (finding := Finding(kind, 8, "theirs")).suggests_loss]
    all_losses = [losses for count in range(3) for losses in product(findings, repeat=count)]
    origins = [Origin(*flags) for flags in product((False, True), repeat=len(Origin._fields))]
    for origin, losses, (is_unfenced, is_fence_ambiguous), jump_ms in product(
        origins, all_losses, MARKS, (None, 2_540)
    ):
        facts = {"is_unfenced": is_unfenced, "is_fence_ambiguous": is_fence_ambiguous, "clock_jump_ms": jump_ms}
        yield Verdict("r", PARTITIONS, origin, losses=losses, **facts)


def test_text_of_every_verdict_gives_its_flags():
    for verdict in every_verdict():
        cause = cause_of([verdict])
        assert parse_flags(cause.text) == cause.flags, verdict


@pytest.mark.parametrize("marks", MARKS)
@pytest.mark.parametrize(
    "cause", [FIRST_START, takeover_cause(8), cause_of([Verdict("r", PARTITIONS, SAME, losses=(MISSING, MISSING))])]
)
def test_text_gives_the_flags_with_each_mark(cause, marks):
    marked = with_marks(cause, *marks)
    assert parse_flags(marked.text) == marked.flags


def test_stored_text_of_a_takeover_is_unchanged():
    assert takeover_cause(8).text == "took over data of generation 8"


def test_long_text_loses_no_flag():
    emptied = [Verdict("10.0.0.1:6379", PARTITIONS, NEW, losses=(MISSING, MISSING))] * 20
    cause = cause_of([*emptied, Verdict("10.0.0.2:6379", PARTITIONS, NEW, losses=(ADOPTED,))])
    assert cause.flags == CauseFlags(has_empty_partition=True, is_adoption=True)


@pytest.mark.parametrize("restarted", [1, 6, 63])
@pytest.mark.parametrize(
    ("all_losses", "flags"),
    [
        ([(MISSING, MISSING)], (True, False)),
        ([(MISSING,)], (True, False)),
        ([(ADOPTED,)], (False, True)),
        ([(ADOPTED,), (MISSING,)], (True, True)),
    ],
)
def test_restarted_primaries_do_not_hide_the_flags_of_later_ones(restarted, all_losses, flags):
    verdicts = [Verdict("10.0.0.1:6379", PARTITIONS, NEW)] * restarted
    verdicts += [Verdict("10.0.0.2:6379", PARTITIONS, NEW, losses=losses) for losses in all_losses]
    cause = cause_of(verdicts)
    assert (cause.flags.has_empty_partition, cause.flags.is_adoption) == flags
    assert parse_flags(cause.text) == cause.flags


def test_primaries_keep_their_order_in_a_text_that_fits():
    verdicts = [Verdict("a", PARTITIONS, ADDED), Verdict("b", PARTITIONS, SAME, losses=(MISSING, MISSING))]
    assert describe(verdicts) == "the primary at a was added to Redis Cluster; Redis at b was emptied"


def test_clock_jump_does_not_hide_an_emptying():
    verdict = Verdict("r", PARTITIONS, SAME, losses=(MISSING, MISSING), clock_jump_ms=9_000)
    assert describe([verdict]) == "Redis at r was emptied"


def test_marks_that_other_releases_read_are_unchanged():
    cause = Cause("why", CauseFlags(is_only_clock_jump=True, has_unreached_partitions=True))
    assert cause.text == "clock jump: why; some partitions could not be reached"


@pytest.mark.parametrize("marks", MARKS)
def test_cause_of_many_primaries_fits_into_the_log_with_its_marks(marks):
    cause = with_marks(cause_of([Verdict("r", PARTITIONS, NEW)] * 64), *marks)
    assert len(cause.text) <= 500
    assert parse_flags(cause.text) == cause.flags
