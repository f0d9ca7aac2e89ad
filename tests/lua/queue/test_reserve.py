"""Messages of a backlog reserve memory for their end, and every end frees it."""

from collections.abc import Callable

import pytest

from tests.lua.queue.admin.import_calls import imported
from tests.lua.queue.admin.reserves import FIRST, reserved
from tests.lua.queue.jobs.job_calls import batch
from tests.lua.runner import Message, Runner

DEAD = {"state": "dead", "at_ms": 9_000_000_000_000, "reason": "bad"}


PUBLISHES: dict[str, Callable[..., object]] = {
    "one": lambda run, **reserves: run.publish("m", **reserves),
    "several": lambda run, **reserves: run.publish("m", "first-0", **reserves),
    "with options": lambda run, **reserves: run.publish(Message("m", headers=b'{"a":"b"}'), **reserves),
    "delayed": lambda run, **reserves: run.publish(Message("m", delay_ms=60_000), **reserves),
    "several requests": lambda run, **reserves: run.publish_each("m", **reserves),
    "import": lambda run, **reserves: imported(run, {"id": "m"}, {"id": "d", **DEAD}, **reserves),
    "member of a batch": lambda run, **reserves: batch(run, "m", **reserves),
}


@pytest.mark.parametrize("reserves", [1, ""])
@pytest.mark.parametrize("way", PUBLISHES)
def test_message_behind_a_backlog_reserves_memory_if_the_node_asks(run: Runner, way: str, reserves: object) -> None:
    run.publish(*FIRST, reserves=reserves)
    PUBLISHES[way](run, reserves=reserves)
    assert reserved(run) == ({"m": 202} if reserves else {})


def test_message_that_is_kept_reserves_room_for_a_result(run: Runner) -> None:
    run.configure(topic="topic", request_id="", keep_finished_ms=60_000)
    run.publish(*FIRST, "m", reserves=1)
    assert reserved(run) == {"m": 302}


ENDS: dict[str, Callable[[Runner], object]] = {
    "single acks": lambda run: [run.ack(run.receipt()) for _ in range(2)],
    "batch ack": lambda run: run.ack(*(delivery.receipt for delivery in run.consume(2))),
    "bury": lambda run: [run.nack(run.receipt(), reason="bad") for _ in range(2)],
    "cancel": lambda run: [run.call("queue.cancel", "topic", id=name) for name in "ab"],
    "purge": lambda run: run.purge("ready"),
}


@pytest.mark.parametrize("settings", [{}, {"max_deliveries": 3}, {"keep_finished_ms": 60_000}], ids=str)
@pytest.mark.parametrize("end", ENDS)
def test_every_end_frees_the_reserve(run: Runner, end: str, settings: dict[str, int]) -> None:
    if settings:
        run.configure(topic="topic", request_id="", **settings)
    run.publish(*FIRST, "a", "b", reserves=1)
    assert reserved(run).keys() == {"a", "b"}
    run.consume(len(FIRST))
    ENDS[end](run)
    assert reserved(run) == {}


def test_delay_for_a_retry_uses_most_of_the_reserve(run: Runner) -> None:
    run.publish(*FIRST, "m", reserves=1)
    for delivery in run.consume(len(FIRST) + 1)[-2:]:
        run.nack(delivery.receipt, 60_000)
    assert reserved(run) == {"m": 32}
