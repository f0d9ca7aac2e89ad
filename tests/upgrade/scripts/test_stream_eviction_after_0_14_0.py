"""Nodes of 0.14.0, which list no stream in the eviction index, share streams with those of this release."""

from pathlib import Path

import pytest

from tests.harness.clients.streaming_jobs import eviction_index_size, item_kinds, run_streaming_jobs, stream_keys
from tests.harness.nodes.edited_releases import active, complete_upgrade, switch_scripts, upgrade
from tests.harness.nodes.releases import COMMITS, Release
from tests.harness.redis.memory_levels import BALLAST_BYTES, filled_to, refuses_new_work
from tests.harness.redis.redis_servers import ask
from tests.harness.support import (
    ROOT,
    NodeProcess,
    RedisServer,
    founders,
    redis_server,
    running,
    wait_until,
    wait_until_serving,
)

TOPICS = [f"t{number}" for number in range(12)]
"""Enough that nodes of both releases own some."""


def use_streams(old: NodeProcess, new: NodeProcess, server: RedisServer) -> None:
    """Each node reads and purges what the other has written, and the owners remove jobs at the end of their keep."""
    wait_until_serving(old, new)
    for writer, reader in ((old, new), (new, old)):
        before = set(stream_keys(server))
        run_streaming_jobs(writer, "purged", ["j"], ["a", "b"])
        assert item_kinds(reader, "purged", "j") == ["value", "value"]
        reader.ok("/queue/purge", topic="purged", state="finished")
        assert set(stream_keys(server)) <= before
    for topic in TOPICS:
        run_streaming_jobs(new, topic, ["j"], ["a"], keep_ms=1)

    def are_removed() -> bool:
        return all(new.post("/queue/read-stream", {"topic": topic, "id": "j"}).status == 404 for topic in TOPICS)

    wait_until(are_removed, "the end of keep")


def evict_all(old: NodeProcess, new: NodeProcess, server: RedisServer) -> None:
    with filled_to(server, new, 90):
        wait_until(lambda: refuses_new_work(old), "the old node to finish its eviction")
        wait_until(lambda: not eviction_index_size(server), "an empty eviction index")
    wait_until_serving(old, new)


@pytest.mark.release
def test_streams_of_0_14_0_are_used_and_evicted_through_an_upgrade_and_a_rollback(tmp_path: Path) -> None:
    release = Release(COMMITS["0.14.0"], tmp_path)
    with (
        redis_server(tmp_path) as server,
        running([release.install(node) for node in founders(tmp_path, server.url)]) as nodes,
    ):
        ask(server, "SETRANGE", "ballast", BALLAST_BYTES, "x")
        old, _, new = nodes
        old_version = active(old)
        new.command = NodeProcess.command
        upgrade(new, ROOT)
        use_streams(old, new, server)

        complete_upgrade(nodes)
        use_streams(old, new, server)
        run_streaming_jobs(new, "kept", ["before"], ["a"])
        evict_all(old, new, server)
        assert item_kinds(old, "kept", "before") == ["gap"]
        run_streaming_jobs(new, "kept", ["after"], ["a"])

        switch_scripts(nodes, "/scripts/rollback", old_version)
        old.stop()
        release.install(old).start()
        use_streams(old, new, server)
        assert item_kinds(old, "kept", "after") == ["value"]
        evict_all(old, new, server)
        assert item_kinds(new, "kept", "after") == ["gap"]
        assert not [node.url for node in nodes if "Traceback" in node.log.read_text()]
