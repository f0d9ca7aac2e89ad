"""The bundle: what a flattened script is made of, which headers are refused, and what names a version."""

import shutil
from pathlib import Path

import pytest

from simpul_server.limits import PEEK_MAX
from simpul_server.store.lua_build import bundle
from simpul_server.store.lua_build.lua_header import BundleError
from simpul_server.store.lua_build.lua_modules import require_line

SCRIPT = """\
--- noun.act: does something.
-- Promises: nothing more,
--   on two lines.
-- KEYS: fence thing
--   thing: what it acts on
-- ARGV:
--   item+: one of many
--   size+: of the item
-- Replies:
--   OK count: done
--   LOCK_HELD mode owners[]: refused
-- Complexity: O(1)
-- Retry: safe
local Fence = require("lib.fence")
local More = require("lib.more")

local refusal = Fence.refuse(KEYS.fence, ARGV.fence)
if refusal then
  return refusal
end
-- Not KEYS.nothing.
local thing = KEYS.thing
if More.exists(thing) then
  return { LOCK_HELD, "x" }
end
return { OK, #ARGV - FIRST.item + 1 }
"""
FENCE = """\
-- Refuses strangers.
-- Replies:
--   FENCE_MISSING fence:text: it is another one
local Fence = {}

-- A refusal, or nothing.
function Fence.refuse(key, fence)
  if redis.call("GET", key) ~= fence then
    return { FENCE_MISSING, fence }
  end
end

local function never_needed()
  return { FENCE_STALE, 0 }
end

return Fence
"""
MORE = """\
-- Replies:
--   FENCE_MISSING fence:text: it is another one
local More = {}

local one = 1
More.low, More.prefix = 2, "a, b" -- 3

function More.exists(key)
  return redis.call("EXISTS", key) == one
end

return More
"""
LAYOUT = "writes = 2\nreads = [1, 2]\n"
KEYS = """\
[keys]
fence = "the fence"
thing = "anything"
lid = "of a box"
rare = "seldom"
[groups]
box = "lid rare?"
[arguments]
fence = "of the caller"
node = "its name"
"request?" = "its id"
"""


@pytest.fixture
def root(tmp_path: Path) -> Path:
    for path, text in {
        "layout.toml": LAYOUT,
        "keys.toml": KEYS,
        "noun/act.lua": SCRIPT,
        "lib/fence.lua": FENCE,
        "lib/more.lua": MORE,
    }.items():
        (tmp_path / path).parent.mkdir(exist_ok=True)
        (tmp_path / path).write_text(text)
    return tmp_path


def change(root: Path, shipped: str, changed: str, path: str = "noun/act.lua") -> None:
    text = (root / path).read_text()
    assert shipped in text
    (root / path).write_text(text.replace(shipped, changed))


def source(root: Path) -> str:
    return bundle.build(root).scripts["noun.act"].source


def test_a_header_is_read_whole(root: Path) -> None:
    script = bundle.build(root).scripts["noun.act"]
    assert (script.summary, script.promises) == ("does something.", "nothing more, on two lines.")
    assert [(key.name, key.about, key.repeats) for key in script.keys] == [
        ("fence", "the fence", False),
        ("thing", "what it acts on", False),
    ]
    assert [(arg.name, arg.repeats) for arg in script.args] == [("fence", False), ("item", True), ("size", True)]
    assert [(reply.code, reply.values) for reply in script.replies] == [
        ("ok", "count"),
        ("lock_held", "mode owners[]"),
        ("fence_missing", "fence:text"),
    ]
    assert (script.complexity, script.retry, script.writes) == ("O(1)", "safe", True)


def test_names_become_indexes(root: Path) -> None:
    made = source(root)
    assert "refuse(KEYS[1], ARGV[1])" in made
    assert "local thing = KEYS[2]" in made
    assert "#ARGV - 2 + 1" in made
    change(root, "FIRST.item + 1", "FIRST.size + 2")
    assert "#ARGV - 3 + 2" in source(root)


