"""Rounds in turns, and the tables made of them.

A machine's speed drifts by tens of per cent within minutes. So a ratio is always taken within one round.
"""

from collections import deque
from collections.abc import Callable, Iterable, Mapping, Sequence
from statistics import median, quantiles
from typing import TypeVar

Figure = TypeVar("Figure")


def in_turns(
    sides: Mapping[str, Callable[[], Figure]], rounds: int, *, warm_up: bool = True
) -> dict[str, list[Figure]]:
    """The figures of each side, one for each round. The order rotates, so each side takes each position."""
    found: dict[str, list[Figure]] = {name: [] for name in sides}
    order = deque(sides)
    for _ in range(warm_up + rounds):
        for name in order:
            found[name].append(sides[name]())
        order.rotate()
    return {name: figures[warm_up:] for name, figures in found.items()}


def figure(values: Iterable[float]) -> str:
    """The median, with three significant digits."""
    value = float(f"{median(values):.3g}")
    return f"{value:,.0f}" if abs(value) >= 100 else f"{value:#.3g}"


def ratio(ours: Iterable[float], theirs: Iterable[float], digits: int = 2) -> str:
    """The median of the rounds' ratios, and their quartiles."""
    return spread([one / other for one, other in zip(ours, theirs, strict=True)], digits)


def spread(ratios: Sequence[float], digits: int) -> str:
    if len(ratios) == 1:
        return f"{ratios[0]:.{digits}f}"
    low, middle, high = quantiles(ratios, method="inclusive")
    return f"{middle:.{digits}f} ({low:.{digits}f}–{high:.{digits}f})"


def table(head: Sequence[str], rows: Iterable[Sequence[str]]) -> str:
    """Markdown, with all columns but the first aligned to the right."""
    lines = [f"| {' | '.join(cells)} |" for cells in (head, *rows)]
    return "\n".join([lines[0], "|---|" + "---:|" * (len(head) - 1), *lines[1:]])
