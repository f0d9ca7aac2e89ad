"""A twin, which repeats the rules of other files for speed, is outdated once one of those has changed."""

import asyncio
import re
from dataclasses import replace
from pathlib import Path

import pytest

from simpul_server.store.lua_build import bundle
from simpul_server.store.lua_build.bundle import LuaScript
from simpul_server.store.lua_build.linker import Linker
from simpul_server.store.lua_build.repeated_rules import hash_of
from tests.harness.in_process.direct_node import GENERATION, DirectNode
from tests.harness.nodes.edited_releases import Edits, edited_scripts
from tests.harness.support import ROOT, eventually

LUA = ROOT / "lua"
REPEATS = [
    (twin, (twin.parent / name).resolve(), expected)
    for twin in sorted(LUA.rglob("*.lua"))
    for name, expected in re.findall(r"--- @repeats (\S+) (\w+)", twin.read_text())
]
MODULES_WITHOUT_REPEATED_RULES = {
    "get_across": {"cache_reply", "fence", "limits"},  # its reply has another form, and the build adds the fence check
    "get_copies_across": {"fence", "limits"},
    "publish_each": {"fan_out"},  # it does not serve subscriptions
    "put_combined": {"cache_reply"},
    "rate_limit_combined": {"admission"},  # cache.rate_limit uses it only for its reply
}
"""By twin: the modules that only its original uses, and whose edits do not concern the twin."""
SINGLE, TWIN = "lua/cache/put.lua", "lua/cache/put_combined.lua"
CAP = (("ARGV.ttl_ms", "math.min(ARGV.ttl_ms, 60000)"),)
TWIN_CAP = (("ARGV[FIRST.ttl_ms + args_at]", "math.min(ARGV[FIRST.ttl_ms + args_at], 60000)"),)


def is_outdated(root: Path, twin: str | Path) -> bool:
    return bundle.build_script(Linker(root / "lua"), root / "lua", root / twin).is_outdated


@pytest.mark.parametrize(("twin", "original", "expected"), REPEATS, ids=lambda value: getattr(value, "stem", "hash"))
def test_twin_names_the_current_hash_of_each_file_that_it_repeats(twin: Path, original: Path, expected: str) -> None:
    current = hash_of(original)
    assert expected == current, f"Make your change of {original} in {twin} too, and put {current} into its @repeats."


def modules_of(path: Path) -> set[Path]:
    """The modules that a file requires, directly or through others."""
    found: set[Path] = set()
    waiting = [path]
    while waiting:
        names = re.findall(r'require\("([\w.]+)"\)', waiting.pop().read_text())
        new = {LUA / f"{name.replace('.', '/')}.lua" for name in names} - found
        found |= new
        waiting += new
    return found


@pytest.mark.parametrize("twin", sorted({twin for twin, _, _ in REPEATS}), ids=lambda twin: twin.stem)
def test_twin_names_each_module_that_only_its_original_uses(twin: Path) -> None:
    repeated = {original for named_by, original, _ in REPEATS if named_by == twin}
    unnamed = set().union(*map(modules_of, repeated)) - modules_of(twin) - repeated
    assert {module.stem for module in unnamed} == MODULES_WITHOUT_REPEATED_RULES.get(twin.stem, set())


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


def activate_twin(node: DirectNode, tree: Path, path: str) -> LuaScript:
    """Activate the shipped scripts, but with this twin as it is built in an edited tree."""
    twin = bundle.build_script(Linker(tree / "lua"), tree / "lua", tree / path)
    edited = replace(bundle.shipped(), version="edited", scripts={**bundle.shipped().scripts, twin.name: twin})
    node.scripts.activate(edited, GENERATION, b"%d.set" % GENERATION)
    return twin


@pytest.mark.parametrize(
    ("module", "twin", "body"),
    [
        ("publishing/plain_publish", "publishing/publish_each", {"data": 1}),
        ("publishing/publish_messages", "publishing/publish_each", {"data": 1}),
        ("delivery/plain_consume", "delivery/consume_each", {}),
        ("delivery/consume_messages", "delivery/consume_each", {}),
    ],
)
async def test_edit_of_a_path_module_switches_batching_off(
    direct_node: DirectNode, tmp_path: Path, module: str, twin: str, body: dict[str, int]
) -> None:
    operation = Path(twin).name.removesuffix("_each")

    async def scripts_of_concurrent_requests() -> set[str]:
        direct_node.scripts.calls.clear()
        await asyncio.gather(*(direct_node.ask(f"/queue/{operation}", topic="t", **body) for _ in range(5)))
        return set(direct_node.scripts.calls)

    assert f"queue.{operation}_each" in await scripts_of_concurrent_requests()
    tree = edited_scripts(tmp_path, {f"lua/queue/lib/{module}.lua": (("\nreturn ", "\nlocal edited = 1\nreturn "),)})
    activate_twin(direct_node, tree, f"lua/queue/{twin}.lua")
    assert await scripts_of_concurrent_requests() == {f"queue.{operation}"}


async def test_edit_of_get_leaves_the_combining_of_other_calls_on(direct_node: DirectNode, tmp_path: Path) -> None:
    """The check for a sharded Redis, on which that combining depends, also calls cache.get_across."""
    tree = edited_scripts(tmp_path, {"lua/cache/get.lua": (("\nreturn reply", "\nreturn (reply)"),)})
    twin = activate_twin(direct_node, tree, "lua/cache/get_across.lua")
    await direct_node.ask("/cache/mget", keys=list("abcdefgh"), consistency="strong")
    assert twin.name not in direct_node.scripts.calls
    await eventually(direct_node.caches.single_server.is_confirmed, "the check")
