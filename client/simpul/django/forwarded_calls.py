"""Works out which arguments the decorators of a task pass on, from their source and without calling them."""

from __future__ import annotations

import ast
import inspect
import textwrap
from collections.abc import Callable, Mapping, Sequence
from functools import cache
from types import CodeType, FunctionType
from typing import Any, NamedTuple


class Arguments(NamedTuple):
    args: Sequence[Any]
    kwargs: Mapping[str, Any]


def forwarded(function: Callable[..., Any], given: Arguments) -> Arguments:
    """What the innermost function gets, with None for each value that a decorator supplies.

    A decorator whose source does not show that is assumed to change nothing. Raises TypeError if one refuses the call.
    """
    while hasattr(function, "__wrapped__"):
        if type(function) is FunctionType:
            given = _forwarded_by(function, given)
        function = function.__wrapped__
    return given


def _forwarded_by(wrapper: FunctionType, given: Arguments) -> Arguments:
    _, args_name, kwargs_name = inspect.getargs(wrapper.__code__)
    nodes = _nodes_of(wrapper.__code__)
    calls = [node for node in nodes if isinstance(node, ast.Call) and _calls_wrapped(node, wrapper)]
    if not calls or hasattr(wrapper, "__signature__"):
        return given
    bound = inspect.signature(wrapper, follow_wrapped=False).bind(*given.args, **given.kwargs).arguments
    args: list[Any] = []
    for argument in calls[0].args:
        if not isinstance(argument, ast.Starred):
            args.append(None)
        elif ast.unparse(argument.value) == args_name:
            args += bound.get(args_name, ())
        else:
            return given
    kwargs: dict[str, Any] = {}
    for keyword in calls[0].keywords:
        if keyword.arg is not None:
            kwargs[keyword.arg] = None
        elif ast.unparse(keyword.value) == kwargs_name:
            kwargs |= _after_edits(bound.get(kwargs_name, {}), kwargs_name, nodes)
        else:
            return given
    return Arguments(args, kwargs)


@cache
def _nodes_of(code: CodeType) -> list[ast.AST]:
    try:
        return list(ast.walk(ast.parse(textwrap.dedent(inspect.getsource(code)))))
    except (OSError, SyntaxError):  # generated code, or a lambda within a longer statement
        return []


def _calls_wrapped(call: ast.Call, wrapper: Any) -> bool:
    cells = dict(zip(wrapper.__code__.co_freevars, wrapper.__closure__ or (), strict=True))
    cell = cells.get(ast.unparse(call.func))
    return cell is not None and cell.cell_contents is wrapper.__wrapped__


def _after_edits(kwargs: Mapping[str, Any], variable: str, nodes: list[ast.AST]) -> dict[str, Any]:
    """Follows `kwargs[name] = …`, `kwargs.setdefault(name, …)` and `kwargs.pop(name)`."""
    edited = dict(kwargs)
    for node in nodes:
        match node:
            case ast.Subscript(ast.Name(name), ast.Constant(str(key)), ast.Store()) if name == variable:
                edited[key] = None
            case ast.Call(ast.Attribute(ast.Name(name), method), [ast.Constant(str(key)), *_]) if name == variable:
                if method == "setdefault":
                    edited[key] = None
                elif method == "pop":
                    edited.pop(key, None)
    return edited
