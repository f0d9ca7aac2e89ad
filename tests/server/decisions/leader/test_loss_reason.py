"""The reason for a data loss, as operators read it."""

import pytest

from simpul_server.decisions.leader.loss_reason import CLOCK_JUMP, MISSING, OLDER, UNREACHED, LossReason
from simpul_server.keys import Keys


@pytest.mark.parametrize(
    ("found", "is_another", "words"),
    [
        ([], False, None),
        ([MISSING] * 4, False, "was emptied"),
        ([MISSING], False, "lost keys in 1 of 4 partitions"),
        ([OLDER], False, OLDER),
        ([], True, "was restarted or replaced, and may have lost its latest writes"),
        ([MISSING] * 4, True, "was restarted or replaced, and is empty"),
        ([MISSING, OLDER], True, "was restarted or replaced, and lost keys in 1 of 4 partitions"),
    ],
)
def test_loss_reason_describes_what_happened_to_redis(found: list[str], is_another: bool, words: str | None) -> None:
    reason = LossReason("redis:6379", Keys("test").partitions[:4], is_another)
    for one in found:
        reason.note(one)
    assert (reason.needs_new_generation, reason.is_certain) == (words is not None, bool(found))
    if words:
        assert str(reason) == f"Redis at redis:6379 {words}"


@pytest.mark.parametrize(
    ("facts", "text"),
    [
        ({"was_complete": True}, "the in-sync replica at r took over, and nothing was lost"),
        ({"lacks_only_renewals": True}, "the in-sync replica at r took over, and nothing was lost"),
        ({"was_restarted_cleanly": True}, "Redis at r was restarted after a clean stop, and nothing was lost"),
        ({"was_added": True}, "the primary at r was added to Redis Cluster"),
        ({"was_added": True, "_missing": 4}, "the primary at r was added to Redis Cluster, and is empty"),
        ({"is_new": False, "clock_jump_ms": 2_540}, "the clock of Redis at r went ahead by 2.5 s"),
        ({"is_new": False, "is_in_doubt": True}, "Redis at r may have lost its latest writes"),
    ],
)
def test_stored_text_is_unchanged(facts, text):
    assert str(LossReason("r", Keys("test").partitions[:4], **{"is_new": True, **facts})) == text


def test_marks_that_other_releases_read_are_unchanged():
    assert (CLOCK_JUMP, UNREACHED) == ("clock jump: ", "; some partitions could not be reached")
