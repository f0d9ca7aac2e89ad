"""Any node returns the audit log of all nodes."""

import signal
from pathlib import Path

from tests.harness.support import RedisServer, cluster


def test_each_node_shows_the_audit_log_of_all_nodes_and_names_unreachable_ones(
    tmp_path: Path, server: RedisServer
) -> None:
    with cluster(tmp_path, server.url) as (first, second, third):
        for node, topic in ((first, "a"), (second, "b"), (third, "c")):
            assert node.post("/queue/settings", {"topic": topic, "max_length": 9}).status == 200
        shown = second.get("/audit").json
        assert [(one["node"], one["about"]["request"]["topic"]) for one in shown["entries"]] == [
            ("n3", "c"),
            ("n2", "b"),
            ("n1", "a"),
        ]
        assert shown["silent"] == []
        third.signal(signal.SIGKILL)
        shown = first.get("/audit").json
        assert [one["node"] for one in shown["entries"]] == ["n2", "n1"]
        assert shown["silent"] == ["n3"]


def test_invalidations_by_tag_or_prefix_are_audited_and_those_by_key_are_not(
    tmp_path: Path, server: RedisServer
) -> None:
    with cluster(tmp_path, server.url, nodes=1) as (node,):
        audited = [{"tag": "prices"}, {"prefix": "user:"}, {"prefix": "", "all": True}]
        for body in (*audited, {"key": "a"}, {"keys": ["a", "b"]}):
            assert node.post("/cache/invalidate", body).status == 200
        assert node.post("/cache/invalidate", {"prefix": "u"}).status == 422
        requests = [entry["about"]["request"] for entry in node.get("/audit").json["entries"]]
        assert sorted(requests, key=str) == sorted(audited, key=str)