def test_modules_that_use_each_other_are_refused(root: Path) -> None:
    for name, other in (("fence", "more"), ("more", "fence")):
        module = root / "lib" / f"{name}.lua"
        module.write_text(f"{require_line(f'lib.{other}')}\n{module.read_text()}")
    with pytest.raises(
        BundleError, match=r"lib\.more: requires lib\.fence, and these modules require each other in a cycle"
    ):
        bundle.build(root)


def test_two_modules_of_one_name_are_refused(root: Path) -> None:
    shutil.copytree(root / "lib", root / "noun/lib")
    change(root, "local Fence = {}", 'local More = require("noun.lib.more")\nlocal Fence = {}', "lib/fence.lua")
    change(root, "~= fence", "~= More.low", "lib/fence.lua")
    with pytest.raises(BundleError, match=r"lib\.more: noun\.lib\.more is also named More"):
        bundle.build(root)


def test_private_names_of_two_modules_and_of_a_script_do_not_collide(root: Path) -> None:
    change(root, "local Fence = {}", "local Fence = {}\nlocal function read()\n  return 1\nend", "lib/fence.lua")
    change(root, "~= fence", "~= read()", "lib/fence.lua")
    change(root, "local one = 1", "local one = 1\nlocal function read()\n  return 2\nend", "lib/more.lua")
    change(root, "== one", "== read({ one = one, read = 3 })", "lib/more.lua")
    change(root, "local thing = KEYS.thing", "local thing, read = KEYS.thing..More.prefix, More.low")
    made = source(root)
    assert "~= Fence_read()" in made
    assert "== More_read({ one = 1, read = 3 })" in made
    assert 'local thing, read = KEYS[2].."a, b", 2' in made


def test_limits_are_those_of_the_service(root: Path) -> None:
    change(root, "local Fence =", 'local Limits = require("limits")\nlocal Fence =')
    change(root, "local thing = KEYS.thing", "local thing, most = KEYS.thing, Limits.peek_max")
    assert f"local thing, most = KEYS[2], {PEEK_MAX}" in source(root)


def test_a_script_takes_a_group_of_keys_together(root: Path) -> None:
    change(root, "-- KEYS: fence thing\n--   thing: what it acts on\n", "-- KEYS: fence box\n")
    change(root, "local thing = KEYS.thing", "local box = KEYS.box")
    keys = bundle.build(root).scripts["noun.act"].keys
    assert [(key.name, key.is_optional) for key in keys] == [("fence", False), ("lid", False), ("rare", True)]
    assert "local box = { lid = KEYS[2], rare = KEYS[3] }" in source(root)


def test_arguments_that_nodes_add_are_sent_around_those_of_the_header(root: Path) -> None:
    change(root, "--   item+", "--   size: of all\n--   item+")
    change(root, "--   size+: of the item\n", "")
    change(root, "local thing = KEYS.thing", "local thing = KEYS.thing .. ARGV.size .. ARGV.request .. ARGV.node")
    args = bundle.build(root).scripts["noun.act"].args
    assert [one.name for one in args] == ["fence", "node", "size", "request", "item"]


def test_a_function_stands_before_the_first_statement_that_needs_it_and_after_what_it_needs(root: Path) -> None:
    made = source(root)
    order = ["function Fence_refuse", "local refusal", "local thing", "function More_exists", "if More_exists"]
    assert [made.index(text) for text in order] == sorted(made.index(text) for text in order)
    assert made.count("function Fence_refuse") == 1


def test_a_rare_branch_of_a_function_creates_what_only_it_needs(root: Path) -> None:
    rare = (
        "local function far()\n  return 7\nend\n\nfunction More.exists(key)\n  if key then -- rare\n    far()\n  end\n"
    )
    change(root, "function More.exists(key)\n", rare, "lib/more.lua")
    assert "    local function More_far()\n      return 7\n    end\n" in source(root).partition("-- rare")[2]
    assert source(root).count("function More_far") == 1


