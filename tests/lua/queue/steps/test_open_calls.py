"""A job that sends `others` waits for all its sleeps and waits at once."""

from typing import Any
from unittest.mock import ANY

import pytest

from simpul_server.limits import STEPS_MAX
from tests.lua.queue.steps.parent import HOUR_MS, MINUTE_MS, Parent

Call = dict[str, Any]


def sleep(name: str, duration_ms: int) -> Call:
    return {"name": name, "kind": "sleep", "duration_ms": duration_ms}


def wait(name: str, **more: Any) -> Call:
    return {"name": name, "kind": "wait", **more}


async def suspend(job: Parent, first: Call, *others: Call) -> str:
    """The call that has ended with its state, or "suspended"."""
    response = await job.send("suspend", **first, others=others)
    return "suspended" if response["suspended"] else "{name} {state}".format(**response["step"])


async def signal(job: Parent, name: str) -> str:
    return str((await job.ask("/queue/signal", topic="t", id="j", name=name, data=name))["outcome"])


async def states(job: Parent) -> list[str]:
    found = await job.ask("/queue/find", topic="t", id="j")
    return ["{name} {state}".format(**step) for step in found["journal"]["steps"]]


def stored_bytes(job: Parent) -> int:
    messages = next(key for key in job.node.queues.topics.get("t").queue_keys if b"messages" in key)
    return sum(map(len, job.node.link.ask("HVALS", messages)))


async def test_overdue_calls_end_one_at_a_time_by_their_times_and_ties_by_call_order(job: Parent) -> None:
    await job.start()
    calls = {name: sleep(name, ms) for name, ms in (("c", 9_000), ("a", 4_000), ("b", 4_000))}
    await suspend(job, *calls.values())
    assert not await job.resumes(3_000)
    assert await job.resumes(HOUR_MS)
    for name in "abc":
        for _ in ("request", "retry"):
            assert await suspend(job, *calls.values()) == f"{name} slept"
        del calls[name]
    await job.send("ack")
    assert stored_bytes(job) == 0


@pytest.mark.parametrize(("signal_ms", "winner"), [(1_000, "no received"), (14_000, "expiry slept")])
async def test_signals_end_only_the_first_ready_call(job: Parent, signal_ms: int, winner: str) -> None:
    await job.start()
    await suspend(job, wait("yes"), wait("no"), sleep("expiry", 4_000))
    await job.advance(signal_ms)
    assert [await signal(job, "no"), await signal(job, "yes")] == ["stored", "stored"]
    assert (await states(job))[:2] == [winner, "yes waiting"]
    assert await job.resumes()


async def test_signal_does_not_overtake_children_that_have_ended(job: Parent) -> None:
    await job.start()
    await job.children(1)
    await suspend(job, wait("stop"))
    await job.run_children()
    await job.advance()
    await signal(job, "stop")
    assert await states(job) == ["s waiting", "stop waiting"]


@pytest.mark.parametrize("is_imported", [False, True])
async def test_signals_for_a_job_in_flight_are_found_in_their_order(job: Parent, is_imported: bool) -> None:
    await job.start()
    waits = wait("yes"), wait("any", signals=["no", "never"])
    await suspend(job, *waits, sleep("tick", 1_000))
    assert await job.resumes(1_000)
    for name in ("no", "yes"):
        await signal(job, name)
    if is_imported:
        await job.export_and_import("t")
        assert await job.resumes()
    assert await states(job) == ["yes waiting", "any waiting", "tick sleeping"]
    await job.send("step", name="large", result="x" * 600)
    response = await job.send("suspend", **waits[0], others=waits[1:])
    assert (response["step"]["signal"], response["data"]) == ("no", "no")
    assert await states(job) == ["large done", "any received", "yes waiting"]


@pytest.mark.parametrize(("prefer", "winner"), [("paid", "paid"), ("never", "first"), ("second", "first")])
async def test_preferred_call_ends_first_only_with_its_signal(job: Parent, prefer: str, winner: str) -> None:
    await job.start()
    calls = [sleep("first", 1_000), sleep("second", 2_000), wait("never")]
    await suspend(job, *calls)
    assert await job.resumes(3_000)
    await signal(job, "paid")
    response = await job.send("suspend", **wait("paid"), others=calls, prefer=prefer)
    assert response["step"]["name"] == winner


