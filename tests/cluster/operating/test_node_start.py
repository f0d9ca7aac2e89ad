"""A node that cannot start says which setting is at fault and ends."""

import os
import socket
import subprocess
from pathlib import Path

import pytest

from tests.harness.nodes import forked_nodes
from tests.harness.support import ROOT, RedisServer, cluster, free_port


def start(folder: Path, **env: str) -> subprocess.CompletedProcess[str]:
    full = {
        **os.environ,
        "PYTHONPATH": str(ROOT / "service"),
        "SIMPUL_DATA": str(folder),
        "XDG_STATE_HOME": str(folder),
    }
    full |= {"HTTP_PORT": str(free_port()), **env}
    return forked_nodes.run(full, "node", timeout_s=60)


@pytest.mark.slow
@pytest.mark.parametrize("setting", ["HTTP_PORT", "METRICS_PORT", "SIMPUL_PEER_LISTEN"])
def test_a_port_in_use_is_named_by_its_setting(tmp_path: Path, setting: str) -> None:
    peers = "http://127.0.0.1:1,http://127.0.0.1:2" if setting == "SIMPUL_PEER_LISTEN" else ""
    with socket.create_server(("127.0.0.1", 0)) as taken:
        port = str(taken.getsockname()[1])
        ended = start(tmp_path, **{"PEERS": peers, setting: f"127.0.0.1:{port}" if peers else port})
    assert ended.returncode == 2
    assert setting in ended.stderr


def test_nodes_on_several_machines_need_a_secret_and_an_address_that_the_others_reach(tmp_path: Path) -> None:
    peers = "http://10.0.0.1:8001,http://10.0.0.2:8001,http://10.0.0.3:8001"
    apart = {"PEERS": peers, "SELF_URL": "http://10.0.0.1:8001"}
    without = start(tmp_path, **apart)
    assert without.returncode == 2
    assert "set SIMPUL_CLUSTER_SECRET, the same on every node; `openssl rand -hex 32` makes one" in without.stderr
    unreachable = start(tmp_path, **apart, SIMPUL_CLUSTER_SECRET="0123456789abcdef")
    assert unreachable.returncode == 2
    assert "set SIMPUL_HOST or SIMPUL_PEER_LISTEN to an address that they reach" in unreachable.stderr


def test_a_data_folder_that_cannot_be_written_is_named(tmp_path: Path) -> None:
    (tmp_path / "file").write_text("not a folder")
    ended = start(tmp_path, SIMPUL_DATA=str(tmp_path / "file"))
    assert ended.returncode == 2
    assert "SIMPUL_DATA" in ended.stderr


def test_a_quorum_below_a_majority_fails_startup(tmp_path: Path) -> None:
    ended = start(tmp_path, QUORUM="1", PEERS="http://127.0.0.1:8002,http://127.0.0.1:8003")
    assert ended.returncode == 2
    assert "QUORUM=1 is not the majority of 3 members" in ended.stderr


def test_an_invalidation_that_part_of_the_partitions_refused_is_an_unknown_outcome(
    tmp_path: Path, server: RedisServer
) -> None:
    with cluster(tmp_path, server.url, nodes=1) as (node,), server.client() as client:
        keys = [f"k{number}" for number in range(200)]
        outcome = sorted(client.keys("*{p00}:fence"))[0].replace(b"fence", b"outcome:once")
        client.lpush(outcome, "of another program")
        answer = node.post("/cache/invalidate", {"keys": keys, "request_id": "once"})
        assert (answer.status, answer.json["code"]) == (504, "outcome_unknown")
