"""A node of the last release stages the script set of this checkout, and prevents the activation of a new layout."""

from pathlib import Path

import pytest

from simpul_server.store.lua_build.bundle import shipped
from tests.harness.nodes.edited_releases import activate, stage, upgrade
from tests.harness.nodes.releases import LATEST, Release
from tests.harness.support import ROOT, NodeProcess, RedisServer, founders, running, wait_until


@pytest.mark.slow
def test_node_of_the_last_release_stages_the_shipped_scripts(tmp_path: Path, server: RedisServer) -> None:
    release, own = Release(LATEST, tmp_path), shipped()
    with running([release.install(node) for node in founders(tmp_path, server.url)]) as (old, _, new):
        new.command = NodeProcess.command
        upgrade(new, ROOT)
        wait_until(lambda: stage(old, own).status == 200, "the old node to stage the set")
        wait_until(lambda: own.version in old.get("/scripts").json["sets"], "the old node to apply the decision")
        assert old.get("/scripts").json["sets"][own.version]["layout"] == own.layout
        if old.get("/scripts").json["layout"] != own.layout:
            assert activate(new, own).status == 409, "the old nodes cannot read its layout"
