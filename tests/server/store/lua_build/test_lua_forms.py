"""Valid Lua gives the same value after the build as before it, or is refused with its true cause."""

import re
from pathlib import Path

import pytest
import redis

from simpul_server.store.lua_build import bundle
from simpul_server.store.lua_build.lua_header import BundleError
from simpul_server.store.lua_build.lua_text import GLOBALS
from simpul_server.store.lua_build.source_map import LINE_IN_ERROR, source_line
from tests.harness.support import DEFAULT_FLAVOUR, RedisServer
from tests.server.store.lua_build.lua_forms import ENCODINGS, FORMS, LAYOUTS, Form

HEADER = """\
--- noun.act: does something.
-- Promises: nothing.
-- KEYS: thing box
-- ARGV:
--   label: any text
--   item+: one of many
-- Replies:
--   OK count: done
-- Complexity: O(1)
"""
REQUIRE = 'local More = require("lib.more")\n'
USES_ALL = "local _ = { KEYS.thing, KEYS.box, ARGV.label }\n"
ARGUMENTS = (2, "the thing", "the lid", "the label", "an item")
UNBUILT = b"""
local KEYS, ARGV = { thing = KEYS[1], box = { lid = KEYS[2] } }, { label = ARGV[1] }
local FIRST, OK = { item = 2 }, "ok"
local function require()
%s
end
%s
"""
"""Runs a module and a script as they are, with the values that the build would put in."""


@pytest.fixture
def root(tmp_path: Path) -> Path:
    (tmp_path / "layout.toml").write_text("writes = 1\nreads = [1]\n")
    (tmp_path / "keys.toml").write_text('[keys]\nthing = "anything"\nlid = "of a box"\n[groups]\nbox = "lid"\n')
    (tmp_path / "noun").mkdir()
    (tmp_path / "lib").mkdir()
    return tmp_path


@pytest.fixture
def lua(servers: dict[str, RedisServer]) -> redis.Redis:
    return servers[DEFAULT_FLAVOUR].kept_client()


def sources_of(form: Form, layout: str = "as written") -> tuple[str, str]:
    script = f"{USES_ALL}{form.script}\n"
    module = f"local More = {{}}\nfunction More.twice(n)\n  return 2 * n\nend\n{form.module}\nreturn More\n"
    return f"{HEADER}{REQUIRE}local _ = More.twice\n{LAYOUTS[layout](script)}", LAYOUTS[layout](module)


def built(root: Path, script: bytes, module: bytes) -> str:
    (root / "noun/act.lua").write_bytes(script)
    (root / "lib/more.lua").write_bytes(module)
    return bundle.build(root).scripts["noun.act"].source


def built_form(root: Path, form: Form) -> str:
    return built(root, *map(str.encode, sources_of(form)))


@pytest.mark.parametrize("name", FORMS)
def test_valid_lua_gives_the_same_value_before_and_after_the_build(root: Path, lua: redis.Redis, name: str) -> None:
    variants = {layout: tuple(map(str.encode, sources_of(FORMS[name], layout))) for layout in LAYOUTS}
    variants |= {encoding: tuple(map(save, sources_of(FORMS[name]))) for encoding, save in ENCODINGS.items()}
    for variant, (script, module) in variants.items():
        expected = lua.eval(UNBUILT % (module, script), *ARGUMENTS)
        assert expected
        assert lua.eval(built(root, script, module), *ARGUMENTS) == expected, variant


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16"])
def test_byte_order_mark_does_not_change_the_built_script(root: Path, encoding: str) -> None:
    form = Form("return 'é'")
    assert built(root, *(text.encode(encoding) for text in sources_of(form))) == built_form(root, form)


def test_source_in_a_code_page_is_refused_with_its_file_and_line(root: Path) -> None:
    script, module = sources_of(Form("return 'é'", "-- é"))
    with pytest.raises(BundleError, match=r"act.lua: line \d+ is not UTF-8 \(byte 0xE9\)"):
        built(root, script.encode("cp1252"), module.encode())
    with pytest.raises(BundleError, match=r"more.lua: line 5 is not UTF-8"):
        built(root, script.encode(), module.encode("cp1252"))


