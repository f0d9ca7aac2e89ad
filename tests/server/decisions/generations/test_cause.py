"""The stored cause of a generation. Nodes of other releases parse these texts, so they must not change."""

from itertools import product

import pytest

from simpul_server.decisions.generations.core.cause import FIRST_START, Cause, cause_of, describe, describe_takeover
from simpul_server.decisions.generations.core.finding import Finding, Found
from simpul_server.decisions.generations.core.verdict import Origin, Verdict
from simpul_server.decisions.replicated.state import Generation
from simpul_server.keys import Keys

PARTITIONS = Keys("test").partitions[:2]
SAME, NEW = Origin(), Origin(is_new=True)
ADDED = Origin(is_new=True, was_added=True)
MISSING, OLDER = Finding(Found.MISSING), Finding(Found.OLDER, 1)
ADOPTED = Finding(Found.OTHER_CLUSTER, 8, "theirs")
MARKS = list(product((False, True), repeat=2))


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
    assert not parse(text).has_empty_partition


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
        kinds = [finding.kind for finding in verdict.losses]
        is_emptied = Found.MISSING in kinds
        # A text names one loss for each primary: an emptying, or else its first finding.
        is_adopted = not is_emptied and kinds[:1] == [Found.OTHER_CLUSTER]
        cause = parse(describe([verdict]))
        assert (cause.has_empty_partition, cause.is_adoption) == (is_emptied, is_adopted), verdict
        assert (cause.is_only_clock_jump, cause.has_unreached_partitions) == (False, False), verdict


@pytest.mark.parametrize("marks", MARKS)
@pytest.mark.parametrize(
    ("description", "flags"),
    [
        (FIRST_START.description, (False, False)),
        (describe_takeover(8), (False, True)),
        ("took over data of generation 8", (False, True)),
        ("Redis at r was emptied", (True, False)),
    ],
)
def test_flags_are_the_same_with_each_mark(description, flags, marks):
    text = Cause(description, *marks).text
    for cause in (parse(text), Cause(text)):  # backups take the whole text as the description
        assert (cause.has_empty_partition, cause.is_adoption) == flags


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
    cause = parse(describe(verdicts))
    assert (cause.has_empty_partition, cause.is_adoption) == flags


def test_primaries_keep_their_order_in_a_text_that_fits():
    verdicts = [Verdict("a", PARTITIONS, ADDED), Verdict("b", PARTITIONS, SAME, losses=(MISSING, MISSING))]
    assert describe(verdicts) == "the primary at a was added to Redis Cluster; Redis at b was emptied"


def test_clock_jump_does_not_hide_an_emptying():
    verdict = Verdict("r", PARTITIONS, SAME, losses=(MISSING, MISSING), clock_jump_ms=9_000)
    assert describe([verdict]) == "Redis at r was emptied"


def test_marks_that_other_releases_read_are_unchanged():
    cause = Cause("why", is_only_clock_jump=True, has_unreached_partitions=True)
    assert cause.text == "clock jump: why; some partitions could not be reached"


@pytest.mark.parametrize("marks", MARKS)
def test_cause_of_many_primaries_fits_into_the_log_with_its_marks(marks):
    cause = Cause(describe([Verdict("r", PARTITIONS, NEW)] * 64), *marks)
    assert len(cause.text) <= 500
    assert parse(cause.text) == cause
