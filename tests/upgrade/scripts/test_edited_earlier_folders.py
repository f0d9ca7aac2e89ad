"""An operator's edited copy of the folder lua/ of the last release still builds."""

from pathlib import Path

import pytest

from simpul_server.store.lua_build import bundle
from tests.harness.nodes.releases import LATEST, Release, require_commit


@pytest.mark.slow
def test_edited_lua_folder_of_the_last_release_builds(tmp_path: Path) -> None:
    require_commit(LATEST)
    root = Release(LATEST, tmp_path).tree / "lua"
    acquire = root / "lock/acquire.lua"
    acquire.write_text(acquire.read_text().replace("ARGV.ttl_ms", "math.min(ARGV.ttl_ms, 12345)"))
    assert "12345" in bundle.build(root).scripts["lock.acquire"].source
