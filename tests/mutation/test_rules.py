"""What the rules of mutation make of a few lines."""

import ast

import pytest

from tests.mutation import lua, python
from tests.mutation.equivalent import EQUIVALENT
from tests.mutation.mutation import Change, named


def changed(source: str, changes: list[Change]) -> set[str]:
    """The source with each of the changes."""
    return {source[: one.start] + one.text + source[one.end :] for one in changes}


def always_and_never(head: str, condition: str) -> set[str]:
    return {f"{head}(true or ({condition}))", f"{head}(false and ({condition}))"}


@pytest.mark.parametrize(
    ("source", "mutated"),
    [
        ("if held then return no end", {"if (false and (held)) then return no end"}),
        (
            "while a do f() end",
            {"while (false and (a)) do f() end", "while a do if false then f() end end"},
        ),
        ('redis.call("DEL", lock)', {'if false then redis.call("DEL", lock) end'}),
        ("local is_over = at < now", {"local is_over = at <= now", *always_and_never("local is_over = ", "at < now")}),
        ("local ms = left or 0", {"local ms = (false and (left)) or 0"}),
        ("local lock = KEYS[4]", set()),
    ],
)
def test_lua_is_changed_in_one_place(source: str, mutated: set[str]) -> None:
    assert changed(source, lua.changes_of(source.encode())) == mutated


@pytest.mark.parametrize(
    ("body", "mutated"),
    [
        ("if held: return", {"if held and False: return"}),
        ("self.held = None", {"if False: self.held = None"}),
        ("return a < b", {"return a <= b", "return a < b and False", "return a < b or True"}),
        ("x = [a for a in b if a]", {"x = [a for a in b if a or True]"}),
        ("x = a or b", {"x = a and False or b", "x = a or b and False"}),
        ("x = min(a, b + 1)", {"x = a", "x = b + 1", "x = min(a, b)"}),
        ("x = a", set()),
        ("log.info(a if b else c)", set()),
        ("if a: log.info(b)", set()),
    ],
)
def test_python_is_changed_in_one_place(body: str, mutated: set[str]) -> None:
    head = "def f():\n    "
    tree = ast.parse(head + body)
    shipped = ast.unparse(tree)
    assert {ast.unparse(tree) for _ in python.changes_in(tree)} == {
        ast.unparse(ast.parse(head + one)) for one in mutated
    }
    assert ast.unparse(tree) == shipped


def test_a_mutation_keeps_its_name_when_another_function_changes() -> None:
    source = b"local function f() if a then b() end end\nlocal function g() if a then b() end end"
    shipped, moved = (
        {one.name for one in named("x.lua", lua.changes_of(text))}
        for text in (source, source.replace(b"b()", b"b() c()", 1))
    )
    assert "x.lua:g:drop:1" in shipped
    assert moved - shipped == {"x.lua:f:drop:2"}
    assert shipped < moved


def test_each_mutation_that_is_listed_as_equivalent_exists() -> None:
    files = {name.partition(":")[0] for name in EQUIVALENT}
    existing = {one.name for file in files for one in (lua if file.endswith(".lua") else python).mutations_of(file)}
    assert EQUIVALENT.keys() - existing == set()
