"""Limits on how fast a topic delivers. Windows are hours long, so that the time which a test takes does not count."""

import random

from tests.lua.runner import Message, Runner

HOUR_MS = 3_600_000


def finish(run: Runner, most: int = 100) -> list[str]:
    taken = run.consume(most)
    if taken:
        run.ack(*(delivery.receipt for delivery in taken))
    return [delivery.id for delivery in taken]


def test_rate_per_s_allows_a_burst_of_one_second(run: Runner) -> None:
    run.configure(rate_per_s=3)
    run.publish(*"abcdefgh")
    assert run.consume_ids(9) == ["a", "b", "c"]
    assert run.consume_ids(9) == []
    run.pass_time(10_000)
    assert run.consume_ids(9) == ["d", "e", "f"]


def test_no_window_has_more_than_the_rate_and_little_of_it_is_lost(run: Runner) -> None:
    run.configure(rate=20, per_ms=HOUR_MS)
    run.publish(*(f"m{number}" for number in range(300)))
    chance, now_ms, times = random.Random(1), 0, []
    while now_ms < 10 * HOUR_MS:
        times += [now_ms] * len(finish(run, chance.choice((1, 3, 50))))
        step_ms = 70_000 * chance.choice((1, 1, 5))
        run.pass_time(step_ms)
        now_ms += step_ms
    assert min(later - earlier for earlier, later in zip(times, times[20:], strict=False)) > HOUR_MS
    assert len(times) >= 180


def test_a_redelivery_counts_against_the_rate_limits(run: Runner) -> None:
    for limit in ("rate", "key_rate"):
        run.configure(topic=limit, per_ms=HOUR_MS, **{limit: 2})
        run.publish(Message("a", key="k"), topic=limit)
        for _ in range(2):
            run.nack(run.consume(topic=limit)[0].receipt, topic=limit)
        assert run.consume(topic=limit) == []


def test_ten_thousand_messages_of_one_key_do_not_hold_up_another(run: Runner) -> None:
    run.configure(key_rate=1, per_ms=HOUR_MS)
    for start in range(0, 10_000, 1_000):
        run.publish(*(Message(f"m{start + number}", key="big") for number in range(1_000)))
    assert finish(run) == ["m0"]
    run.publish(Message("other", key="small"), "without key")
    assert finish(run, 2) == ["other", "without key"]
    run.pass_time(HOUR_MS - 100_000)
    assert finish(run) == []
    run.pass_time(100_001)
    assert finish(run) == ["m1"]


def test_messages_that_were_held_back_keep_their_order_and_attempts(run: Runner) -> None:
    run.configure(key_rate=2, key_concurrency=5, per_ms=HOUR_MS)
    run.publish(*(Message(name, key="k") for name in "abcdefg"))
    assert finish(run) == ["a", "b"]
    assert finish(run) == []
    run.pass_time(HOUR_MS + 1)
    assert [(delivery.id, delivery.attempt) for delivery in run.consume(9)] == [("c", 1), ("d", 1)]


def test_removing_a_rate_limited_message_unblocks_the_next_of_its_key(run: Runner) -> None:
    run.configure(key_rate=1, per_ms=HOUR_MS)
    run.publish(*(Message(name, key="k") for name in "abc"))
    assert (finish(run), finish(run), run.peek_ids("delayed")) == (["a"], [], ["b"])
    run.purge("", "b")
    run.pass_time(HOUR_MS + 1)
    assert finish(run) == ["c"]


def test_removing_key_rate_frees_held_messages_within_a_minute_and_the_log_expires(run: Runner) -> None:
    run.configure(key_rate=1, per_ms=HOUR_MS)
    run.publish(Message("a", key="k"), Message("b", key="k"))
    assert (finish(run), finish(run)) == (["a"], [])
    run.configure(key_rate="")
    run.pass_time(60_001)
    assert finish(run) == ["b"]
    run.pass_time(HOUR_MS)
    run.process_due()
    assert run.redis.hkeys(run.key("flow", "topic")) == [b"places"]