def test_what_no_statement_needs_stays_out(root: Path) -> None:
    made = source(root)
    assert "never_needed" not in made
    assert "require" not in made
    assert "Refuses strangers" not in made, "it is about the module"
    assert "local function Fence_refuse" in made
    assert "A refusal, or nothing" not in made


def test_constants_and_replies_stand_as_their_values(root: Path) -> None:
    made = source(root)
    assert made.startswith("-- noun.act: made from lua/noun/act.lua\n")
    assert 'return { "lock_held", "x" }' in made
    assert 'return { "fence_missing", fence }' in made
    assert 'redis.call("EXISTS", key) == 1' in made


def test_minus_before_a_negative_constant_does_not_begin_a_comment(root: Path) -> None:
    change(root, "local one = 1", "local one = -1", "lib/more.lua")
    change(root, "== one", "== -one", "lib/more.lua")
    change(root, "= 2,", "= -2,", "lib/more.lua")
    change(root, "FIRST.item + 1", "FIRST.item + -More.low")
    made = source(root)
    assert "== - -1" in made
    assert "+ - -2 }" in made


@pytest.mark.parametrize(
    ("shipped", "changed", "refusal"),
    [
        ("--- noun.act: does", "--- noun.other: does", "starts with '--- noun.act: what it does'"),
        ("-- Promises: nothing more,\n--   on two lines.\n", "", "has, in order, Promises"),
        ("-- Complexity: O(1)\n-- Retry: safe\n", "-- Retry: safe\n-- Complexity: O(1)\n", "has, in order"),
        ("--   thing: what it acts on", "--   thing", "should read 'name: meaning, unit'"),
        ("-- KEYS: fence thing", "-- KEYS: fence thing none", "the key none is not in lua/keys.toml"),
        ("--   LOCK_HELD mode", "--   lock_held mode", "should read 'CODE value value: meaning'"),
        ("--   OK count: done\n", "", "replies OK, which the header does not declare"),
        ("--   LOCK_HELD mode owners[]: refused\n", "", "replies LOCK_HELD, which the header does not declare"),
        ("if More.exists(thing) then", "if thing then", "never uses lib.more"),
        ("{ OK, #ARGV", "{ OK, 1, #ARGV", "replies OK with 2 values, declared is 'count'"),
        ('{ LOCK_HELD, "x" }', "{ LOCK_HELD }", "replies LOCK_HELD with 0 values, declared is 'mode owners[]'"),
        ("lib.more", "lib.none", "requires lib.none, but lib/none.lua is not a file in a folder lib"),
        ("lib.more", "noun.act", "requires noun.act, but noun/act.lua is not a file in a folder lib"),
        ("local More =", "local Less =", 'write local More = require("lib.more")'),
        ('local More = require("lib.more")', "", "uses More, but does not require it"),
        ("More.exists", 'require("lib.more").exists', "require needs a line"),
        ("More.exists", "More.one", "uses More.one, which More does not export (lua/noun/act.lua:23)"),
        ("local thing =", 'local Limits = require("limits")\nLimits.rate_max =', "limits is no table in Redis"),
        ("KEYS.thing", "KEYS.other", "uses KEYS.other, which the header does not declare as one"),
        ("KEYS.thing", "KEYS[2]", "KEYS[2] has a name in the header"),
        ("KEYS.thing", "ARGV.item", "uses ARGV.item, which the header does not declare as one"),
        ("FIRST.item", "FIRST.thing", "uses FIRST.thing, which the header does not declare as repeated"),
        ("local thing = KEYS.thing", "local thing = 1", "never uses KEYS.thing"),
        ("local thing =", "local thing, More =", "the local More shadows the module"),
        ("local thing =", "local More_exists =", "defines the local More_exists, but only a module"),
    ],
)
def test_a_header_that_breaks_a_rule_is_refused_by_name(root: Path, shipped: str, changed: str, refusal: str) -> None:
    change(root, shipped, changed)
    with pytest.raises(BundleError, match="noun") as refused:
        bundle.build(root)
    assert refusal in str(refused.value)


