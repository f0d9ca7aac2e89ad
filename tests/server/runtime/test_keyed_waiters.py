"""The table of waiting requests by key."""

from simpul_server.runtime.keyed_waiters import KeyedWaiters


def test_waiters_are_listed_in_order_and_leave_no_keys_behind() -> None:
    waiters = KeyedWaiters[str]()
    with waiters.registered("first", [b"a", b"b", b"a"]):
        with waiters.registered("second", [b"a"]):
            assert (list(waiters.get(b"a")), list(waiters.get(b"b"))) == (["first", "second"], ["first"])
        assert list(waiters.get(b"a")) == ["first"]
    assert waiters.awaited_keys() == []


def test_popped_waiters_are_unregistered_and_their_key_can_be_awaited_again() -> None:
    waiters = KeyedWaiters[str]()
    with waiters.registered("outer", [b"a"]):
        with waiters.registered("inner", [b"a"]):
            assert list(waiters.pop(b"a")) == ["outer", "inner"]
            assert not waiters.get(b"a")
        with waiters.registered("later", [b"a"]):
            assert list(waiters.get(b"a")) == ["later"]
    assert waiters.awaited_keys() == []
