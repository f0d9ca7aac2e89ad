"""A script that repeats the rules of another is outdated once that one has changed."""

from pathlib import Path

import pytest

from simpul_server.store.lua_build import bundle
from simpul_server.store.lua_build.linker import Linker
from simpul_server.store.lua_build.repeated_rules import hash_of
from tests.harness.nodes.edited_releases import Edits, edited_scripts

SINGLE, COMBINED = "lua/cache/rate_limits/rate_limit.lua", "lua/cache/rate_limits/rate_limit_combined.lua"
CAP = (("tonumber(ARGV.limit)", "math.min(tonumber(ARGV.limit), 2)"),)


def test_combined_rate_limit_names_the_current_single_script() -> None:
    current = hash_of(bundle.sources_dir() / "cache/rate_limits/rate_limit.lua")
    advice = f"Make your change in {COMBINED} too, and put {current} into its line @repeats."
    assert not bundle.shipped().scripts["cache.rate_limit_combined"].is_outdated, advice


@pytest.mark.parametrize(
    ("edits", "is_outdated"),
    [
        ({SINGLE: CAP}, True),
        ({SINGLE: CAP, COMBINED: (("--- @repeats", "-- It repeats"),)}, False),
        ({SINGLE: (("\nlocal", " -- a remark\r\n\tlocal"),)}, False),
        ({"lua/lib/sliding_window.lua": (("= 50", "= 25"),)}, False),
    ],
    ids=["edited", "line removed", "comments and layout", "module of both"],
)
def test_only_an_edit_that_the_combined_script_lacks_outdates_it(tmp_path: Path, edits: Edits, is_outdated) -> None:
    root = edited_scripts(tmp_path, edits) / "lua"
    assert bundle.build_script(Linker(root), root, tmp_path / COMBINED).is_outdated == is_outdated
