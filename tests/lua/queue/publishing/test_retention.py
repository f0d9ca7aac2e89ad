"""queue.retention."""

from tests.lua.runner import Runner, now_ms


def test_retention_is_zero_unless_set_and_comes_with_redis_time(run: Runner) -> None:
    run.publish("a", topic="plain")
    run.configure(topic="other", max_deliveries=2)
    run.configure(topic="limited", retention_ms=5_000)
    for topic, expected_ms in {"unused": 0, "plain": 0, "other": 0, "limited": 5_000}.items():
        before_ms = now_ms(run)
        at_ms, retention_ms = run.retention(topic).fields
        assert before_ms <= at_ms <= now_ms(run)
        assert retention_ms == expected_ms
