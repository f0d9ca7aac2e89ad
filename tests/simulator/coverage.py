"""Counts which faults fired at which injection points. A cell that stays empty is a case that no run tests."""

from collections import Counter
from collections.abc import Iterator
from string import ascii_letters

from rich.table import Table

from simpul_server.store.lua_build.bundle import shipped
from tests.simulator.faults import FAULTS
from tests.simulator.operator_changes import OPERATOR_CHANGES
from tests.simulator.run import RunResult

PointType = tuple[str, str]
"""The kind of an injection point and its script. See injection_points.py."""

LETTERS = dict(zip((fault.name for fault in (*FAULTS, *OPERATOR_CHANGES)), ascii_letters, strict=False))


class Coverage:
    def __init__(self) -> None:
        self._hits: Counter[PointType] = Counter()
        self._triggered: Counter[tuple[PointType, str]] = Counter()

    def add(self, result: RunResult) -> None:
        self._hits.update(result.hits)
        for fault, kind, script in result.triggered:
            self._triggered[(kind, script), fault] += 1

    @property
    def pairs(self) -> int:
        """The number of distinct pairs of injection point and fault that occurred."""
        return len(self._triggered)

    def table(self) -> Table:
        """Return a row for each injection point: how often it was reached, and how often each fault fired there."""
        table = Table("injection point", "hits", *LETTERS.values(), box=None, padding=(0, 1, 0, 0))
        for point in sorted(self._hits, key=lambda one: (one[1], one[0])):
            times = (self._triggered[point, fault] for fault in LETTERS)
            table.add_row(
                " ".join(reversed(point)).strip(), f"{self._hits[point]:,}", *(str(one or ".") for one in times)
            )
        return table

    def summary(self) -> Iterator[str]:
        """Yield the table's legend, the scripts that no run called, and the share of pairs covered."""
        yield ", ".join(f"{letter} {fault}" for fault, letter in LETTERS.items())
        yield "call: to Redis; answer: from Redis; word: between nodes; reply: to a client; write: to the Raft log"
        called = {script for _, script in self._hits}
        yield f"never called: {', '.join(sorted(set(shipped().scripts) - called)) or 'no script'}"
        cells = len(self._hits) * len(LETTERS)
        yield f"{self.pairs:,} of {cells:,} pairs of injection point and fault are covered"
