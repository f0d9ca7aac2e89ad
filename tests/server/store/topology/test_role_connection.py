"""A deposed leader's REPLICAOF never reaches a server that its successor has judged."""

import asyncio
from contextlib import closing

import pytest

from simpul_server.error_registry import NotCommitted
from simpul_server.keys import Keys
from simpul_server.settings.redis_url import parse
from simpul_server.store.topology.group_connection import CONNECTION_ERRORS, CommandRefused, RoleConnection
from tests.harness.redis.replication_group import replication_group
from tests.harness.support import DEADLINE_S, DEFAULT_FLAVOUR, EXTREMES


@pytest.fixture(autouse=True)
def _patient_connections(monkeypatch):
    monkeypatch.setattr("simpul_server.store.topology.group_connection.TIMEOUT_S", DEADLINE_S)


@pytest.fixture
def group(tmp_path, request):
    with replication_group(tmp_path, [getattr(request, "param", DEFAULT_FLAVOUR)]) as group:
        yield group


def connection_of(group, cluster_id="ours", database=0):
    url = parse(f"{group.url}/{database}")
    return closing(RoleConnection(url, url.seeds[0], Keys("simpul").partitions[0], cluster_id))


async def still_leads():
    """The confirmation of a leader."""


@pytest.mark.parametrize("group", EXTREMES, indirect=True)
async def test_new_leader_closes_the_role_connection_of_the_old_one_for_good(group):
    with connection_of(group) as old, connection_of(group) as new:
        await old.take_control(still_leads, tuple)
        await new.take_control(still_leads, tuple)
        with pytest.raises(CONNECTION_ERRORS):
            await old.replicate("")
        assert (await new.view()).is_unassigned


async def test_leader_that_is_deposed_while_it_connects_leaves_its_successor_connected(group):
    is_confirming, is_deposed = asyncio.Event(), asyncio.Event()

    async def confirm_late():
        is_confirming.set()
        await is_deposed.wait()

    async def fail_to_confirm():
        raise NotCommitted(reason="this node is no longer the leader")

    with connection_of(group) as paused, connection_of(group) as new, connection_of(group) as deposed:
        taking_control = asyncio.create_task(paused.take_control(confirm_late, tuple))
        await is_confirming.wait()
        await new.take_control(still_leads, tuple)
        is_deposed.set()
        with pytest.raises(CONNECTION_ERRORS):
            await taking_control
        with pytest.raises(NotCommitted):
            await deposed.take_control(fail_to_confirm, tuple)
        await new.replicate("")
        assert (await new.view()).is_primary


async def test_cluster_in_another_database_sees_the_owner_and_closes_no_connection(group):
    with connection_of(group, database=3) as ours, connection_of(group, "theirs", database=5) as theirs:
        await ours.take_control(still_leads, tuple)
        assert "READONLY" in await ours.publish_owner("")
        await ours.replicate("")
        assert await ours.publish_owner("a-run-id") == ""
        await theirs.take_control(still_leads, tuple)
        assert (theirs.other_clusters, (await theirs.view()).owner) == ({"ours"}, "ours")
        assert (await ours.view()).published_in_sync == "a-run-id"


@pytest.mark.parametrize("command", ["replicaof", "client|kill", "wait"])
async def test_missing_permission_for_a_failover_shows_before_one_is_needed(group, command):
    group.servers[0].kept_client().execute_command("ACL", "SETUSER", "default", f"-{command}")
    with connection_of(group) as connection, pytest.raises(CommandRefused, match=command.upper().replace("|", " ")):
        await connection.take_control(still_leads, tuple)
