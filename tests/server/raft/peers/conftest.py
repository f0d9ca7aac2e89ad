"""Timeouts between nodes that only a hang reaches."""

import pytest

from simpul_server.raft.peers import listener, network
from tests.harness.support import DEADLINE_S


@pytest.fixture(autouse=True)
def _only_a_hang_times_out(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(listener, "PROVE_S", DEADLINE_S)
    monkeypatch.setattr(network, "ASK_S", DEADLINE_S)
    monkeypatch.setattr(network, "DISCOVERY_TIMEOUT_S", DEADLINE_S)
