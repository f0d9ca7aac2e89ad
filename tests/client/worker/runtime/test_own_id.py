"""A job that publishes its own id gets no successor, and a warning. For `enqueue`, see test_taken_ids.py."""

from collections.abc import Callable

import pytest
from simpul import Simpul, current_job
from simpul.testing import SimpulFixture

from tests.client.worker import drained

movable_url, sp, asp = drained.movable_url, drained.sp, drained.asp

TOPIC = "{shop}:polls"
WARNING = f"Job 'poll-7' of {TOPIC} enqueued its own id"


def publish_in_group(sp: Simpul) -> None:
    with sp.atomic() as group:
        group.put("{shop}:state", 1)
        group.publish(TOPIC, None, id="poll-7")


WAYS: dict[str, Callable[[Simpul], object]] = {
    "publish_many": lambda sp: sp.topic(TOPIC).publish_many([1, 2], ids=["other", "poll-7"], delay=60),
    "atomic": publish_in_group,
}


@pytest.mark.parametrize("way", WAYS)
def test_job_that_publishes_its_own_id_gets_a_warning(
    sp: SimpulFixture, caplog: pytest.LogCaptureFixture, way: str
) -> None:
    @sp.task(TOPIC)
    def poll() -> None:
        WAYS[way](sp)

    poll.options(id="poll-7").enqueue()
    assert sp.drain() == 1
    assert caplog.text.count(WARNING) == 1


def test_other_duplicates_and_a_stored_successor_cause_no_warning(
    sp: SimpulFixture, caplog: pytest.LogCaptureFixture
) -> None:
    @sp.task(TOPIC)
    def poll() -> None:
        for _ in range(2):
            sp.enqueue("audits", "audit", id="poll-7")
            poll.options(id="poll-8", delay=60).enqueue()
        current_job().message.ack()
        assert not poll.options(id="poll-7", delay=60).enqueue().is_duplicate

    for _ in range(2):
        poll.options(id="poll-7").enqueue()
    assert sp.drain() == 1
    assert caplog.messages == []
