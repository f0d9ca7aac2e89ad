"""Formats tables, times and durations for people."""

from collections.abc import Iterable, Sequence

import click
from simpul.common.output.terminal_text import escaped
from simpul.common.output.wording import in_utc


def table(rows: Iterable[Sequence[str]]) -> list[str]:
    """Lines with aligned columns. The last column can have any width."""
    escaped_rows = [[escaped(cell) for cell in row] for row in rows]
    columns = zip(*escaped_rows, strict=True)
    widths = [max(len(cell) for cell in column) for column in columns]
    return [_aligned_line(row, widths) for row in escaped_rows]


def _aligned_line(row: Sequence[str], widths: Sequence[int]) -> str:
    padded_cells = [cell.ljust(width) for cell, width in zip(row, widths, strict=True)]
    return "  ".join(padded_cells).rstrip()


def titled_table(rows: Iterable[Sequence[str]]) -> list[str]:
    """A table with the first row in bold."""
    head, *lines = table(rows)
    return [click.style(head, bold=True), *lines]


def when(at_ms: int) -> str:
    """A wall-clock time, given in ms since 1970."""
    return in_utc(at_ms / 1000)


def lasting(ms: int) -> str:
    """A duration in a readable unit. Minutes, hours and days are used from 2 on: `90 s`, but `2.5 min`."""
    if ms < 1000:
        return f"{ms} ms"
    seconds = ms / 1000
    for unit, length_s in (("d", 86400), ("h", 3600), ("min", 60)):
        if seconds >= 2 * length_s:
            return f"{seconds / length_s:.3g} {unit}"
    return f"{seconds:.3g} s"
