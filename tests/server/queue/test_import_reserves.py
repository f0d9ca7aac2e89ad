"""An import reserves memory while there is room, and its reserves never keep the rest of it out."""

import io
import json
import math
import re
from pathlib import Path

import pytest
from simpul import Simpul

from tests.harness.support import RedisServer, shared_cluster, wait_until

MESSAGES = 10_000
RATIO = re.compile(rb"\nsimpul_store_memory_ratio\S* 0\.[1-9]")


def export_of(count: int) -> io.BytesIO:
    fields = {"state": "ready", "published_ms": 1, "data": "x" * 200}
    messages = [{"message": {"id": f"m{n}", **fields}} for n in range(count)]
    lines = [{"simpul_export": 1}, {"queue": {"subscription": None, "settings": {}}}, *messages, {"end": count}]
    return io.BytesIO("\n".join(map(json.dumps, lines)).encode())


@pytest.mark.release
def test_topics_that_fit_only_without_reserves_are_imported_through_any_node_with_a_warning(
    tmp_path: Path, server: RedisServer, caplog: pytest.LogCaptureFixture, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("simpul.transport.nodes.FIRST_REFRESH_S", math.inf)  # each client stays with its node
    redis = server.kept_client()

    def reserves_in(topic: str) -> int:
        (key,) = redis.keys(f"*:messages:{topic}")
        return redis.hlen(key) - MESSAGES

    with (
        shared_cluster(tmp_path, server.url, nodes=2) as nodes,
        Simpul(nodes[0].url) as sp,
        Simpul(nodes[1].url) as other,
    ):
        redis.setrange("filler", 20_000_000, "x")  # so that the margins below the limit are more than a few requests
        sp.topic("measured").import_from(export_of(MESSAGES))
        topic_bytes = sum(redis.memory_usage(key, samples=0) for key in redis.keys("*:measured"))
        # A reserve has more than 250 bytes, so there is room for six topics, and for the reserves of fewer than four.
        room_bytes = 6 * topic_bytes + 2 * 300 * MESSAGES
        redis.config_set("maxmemory", int((redis.info("memory")["used_memory"] + room_bytes) / 0.82))
        wait_until(lambda: all(RATIO.search(node.get("/metrics").body) for node in nodes), "the nodes to see maxmemory")
        assert sp.topic("t0").import_from(export_of(MESSAGES)).unreserved == 0
        assert (reserves_in("t0"), caplog.messages) == (MESSAGES - 100, [])
        clients = enumerate((sp, sp, sp, other, other), 1)
        summaries = [client.topic(f"t{number}").import_from(export_of(MESSAGES)) for number, client in clients]
    assert [summary.messages for summary in summaries] == [MESSAGES] * 5
    unreserved = 6 * (MESSAGES - 100) - sum(reserves_in(f"t{number}") for number in range(6))
    assert 0 < unreserved <= sum(summary.unreserved for summary in summaries) <= unreserved + 500
    assert "no room to reserve memory" in caplog.messages[-1]
    assert "no room for the reserves" in nodes[1].log.read_text()
