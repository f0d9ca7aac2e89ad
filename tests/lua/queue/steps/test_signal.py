"""queue.signal wakes only a job that waits for it."""

from tests.lua.queue.steps.deliveries import deliver
from tests.lua.runner import Runner


def test_signal_with_the_name_of_a_sleep_does_not_wake_the_job(run: Runner) -> None:
    run.publish("j")
    run.call("queue.suspend", "topic", name="s", state="sleeping", duration_ms=60_000, **deliver(run))
    assert run.call("queue.signal", "topic", id="j", name="s", data="1").fields == [b"stored"]
    assert run.consume(1) == []


def test_numbered_signal_takes_the_first_free_name_and_a_repeat_counts_once(run: Runner) -> None:
    def send(name: str, **options: str) -> bytes:
        return run.call("queue.signal", "topic", id="j", name=name, data="1", **options).fields[0]

    run.publish("j")
    send("item #2")
    for request_id in ("first", "first", "second"):
        assert send("item", numbered="1", request_id=request_id) == b"stored"
    assert [send(f"item #{number}") for number in range(1, 5)] == [b"duplicate"] * 3 + [b"stored"]


def test_numbered_signal_is_refused_when_all_numbers_are_taken(run: Runner) -> None:
    run.publish("j")
    replies = [run.call("queue.signal", "topic", id="j", name="item", data="1", numbered="1") for _ in range(101)]
    assert [reply.fields[0] for reply in replies] == [b"stored"] * 100 + [b"signals"]


def test_signal_is_refused_while_the_job_waits_for_its_name_in_the_other_form(run: Runner) -> None:
    run.publish("j")
    run.call("queue.suspend", "topic", name="paid", state="waiting", duration_ms=60_000, **deliver(run))
    assert run.call("queue.signal", "topic", id="j", name="paid", data="1", numbered="1").code == "signal_mismatch"
    assert run.call("queue.signal", "topic", id="j", name="paid", data="1").fields == [b"stored"]
    assert run.call("queue.signal", "topic", id="j", name="paid", data="1", numbered="1").fields == [b"stored"]
