"""queue.expire_subscription: a temporary subscription ends when it is not in use, and hinders no publish until then."""

import msgspec
import pytest

from tests.lua.queue.publishing.fan_out import A, B, fan, subscribe
from tests.lua.runner import out_of_memory


def temporary(run):
    return run.call("queue.subscribe", A, subscription="a", idle_ms=60_000)


def leave_idle(run):
    """As if nobody had used it since 1970."""
    settings = msgspec.msgpack.decode(run.redis.get(run.key("settings", A)))
    run.redis.set(run.key("settings", A), msgspec.msgpack.encode({**settings, "subscribed_ms": 0}))
    run.redis.hdel(run.key("flow", A), "used_ms")


def has_ended(run):
    return run.call("queue.expire_subscription", A, subscription="a").fields == [1]


@pytest.mark.parametrize("use", ["none", "waiting", "holding", "subscribing"])
def test_a_temporary_subscription_ends_unless_it_is_in_use(run, use):
    temporary(run)
    subscribe(run, "b")
    assert not has_ended(run)
    if use == "waiting":
        run.park(topic=A)
    fan(run, "m")
    if use == "holding":
        run.consume(topic=A)
    leave_idle(run)
    if use == "subscribing":
        subscribe(run, "a")
    assert has_ended(run) == (use == "none")
    assert fan(run, "next", to=("b",)).code == ("ok" if use == "none" else "topic_subscribed")


def test_a_permanent_subscription_is_not_made_temporary(run):
    subscribe(run, "a")
    assert temporary(run) == ("ok", [0])
    leave_idle(run)
    assert not has_ended(run)


@pytest.mark.parametrize("setting", [{"max_length": 1}, {"paused_in": True}])
@pytest.mark.parametrize("to", [("a",), ("a", "b")])
def test_a_full_or_paused_temporary_subscription_does_not_block_a_publish(run, setting, to):
    temporary(run)
    subscribe(run, *to[1:])
    fan(run, "m1", to=to)
    run.configure(topic=A, **setting)
    assert fan(run, "m2", to=to) == ("ok", [1])
    assert [run.counts(topic)[0] for topic in (A, B)] == [1, 2 if "b" in to else 0]


@pytest.mark.parametrize("use", ["consume", "ack", "nack"])
def test_the_idle_time_counts_from_the_last_request_of_a_consumer(run, use):
    temporary(run)
    fan(run, "m", to=("a",))
    (delivery,) = run.consume(topic=A)
    if use == "consume":
        run.ack(delivery.receipt, topic=A)
    leave_idle(run)
    assert run.process_due(A).fields[-1] == 1
    {
        "consume": lambda: run.consume(topic=A),
        "ack": lambda: run.ack(delivery.receipt, topic=A),
        "nack": lambda: run.nack(delivery.receipt, topic=A),
    }[use]()
    _, left_ms, *_, is_idle = run.process_due(A).fields
    assert (left_ms, is_idle) == (pytest.approx(60_000, abs=20_000), 0)
    assert not has_ended(run)


def test_a_temporary_subscription_delivers_when_redis_is_out_of_memory(run):
    temporary(run)
    fan(run, "m1", to=("a",))
    with out_of_memory(run):
        assert run.consume_ids(topic=A) == ["m1"]
