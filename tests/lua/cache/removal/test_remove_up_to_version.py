"""cache.remove_up_to_version: removes values written up to a version and notifies near caches."""

from tests.lua.runner import CHANNEL, COUNTER_BITS, GENERATION, Runner, published_on

FLOOR = GENERATION << COUNTER_BITS


def test_values_are_removed_and_near_caches_are_notified(run: Runner) -> None:
    run.keep_names()
    for name in "abc":
        run.put_with_options(name)
    counter = run.counter()
    with published_on(run, CHANNEL) as messages:
        assert run.remove_up_to_version("a", "b", "none") == ("ok", [2])
    assert messages == [b"%d %s" % (counter + n, run.key("entry", key)) for n, key in ((1, "a"), (2, "b"))]
    assert (run.get("a"), run.get("b"), run.keys_with_prefix()) == (None, None, [b"c"])


def test_prefix_removal_supersedes_a_fill_lease(run: Runner) -> None:
    run.keep_names()
    token = run.granted_fill("a")
    assert run.remove_up_to_version("a") == ("ok", [0])
    assert run.put_with_options("a", fill_token=token).code == "fill_superseded"


def test_negative_entries_are_removed_too(run: Runner) -> None:
    run.keep_names()
    run.put_with_options("a", b"", 5_000)
    assert run.remove_up_to_version("a") == ("ok", [0])
    assert run.read("a").fields[1:] == [b"", -1]


def test_a_thousand_values_are_removed_in_one_call(run: Runner) -> None:
    run.keep_names()
    run.redis.mset({run.key("entry", f"k{number}"): b"%d x" % (FLOOR + 1) for number in range(1_000)})
    names = [f"k{number}" for number in range(1_000)]
    assert run.begin_key_index("b2") == ("ok", [1])
    assert run.remove_up_to_version(*names) == ("ok", [1_000])
