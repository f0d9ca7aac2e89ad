"""A lock script does the same amount of work with ten waiters or holders as with thousands."""

from statistics import median

import pytest

from tests.harness.support import DEFAULT_FLAVOUR, RedisServer
from tests.lua.lock_scaling import measure

SHOWN_MAX = 100
"""Holders and waiters that a refusal or an inspection lists, one command each."""


@pytest.mark.slow
def test_the_command_count_of_lock_scripts_does_not_grow_with_holders_or_waiters(
    servers: dict[str, RedisServer],
) -> None:
    client = servers[DEFAULT_FLAVOUR].kept_client()
    few, many = (measure(client, size, turns=5) for size in (10, 2_000))
    assert set(few) == set(many)
    assert len(few) > 15
    for name, costs in few.items():
        low, high = (median(found) for found in (costs, many[name]))
        lists_holders = "refused" in name or name == "lock.inspect"
        assert high <= low + (SHOWN_MAX if lists_holders else 1), f"{name}: {low} commands, then {high}"
