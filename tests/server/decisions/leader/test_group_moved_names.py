"""Tests that the leader does not take one server for another after their names have changed IP addresses."""

import asyncio
import socket
import threading
from contextlib import closing
from math import inf
from unittest.mock import AsyncMock, Mock

import pytest

from simpul_server.decisions.leader.group.watch import Watch
from simpul_server.runtime import host_lookup
from simpul_server.settings import redis_url
from simpul_server.store.topology import group_connection
from simpul_server.store.topology.group import Group
from tests.harness.network.loopback import needs_loopback_range
from tests.harness.support import DEADLINE_S, redis_server

pytestmark = [pytest.mark.anyio, needs_loopback_range]
NAME, ELSEWHERE = "moving.test", "127.0.0.2"


class NameServer:
    def __init__(self):
        self.address = "127.0.0.1"
        self.queries = 0
        self.responds = threading.Event()
        self.responds.set()
        self._getaddrinfo = socket.getaddrinfo

    def getaddrinfo(self, host, *more, **further):
        if host == NAME:
            self.responds.wait()
            self.queries += 1
            if not self.address:
                raise socket.gaierror(socket.EAI_AGAIN, "Temporary failure in name resolution")
        return self._getaddrinfo(self.address if host == NAME else host, *more, **further)


@pytest.fixture
def names(monkeypatch):
    names = NameServer()
    monkeypatch.setattr(socket, "getaddrinfo", names.getaddrinfo)
    monkeypatch.setattr(host_lookup, "_previous", {})
    monkeypatch.setattr(group_connection, "NAME_CHECK_S", 0)
    yield names
    names.responds.set()


@pytest.fixture
def host():
    return NAME


@pytest.fixture
async def watch(tmp_path, names, host):
    with redis_server(tmp_path) as server:
        partition = Mock(cluster="cluster", fence="fence", rounds="rounds")
        group = Group(redis_url.parse(f"redis+group://{host}:{server.port}"), partition, client_name="test")
        group.link = Mock(connects=0)
        with closing(Watch(group, "cluster", AsyncMock())) as watch:
            await refresh_until(watch, lambda: watch.observed.views)
            yield watch


async def refresh_until(watch, condition):
    async with asyncio.timeout(DEADLINE_S):
        while not condition():
            await watch.refresh()
            await asyncio.sleep(0)


def is_refused(watch):
    return watch.contact(watch.observed.addresses[0]).refuses_connections


async def test_leader_leaves_a_server_when_its_name_leads_elsewhere(watch, names):
    names.address = ELSEWHERE
    await refresh_until(watch, lambda: is_refused(watch))
    assert not watch.observed.views


async def test_leader_keeps_a_server_while_its_name_cannot_be_looked_up(watch, names):
    connection = next(iter(watch._servers.values())).connection
    names.address, before = "", names.queries
    await refresh_until(watch, lambda: names.queries > before + 2)
    assert not connection.is_lost.is_set()


@pytest.mark.parametrize("host", ["0.0.0.0"])  # noqa: S104 - a connection to it reaches the server at 127.0.0.1
async def test_leader_keeps_a_server_whose_ip_address_differs_from_the_peer_of_its_connection(watch):
    connection = next(iter(watch._servers.values())).connection
    assert (await connection.view()).run_id


async def test_leader_does_not_connect_to_the_previous_address_during_a_slow_lookup(watch, names, monkeypatch):
    monkeypatch.setattr("simpul_server.store.connection.dial.LOOKUP_S", 4 * host_lookup.SLOW_S)
    watch.close()
    await host_lookup.look_up(NAME, age_s_max=0)  # so that no earlier query is in flight
    names.responds.clear()
    await watch.refresh_patiently()
    assert not watch.observed.views


def after_each_dial(monkeypatch, event):
    dial = group_connection.dial

    async def dial_and_then(*arguments, **options):
        line = await dial(*arguments, **options)
        event()
        return line

    monkeypatch.setattr(group_connection, "dial", dial_and_then)
    monkeypatch.setattr(group_connection, "NAME_CHECK_S", inf)


@pytest.mark.parametrize("address", ["", ELSEWHERE], ids=["gone", "moved"])
async def test_leader_does_not_use_a_server_that_got_the_ip_address_during_the_connection_attempt(
    watch, names, monkeypatch, address
):
    """Otherwise one server would count as two, and the leader would not wait for a dead one that was in sync."""
    watch.close()
    after_each_dial(monkeypatch, lambda: setattr(names, "address", address))
    monkeypatch.setattr(group_connection, "RECENT_LOOKUP_S", -1)
    await watch.refresh()
    (server,) = watch._servers.values()
    await server.request
    assert not watch.observed.views
    assert "127.0.0.1" in str(server.error)


async def test_leader_waits_for_no_second_lookup_after_a_quick_connection_attempt(watch, names, monkeypatch):
    watch.close()
    after_each_dial(monkeypatch, names.responds.clear)
    monkeypatch.setattr(group_connection, "RECENT_LOOKUP_S", inf)
    await refresh_until(watch, lambda: watch.observed.views)
    assert not names.responds.is_set()
