"""The warnings about Redis that operators see."""

import asyncio
from types import SimpleNamespace
from typing import Any

import pytest

from simpul_server.decisions.replicated import commands
from simpul_server.decisions.replicated.commands import ChangeSetting, Request
from simpul_server.decisions.replicated.machine import DecisionMachine
from simpul_server.decisions.status import inspection
from simpul_server.decisions.status.copy_risks import risks_of
from simpul_server.decisions.status.inspection import RedisReport
from simpul_server.store.connection.advice import FSYNC_ALWAYS, SHOW_FSYNC
from simpul_server.store.connection.offers import GUARDS, Offers

SAFE = {"run_id": "a", "master_replid": "b", "maxmemory": "0", "used_memory": "1", "maxmemory_policy": "noeviction"}
SAFE |= {"aof_enabled": "1", "connected_slaves": "0"}


def offers(appendfsync=b"always", **fields):
    return Offers({**SAFE, **fields}, {"CONFIG": [b"appendfsync", appendfsync]})


@pytest.mark.parametrize(
    ("settings", "words", "allows_two_holders"),
    [
        ({"aof_enabled": "0", "appendfsync": b"everysec"}, "appendonly no", False),
        ({"appendfsync": b"everysec"}, "appendfsync everysec", False),
        ({"appendfsync": b"no"}, "appendfsync no", False),
        ({"appendfsync": b""}, "its persistence settings are not visible", False),
        ({"connected_slaves": "1", "slave0": "ip=a"}, "it has replicas", False),
        ({"connected_slaves": "1"}, "INFO does not show its replicas", False),
        ({"maxmemory_policy": "allkeys-lfu"}, "maxmemory-policy allkeys-lfu", True),
        ({"maxmemory_policy": "volatile-ttl"}, "maxmemory-policy volatile-ttl", False),
        ({"maxmemory_policy": ""}, "maxmemory-policy unknown", True),
        ({"maxmemory_policy": "optimistic"}, "maxmemory-policy optimistic", True),
        ({"master_replid": ""}, "INFO lacks master_replid", True),
        ({"maxmemory": ""}, "INFO lacks maxmemory", False),
    ],
)
def test_each_setting_that_may_lose_data_is_one_risk(settings, words, allows_two_holders):
    (risk,) = offers(**settings).risks
    assert str(risk).startswith(words)
    assert risk.allows_two_holders == ("one holder of a lock is not promised" in str(risk)) == allows_two_holders
    assert all(one.name in GUARDS for one in offers(**settings).guards_off)


@pytest.mark.parametrize(
    ("version", "appendfsync", "is_warned"),
    [
        ("7.2.4", b"everysec", True),  # which is what Valkey 9 reports
        ("7.4.1", b"", True),
        ("", b"everysec", True),
        ("7.2.4", b"always", False),
        ("8.0.0", b"everysec", False),
        ("10.0.0", b"everysec", False),
    ],
)
def test_fsync_is_warned_of_where_waitaof_may_confirm_too_early(version, appendfsync, is_warned):
    server = Offers({**SAFE, "redis_version": version}, {"CONFIG": [b"appendfsync", appendfsync], "WAITAOF": [1, 0]})
    found = risks_of(server, None, None, "fsync", {}, has_electors=False)
    action = FSYNC_ALWAYS if appendfsync else SHOW_FSYNC
    assert [(risk.name, risk.action) for risk in found] == [("fsync_early", action)] * is_warned
    assert server.fsync_off == found, "the log has the same warning"
    without_fsync = risks_of(server, None, None, "replicas", {}, has_electors=False)
    assert "fsync_early" not in [risk.name for risk in without_fsync]


def test_locks_are_not_called_safe_where_they_are_evicted():
    assert "locks stay safe" in str(offers(aof_enabled="0").risks)
    assert "locks stay safe" not in str(offers(aof_enabled="0", maxmemory_policy="allkeys-lru").risks)


def test_only_a_cluster_without_quarantine_is_warned_of_locks() -> None:
    machine = DecisionMachine()
    assert inspection.warnings(RedisReport({"r:2": None}, []), machine) == []
    machine.apply(1, commands.encode(Request("off", ChangeSetting("quarantine", 0))))
    (warning,) = inspection.warnings(RedisReport({}, []), machine)
    assert warning.startswith("quarantine is off")


async def test_redis_views_survive_a_primary_that_is_removed_during_the_inspection() -> None:
    links = [SimpleNamespace(address=address, incarnation=None) for address in ("old:1", "new:1")]
    primaries: Any = SimpleNamespace(links=links)
    asyncio.get_running_loop().call_soon(links.pop, 0)
    report = await inspection.redis(primaries, DecisionMachine(), "primary")
    assert report.views == {"old:1": None, "new:1": None}
