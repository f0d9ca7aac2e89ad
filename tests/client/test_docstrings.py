"""Editors show what a name of the client does."""

import inspect
import re
import sys

import pytest
import simpul
from simpul import aio, blocking, errors
from simpul.aio.atomic import AsyncAtomic
from simpul.aio.cached import AsyncCached
from simpul.blocking.atomic import Atomic
from simpul.blocking.cached import Cached

from tests.harness.support import ROOT

CLASSES: set[type] = {getattr(module, name) for module in (simpul, aio, blocking) for name in module.__all__} | {
    Atomic,
    AsyncAtomic,
    Cached,
    AsyncCached,
}


@pytest.mark.parametrize("kind", sorted(CLASSES, key=str), ids=lambda one: one.__name__)
def test_every_public_name_has_a_docstring(kind: type) -> None:
    members = inspect.getmembers(kind, lambda one: inspect.isfunction(one) or isinstance(one, property))
    lacking = [name for name, member in members if not name.startswith("_") and not inspect.getdoc(member)]
    assert kind.__doc__
    assert not lacking, "Give these a docstring. For the blocking client, write it in aio/ and run `make generate`"


def test_errors_that_are_spoken_of_can_be_imported_from_the_package() -> None:
    kinds = [*CLASSES, *simpul.Topic.__bases__]
    members = [member for kind in kinds for member in (kind, *vars(kind).values())]
    words = {word for member in members for word in re.findall(r"\w+", inspect.getdoc(member) or "")}
    named = {word for word in words if isinstance(getattr(errors, word, None), type)}
    assert {"LockHeld", "OperationRefused"} <= named
    assert named <= {*simpul.__all__, "SimpulError"}, "Export these errors from client/simpul/__init__.py"


def test_the_package_lists_its_names() -> None:
    assert set(simpul.__all__) <= set(dir(simpul))


def test_return_types_of_methods_are_in_the_reference() -> None:
    page = (ROOT / "docs/reference/client.md").read_text()
    described = set(re.findall(r"^### (\w+)$", page, re.MULTILINE))
    returned = {
        getattr(sys.modules[member.__module__], word, None)
        for kind in (simpul.Simpul, blocking.Topic, blocking.Lock, simpul.Message)
        for name, member in inspect.getmembers(kind, inspect.isfunction)
        if not name.startswith("_")
        for word in re.findall(r"\w+", str(getattr(member, "__annotations__", {}).get("return", "")))
    }
    names = {one.__name__ for one in returned if isinstance(one, type) and one.__module__.startswith("simpul.")}
    assert "TopicStatus" in names
    assert names - described == set(), (
        "Add these to _CLASSES in tools/generate/client_pages.py, and run `make generate`"
    )
