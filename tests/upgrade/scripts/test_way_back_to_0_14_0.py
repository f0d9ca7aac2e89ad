"""Nodes before 0.15.0 cannot read a script set with shared lines. These are the manual's steps to go back to them."""

import pytest

from simpul_server.store.lua_build.bundle import shipped
from tests.harness.nodes.edited_releases import activate, active, simpul, stage, upgrade
from tests.harness.nodes.releases import COMMITS, Release
from tests.harness.support import DEADLINE_S, ROOT, NodeProcess, founders, running, wait_until

pytestmark = pytest.mark.slow


def wait_until_serving_with(nodes, version):
    wait_until(lambda: {active(node) for node in nodes} == {version}, "the set to be active")
    wait_until(lambda: all(node.post("/cache/put", {"key": "k", "value": 1}).status == 200 for node in nodes), "puts")


def install_checkout(node, **settings):
    node.command = NodeProcess.command
    node.env |= settings
    upgrade(node, ROOT)


def test_cluster_goes_back_to_0_14_0_after_a_rollback_without_automatic_activation(tmp_path, server):
    earlier = Release(COMMITS["0.14.0"], tmp_path)
    with running([earlier.install(node) for node in founders(tmp_path, server.url, SIMPUL_SCRIPTS_AUTO="1")]) as nodes:
        first, second, last = nodes
        old_scripts = active(first)
        install_checkout(first)
        wait_until(lambda: stage(first, shipped()).status == 200, "the set to be staged")
        wait_until(lambda: "cannot read it" in activate(first, shipped()).json["detail"], "the old nodes to object")
        install_checkout(second)
        install_checkout(last)
        wait_until_serving_with(nodes, shipped().version)
        first.ok("/queue/publish", topic="mail", messages=[{"data": number} for number in range(3)])
        receipts = [delivery["receipt"] for delivery in first.ok("/queue/consume", topic="mail", max=3)["messages"]]

        for node in nodes:
            install_checkout(node, SIMPUL_SCRIPTS_AUTO="0")
        # Somebody installs the old release too early.
        last.stop()
        earlier.install(last).start(ready=False)
        wait_until(lambda: last.get("/readyz").json.get("code") == "store_unblessed", "the old node to refuse")
        install_checkout(last)

        rollback = simpul(ROOT, "scripts", "rollback", "--url", first.url, "--wait", str(DEADLINE_S))
        assert rollback.returncode == 0, rollback.stderr
        for node in nodes:
            node.stop()
            earlier.install(node).start()
        wait_until_serving_with(nodes, old_scripts)

        assert first.ok("/queue/undeliver", topic="mail", receipts=receipts)["undelivered"] == 3
        again = first.ok("/queue/consume", topic="mail", max=3)["messages"]
        assert [delivery["message"]["data"] for delivery in again] == [0, 1, 2]
