"""The error of a call that takes several requests does not deny what the earlier ones have published."""

from collections.abc import Callable

import pytest
from simpul import Simpul
from simpul.errors import StoreBusy, TopicFull
from simpul.transport.earlier_attempts import allow_for_published_part

LARGE = "x" * 600_000
"""Each such message takes a request of its own."""


@pytest.mark.parametrize("is_batch", [False, True])
def test_full_topic_after_a_published_part_keeps_its_retry_and_reports_the_part(
    sp: Simpul, name: Callable[[], str], *, is_batch: bool
) -> None:
    topic = sp.topic(name())
    topic.configure(max_length=2)

    @sp.task(topic=topic.name)
    def store(text: str) -> None: ...

    def refusal() -> TopicFull:
        with pytest.raises(TopicFull) as raised:
            if is_batch:
                sp.batch([store.call(LARGE)] * 4, then=store.call(""))
            else:
                topic.publish_many([LARGE] * 4)
        return raised.value

    error = refusal()
    assert error.retry == error.fields["retry"] == "later"
    assert "published 2 of the 4 messages" in str(error)
    assert "Nothing was" not in repr(error)
    assert "Earlier requests" not in str(refusal())


@pytest.mark.parametrize(
    ("published", "has_ids", "retry"), [(0, False, "later"), (2, True, "later"), (2, False, "same-id")]
)
def test_refusal_before_the_script_says_later_only_if_the_call_can_be_repeated(published, has_ids, retry):
    error = StoreBusy("Redis is busy.", "Retry.", {"retry": "later"})
    allow_for_published_part(error, published, 4, has_ids=has_ids)
    assert error.retry == error.fields["retry"] == retry
