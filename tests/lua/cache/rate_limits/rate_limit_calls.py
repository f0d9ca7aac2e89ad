"""Calls `cache.rate_limit` with an hourly limit."""

from typing import Any

import pytest

from tests.lua.runner import Reply, Runner
from tests.simulator.redis import determinism

HOUR_MS = 3_600_000
moves_the_clock = pytest.mark.skipif(bool(determinism.skip_reason()), reason="it moves the clock of Redis by hours")


def ask(run: Runner, limit: int = 3, cost: int = 1, **more: object) -> Reply:
    return run.call("cache.rate_limit", "a", limit=limit, per_ms=HOUR_MS, cost=cost, **more)


def reserve(run: Runner, hours: float = 24, **more: Any) -> float | None:
    """The delay in hours, or None after a refusal."""
    is_allowed, _, _, *delay_ms = ask(run, reserve_within_ms=int(hours * HOUR_MS), **more).fields
    return round(sum(delay_ms) / HOUR_MS, 1) if is_allowed else None
