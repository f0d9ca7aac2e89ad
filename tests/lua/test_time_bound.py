"""A call that runs after its latest time changes nothing, if it could grant a lock or report that a hold has ended."""

from collections.abc import Callable

import pytest

from simpul_server.store.lua_build import bundle
from tests.lua import groups
from tests.lua.runner import WAKE_CHANNEL, Reply, Runner, now_ms

CALLS: dict[str, Callable[[Runner, int], Reply]] = {
    "lock.acquire": lambda run, _: run.acquire("b"),
    "lock.wait": lambda run, _: run.wait("b"),
    "lock.renew": lambda run, token: run.renew("a", token),
    "lock.release": lambda run, _: run.call("lock.release", "res", owner="a"),
    "lock.upgrade": lambda run, token: run.upgrade("a", token),
    "lock.downgrade": lambda run, token: run.downgrade("a", token),
    "lock.inspect": lambda run, _: run.call("lock.inspect", "res"),
    "lock.withdraw": lambda run, token: run.call(
        "lock.withdraw", "res", owner="a", waiter="1", session="1", tokens=token
    ),
    "lock.note_end": lambda run, token: run.call(
        "lock.note_end", "res", owner="a", token=token, mode="shared", after="0-0"
    ),
    "lock.end_quarantine": lambda run, _: run.end_quarantine(),
    "atomic.apply": lambda run, token: groups.apply(run, groups.put("k"), groups.check(token, "a")),
}


def test_the_table_names_every_script_with_a_bound() -> None:
    scripts = bundle.shipped().scripts
    assert {name for name, script in scripts.items() if "latest_ms" in [arg.name for arg in script.args]} == {*CALLS}, (
        "Add a call of each script that uses ARGV.latest_ms to CALLS in this file"
    )


@pytest.mark.parametrize("name", CALLS)
@pytest.mark.parametrize("mode", ["exclusive", "shared"])
def test_late_call_returns_the_time_and_changes_nothing(run: Runner, name: str, mode: str) -> None:
    token = run.granted("a", mode)
    run.pass_time(100_000)
    before, began_ms = run.snapshot(), now_ms(run)
    run.latest_ms = began_ms - 1
    code, (seen_ms,) = CALLS[name](run, token)
    assert code == "clock_ahead"
    assert began_ms <= seen_ms <= now_ms(run)
    assert run.snapshot() == before
    run.latest_ms = began_ms + 60_000
    assert CALLS[name](run, token).code != "clock_ahead"


@pytest.mark.parametrize("latest_ms", [1, 999_999_999_999, 10**13, 10**15])
def test_bound_with_another_number_of_digits_is_compared_as_a_number(run: Runner, latest_ms: int) -> None:
    run.latest_ms = latest_ms
    assert run.acquire("a").code == ("ok" if latest_ms > now_ms(run) else "clock_ahead")


def test_call_by_hand_needs_no_bound_and_an_owner_is_never_taken_for_one(run: Runner) -> None:
    known = run.keys_of("res", "")
    for name, arguments in (("lock.acquire", ["<1", 30_000, 0]), ("lock.release", [WAKE_CHANNEL, "<1"])):
        script = run.scripts[name]
        keys = [known[key.name] for key in script.keys if not key.repeats]
        assert run.evalsha(script, keys, [run.fence, *arguments])[0] == b"ok"
    assert run.kinds() == set()
