"""The reason for a data loss, as operators read it."""

import pytest

from simpul_server.decisions.leader.loss_reason import MISSING, OLDER, LossReason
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
