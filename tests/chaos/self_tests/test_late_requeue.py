"""A disconnected consumer's delivery may count as an attempt only if its node was too slow to requeue it in time."""

from dataclasses import replace

import pytest

from tests.chaos.checkers.queue import every_attempt_was_observed
from tests.chaos.histories import consume, consume_in_vain, publish
from tests.chaos.history import LEFT

SLOW = replace(publish("other", (50, 400)), target="another topic")


@pytest.mark.parametrize(
    ("other_request", "redelivery", "violations"),
    [
        pytest.param(SLOW, consume("m", (500, 505), 2), 0, id="slower than the visibility timeout"),
        pytest.param(replace(SLOW, operation="release"), consume("m", (500, 505), 2), 0, id="another slow write"),
        pytest.param(SLOW, consume("m", (500, 505), 3), 1, id="two attempts for one consumer"),
        pytest.param(SLOW, consume("m", (200, 205), 2), 1, id="counted before the timeout"),
        pytest.param(replace(SLOW, completed_ms=340), consume("m", (500, 505), 2), 1, id="fast enough"),
        pytest.param(replace(SLOW, node="n2"), consume("m", (500, 505), 2), 1, id="another node"),
        pytest.param(publish("other", (110, 490)), consume("m", (500, 505), 2), 1, id="slow only later"),
        pytest.param(consume_in_vain((50, 450), wait_ms=400), consume("m", (500, 505), 2), 1, id="a long poll"),
    ],
)
def test_attempt_of_a_disconnected_consumer_needs_evidence_of_a_slow_node(other_request, redelivery, violations):
    history = [publish("m", (0, 5)), consume_in_vain((10, 100), "unknown", code=LEFT), other_request, redelivery]
    assert len(every_attempt_was_observed(history)) == violations