@pytest.mark.parametrize("earlier", [sleep("first", HOUR_MS), wait("first"), wait("first", duration_ms=HOUR_MS)])
@pytest.mark.parametrize("fields", [{}, {"eager_timeouts": False}, {"eager_timeouts": True}])
async def test_timeout_starts_when_its_wait_is_stored_and_keeps_its_end(
    job: Parent, earlier: Call, fields: Any
) -> None:
    await job.start()
    paid = wait("paid", duration_ms=5_000)
    for _ in range(2):
        await job.send("suspend", **earlier, others=[paid], **fields)
        assert not await job.resumes(2_000)
        await job.ask("/queue/kick", topic="t")
        assert await job.resumes()
    await job.send("suspend", **earlier, others=[paid], **fields)
    assert await job.resumes(1_000)
    assert await signal(job, "paid") == "late"
    assert await suspend(job, earlier, paid) == "paid timed_out"


@pytest.mark.parametrize("padding", [0, 600])
async def test_dropped_call_keeps_its_deadline_and_does_not_wake_the_job(job: Parent, padding: int) -> None:
    await job.start()
    await job.send("suspend", **sleep("from before the mark", 5_000))
    await job.ask("/queue/kick", topic="t")
    assert await job.resumes()
    await job.send("step", name="step", result="x" * padding)
    assert await suspend(job, wait("loser"), sleep("winner", 0)) == "winner slept"
    await suspend(job, sleep("next", 9_000))
    assert await signal(job, "loser") == "stored"
    assert not await job.resumes(8_000)
    assert await states(job) == ["step done", "winner slept", "next sleeping"]
    assert await job.resumes(1_000)
    assert await suspend(job, sleep("from before the mark", 5_000)) == "from before the mark slept"


async def test_losers_are_bounded_and_do_not_count_as_steps(job: Parent) -> None:
    await job.start()
    for race in range(3):
        losers = [wait(f"loser {race} {number}") for number in range(STEPS_MAX - 1)]
        assert await suspend(job, sleep(f"winner {race}", 0), *losers) == f"winner {race} slept"
    await job.export_and_import("t")
    assert await job.resumes()
    await job.send("step", name="step", result=0)
    await suspend(job, wait("last"))
    assert stored_bytes(job) < 10_000


@pytest.mark.parametrize(
    ("others", "code"),
    [
        ([wait("a")], "field_invalid"),
        ([wait("b\1")], "field_invalid"),
        ([{"name": "b", "kind": "sleep"}], "field_missing"),
        ([wait(str(number), signals=[f"{n:500}" for n in range(100)]) for number in range(22)], "journal_full"),
    ],
)
async def test_refused_calls_store_nothing(job: Parent, others: list[Call], code: str) -> None:
    await job.start()
    assert (await job.node.refusal("/queue/suspend", **job.delivery, **wait("a"), others=others)).code == code
    assert await job.send("steps") == {
        "steps": [],
        "signals": [],
        "errors": [],
        "concurrent_waits": False,
        "now_ms": ANY,
    }


async def test_worker_without_others_keeps_the_stored_calls_and_suspends_for_a_minute_at_most(job: Parent) -> None:
    await job.start()
    await suspend(job, wait("yes"), sleep("expiry", 1_000))
    for after_ms in (1_000, 1, MINUTE_MS):
        assert await job.resumes(after_ms)
        assert (await job.send("suspend", **wait("yes")))["suspended"]
        assert await states(job) == ["expiry slept", "yes waiting"]
    assert not await job.resumes(MINUTE_MS - 1_000)


@pytest.mark.parametrize(("last", "skipped"), [("beside", []), ("later", ["continued_after_failure"])])
async def test_redrive_ignores_calls_that_began_before_the_failure(job: Parent, last: str, skipped: list[str]) -> None:
    await job.start()
    await suspend(job, sleep("winner", 0), sleep("beside", 0), wait("loser"))
    await job.advance()
    await job.send("fail-step", name="ship", attempt=1, type="OSError", error="down")
    assert await suspend(job, wait("loser"), sleep(last, 0)) == f"{last} slept"
    await job.send("bury")
    await signal(job, "loser")
    assert await job.skipped("t") == skipped
