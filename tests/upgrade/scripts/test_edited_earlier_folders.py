"""An operator's edited copy of the folder lua/ of an earlier release still builds."""

from pathlib import Path

import pytest

from simpul_server.store.lua_build import bundle
from tests.harness.nodes.releases import COMMITS, LATEST, Release, commits_since, require_commit
from tests.harness.suite.release_tier import cases

OLDEST = "0.12.0"
"""The folders of earlier releases use limits that no longer exist."""


@pytest.mark.slow
@pytest.mark.parametrize("commit", cases(commits_since(OLDEST), in_ci=[COMMITS[OLDEST], LATEST]))
def test_edited_lua_folder_of_an_earlier_release_builds(commit: str, tmp_path: Path) -> None:
    require_commit(commit)
    root = Release(commit, tmp_path).tree / "lua"
    acquire = root / "lock/acquire.lua"
    acquire.write_text(acquire.read_text().replace("ARGV.ttl_ms", "math.min(ARGV.ttl_ms, 12345)"))
    assert "12345" in bundle.build(root).scripts["lock.acquire"].source
