"""Reads the docstrings below fields and constants, which Python itself does not keep."""

import ast
import inspect
import sys
from collections.abc import Iterator
from functools import cache


@cache
def field_texts(kind: type) -> dict[str, str]:
    """The docstrings of the fields that a class declares itself, by name."""
    for node in _tree(kind.__module__).body:
        if isinstance(node, ast.ClassDef) and node.name == kind.__name__:
            return dict(_texts(node))
    return {}


@cache
def constant_texts(module: str) -> dict[str, str]:
    """The docstrings of the constants of a module, by name."""
    return dict(_texts(_tree(module)))


def _texts(of: ast.Module | ast.ClassDef) -> Iterator[tuple[str, str]]:
    for node, below in zip(of.body, of.body[1:], strict=False):
        target = (
            node.target
            if isinstance(node, ast.AnnAssign)
            else node.targets[0]
            if isinstance(node, ast.Assign)
            else None
        )
        text = below.value.value if isinstance(below, ast.Expr) and isinstance(below.value, ast.Constant) else None
        if isinstance(target, ast.Name) and isinstance(text, str):
            yield target.id, " ".join(text.split())


@cache
def _tree(module: str) -> ast.Module:
    return ast.parse(inspect.getsource(sys.modules[module]))
