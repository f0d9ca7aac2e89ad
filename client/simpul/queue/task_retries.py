"""The attempts and the back-off that a task has instead of its topic's."""

from __future__ import annotations

from typing import NamedTuple

from simpul.api_types import DELAY_S_MAX, MAX_DELIVERIES_MAX
from simpul.common.arguments.whole_number import whole_number
from simpul.common.seconds import Seconds, to_ms


class TaskRetries(NamedTuple):
    """The fields of a nack. Where one is None, the topic's setting applies."""

    max_deliveries: int | None = None
    backoff_ms: int | None = None
    backoff_max_ms: int | None = None


OF_TOPIC = TaskRetries()


def task_retries(max_deliveries: int | None, backoff: Seconds | None, backoff_max: Seconds | None) -> TaskRetries:
    """Raises TypeError or ValueError, because a node would refuse every nack with an invalid value."""
    if max_deliveries is not None:
        max_deliveries = whole_number("max_deliveries", max_deliveries)
        if not 1 <= max_deliveries <= MAX_DELIVERIES_MAX:
            raise ValueError(f"max_deliveries: {max_deliveries} is not between 1 and {MAX_DELIVERIES_MAX}")
    return TaskRetries(max_deliveries, _delay_ms("backoff", backoff), _delay_ms("backoff_max", backoff_max))


def _delay_ms(name: str, delay: Seconds | None) -> int | None:
    if delay is None:
        return None
    if isinstance(delay, bool):  # Celery's retry_backoff takes True
        raise TypeError(f"{name}: {delay} is not a number of seconds or a timedelta")
    delay_ms = to_ms(delay)
    if not 0 <= delay_ms <= DELAY_S_MAX * 1000:
        raise ValueError(f"{name}: {delay_ms / 1000:g} is not between 0 and {DELAY_S_MAX:.0f} seconds")
    return delay_ms
