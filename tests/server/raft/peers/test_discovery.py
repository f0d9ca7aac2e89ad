"""How a node learns the address at which a distant member listens. On virtual time."""

import asyncio
from pathlib import Path
from types import SimpleNamespace
from unittest.mock import Mock

import pytest

from simpul_server.raft.peers import connection, network
from simpul_server.raft.peers.network import ASK_S, DISCOVERY_TIMEOUT_S, Network
from simpul_server.settings.config import Address
from tests.harness.in_process.virtual_time import VIRTUAL_TIME, Backend

ME, OLD_URL, NEW_URL = "http://n1:8001", "http://n2:8001", "http://moved:8001"
DEFAULT_ADDRESS, OWN_ADDRESS = Address("n2", 18001), Address("n2", 7000)
RESPONSE_S = 0.3


@pytest.fixture
def anyio_backend() -> Backend:
    return VIRTUAL_TIME


def network_with_member_at(responding_url: str, monkeypatch: pytest.MonkeyPatch) -> Network:
    """All other URLs are silent."""

    async def ask(url: str, _tls: None) -> network._PeerInfo | None:
        await asyncio.sleep(RESPONSE_S if url == responding_url else DISCOVERY_TIMEOUT_S)
        return network._PeerInfo(OWN_ADDRESS, OLD_URL) if url == responding_url else None

    monkeypatch.setattr(network, "_ask", ask)
    monkeypatch.setattr(network, "ASK_S", ASK_S)  # conftest.py has raised it
    return Network("cluster", ME, [OLD_URL], ["secret"], urls=[ME, NEW_URL])


@pytest.mark.parametrize("url", [OLD_URL, NEW_URL])
async def test_late_address_serves_the_next_connection_despite_a_silent_url(
    url: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    peers = network_with_member_at(url, monkeypatch)
    assert await peers.address_of(OLD_URL) == DEFAULT_ADDRESS
    await asyncio.sleep(RESPONSE_S)
    assert await peers.address_of(OLD_URL) == OWN_ADDRESS
    assert await peers.is_at(OLD_URL, url)


async def test_late_address_does_not_replace_one_that_works(monkeypatch: pytest.MonkeyPatch) -> None:
    peers = network_with_member_at(OLD_URL, monkeypatch)
    await peers.address_of(OLD_URL)
    peers.note(OLD_URL, is_there=True)
    await asyncio.sleep(RESPONSE_S)
    assert await peers.address_of(OLD_URL) == DEFAULT_ADDRESS


@pytest.mark.parametrize("connect_s", [0, 0.2])
async def test_hanging_node_costs_one_timeout_besides_connecting(
    connect_s: float, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The kernel of a stopped process still accepts connections."""
    peers, loop = network_with_member_at("no URL", monkeypatch), asyncio.get_running_loop()
    monkeypatch.setattr(connection, "look_up", lambda _: asyncio.sleep(0))
    monkeypatch.setattr(connection, "connect_to_any", lambda *_: asyncio.sleep(connect_s, result=(None, Mock())))
    monkeypatch.setattr(connection.protocol, "introduce", lambda *_: loop.create_future())
    began_at = loop.time()
    assert await connection.request_once(peers, OLD_URL, "/path", b"", 0.5) is None
    assert loop.time() - began_at == pytest.approx(0.5 + connect_s, abs=0.01)


def test_unreadable_authority_file_fails_only_the_discovery(tmp_path: Path) -> None:
    """An error in the background task would stop the node."""
    certificates = SimpleNamespace(nodes_ca=str(tmp_path / "missing.pem"), load_count=1)
    assert asyncio.run(network._ask("https://127.0.0.1:1", certificates)) is None
