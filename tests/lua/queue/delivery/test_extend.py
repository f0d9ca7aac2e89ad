"""queue.extend: how long a delivery stays invisible after it. Refusals: test_receipts.py."""

from tests.lua.runner import Runner, delivery_named


def test_extensions_do_not_accumulate(run: Runner) -> None:
    run.publish("a")
    receipt = run.receipt(10_000)
    for _ in range(3):
        assert run.extend(receipt, 30_000) == "ok"
    run.pass_time(25_000)
    assert run.counts() == (0, 0, 1)
    run.pass_time(5_001)
    assert run.counts() == (1, 0, 0)


def test_a_shorter_extension_does_not_shorten_the_timeout_and_returns_the_remaining_time(run: Runner) -> None:
    run.publish("a")
    receipt = run.receipt(10_000)
    assert run.extend(receipt, 60_000) == "ok"
    reply = run.call("queue.extend", "topic", visibility_ms=1_000, **delivery_named(receipt))
    assert 30_000 < reply.fields[0] <= 60_000
    run.pass_time(30_000)
    assert run.ack(receipt) == ["ok"]


def test_a_retry_is_refused_after_the_delivery_has_timed_out(run: Runner) -> None:
    run.publish("a")
    receipt = run.receipt(5_000)
    assert run.extend(receipt, 10_000, request_id="r1") == "ok"
    assert run.extend(receipt, 10_000, request_id="r1") == "ok"
    run.pass_time(10_001)
    assert run.extend(receipt, 10_000, request_id="r1") == "receipt_expired"


def test_a_retry_does_not_extend_again(run: Runner) -> None:
    run.publish("a")
    receipt = run.receipt()
    run.extend(receipt, 60_000, request_id="r1")
    run.pass_time(30_000)
    run.extend(receipt, 60_000, request_id="r1")
    run.pass_time(30_001)
    assert run.counts() == (1, 0, 0)


def test_one_delivery_lasts_twelve_hours_at_the_most(run: Runner) -> None:
    run.publish("a")
    receipt = run.receipt(43_200_000)
    before = run.snapshot()
    reply = run.call("queue.extend", "topic", visibility_ms=43_200_001, **delivery_named(receipt))
    assert reply.code == "extension_too_long"
    assert 43_000_000 < reply.fields[0] <= 43_200_000
    assert run.snapshot() == before
    assert run.extend(receipt, 43_000_000) == "ok"
