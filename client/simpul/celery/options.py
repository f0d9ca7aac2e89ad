"""The `broker_transport_options` of the transport."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sized
from typing import Any, NamedTuple

from celery.exceptions import ImproperlyConfigured
from kombu.utils.scheduling import cycle_by_name

from simpul.celery.revocations import KEPT_S
from simpul.common.seconds import to_seconds

_VISIBILITY_S_MIN = 0.05
_VISIBILITY_S_MAX = 6 * 3600.0
"""One delivery lasts 12 hours at most, and the last extension must fit into them."""
_TTL_S_MAX = 365 * 24 * 3600.0


class Options(NamedTuple):
    visibility_timeout: float
    """After how many seconds the tasks of a dead worker go to others. A live worker extends this time."""
    first_priority: int
    """The priority that is delivered first: 9 as on RabbitMQ, or 0 as on Redis."""
    queue_cycle: Callable[[], Any]
    """Kombu's class for `queue_order_strategy`."""
    revoke_expires: float
    """For how many seconds the cluster keeps a revocation."""


def options_of(given: Mapping[str, Any]) -> Options:
    """Raises ImproperlyConfigured."""
    first_priority = given.get("first_priority", 9)
    if first_priority not in (0, 9):
        raise ImproperlyConfigured(f"first_priority: {first_priority!r} is neither 9 nor 0")
    steps = given.get("priority_steps")
    if "first_priority" not in given and isinstance(steps, Sized) and len(steps) > 1:
        raise ImproperlyConfigured(
            "broker_transport_options has priority_steps, an option for Redis, where priority 0 runs first. Simpul "
            'runs priority 9 first. Add "first_priority": 0 to keep the order of Redis, or 9 to reverse it.'
        )
    return Options(
        visibility_timeout=_seconds(given, "visibility_timeout", 30.0, _VISIBILITY_S_MIN, _VISIBILITY_S_MAX),
        first_priority=first_priority,
        queue_cycle=_cycle_class(given.get("queue_order_strategy") or "round_robin"),
        revoke_expires=_seconds(given, "revoke_expires", KEPT_S, 0, _TTL_S_MAX),
    )


def _seconds(given: Mapping[str, Any], name: str, default: float, least: float, capped_at: float) -> float:
    option = given.get(name, default)
    try:
        seconds = float(to_seconds(option))
    except (TypeError, ValueError):
        seconds = -1.0
    if not seconds >= least:
        raise ImproperlyConfigured(f"{name}: {option!r} is not a number of seconds, {least} or more")
    return min(seconds, capped_at)


def _cycle_class(strategy: Any) -> Any:
    try:
        return cycle_by_name(strategy)
    except (ValueError, ImportError, AttributeError):
        raise ImproperlyConfigured(
            f"queue_order_strategy: {strategy!r} is not round_robin, priority or sorted"
        ) from None
