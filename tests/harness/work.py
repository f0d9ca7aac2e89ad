"""Measures the work of code by a count, which is the same on every machine."""

import sys
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass


@dataclass
class Work:
    lines: int = 0


@contextmanager
def counting_lines() -> Iterator[Work]:
    """Counts the lines of Python that this thread executes in the functions that the block calls."""
    work, tracer = Work(), sys.gettrace()

    def count(_frame, event, _argument):
        work.lines += event == "line"
        return count

    sys.settrace(count)
    try:
        yield work
    finally:
        sys.settrace(tracer)
