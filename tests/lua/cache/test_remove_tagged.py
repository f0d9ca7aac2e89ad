"""cache.remove_tagged: removes only the values that have the tag."""

from tests.lua.runner import CHANNEL, Runner, published_on


def test_tagged_values_are_removed_and_near_caches_are_notified(run: Runner) -> None:
    for key in "ab":
        run.put_with_options(key, tags=("t",))
    run.put("c")
    with published_on(run, CHANNEL) as messages:
        assert run.remove_tagged("t", "a", "b", "c") == ("ok", [2])
    assert [message.partition(b" ")[2] for message in messages] == [run.key("entry", "a"), run.key("entry", "b")]
    assert (run.get("a"), run.get("b")) == (None, None)
    assert run.get("c")
    assert run.keys_with_tag("t") == [b"0"]


def test_a_value_stored_since_without_the_tag_stays(run: Runner) -> None:
    run.put_with_options("a", tags=("t",))
    version = run.put("a", b"2").fields[0]
    assert run.remove_tagged("t", "a") == ("ok", [0])
    assert run.get("a") == (version, b"2")
    assert run.keys_with_tag("t") == [b"0"]


def test_a_negative_entry_can_be_removed_by_tag(run: Runner) -> None:
    run.put_with_options("a", b"", 5_000, tags=("t",))
    assert run.remove_tagged("t", "a") == ("ok", [1])
