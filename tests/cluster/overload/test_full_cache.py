"""A full cache is a normal state: it evicts, and nothing is refused."""

import asyncio
from pathlib import Path
from typing import Any

import pytest
from simpul import Simpul, SimpulError
from simpul.cache import writer
from simpul.transport.verdict import refusal_of

from simpul_server.store.connection import memory_limit
from tests.cluster.redis.documented_user import DISPENSABLE, clustered
from tests.harness.clients.cache_overfill import overfill
from tests.harness.in_process.loop_node import LoopNode
from tests.harness.metrics import metric
from tests.harness.redis.memory_levels import ballasted_node, filled_to
from tests.harness.redis.redis_servers import ask
from tests.harness.support import DEADLINE_S, DEFAULT_FLAVOUR, PATIENT, RedisServer, shared_cluster, wait_until

ROOM_BYTES = 10_000_000
HOUR_MS = 3_600_000


@pytest.mark.release
def test_full_cache_evicts_on_redis_cluster_with_the_documented_user(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    refusals: list[SimpulError] = []  # the client's retries would hide them

    def record_refusal(*response: Any) -> SimpulError:
        refusals.append(refusal_of(*response))
        return refusals[-1]

    monkeypatch.setattr("simpul.transport.retry_policy.refusal_of", record_refusal)
    with clustered(tmp_path / "redis", DEFAULT_FLAVOUR) as redis:
        redis.make_user()
        primaries = redis.servers[:3]
        with shared_cluster(tmp_path, redis.url) as nodes:
            for primary in primaries:
                ask(primary, "CONFIG", "SET", "repl-backlog-size", "256kb")  # it counts as used memory
                ask(primary, "CONFIG", "SET", "maxmemory", ask(primary, "INFO", "memory")["used_memory"] + ROOM_BYTES)
            log_sizes = [len(node.log.read_text()) for node in nodes]
            outcome = asyncio.run(overfill(nodes, primaries, total_bytes=4 * ROOM_BYTES, value_bytes=40_000))
            assert [(error.code, error.detail) for error in refusals] == []
            assert outcome.evicted > 0
            assert "plain" not in outcome.hot_keys_lost
            wait_until(lambda: not nodes[0].get("/cluster").json["wrong"], "a status without faults")
            assert not [
                w for node in nodes for w in node.get("/cluster").json["early_warnings"] if w["kind"] == "memory"
            ]
            for node, size in zip(nodes, log_sizes, strict=True):
                warnings = [line for line in node.log.read_text()[size:].splitlines() if " warn  cache" in line]
                assert all("writes are skipped" in line for line in warnings)
        assert redis.refusals() <= DISPENSABLE


@pytest.mark.release
def test_results_and_publishes_displace_the_values_of_large_mputs(
    tmp_path: Path, server: RedisServer, monkeypatch: pytest.MonkeyPatch, request: pytest.FixtureRequest
) -> None:
    monkeypatch.setattr(memory_limit, "EVICTION_WAIT_S", DEADLINE_S)
    result, names = "r" * 500_000, [f"job-{number}" for number in range(20)]
    node = LoopNode(tmp_path / "n1", server.url, None, **PATIENT).start()
    request.addfinalizer(node.stop)
    with Simpul(node.url) as client:
        node.ok(
            "/queue/publish", topic="t", messages=[{"id": n, "data": 1, "keep_finished_ms": HOUR_MS} for n in names]
        )
        for batch in range(24):
            client.put_many({f"{batch}-{n}": "x" * 1_000 for n in range(1_000)}, ttl=3600, evictable=True)
        with filled_to(server, node, 74):
            for message in node.ok("/queue/consume", topic="t", max=20, visibility_ms=HOUR_MS)["messages"]:
                node.ok("/queue/ack", topic="t", receipt=message["receipt"], result=result)
                node.ok("/queue/publish", topic="next", data=1)
        assert [name for name in names if node.ok("/queue/find", topic="t", id=name).get("result") != result] == []
        assert client.get("23-0", strong=True), "the newest values stay"


@pytest.mark.slow
@pytest.mark.parametrize("percent", [77, 82])
def test_tiny_cache_works_beside_a_backlog(tmp_path: Path, server: RedisServer, percent: int) -> None:
    with ballasted_node(tmp_path, server) as node, Simpul(node.url) as client:
        client.put("first code", 1, ttl=3600, evictable=True)
        with filled_to(server, node, percent):
            wait_until(lambda: metric(node, 'simpul_store_warning{kind="memory"}'), "the node to weigh the cache")
            client.put("second code", 2, ttl=3600, evictable=True)
            calls: list[int] = []
            cached = client.cached("computed", ttl=3600, compute=60)(lambda: calls.append(1))
            assert (cached(), cached(), calls) == (None, None, [1])
            assert client.get_many(["first code", "second code"], strong=True) == {"first code": 1, "second code": 2}


@pytest.mark.slow
def test_client_gets_one_warning_and_no_error_when_other_data_leaves_no_room(
    tmp_path: Path, server: RedisServer, caplog: pytest.LogCaptureFixture, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(writer, "SKIPS_LOGGED_EVERY_S", 3600)
    with ballasted_node(tmp_path, server) as node, Simpul(node.url) as client, filled_to(server, node, 87):
        assert client.put("k", 1, ttl=60, evictable=True) == 0
        client.put_many({"k": 2}, ttl=60, evictable=True)
        assert client.get_or_put("k", lambda: 3, ttl=60, evictable=True) == 3
        assert client.cached("k", ttl=60)(lambda: 4)() == 4
        assert client.get("k", strong=True) is None
        assert "fill_token" not in node.ok("/cache/get", key="k", fill_ms=60_000), "callers would take turns"
        assert (
            node.post("/cache/get", {"key": "k", "fill_ms": 60_000, "refresh": True}).json["code"]
            == "store_nearly_full"
        )
        with pytest.raises(ValueError, match="needs a ttl"):
            client.put("k", 6, evictable=True)
    (logged,) = [record for record in caplog.records if record.name == "simpul" and record.levelname != "DEBUG"]
    assert "Redis has no room" in logged.getMessage()


@pytest.mark.slow
def test_refresh_that_finds_no_room_is_refused_and_keeps_the_old_value(tmp_path: Path, server: RedisServer) -> None:
    with ballasted_node(tmp_path, server) as node:
        node.ok("/cache/put", key="k", value=1)
        token = node.ok("/cache/get", key="k", fill_ms=60_000, refresh=True)["fill_token"]
        with filled_to(server, node, 87):
            put = {"key": "k", "value": 2, "ttl_ms": 600_000, "evictable": True, "fill_token": token}
            assert node.post("/cache/put", put).json.get("code") == "store_nearly_full"
            assert node.ok("/cache/get", key="k", consistency="strong")["value"] == 1
