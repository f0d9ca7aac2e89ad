"""Bulk workers under `drain`."""

import pytest

from tests.client.worker import drained

movable_url, asp, sp = drained.movable_url, drained.asp, drained.sp


@pytest.fixture(params=["blocking", "async"])
def calls(request, sp, asp):
    calls = []

    def invert(messages):
        calls.append([message.data for message in messages])
        return [1 / message.data for message in messages]

    async def invert_async(messages):
        invert(messages)

    client, function = (sp, invert) if request.param == "blocking" else (asp, invert_async)
    client.topic("rows", max_deliveries=2).bulk_worker(max=3, linger=3000)(function)
    return calls


def test_drain_passes_lists_without_lingering_and_counts_messages(sp, calls):
    sp.topic("rows").publish_many([1, 2, 3, 4])
    assert sp.drain() == 4
    assert calls == [[1, 2, 3], [4]]


def test_drain_raises_after_each_message_has_run_alone(sp, calls):
    sp.topic("rows").publish_many([1, 0, 2])
    with pytest.raises(ZeroDivisionError):
        sp.drain()
    assert calls == [[1, 0, 2], [1], [0], [2]]
    assert sp.messages("rows") == [0]


def test_drain_with_retry_makes_only_the_poison_message_a_dead_letter(sp, calls):
    sp.topic("rows").publish_many([1, 0, 2])
    sp.drain(retry=True)
    assert (sp.messages("rows"), sp.messages("rows", "dead")) == ([], [0])


@pytest.mark.parametrize("options", [{}, {"retry": True}, {"pauses": True}])
def test_drain_retries_a_nacked_message_of_a_bulk_call(sp, options):
    attempts = []

    @sp.topic("rows", max_deliveries=3).bulk_worker
    def refuse(messages):
        attempts.append(messages[0].attempt)
        messages[0].nack()

    sp.topic("rows").publish(1)
    sp.drain(**options)
    assert (attempts, sp.messages("rows", "dead")) == ([1, 2, 3], [1])
