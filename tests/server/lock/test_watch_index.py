"""The watchers of a lock are those of its name and of each prefix of it, whatever else is watched."""

from hypothesis import given
from hypothesis import strategies as st

from simpul_server.lock.events.watch_index import WatchIndex
from tests.harness.work import counting_lines

LENGTHS = range(1, 513)
_names = st.text("ab", min_size=1, max_size=5).map(str.encode)
_changes = st.lists(st.tuples(st.booleans(), st.integers(0, 2), _names, _names), max_size=30)


@given(_changes, st.lists(_names, min_size=1, max_size=5))
def test_who_watches_a_lock_is_found_by_its_name_and_its_prefixes(
    changes: list[tuple[bool, int, bytes, bytes]], locks: list[bytes]
) -> None:
    index: WatchIndex[int] = WatchIndex()
    by_name, by_prefix = set[tuple[int, bytes]](), set[tuple[int, bytes]]()
    for is_new, watcher, name, prefix in changes:
        change, note = (index.add, set.add) if is_new else (index.remove, set.discard)
        change(watcher, [name], [prefix])
        note(by_name, (watcher, name))
        note(by_prefix, (watcher, prefix))
        for lock in locks:
            wanted = {one for one, watched in by_name if watched == lock}
            wanted |= {one for one, watched in by_prefix if lock.startswith(watched)}
            assert index.find(lock) == wanted
            assert index.has(lock) == bool(wanted)
    for watcher, name in by_name:
        index.remove(watcher, [name], [])
    for watcher, prefix in by_prefix:
        index.remove(watcher, [], [prefix])
    assert not any(vars(index).values()), "something is left of watchers that have gone"


def test_lookup_work_does_not_grow_with_the_number_of_watched_prefixes() -> None:
    def lines(lengths: range) -> int:
        index = WatchIndex[int]()
        index.add(1, [], [b"x" * length for length in lengths])
        with counting_lines() as work:
            assert not index.has(b"orders/17")
        return work.lines

    assert lines(LENGTHS) == lines(range(1, 2))