@pytest.mark.parametrize("file", ["keys.toml", "layout.toml"])
@pytest.mark.parametrize("content", [b"a = \n", "# é".encode("cp1252")])
def test_invalid_toml_is_refused_with_its_file_and_line(root: Path, file: str, content: bytes) -> None:
    (root / file).write_bytes(content)
    with pytest.raises(BundleError, match=rf"{file}: .*line 1"):
        built_form(root, Form("return 1"))


@pytest.mark.parametrize(
    "line",
    ["local More=require'lib.more'", "\tlocal More = require [[lib.more]]; --[[ a ]]", "--[[ a\n]] " + REQUIRE],
)
def test_require_may_have_any_form_on_its_line(root: Path, lua: redis.Redis, line: str) -> None:
    script, module = sources_of(Form("return More.twice(2)"))
    assert lua.eval(built(root, script.replace(REQUIRE, f"{line}\n").encode(), module.encode()), *ARGUMENTS) == 4


@pytest.mark.parametrize("before", ["--- noun.act", "-- ARGV", "-- Complexity"])
def test_block_comment_is_not_part_of_the_header(root: Path, before: str) -> None:
    script, module = sources_of(Form("return 1"))
    built(root, script.encode(), module.encode())
    expected = bundle.build(root)
    built(root, script.replace(before, f"--[[ a\nb ]]\n{before}").encode(), module.encode())
    assert bundle.build(root) == expected


def test_fence_is_checked_if_only_a_comment_mentions_it(root: Path) -> None:
    (root / "keys.toml").write_text('[keys]\nfence = "the fence"\n[arguments]\nfence = "of the caller"\n')
    (root / "lib/fence.lua").write_text("local Fence = {}\nfunction Fence.refusal() end\nreturn Fence\n")
    script = HEADER.replace("thing box", "fence") + "return ARGV.label -- after KEYS.fence and ARGV.fence\n"
    assert 'if redis.call("GET", KEYS[1]) ~= ARGV[1] then' in built(root, script.encode(), b"")


@pytest.mark.parametrize("line", ["local type = type", "local type = _G.type or type", "local function f(type) end"])
def test_local_with_the_name_of_a_global_does_not_move_functions_to_the_fast_path(root: Path, line: str) -> None:
    script = f"{line}\nif ARGV.label then\n  return 'fast'\nend\nreturn More.kind(1)"
    source = built_form(root, Form(script, "function More.kind(value) return type(value) end"))
    assert source.index("'fast'") < source.index("More_kind")


def test_local_with_the_name_of_a_global_does_not_move_functions_out_of_a_rare_branch(root: Path) -> None:
    module = (
        "local function far(n) return type(n) end\n"
        "function More.kind(n)\n  local type = type\n  if type(n) then -- rare\n    return far(n)\n  end\nend"
    )
    source = built_form(root, Form("return More.kind(1)", module))
    assert source.index("-- rare") < source.index("More_far")


@pytest.mark.parametrize("more", ["", "local unused = {}"], ids=["functions", "table"])
def test_wrapper_of_redis_gets_the_commands_of_modules(root: Path, lua: redis.Redis, more: str) -> None:
    wrapper = (
        "local real, count = redis, 0\n"
        "local redis = { call = function(...) count = count + 1 return real.call(...) end }\n"
    )
    script, module = sources_of(
        Form("More.ping()\nreturn count", f"function More.ping() redis.call('PING') end {more}")
    )
    assert lua.eval(built(root, script.replace(REQUIRE, REQUIRE + wrapper).encode(), module.encode()), *ARGUMENTS) == 1


def test_name_of_the_header_is_resolved_in_the_table_of_globals(root: Path, lua: redis.Redis) -> None:
    assert lua.eval(built_form(root, Form("return _G.ARGV.label == ARGV.label")), *ARGUMENTS) == 1


