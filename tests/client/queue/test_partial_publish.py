"""The error of a call that takes several requests does not deny what the earlier ones have published."""

from collections.abc import Callable

import pytest
from simpul import Simpul
from simpul.errors import TopicFull

LARGE = "x" * 600_000
"""Each such message takes a request of its own."""


@pytest.mark.parametrize("has_ids", [False, True])
@pytest.mark.parametrize("is_batch", [False, True])
def test_refusal_after_a_published_part_says_later_only_if_the_call_can_be_repeated(
    sp: Simpul, name: Callable[[], str], *, is_batch: bool, has_ids: bool
) -> None:
    topic = sp.topic(name())
    topic.configure(max_length=2)

    @sp.task(topic=topic.name)
    def store(text: str) -> None: ...

    def refusal() -> TopicFull:
        with pytest.raises(TopicFull) as raised:
            if is_batch:
                sp.batch([store.call(LARGE)] * 4, then=store.call(""), id="all" if has_ids else None)
            else:
                topic.publish_many([LARGE] * 4, ids=list("abcd") if has_ids else None)
        return raised.value

    error = refusal()
    assert error.retry == error.fields["retry"] == ("later" if has_ids else "same-id")
    assert "published 2 of the 4 messages" in str(error)
    assert "Nothing was" not in repr(error)
    assert refusal().retry == "later"
