"""The registry of refusals: one file, from which the classes and the page are made."""

import ast
from pathlib import Path
from string import Formatter

import pytest

from simpul_server.error_registry import BY_CODE, LockHeld
from simpul_server.errors import SimpulError
from simpul_server.store.lua_build.bundle import sources_dir
from tests.harness.support import ROOT
from tools.generate.error_entries import ErrorEntry, read

ENTRIES = read(sources_dir() / "errors.toml")
ASKS_FOR_AN_OPERATOR = {"store_refused", "cluster_foreign", "generation_exhausted"}
GOOD = 'status = 409\ntitle = "T"\ndetail = "D {x} {y} {x}."\naction = "A"\nretry = "no"\n'


@pytest.mark.parametrize("entry", ENTRIES, ids=[entry.code for entry in ENTRIES])
def test_every_entry_is_a_class_that_can_be_raised_and_read(entry: ErrorEntry) -> None:
    in_advice = [name for _, name, _, _ in Formatter().parse(entry.action) if name]
    error = BY_CODE[entry.code](**dict.fromkeys([*entry.detail_fields, *in_advice], "?"), holders=[])
    assert (type(error).__name__, error.code, error.status) == (entry.class_name, entry.code, entry.status)
    assert (error.title, error.action, error.retry) == (entry.title, entry.action, entry.retry)
    assert error.detail == entry.detail.format(**dict.fromkeys(entry.detail_fields, "?"))
    assert str(error) == f"{error.code}: {error.detail} {error.advice}"
    assert "{" not in error.advice
    assert error.fields["holders"] == []
    assert 400 <= entry.status < 600
    assert entry.detail.endswith(".")
    assert entry.action.endswith(".")
    assert not entry.title.endswith(".")
    # A 4xx that says "later" is contention; a 5xx never says "no" unless an operator must act.
    if entry.status >= 500 and entry.code not in ASKS_FOR_AN_OPERATOR:
        assert entry.retry in ("later", "same-id")


def test_a_class_without_its_fields_cannot_be_raised() -> None:
    with pytest.raises(TypeError):
        LockHeld()  # type: ignore[call-arg]


def test_every_class_is_a_refusal_with_a_code_of_its_own() -> None:
    assert all(issubclass(kind, SimpulError) for kind in BY_CODE.values())
    assert len(BY_CODE) == len(ENTRIES)


def test_an_entry_names_its_fields_once_and_in_order(tmp_path: Path) -> None:
    (tmp_path / "errors.toml").write_text(f"[lock_gone]\n{GOOD}")
    (entry,) = read(tmp_path / "errors.toml")
    assert (entry.class_name, entry.detail_fields) == ("LockGone", ("x", "y"))


@pytest.mark.parametrize(
    ("text", "refusal"),
    [
        (f"[Lock-Gone]\n{GOOD}", "lower-case words"),
        ("[lock_gone]\n" + GOOD.replace("409", '"409"'), "Expected `int`"),
        ("[lock_gone]\n" + GOOD.replace('action = "A"\n', ""), "missing required field `action`"),
        (f'[lock_gone]\n{GOOD}more = "x"\n', "unknown field `more`"),
        ("[lock_gone]\n" + GOOD.replace('"no"', '"perhaps"'), "Invalid enum value 'perhaps'"),
    ],
)
def test_an_entry_that_breaks_a_rule_is_refused_by_name(tmp_path: Path, text: str, refusal: str) -> None:
    (tmp_path / "errors.toml").write_text(text)
    with pytest.raises(ValueError, match=refusal) as refused:
        read(tmp_path / "errors.toml")
    assert str(refused.value).lower().startswith("lock")


@pytest.mark.parametrize("folder", ["service", "client/simpul"])
@pytest.mark.slow
def test_an_error_that_is_kept_is_raised_without_its_earlier_frames(folder: str) -> None:
    """Each raise adds frames to an error, and they keep all their variables in memory."""
    found = [
        f"{path.relative_to(ROOT)}:{node.lineno}"
        for path in (ROOT / folder).rglob("*.py")
        for node in ast.walk(ast.parse(path.read_text()))
        if isinstance(node, ast.Raise) and isinstance(node.exc, ast.Attribute) and node.exc.attr[0].islower()
    ]
    assert not found, "write .with_traceback(None) behind it"
