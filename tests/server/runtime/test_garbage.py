"""Objects that young collections skip are collected before they can fill the memory."""

import gc
import weakref

import pytest

from simpul_server.runtime.garbage_collection import ShortCollections, permanent_objects


class Circle:
    def __init__(self) -> None:
        self.me = self
        self.body = b""


@pytest.mark.slow
def test_a_few_objects_with_much_memory_are_freed_when_the_process_has_grown() -> None:
    collections = ShortCollections(growth_bytes_max=50_000_000)
    collections.begin()
    try:
        circle = Circle()
        circle.body = b"x" * 20_000_000
        freed = weakref.ref(circle)
        gc.collect()
        del circle
        gc.collect()
        assert freed() is not None, "the process has not grown enough"
        more = b"x" * 300_000_000  # other tests may have left memory that is freed meanwhile
        gc.collect()
        assert freed() is None
        del more
    finally:
        collections.end()


@pytest.mark.release
def test_skipped_reference_cycle_is_freed_after_many_new_allocations() -> None:
    collections = ShortCollections(aside_more_max=1_000, counted_every=1)
    collections.begin()
    try:
        circle = Circle()
        freed = weakref.ref(circle)
        gc.collect()
        del circle
        gc.collect()
        assert freed() is not None, "the collection looked at what was set aside"
        held: list[list[int]] = [[] for _ in range(2_000)]
        gc.collect()
        gc.collect()
        assert freed() is None
        del held
    finally:
        collections.end()


def test_collections_resume_after_a_failed_block_of_permanent_objects() -> None:
    with pytest.raises(ImportError), permanent_objects():
        raise ImportError
    assert gc.isenabled()
