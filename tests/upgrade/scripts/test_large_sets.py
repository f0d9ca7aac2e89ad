"""Releases whose script sets have outgrown the packed form with whole sources."""

import pytest

from simpul_server.store.lua_build.bundle import shipped
from tests.harness.in_process.large_script_set import incompressible_comment
from tests.harness.nodes.edited_releases import activate, active, release, scripts_of, sets, stage, upgrade
from tests.harness.nodes.releases import COMMITS, Release
from tests.harness.support import PATIENT, ROOT, NodeProcess, founders, running, wait_until

pytestmark = pytest.mark.slow


def grown_release(folder, packed_bytes):
    line = "local version, numeral = redis.call("
    return release(folder / "grown", {"lua/cache/put.lua": ((line, incompressible_comment(packed_bytes) + line),)})


def wait_until_serving_with(nodes, script_set):
    wait_until(lambda: {active(node) for node in nodes} == {script_set.version}, "the set to be active")
    wait_until(lambda: all(node.post("/cache/put", {"key": "k", "value": 1}).status == 200 for node in nodes), "puts")


def test_set_with_shared_lines_is_activated_after_0_14_0_has_left_and_rolled_back(tmp_path, server):
    sources = grown_release(tmp_path, 150_000)
    grown, earlier = scripts_of(sources), Release(COMMITS["0.14.0"], tmp_path)
    with running(founders(tmp_path, server.url)) as nodes:
        old, current, new = nodes
        old.stop()
        earlier.install(old).start()
        upgrade(new, sources)
        wait_until(lambda: stage(current, grown).status == 200, "the set to be staged")
        wait_until(lambda: "cannot read it" in activate(new, grown).json["detail"], "the old node to object")
        wait_until_serving_with(nodes, shipped())

        old.command = NodeProcess.command
        upgrade(old, ROOT)
        wait_until(lambda: activate(new, grown).status == 200, "the activation")
        wait_until_serving_with(nodes, grown)

        wait_until(lambda: current.post("/scripts/rollback", {"request_id": "back"}).status == 200, "the rollback")
        old.stop()
        earlier.install(old).start()
        wait_until_serving_with(nodes, shipped())
        assert grown.version in sets(old)


def test_readyz_of_a_new_cluster_gives_the_size_of_a_set_that_is_too_large(tmp_path, server):
    sources = grown_release(tmp_path, 400_000)
    (node,) = founders(tmp_path, server.url, 1, **PATIENT)
    node.install(sources)
    try:
        node.start(ready=False)
        wait_until(lambda: node.get("/readyz").json["code"] == "script_set_too_large", "the reason")
        for response in node.get("/readyz"), stage(node, scripts_of(sources)):
            assert response.status == 503
            assert "bytes when it is packed, and the limit is 523,264" in response.json["detail"]
        assert "Redis does not match" not in node.log.read_text()
    finally:
        node.stop()