def test_optional_argument_can_be_assigned_to_and_begin_a_statement(root: Path, lua: redis.Redis) -> None:
    form = Form(
        "local t = { ARGV.limit, a = 1 }\nARGV.limit = t[1] .. 0\nARGV.limit, t.a = ARGV.limit .. 1, 2\n"
        "ARGV.limit:gsub('.', function() t.a = t.a + 1 end)\nreturn { ARGV.limit, t.a }"
    )
    for layout in LAYOUTS:
        script, module = sources_of(form, layout)
        source = built(root, script.replace("item+", "limit=7").encode(), module.encode())
        assert lua.eval(source, *ARGUMENTS[:-1]) == [b"701", 5], layout


def test_module_that_replaces_a_function_of_another_does_so_for_all_its_callers(root: Path, lua: redis.Redis) -> None:
    (root / "lib/base.lua").write_text("local Base = {}\nfunction Base.one() return 1 end\nreturn Base\n")
    user = 'local Base = require("lib.base")\nlocal User = {}\nfunction User.get() return Base.one() end\nreturn User\n'
    (root / "lib/user.lua").write_text(user)
    script, module = sources_of(Form("return User.get()", "function Base.one() return 2 end"))
    script = script.replace(REQUIRE, f'{REQUIRE}local User = require("lib.user")\n')
    module = f'local Base = require("lib.base")\n{module}'
    assert lua.eval(built(root, script.encode(), module.encode()), *ARGUMENTS) == 2


def test_table_and_script_get_the_same_function_of_another_module(root: Path, lua: redis.Redis) -> None:
    (root / "lib/base.lua").write_text("local Base = {}\nfunction Base.one() return 1 end\nreturn Base\n")
    script, module = sources_of(Form("return More.names[Base.one]", "More.names = { [Base.one] = 4 }"))
    script = script.replace(REQUIRE, f'{REQUIRE}local Base = require("lib.base")\n')
    module = f'local Base = require("lib.base")\n{module}'
    assert lua.eval(built(root, script.encode(), module.encode()), *ARGUMENTS) == 4


def test_script_need_not_declare_the_replies_of_all_functions_in_a_table(root: Path, lua: redis.Redis) -> None:
    module = "local unused = {}\nfunction More.refusal() return { TOO_LATE } end"
    assert lua.eval(built_form(root, Form("return More.twice(1)", module)), *ARGUMENTS) == 2
    with pytest.raises(BundleError, match="replies TOO_SOON, which the header does not declare"):
        built_form(root, Form("return { TOO_SOON }", module))


def test_comment_with_one_dash_in_a_module_is_refused_with_its_line(root: Path) -> None:
    script, module = sources_of(Form("return 1"))
    with pytest.raises(BundleError, match="- Doubles") as refused:
        built(root, script.encode(), module.replace("function", "- Doubles\nfunction").encode())
    assert line_at(root, str(refused.value)) == "- Doubles"


def test_function_that_one_script_replaces_is_unchanged_in_others(root: Path) -> None:
    (root / "noun/other.lua").write_text(sources_of(Form("return 1"))[0].replace("noun.act", "noun.other"))
    built_form(root, Form("return 1"))
    before = bundle.build(root).scripts["noun.other"]
    built_form(root, Form("More.twice = nil\nreturn 1"))
    assert bundle.build(root).scripts["noun.other"] == before


@pytest.mark.parametrize(
    "module",
    [
        "local function next(n) return n < 3 and next(n + 1) or n end\nfunction More.get() return next(1) end",
        "local load = function() return 3 end\nfunction More.get() return load() end",
        "function More.get() return below() end\nlocal function below() return 3 end",
        "local low, high = - 1, 4;\nfunction More.get() return low + high end",
    ],
    ids=["recursion", "global that is never used", "local below its use", "list of constants"],
)
def test_module_with_unambiguous_names_and_constants_is_no_table(root: Path, lua: redis.Redis, module: str) -> None:
    source = built_form(root, Form("return More.get()", module))
    assert "local More" not in source
    assert lua.eval(source, *ARGUMENTS) == 3


