"""A mutant is the source with one change. This module defines mutants and gives them their names."""

from collections import Counter
from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import NamedTuple

ROOT = Path(__file__).parents[2]

Location = tuple[str, int]
"""A location is a path relative to the repository and the start of a statement: a byte in Lua, a line in Python."""


class Change(NamedTuple):
    """One change that an operator makes to the source."""

    function: str
    """The name of the enclosing function. It is empty at the top level of a script."""
    operator: str
    description: str
    """The text that reports print for the change."""
    line: int
    statement: int
    """The start of the statement that a test must run in order to kill the mutant."""
    start: int = 0
    end: int = 0
    text: str = ""
    """The replacement for the bytes from `start` to `end`. Only Lua uses these three fields."""


class Mutant(NamedTuple):
    """A change with a name of the form file:function:operator:number.

    The name stays the same when other functions change.
    """

    name: str
    change: Change

    @property
    def file(self) -> str:
        """The path of the mutated file, relative to the repository."""
        return self.name.partition(":")[0]

    @property
    def location(self) -> Location:
        return self.file, self.change.statement

    def __str__(self) -> str:
        return f"{self.name}  line {self.change.line}: {self.change.description}"


def name_mutants(file: str, changes: Iterable[Change]) -> Iterator[Mutant]:
    """Yield a mutant for each change of a file. Mutants are numbered per function and operator."""
    numbers: Counter[tuple[str, str]] = Counter()
    for change in changes:
        numbers[change.function, change.operator] += 1
        number = numbers[change.function, change.operator]
        yield Mutant(f"{file}:{change.function}:{change.operator}:{number}", change)
