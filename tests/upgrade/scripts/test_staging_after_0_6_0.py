"""The script set is too large for nodes of 0.6.0, so their cluster stages it once all nodes are upgraded."""

from pathlib import Path

import pytest

from simpul_server.store.lua_build.bundle import shipped
from tests.harness.nodes.edited_releases import active, simpul, stage, upgrade
from tests.harness.nodes.releases import COMMITS, Release
from tests.harness.support import DEADLINE_S, ROOT, NodeProcess, RedisServer, founders, running, wait_until

pytestmark = pytest.mark.release


def test_cluster_of_0_6_0_activates_the_scripts_after_a_premature_stage(tmp_path: Path, server: RedisServer) -> None:
    release = Release(COMMITS["0.6.0"], tmp_path)
    with running([release.install(node) for node in founders(tmp_path, server.url)]) as nodes:
        nodes[0].ok("/queue/publish", topic="mail", data="kept")
        for node in nodes:
            assert stage(node, shipped()).json["code"] == "script_set_not_installed"
            node.command = NodeProcess.command
            upgrade(node, ROOT)
        done = simpul(ROOT, "scripts", "activate", "--url", nodes[0].url, "--wait", str(DEADLINE_S))
        assert done.returncode == 0, done.stderr
        wait_until(lambda: {active(node) for node in nodes} == {shipped().version}, "all nodes to use the new set")
        assert nodes[0].ok("/queue/consume", topic="mail")["message"]["data"] == "kept"
