"""How long the leader waits for an unverified replica before it accepts a restarted primary. On virtual time."""

import asyncio
from types import SimpleNamespace
from unittest.mock import Mock

import pytest

from simpul_server.decisions.generations.primary_guard import PrimaryGuard
from simpul_server.decisions.node.fence_scripts import Refused
from simpul_server.decisions.replicated.commands import InSync, Replica
from simpul_server.store.connection import incarnation
from simpul_server.store.durability.replica_probe import RESPONSE_S, Probe, Problem
from simpul_server.store.topology.primary_rule import Observation
from tests.harness.in_process.virtual_time import VIRTUAL_TIME, Backend

pytestmark = pytest.mark.anyio


@pytest.fixture
def anyio_backend() -> Backend:
    return VIRTUAL_TIME


def primary(name: str, *, was_promoted: bool = False) -> Observation:
    info = f"redis_version:7.0.0\r\nrun_id:{name}\r\nmaster_replid:{name}\r\nrole:master\r\n"
    return Observation(incarnation.parse(info.encode()), was_promoted, "cluster", generation=1)


async def check_restarted_primary(*, round_trip_s: float, replica_s: float, last_probe: Probe | None = None) -> None:
    """The replica was promoted, and reports that after `replica_s`."""
    in_sync = InSync("accepted", "accepted", (Replica("replica:6379", run_id=""),), 0)
    state = SimpleNamespace(
        cluster_id="cluster",
        generation=1,
        generations=(),
        primaries=(primary("accepted").identity,),
        in_sync=(in_sync,),
        in_sync_index=1,
        in_sync_of=lambda _: in_sync,
    )
    restarted = primary("restarted")
    observer = SimpleNamespace(
        connected=lambda: asyncio.sleep(round_trip_s, result=restarted),
        at_address=lambda *_: asyncio.sleep(round_trip_s, result=[restarted]),
        at_own_address=lambda _: asyncio.sleep(replica_s, result=primary("promoted", was_promoted=True)),
    )
    link = SimpleNamespace(address="redis:6379", replica_prober=SimpleNamespace(last_identified=lambda _: last_probe))
    guard = PrimaryGuard(Mock(state=state), asyncio.get_running_loop().time)
    await guard.check(link, restarted.identity, observer)


async def test_promoted_replica_is_found_if_all_servers_are_distant() -> None:
    with pytest.raises(Refused):
        await check_restarted_primary(round_trip_s=0.1, replica_s=0.6)


async def test_distant_promoted_replica_is_found_if_it_was_reached_before() -> None:
    with pytest.raises(Refused):
        await check_restarted_primary(round_trip_s=0, replica_s=0.6, last_probe=Probe(problem=Problem.CLOCK_AHEAD))


async def test_replica_behind_a_firewall_delays_a_nearby_restart_only_briefly() -> None:
    async with asyncio.timeout(RESPONSE_S + 0.05):
        await check_restarted_primary(round_trip_s=0.001, replica_s=60)