def test_an_empty_script_is_refused(root: Path) -> None:
    (root / "noun/act.lua").write_text("")
    with pytest.raises(BundleError, match=r"noun\.act"):
        bundle.build(root)


def test_a_folder_without_scripts_is_refused(tmp_path: Path) -> None:
    with pytest.raises(BundleError, match="no scripts found"):
        bundle.build(tmp_path)


@pytest.mark.parametrize(
    ("shipped", "changed", "refusal"),
    [
        ("function More.", "function Other.", "uses Other, but does not require it"),
        ("return More", "", "ends with 'return More'"),
        ("== one", "== #KEYS", "uses KEYS or ARGV instead of a parameter"),
        ("== one", "== one and { FENCE_MISSING }", "replies FENCE_MISSING with 0 values"),
    ],
)
def test_a_module_that_breaks_a_rule_is_refused(root: Path, shipped: str, changed: str, refusal: str) -> None:
    change(root, shipped, changed, "lib/more.lua")
    with pytest.raises(BundleError, match=refusal):
        bundle.build(root)


@pytest.mark.parametrize("path", ["noun/act.lua", "lib/fence.lua", "lib/more.lua"])
def test_the_version_changes_with_any_source(root: Path, path: str) -> None:
    before = bundle.build(root).version
    change(root, "  return", "  return nil or", path)
    assert bundle.build(root).version != before


def test_the_version_changes_with_the_name_of_a_script(root: Path) -> None:
    before = bundle.build(root).version
    change(root, "noun.act", "noun.do")
    (root / "noun/act.lua").rename(root / "noun/do.lua")
    assert bundle.build(root).version != before


def test_equal_sources_are_the_same_version_anywhere(root: Path, tmp_path_factory: pytest.TempPathFactory) -> None:
    copy = tmp_path_factory.mktemp("copy") / "lua"
    shutil.copytree(root, copy)
    assert bundle.build(copy) == bundle.build(root)


def test_unused_functions_do_not_change_the_version(root: Path) -> None:
    before = bundle.build(root).version
    (root / "lib/unused.lua").write_text("local unused = 1\n")
    change(root, "FENCE_STALE", "FENCE_MISSING", "lib/fence.lua")
    assert bundle.build(root).version == before


def test_the_words_of_a_header_do_not_change_the_version(root: Path) -> None:
    before = bundle.build(root).version
    change(root, "does something", "does the same, in other words")
    assert bundle.build(root).version == before


def test_sources_come_from_the_checkout_or_from_the_installed_package(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(bundle, "__file__", str(tmp_path / "service/simpul_server/store/lua_build/bundle.py"))
    assert bundle.sources_dir() == tmp_path / "lua"
    (tmp_path / "service/simpul_server/_lua").mkdir(parents=True)
    assert bundle.sources_dir() == tmp_path / "service/simpul_server/_lua"


def test_the_shipped_set_is_built_once() -> None:
    assert bundle.shipped() is bundle.shipped()
    assert bundle.shipped() == bundle.build(bundle.sources_dir())


def test_the_data_layouts_are_read_and_are_part_of_the_version(root: Path) -> None:
    before = bundle.build(root)
    assert (before.layout, before.reads) == (2, (1, 2))
    change(root, "reads = [1, 2]", "reads = [2]", "layout.toml")
    assert bundle.build(root).version != before.version


@pytest.mark.parametrize("layouts", ["", "writes = 1\n", "writes = 3\nreads = [1, 2]\n", 'writes = 1\nreads = ["1"]\n'])
def test_a_set_that_cannot_read_what_it_writes_is_refused(root: Path, layouts: str) -> None:
    change(root, LAYOUT, layouts, "layout.toml")
    with pytest.raises(BundleError, match=r"layout\.toml: must have"):
        bundle.build(root)
