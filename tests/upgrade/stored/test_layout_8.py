"""A family that 0.7.0 began follows the rules of sagas after the upgrade."""

from pathlib import Path

import pytest

from tests.harness.nodes.edited_releases import upgrade
from tests.harness.nodes.releases import COMMITS, Release
from tests.harness.support import ROOT, NodeProcess, RedisServer, running, wait_until

_COPY_WITH_OLD_CLIENT = """
import io, sys, simpul
assert RELEASE_TREE in simpul.__file__
client, file = simpul.Simpul(sys.argv[1]), io.BytesIO()
client.topic("top").export_to(file)
file.seek(0)
client.topic("top copy").import_from(file)
"""


@pytest.mark.slow
def test_cleanup_of_an_old_family_waits_for_its_grandchild_also_in_the_export_of_an_old_client(
    tmp_path: Path, server: RedisServer
) -> None:
    node = Release(COMMITS["0.7.0"], tmp_path).install(NodeProcess(tmp_path / "node", server.url))

    def deliver(topic: str) -> dict[str, str]:
        return {"topic": topic, "receipt": node.ok("/queue/consume", topic=topic, visibility_ms=3_600_000)["receipt"]}

    def call_child(parent: dict[str, str], topic: str) -> dict[str, str]:
        for _ in range(2):  # a repeat also searches for a blocked child
            node.ok("/queue/children", **parent, name="s", children_topic=topic, count=1, messages=[{"data": 1}])
        node.ok("/queue/suspend", **parent, name="s", kind="children", duration_ms=3_600_000)
        return deliver(topic)

    def cleanups() -> set[tuple[str, str | None]]:
        found = [node.ok("/queue/find", topic=topic, id=refund) for topic in ("top", "top copy")]
        return {(cleanup["state"], cleanup.get("awaits", {}).get("topic")) for cleanup in found}

    with running([node]):
        node.ok("/queue/publish", topic="first", data=1)
        node.ok("/queue/bury", **deliver("first"))
        assert node.ok("/queue/redrive", topic="first", to="top", restart=True)["redriven"] == 1
        order = deliver("top")
        refund = node.ok("/queue/on-failure", **order, name="refund", message={"data": 1})["id"]
        grandchild = call_child(call_child(order, "middle"), "bottom")
        (job,) = node.ok("/queue/export", topic="top")["messages"]

        node.command = NodeProcess.command
        upgrade(node, ROOT)
        node.ok("/queue/cancel", topic="top", id=job["id"])
        Release(COMMITS["0.7.0"], tmp_path).run(_COPY_WITH_OLD_CLIENT, node.url)
        wait_until(lambda: cleanups() == {("waiting", "bottom")}, "both cleanups to await the grandchild")
        node.ok("/queue/ack", **grandchild)
        wait_until(lambda: cleanups() == {("ready", None)}, "both cleanups to begin")
