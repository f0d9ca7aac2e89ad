"""Keeps garbage collections short, however many objects a node has.

Python frees nearly all objects by counting references. Its collector finds the rest, which are objects that refer to
each other in a cycle, and stops the node while it searches. A full collection examines every object. When 4 000
requests wait for locks, these are 400 000 objects, and it takes 0.2 s. So each full collection here examines only the
objects made since the last one, and sets aside those that are still in use. An object that was set aside is still freed
when its last reference goes.

Only cycles that were set aside while in use need a collection of all objects. This happens when ASIDE_MORE_MAX more
objects have been set aside, or when the process has grown by GROWTH_BYTES_MAX, because a few objects may hold much
memory. All of them may still be in use.
"""

import gc
import os
import resource
from collections.abc import Iterator
from contextlib import contextmanager, suppress

ASIDE_MORE_MAX = 2_000_000
"""Number of objects. They use about 200 MB, and a collection that examines them takes 1 s."""
GROWTH_BYTES_MAX = 200_000_000
_COUNTED_EVERY = 100
"""How many full collections there are between two counts of the objects set aside. A count takes a few milliseconds."""
_THRESHOLDS = (3_000, 2, 2)
"""A full collection begins after at most 40 000 more objects are in use. Python's own first value is 700, which the
objects of 32 requests exceed: each loop iteration of a busy node would run a collection that finds nothing."""


@contextmanager
def permanent_objects() -> Iterator[None]:
    """For a block that creates what stays for good, such as modules: no collection examines its objects."""
    gc.disable()
    try:
        yield
        gc.freeze()
    finally:
        gc.enable()


class ShortCollections:
    """Short collections for the whole process, from `begin` to `end`."""

    def __init__(
        self,
        aside_more_max: int = ASIDE_MORE_MAX,
        counted_every: int = _COUNTED_EVERY,
        growth_bytes_max: int = GROWTH_BYTES_MAX,
    ) -> None:
        self._aside_more_max = aside_more_max
        self._growth_bytes_max = growth_bytes_max
        self._counted_every = counted_every
        self._collections = 0
        self._aside_max = 0
        """0 during a collection of all objects."""
        self._resident_max = 0

    def begin(self) -> None:
        """Begin, and set aside the objects that exist since the start."""
        self._thresholds = gc.get_threshold()
        gc.set_threshold(*_THRESHOLDS)
        gc.collect()
        self._set_aside()
        gc.callbacks.append(self._on_collection)

    def end(self) -> None:
        gc.callbacks.remove(self._on_collection)
        gc.set_threshold(*self._thresholds)

    def _on_collection(self, phase: str, about: dict[str, int]) -> None:
        if about["generation"] < 2:
            return
        if phase == "stop":
            self._set_aside()
            return
        self._collections += 1
        has_many = self._collections % self._counted_every == 0 and gc.get_freeze_count() > self._aside_max
        if has_many or _resident_bytes() > self._resident_max:
            gc.unfreeze()
            self._aside_max = 0

    def _set_aside(self) -> None:
        gc.freeze()
        if not self._aside_max:
            self._aside_max = gc.get_freeze_count() + self._aside_more_max
            self._resident_max = _resident_bytes() + self._growth_bytes_max


def _resident_bytes() -> int:
    """The memory that this process uses. Without /proc (macOS), the most that it has ever used."""
    with suppress(FileNotFoundError), open("/proc/self/statm", "rb", buffering=0) as file:
        return int(file.read().split()[1]) * os.sysconf("SC_PAGESIZE")
    return resource.getrusage(resource.RUSAGE_SELF).ru_maxrss  # macOS counts it in bytes
