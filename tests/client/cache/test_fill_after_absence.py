"""`get_or_put` replaces a `negative_ttl_ms`, unless the key was written or removed while it computed."""

import pytest


def record_absence(nodes, key):
    nodes[0].ok("/cache/put", key=key, negative_ttl_ms=600_000)


def test_get_or_put_replaces_an_absence_record(sp, nodes, name):
    key = name()
    record_absence(nodes, key)
    assert [sp.get_or_put(key, lambda: 1), sp.get_or_put(key, lambda: 2, strong=True)] == [1, 1]


@pytest.mark.parametrize("is_absent_again", [False, True])
def test_get_or_put_stores_nothing_after_its_absence_record_was_removed(sp, nodes, name, is_absent_again):
    key = name()
    record_absence(nodes, key)

    def load_row_that_is_deleted_meanwhile():
        sp.invalidate(key)
        if is_absent_again:
            record_absence(nodes, key)
        return "old row"

    assert sp.get_or_put(key, load_row_that_is_deleted_meanwhile) == "old row"
    assert sp.get(key, strong=True) is None


def test_get_or_put_returns_the_value_that_has_replaced_its_absence_record_first(sp, nodes, name):
    key = name()
    record_absence(nodes, key)
    assert sp.get_or_put(key, lambda: sp.put(key, "first") and "second") == "first"
