"""Tests of the mutants that the operators make from short sources."""

import ast

import pytest

from tests.mutation import lua_operators, python_operators
from tests.mutation.equivalent import EQUIVALENT
from tests.mutation.mutant import Change, name_mutants


def changed(source: str, changes: list[Change]) -> set[str]:
    """Return the source once for each change, with that change applied."""
    return {source[: one.start] + one.text + source[one.end :] for one in changes}


def always_and_never(head: str, condition: str) -> set[str]:
    return {f"{head}(true or ({condition}))", f"{head}(false and ({condition}))"}


@pytest.mark.parametrize(
    ("source", "expected"),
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
def test_lua_is_changed_in_one_place(source: str, expected: set[str]) -> None:
    assert changed(source, lua_operators.changes_of(source.encode())) == expected


@pytest.mark.parametrize(
    ("body", "expected"),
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
def test_python_is_changed_in_one_place(body: str, expected: set[str]) -> None:
    head = "def f():\n    "
    tree = ast.parse(head + body)
    original = ast.unparse(tree)
    assert {ast.unparse(tree) for _ in python_operators.changes_in(tree)} == {
        ast.unparse(ast.parse(head + one)) for one in expected
    }
    assert ast.unparse(tree) == original


def test_a_mutant_keeps_its_name_when_another_function_changes() -> None:
    source = b"local function f() if a then b() end end\nlocal function g() if a then b() end end"
    original, moved = (
        {one.name for one in name_mutants("x.lua", lua_operators.changes_of(text))}
        for text in (source, source.replace(b"b()", b"b() c()", 1))
    )
    assert "x.lua:g:drop:1" in original
    assert moved - original == {"x.lua:f:drop:2"}
    assert original < moved


@pytest.mark.slow
def test_each_mutant_that_is_listed_as_equivalent_exists() -> None:
    files = {name.partition(":")[0] for name in EQUIVALENT}
    existing = {
        one.name
        for file in files
        for one in (lua_operators if file.endswith(".lua") else python_operators).mutants_of(file)
    }
    assert EQUIVALENT.keys() - existing == set()
