"""The temporary files that a killed Redis leaves, and never removes."""

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

_LEFTOVERS = ("temp-rewriteaof-77.aof", "temp-rewriteaof-bg-77.aof", "temp-77.rdb", "temp-1799506458.77.rdb")
_OF_AN_OPERATOR = ("temp-copy.rdb", "notes.txt")


@contextmanager
def leftovers_removed(folder: Path) -> Iterator[None]:
    """Puts such files into the folder. The block must remove them, and no others."""
    folder.mkdir(parents=True, exist_ok=True)
    for name in (*_LEFTOVERS, *_OF_AN_OPERATOR):
        (folder / name).touch()
    yield
    assert tuple(name for name in (*_LEFTOVERS, *_OF_AN_OPERATOR) if (folder / name).exists()) == _OF_AN_OPERATOR
