"""queue.move_in: stores a message from another topic once, independently of publish deduplication."""

import pytest

from tests.lua.queue.publishing.fan_out import A, B, fan, payloads, subscribe, unsubscribe
from tests.lua.runner import Message, Runner, now_ms

ONE_HOUR = 60 * 60 * 1_000
M = Message("m", b"moved")


def contents(run: Runner, topic: str = "topic") -> dict[str, bytes]:
    return {delivery.id: delivery.data for delivery in run.consume(9, topic=topic)}


def test_a_move_is_stored_even_if_the_topic_has_or_had_the_same_id(run: Runner) -> None:
    run.configure(dedup_ms=ONE_HOUR)
    run.publish(Message("m", b"first"))
    run.ack(run.receipt())
    assert run.move_in(("m~1", M)) == ("ok", [1])
    assert run.move_in(("m~2", M)) == ("ok", [1])
    assert contents(run) == {"m": b"moved", "m~2": b"moved"}
    assert run.publish(Message("m", b"again")).fields == [0], "a publish is still deduplicated"


@pytest.mark.parametrize("state", ["ready", "acknowledged"])
def test_a_repeated_move_is_recognised_for_an_hour(run: Runner, state: str) -> None:
    run.move_in(("m~1", M))
    if state == "acknowledged":
        run.ack(run.receipt())
    assert run.move_in(("m~1", M), ("n~1", Message("n"))) == ("ok", [1])
    run.ack(*(delivery.receipt for delivery in run.consume(9)))
    run.pass_time(ONE_HOUR + 1)
    run.process_due()
    assert run.kinds() == set(), "nothing of it is left"


def test_nothing_is_stored_once_the_claim_has_ended(run: Runner) -> None:
    assert run.move_in(("m~1", M), claimed_until=now_ms(run) + 60_000) == ("ok", [1])
    before, ended = run.snapshot(), now_ms(run)
    late = run.move_in(("n~1", Message("n")), claimed_until=ended)
    assert late.code == "claim_expired"
    assert ended <= late.fields[0] <= now_ms(run)
    assert run.snapshot() == before
    assert run.move_in(("m~1", M), claimed_until=ended) == ("ok", [0]), "it was stored in time"


@pytest.mark.parametrize("why", ["topic_paused", "topic_full"])
def test_a_paused_or_full_topic_refuses_the_whole_move_without_changes(run: Runner, why: str) -> None:
    run.publish("there")
    run.configure(**({"paused_in": True} if why == "topic_paused" else {"max_length": 2}))
    before = run.snapshot()
    assert run.move_in(("m~1", M), ("n~1", Message("n"))).code == why
    assert run.snapshot() == before


def test_full_topic_that_drops_makes_room_except_for_a_returning_letter(run: Runner) -> None:
    run.configure(max_length=1, overflow="drop_oldest")
    run.publish("there")
    assert run.move_in(("m~1", M)) == ("topic_full", [1])
    assert run.move_in(("m~1", M._replace(id=""))) == ("ok", [1])
    assert contents(run) == {"m~1": b"moved"}


def test_all_subscriptions_get_what_moves_to_their_topic(run: Runner) -> None:
    subscribe(run, "a", "b")
    assert run.move_in(("m~1", M)) == ("topic_subscribed", [b"a", b"b"])
    fan(run, Message("m", b"first"))
    run.ack(run.consume(topic=A)[0].receipt, topic=A)
    assert run.move_in(("m~1", M), to=("a", "b")) == ("ok", [1])
    assert contents(run, A) == {"m~1": b"moved"}
    assert contents(run, B) == {"m": b"first", "m~1": b"moved"}


def test_a_move_to_one_subscription_reaches_only_that_subscription(run: Runner) -> None:
    subscribe(run, "a", "b")
    assert run.move_in(("m~1", M), to=("a",), subscription="a") == ("ok", [1])
    assert (contents(run, A), contents(run, B)) == ({"m": b"moved"}, {})
    assert payloads(run) == {b"m": b"moved", b"\1m": b"1"}


@pytest.mark.parametrize("name", ["leaving", "none"])
def test_a_subscription_that_is_gone_gets_nothing(run: Runner, name: str) -> None:
    subscribe(run, "leaving", "b")
    unsubscribe(run, "leaving")
    before = run.snapshot()
    assert run.move_in(("m~1", M), to=(name,), subscription=name).code == "subscription_unknown"
    assert run.snapshot() == before


def test_a_consumer_that_waits_gets_what_moves_in(run: Runner) -> None:
    assert run.park() == []
    run.move_in(("m~1", M))
    assert [delivery.data for delivery in run.park()] == [b"moved"]
