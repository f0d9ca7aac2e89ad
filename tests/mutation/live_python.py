"""The Python functions of this process.

Changed code is put into the functions that are there. They keep their identity, so whoever imported one or holds a
method runs the new code from the next call on, a node that runs in this process included.
"""

import gc
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from functools import _lru_cache_wrapper
from pathlib import Path
from types import CodeType, FunctionType
from typing import Any

from coverage import Coverage

from tests.mutation import python
from tests.mutation.mutation import ROOT, Mutation, Place

MUTATED = ("lock", "queue", "cache", "decisions", "raft")
"""Packages of the service. What a test reaches elsewhere is not recorded."""
_Function = tuple[str, int]
"""A qualified name and the line that it begins in."""


class LivePython:
    """See subject.py."""

    refusal: type[Exception] = SyntaxError
    outlives_tests = True

    def __init__(self, folder: Path, fixtures: dict[str, Any]) -> None:
        self._coverage = Coverage(data_file=None, include=[str(ROOT / "service" / one / "*") for one in MUTATED])
        # From Python 3.14 on, the default core reports each line only once, so only to the first test that runs it.
        self._coverage.set_option("run:core", "ctrace")
        self._blocks = 0

    @contextmanager
    def watched(self) -> Iterator[set[Place]]:
        """Threads are watched if they began in such a block."""
        reached: set[Place] = set()
        if not self._blocks:
            self._coverage.start()
        self._blocks += 1
        self._coverage.switch_context(str(self._blocks))
        yield reached
        data = self._coverage.get_data()
        data.set_query_context(str(self._blocks))
        for path in data.measured_files():
            file = str(Path(path).relative_to(ROOT))
            reached |= {(file, line) for line in data.lines(path) or ()}

    @contextmanager
    def mutated(self, mutation: Mutation) -> Iterator[None]:
        if self._blocks:
            self._coverage.stop()
        take_out = put_in(mutation)
        try:
            yield
        finally:
            take_out()


def put_in(mutation: Mutation) -> Callable[[], None]:
    """Have it in this process, until what is returned is called."""
    path = ROOT / mutation.file
    shipped, changed = _codes(compile(path.read_text(), path, "exec")), _codes(python.code_with(mutation))
    differing = {place for place, code in changed.items() if shipped[place] != code}
    functions, caches = _functions_of(path)
    found = [(one, one.__code__) for one in functions if _place_of(one.__code__) in differing]

    def use(code_for: Callable[[CodeType], CodeType]) -> None:
        for function, code in found:
            function.__code__ = code_for(code)
        for cache in caches:
            cache.cache_clear()

    use(lambda code: changed[_place_of(code)])
    return lambda: use(lambda code: code)


def _functions_of(path: Path) -> tuple[list[FunctionType], list[Any]]:
    """The functions of a file, and the caches that functools has put around them."""
    name, kinds = str(path), (FunctionType, _lru_cache_wrapper)
    # A running node sets objects aside at each collection, which hides them from `get_objects`.
    was_enabled = gc.isenabled()
    gc.disable()
    gc.unfreeze()
    callables = [one for one in gc.get_objects() if type(one) in kinds]
    if was_enabled:
        gc.enable()
    functions = [one for one in callables if type(one) is FunctionType and one.__code__.co_filename == name]
    return functions, [one for one in callables if type(one) is _lru_cache_wrapper and one.__wrapped__ in functions]


def _place_of(code: CodeType) -> _Function:
    return code.co_qualname, code.co_firstlineno


def _codes(module: CodeType) -> dict[_Function, CodeType]:
    """Those of all functions, also of those within others."""
    found: dict[_Function, CodeType] = {}
    waiting = [module]
    while waiting:
        for constant in waiting.pop().co_consts:
            if isinstance(constant, CodeType):
                found[_place_of(constant)] = constant
                waiting.append(constant)
    return found
