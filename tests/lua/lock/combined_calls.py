"""Calls of the script for combined locks."""

from typing import Any

from tests.lua.runner import COUNTER_BITS, GENERATION, Reply, Runner


def acquire_combined(run: Runner, *calls: dict[str, Any]) -> Reply:
    """Each call has the arguments in which it differs from a usual one."""
    usual = {"resource": "res", "owner": "a", "ttl_ms": 30_000, "fingerprint": ""}
    bounds = {"highest_token": GENERATION << COUNTER_BITS, "grant_by_ms": run.latest_ms}
    items = [usual | bounds | call for call in calls]
    first, *more = (item["resource"] for item in items)
    return run.call("lock.acquire_combined", first, more_keys=more, items=items)
