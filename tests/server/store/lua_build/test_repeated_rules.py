"""A twin, which repeats the rules of other files for speed, is outdated once one of those has changed."""

import re
from dataclasses import replace
from pathlib import Path

import pytest

from simpul_server.store.lua_build import bundle
from simpul_server.store.lua_build.linker import Linker
from simpul_server.store.lua_build.repeated_rules import hash_of
from tests.harness.in_process.direct_node import GENERATION, DirectNode
from tests.harness.nodes.edited_releases import Edits, edited_scripts
from tests.harness.support import ROOT, eventually

REPEATS = [
    pytest.param(twin, (twin.parent / name).resolve(), expected, id=f"{twin.stem} repeats {name}")
    for twin in sorted((ROOT / "lua").rglob("*.lua"))
    for name, expected in re.findall(r"--- @repeats (\S+) (\w+)", twin.read_text())
]
SINGLE, TWIN = "lua/cache/put.lua", "lua/cache/put_combined.lua"
CAP = (("ARGV.ttl_ms", "math.min(ARGV.ttl_ms, 60000)"),)
TWIN_CAP = (("ARGV[FIRST.ttl_ms + args_at]", "math.min(ARGV[FIRST.ttl_ms + args_at], 60000)"),)


def is_outdated(root: Path, twin: str | Path) -> bool:
    return bundle.build_script(Linker(root / "lua"), root / "lua", root / twin).is_outdated


@pytest.mark.parametrize(("twin", "original", "expected"), REPEATS)
def test_twin_names_the_current_hash_of_each_file_that_it_repeats(twin: Path, original: Path, expected: str) -> None:
    current = hash_of(original)
    assert expected == current, f"Make your change of {original} in {twin} too, and put {current} into its @repeats."


@pytest.mark.parametrize(
    ("edits", "expected"),
    [
        ({SINGLE: CAP}, True),
        ({SINGLE: CAP, TWIN: TWIN_CAP}, True),
        ({SINGLE: CAP, TWIN: (("--- @repeats", "-- It repeats"),)}, False),
        ({TWIN: TWIN_CAP}, False),
        ({SINGLE: (("\nlocal", " -- a remark\n\tlocal"),)}, False),
        ({SINGLE: (("\n", "\r\n"),), TWIN: (("\n", "\r\n"),)}, False),
        ({"lua/lib/idempotency.lua": (("\nreturn Idempotency", "\nIdempotency.more = 1\nreturn Idempotency"),)}, False),
    ],
    ids=["edited", "both edited", "lines removed", "twin edited", "comments", "line ends", "module of both"],
)
def test_only_an_edit_that_the_twin_may_lack_outdates_it(tmp_path: Path, edits: Edits, expected: bool) -> None:
    assert is_outdated(edited_scripts(tmp_path, edits), TWIN) == expected


async def test_edit_of_get_leaves_the_combining_of_other_calls_on(direct_node: DirectNode, tmp_path: Path) -> None:
    """The check for a sharded Redis, on which that combining depends, also calls cache.get_across."""
    root = edited_scripts(tmp_path, {"lua/cache/get.lua": (("\nreturn reply", "\nreturn (reply)"),)}) / "lua"
    twin = bundle.build_script(Linker(root), root, root / "cache/get_across.lua")
    edited = replace(bundle.shipped(), version="edited", scripts={**bundle.shipped().scripts, twin.name: twin})
    direct_node.scripts.activate(edited, GENERATION, b"%d.set" % GENERATION)
    await direct_node.ask("/cache/mget", keys=list("abcdefgh"), consistency="strong")
    assert twin.name not in direct_node.scripts.calls
    await eventually(direct_node.caches.single_server.is_confirmed, "the check")