def test_build_knows_the_globals_of_each_server(any_server: RedisServer) -> None:
    listing = "local names = {} for name in pairs(_G) do names[#names + 1] = name end return names"
    names = {name.decode() for name in any_server.kept_client().eval(listing, 0)}
    internal_prefixes = ("__", "f_")  # Redis 6.2 keeps each script in a global f_<hash>
    assert {name for name in names - GLOBALS if not name.startswith(internal_prefixes)} == {"KEYS", "ARGV"}


def test_no_shipped_module_stays_a_table() -> None:
    """Redis would run all its code at every call of the script. See "Modules" in lua/README.md."""
    tables = {name: re.findall(r"local ([A-Z]\w*) = \{\}", s.source) for name, s in bundle.shipped().scripts.items()}
    assert not {name: found for name, found in tables.items() if found}


def test_hidden_files_of_editors_are_not_scripts(root: Path) -> None:
    (root / "noun/._act.lua").write_bytes(b"\0\5\26\7\xff")
    (root / "noun/.#act.lua").symlink_to("user@host.1234")
    assert built_form(root, Form("return 1"))


@pytest.mark.parametrize(
    ("form", "cause", "culprit"),
    [
        (Form("local MAX = 5\nreturn MAX"), "a name in capitals is a reply code", "local MAX"),
        (Form("for\tOK=1,2 do end"), "a name in capitals is a reply code", "OK=1"),
        (Form("More = {}"), "assigns to the module More", "More = {}"),
        (Form("", "function More.get (a,\nMore)\nend"), "the local More shadows", "More.get"),
        (Form("KEYS.box.lid = 1"), "is not a variable", "KEYS.box.lid"),
    ],
)
def test_lua_that_cannot_be_linked_is_refused_with_its_cause_and_line(
    root: Path, form: Form, cause: str, culprit: str
) -> None:
    with pytest.raises(BundleError, match=cause) as refused:
        built_form(root, form)
    assert culprit in line_at(root, str(refused.value))


@pytest.mark.parametrize(
    "form",
    [
        Form("local s = [[\n\n]] --[[\n\n]] .. 'a\\\nb'\nreturn s + nil -- here"),
        Form(
            "return More.fail()", "--[[\nfunction More.fail()\n]]\nMore.fail = function ()\n\treturn -{} -- here\nend"
        ),
        Form(
            "return More.a(1)",
            "function More.a(n)\n  return n and More.b() or -{} -- here\nend\nfunction More.b() return More.a() end",
        ),
        Form("return More.get()", "function More.get()\nend -- a\n\n  -- b\n  local a = 1 local b = -{} -- here"),
        Form("local type = 1\nreturn -{ type } -- here"),
        Form("return More.get()", "local m = 0\nfunction More.get()\n  m = m + 1\n  return -{} -- here\nend"),
        Form("More.twice = nil\nreturn -{} -- here"),
        Form("return 1", "local function f()\n  -- a\nend; local t = {}\nlocal b = -t -- here\nlocal c"),
        Form("return More.open()", "function More.open()\n  return (1 +\nend -- here\nfunction More.other()\nend"),
        Form("return More.open()", "function More.open()\n  return 'a) -- here\nend"),
    ],
    ids=[
        "script",
        "module",
        "mutual calls",
        "statement of a module",
        "hidden global",
        "variable of a module",
        "replaced function",
        "statements that share a line",
        "unclosed parenthesis",
        "unclosed string",
    ],
)
def test_error_from_redis_maps_to_its_source_line(root: Path, lua: redis.Redis, form: Form) -> None:
    source = built_form(root, form)
    with pytest.raises(redis.ResponseError) as failed:
        lua.eval(source, *ARGUMENTS)
    line = int(LINE_IN_ERROR.findall(str(failed.value))[0])
    assert line_at(root, str(source_line(source, line, root))).endswith("-- here")


def line_at(root: Path, text_with_location: str) -> str:
    [(file, line)] = re.findall(r"lua/(\S+):(\d+)", text_with_location)
    return (root / file).read_text().split("\n")[int(line) - 1]
