"""The mutation operators for Python. They change the syntax tree in the same ways as lua_operators.py.

An operator disables code and does not delete it. The code may bind a name, and a mutated function must keep the same
closure variables.
"""

import ast
from collections.abc import Callable, Iterator
from types import CodeType
from typing import NamedTuple

from tests.mutation.mutant import ROOT, Change, Mutant, name_mutants

SUFFIX = "py"
_BOUNDARIES: dict[type[ast.cmpop], type[ast.cmpop]] = {
    ast.Lt: ast.LtE,
    ast.LtE: ast.Lt,
    ast.Gt: ast.GtE,
    ast.GtE: ast.Gt,
}
_FUNCTIONS = (ast.FunctionDef, ast.AsyncFunctionDef)
_EXCERPT_MAX = 100


def mutants_of(file: str) -> list[Mutant]:
    """Return every mutant of a Python file. The path is relative to the repository."""
    return list(name_mutants(file, changes_in(ast.parse((ROOT / file).read_bytes()))))


def code_with(mutant: Mutant) -> CodeType:
    """Compile the whole file with the mutant's change. Every function keeps its line number."""
    tree = ast.parse((ROOT / mutant.file).read_bytes())
    for one in name_mutants(mutant.file, changes_in(tree)):
        if one.name == mutant.name:
            return compile(ast.fix_missing_locations(tree), ROOT / mutant.file, "exec")
    raise LookupError(mutant.name)


class _Scope(NamedTuple):
    function: str = ""
    """The qualified name of the enclosing function or class."""
    statement: int = 0
    is_in_function: bool = False


def changes_in(tree: ast.AST) -> Iterator[Change]:
    """Yield each change. The tree contains that change until the next one is requested.

    Code outside of functions is not mutated. It consists of declarations, and the type checker reports a missing one.
    """
    return _walk(tree, _Scope())


def _walk(node: ast.AST, scope: _Scope) -> Iterator[Change]:
    if isinstance(node, ast.stmt):
        if _is_logging(node):
            return
        scope = scope._replace(statement=node.lineno)
    if isinstance(node, (*_FUNCTIONS, ast.ClassDef)):
        name = f"{scope.function}.{node.name}".lstrip(".")
        scope = scope._replace(function=name, is_in_function=isinstance(node, _FUNCTIONS))
    for child, replace in _children(node):
        if isinstance(child, ast.stmt) and _is_logging(child):
            continue
        # An assignment in `__init__` counts as a declaration.
        is_declared = scope.function.endswith("__init__") and isinstance(child, ast.Assign)
        if scope.is_in_function and not is_declared:
            for new, operator, description in _changes(node, child):
                replace(ast.copy_location(new, child))
                line = getattr(child, "lineno", scope.statement)
                statement = scope.statement if isinstance(child, ast.expr) else line
                if operator == "never" and isinstance(node, ast.If | ast.While):
                    statement = node.body[0].lineno  # only a test that enters the body can kill this mutant
                yield Change(scope.function, operator, description, line, statement)
                replace(child)
        yield from _walk(child, scope)


_Replace = Callable[[ast.AST], None]


def _children(node: ast.AST) -> Iterator[tuple[ast.AST, _Replace]]:
    """Yield each child with a function that replaces it. Annotations, decorators and parameters are skipped."""
    for field, value in ast.iter_fields(node):
        if field in ("annotation", "returns", "decorator_list") or isinstance(value, ast.arguments):
            continue
        if isinstance(value, ast.AST):
            yield value, lambda new, field=field: setattr(node, field, new)  # type: ignore[misc]
        for number, child in enumerate(value if isinstance(value, list) else ()):
            if isinstance(child, ast.AST):
                yield child, lambda new, value=value, number=number: value.__setitem__(number, new)  # type: ignore[misc]


