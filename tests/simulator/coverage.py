"""Which faults struck at which moments: an empty cell that stays empty is a dead corner of the simulator."""

from collections import Counter
from collections.abc import Iterator
from string import ascii_letters

from rich.table import Table

from service.store.bundle import shipped
from tests.simulator.faults import FAULTS
from tests.simulator.member_changes import MEMBER_CHANGES
from tests.simulator.run import RunResult

PointType = tuple[str, str]
"""Its kind and script, see moments.py."""

LETTERS = dict(zip((fault.name for fault in (*FAULTS, *MEMBER_CHANGES)), ascii_letters, strict=False))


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
        """Of a moment and a fault that have met."""
        return len(self._triggered)

    def table(self) -> Table:
        """A row for each moment: how often it was there, and how often each fault struck just then."""
        table = Table("moment", "passed", *LETTERS.values(), box=None, padding=(0, 1, 0, 0))
        for point in sorted(self._hits, key=lambda one: (one[1], one[0])):
            times = (self._triggered[point, fault] for fault in LETTERS)
            table.add_row(
                " ".join(reversed(point)).strip(), f"{self._hits[point]:,}", *(str(one or ".") for one in times)
            )
        return table

    def summary(self) -> Iterator[str]:
        """What the letters mean, and what no run reached."""
        yield ", ".join(f"{letter} {fault}" for fault, letter in LETTERS.items())
        called = {script for _, script in self._hits}
        yield f"never called: {', '.join(sorted(set(shipped().scripts) - called)) or 'no script'}"
        cells = len(self._hits) * len(LETTERS)
        yield f"{self.pairs:,} of {cells:,} pairs of a moment and a fault have met"
