"""Messages whose worker vanished: any one of a batch may have crashed the process."""

from tests.lua.runner import Message, Runner


def vanish(run: Runner, times: int, *ids: str) -> None:
    """The worker dies that many times with these messages in hand."""
    for _ in range(times):
        assert [delivery.id for delivery in run.consume(len(ids), 1_000)] == list(ids)
        run.pass_time(1_001)


def take(run: Runner) -> list[tuple[str, int]]:
    """The next messages with their attempts, negative if they should be handled alone."""
    return [(delivery.id, delivery.attempt) for delivery in run.consume(4, 1_000)]


def test_a_message_that_timed_out_is_delivered_alone_on_its_last_attempt(run: Runner) -> None:
    run.configure(max_deliveries=3)
    run.publish("bomb", "a", "b", "new", "newer")
    vanish(run, 2, "bomb", "a", "b")
    assert [take(run) for _ in range(4)] == [[("bomb", -3)], [("a", -3)], [("b", -3)], [("new", 1), ("newer", 1)]]
    run.pass_time(1_001)
    assert take(run) == [("new", 2), ("newer", 2)]
    assert sorted(run.peek_ids("dead")) == ["a", "b", "bomb"]


def test_the_last_attempt_is_delivered_alone_in_a_topic_without_settings(run: Runner) -> None:
    run.publish("bomb", "a")
    vanish(run, 4, "bomb", "a")
    run.process_due()
    assert [take(run) for _ in range(3)] == [[("bomb", -5)], [("a", -5)], []]


def test_a_dead_letter_says_that_its_only_worker_vanished(run: Runner) -> None:
    run.configure(max_deliveries=1)
    run.publish("bomb")
    vanish(run, 1, "bomb")
    run.process_due()
    ((_, _, delivered, _, reason),) = run.peek("dead")
    assert reason == b"max_deliveries"
    assert b"the worker vanished" in delivered


def test_a_message_behind_others_waits_for_the_next_request(run: Runner) -> None:
    run.configure(max_deliveries=2)
    run.publish("bomb")
    vanish(run, 1, "bomb")
    run.publish(Message("urgent", priority=9))
    assert [take(run) for _ in range(3)] == [[("urgent", 1)], [("bomb", -2)], []]


def test_a_retry_reports_again_that_the_message_must_run_alone(run: Runner) -> None:
    run.configure(max_deliveries=2)
    run.publish("bomb")
    vanish(run, 1, "bomb")
    first, again = (run.consume(4, request_id="r") for _ in range(2))
    assert [delivery.attempt for delivery in first + again] == [-2, -2]


def test_a_nack_does_not_count_as_a_vanished_worker(run: Runner) -> None:
    run.configure(max_deliveries=2)
    run.publish("a")
    vanish(run, 1, "a")
    run.configure(max_deliveries=4)
    (delivery,) = run.consume()
    assert run.nack(delivery.receipt) == "ok"
    assert take(run) == [("a", 3)]
