"""The errors inside a group of exceptions, such as a task group raises."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

_TEXTS_MAX = 5


def leaves_of(error: BaseException) -> Iterator[BaseException]:
    """The members of a group and of the groups in it. Any other error is its own leaf."""
    if isinstance(error, BaseExceptionGroup):
        for member in error.exceptions:
            yield from leaves_of(member)
    else:
        yield error


def joined(texts: Iterable[str]) -> str:
    """The first distinct texts of a group's leaves, in one line."""
    distinct = list(dict.fromkeys(texts))
    omitted = len(distinct) - _TEXTS_MAX
    return "; ".join(distinct[:_TEXTS_MAX]) + (f"; and {omitted} more" if omitted > 0 else "")