def _changes(parent: ast.AST, node: ast.AST) -> Iterator[tuple[ast.AST, str, str]]:
    """Yield the replacement, the operator and the description for each mutant of a node."""
    if isinstance(node, ast.stmt) and _has_side_effect(node):
        yield ast.If(ast.Constant(False), [node], []), "drop", f"without `{_excerpt(node)}`"
    if isinstance(parent, ast.If | ast.IfExp | ast.While) and node is parent.test:
        # Guards get no `always` mutant: any test kills a guard that refuses every request.
        yield from _constant_conditions(node, with_always=not isinstance(parent, ast.While) and not _is_guard(parent))
    if isinstance(parent, ast.Return) and isinstance(node, ast.Compare | ast.BoolOp | ast.UnaryOp):
        yield from _constant_conditions(node, with_always=True)
    if isinstance(parent, ast.BoolOp) and isinstance(node, ast.expr) and not isinstance(node, ast.Constant):
        neutral = isinstance(parent.op, ast.And)
        yield _forced(node, neutral), "part", f"without `{_excerpt(node)}` in `{_excerpt(parent)}`"
    if isinstance(parent, ast.comprehension) and node in parent.ifs and isinstance(node, ast.expr):
        yield _forced(node, True), "part", f"without `if {_excerpt(node)}`"
    if isinstance(node, ast.Compare) and type(node.ops[0]) in _BOUNDARIES:
        moved = ast.Compare(node.left, [_BOUNDARIES[type(node.ops[0])](), *node.ops[1:]], node.comparators)
        yield moved, "boundary", f"`{_excerpt(moved)}` for `{_excerpt(node)}`"
    for part in _simplifications(node):
        yield part, "simpler", f"`{_excerpt(part)}` for `{_excerpt(node)}`"


def _simplifications(node: ast.AST) -> list[ast.expr]:
    """Return each argument of a `min` or `max`, or an arithmetic expression without its constant."""
    if isinstance(node, ast.Call) and isinstance(node.func, ast.Name) and node.func.id in ("min", "max"):
        return node.args if len(node.args) == 2 else []
    return [node.left] if isinstance(node, ast.BinOp) and isinstance(node.right, ast.Constant) else []


def _constant_conditions(condition: ast.expr, *, with_always: bool) -> Iterator[tuple[ast.AST, str, str]]:
    """Yield the `never` and `always` mutants of a condition.

    An `or` chain gets no `never` and an `and` chain gets no `always`, because `part` changes each of their operands.
    """
    sign = type(condition.op) if isinstance(condition, ast.BoolOp) else None
    if sign is not ast.Or:
        yield _forced(condition, False), "never", f"`{_excerpt(condition)}` never holds"
    if with_always and sign is not ast.And:
        yield _forced(condition, True), "always", f"`{_excerpt(condition)}` always holds"


def _forced(condition: ast.expr, value: bool) -> ast.expr:
    """Return an expression that still evaluates the condition, but whose truth is always `value`."""
    return ast.BoolOp(ast.Or() if value else ast.And(), [condition, ast.Constant(value)])


def _has_side_effect(statement: ast.stmt) -> bool:
    """Return whether `drop` applies to a statement.

    Docstrings, yields and assignments to local variables are kept. Without its variables a function would not run.
    """
    if isinstance(statement, ast.Expr):
        return not isinstance(statement.value, ast.Constant | ast.Yield | ast.YieldFrom)
    if isinstance(statement, ast.Assign):
        return not isinstance(statement.targets[0], ast.Name | ast.Tuple)
    return isinstance(statement, ast.AugAssign | ast.Delete | ast.Raise | ast.Continue | ast.Break)


def _is_logging(statement: ast.stmt) -> bool:
    """Return whether the statement is a log call, or an `if` that contains only log calls."""
    if isinstance(statement, ast.If):
        return not statement.orelse and all(map(_is_logging, statement.body))
    return isinstance(statement, ast.Expr) and ast.unparse(statement).startswith("log.")


def _is_guard(node: ast.AST) -> bool:
    """Return whether the node is an `if` without `else` that ends in `return` or `raise`."""
    return isinstance(node, ast.If) and not node.orelse and isinstance(node.body[-1], ast.Return | ast.Raise)


def _excerpt(node: ast.AST) -> str:
    excerpt = " ".join(ast.unparse(node).split())
    return excerpt if len(excerpt) <= _EXCERPT_MAX else f"{excerpt[:_EXCERPT_MAX]}..."
