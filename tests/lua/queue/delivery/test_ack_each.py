"""queue.ack_each: each request gets the reply of queue.ack, or is left to that script."""

import pytest

from tests.lua.queue.publishing.fan_out import A, fan, subscribe
from tests.lua.runner import Message, Runner


def test_each_request_has_its_own_result_and_only_a_success_is_kept(run: Runner) -> None:
    run.publish("m1", "m2", "m3")
    first, second = run.receipt(), run.receipt()
    reply = run.ack_each(first, "m3", first, second, ids="abc")
    assert reply == ("ok", [b"ok", b"receipt_expired", b"already_acked", b"ok"])
    assert [run.redis.exists(run.key("outcome", request_id)) for request_id in "abc"] == [1, 0, 0]
    assert (run.ack(first, request_id="a"), run.counts()) == (["ok"], (1, 0, 0))


def test_nothing_is_done_if_one_request_is_a_retry(run: Runner) -> None:
    run.publish("m1", "m2")
    first, second = run.receipt(), run.receipt()
    run.ack(second, request_id="b")
    before = run.snapshot()
    assert run.ack_each(first, second, ids="ab") == ("ok", [])
    assert run.snapshot() == before


def test_the_next_messages_of_their_ordering_keys_become_ready(run: Runner) -> None:
    run.publish(*(Message(key + number, key=key) for number in "12" for key in "xy"))
    run.ack_each(run.receipt(), run.receipt())
    assert run.consume_ids(9) == ["x2", "y2"]


@pytest.mark.parametrize("ids", ["", "ab"])
def test_a_subscription_releases_its_shared_payloads(run: Runner, ids: str) -> None:
    subscribe(run, "a")
    fan(run, "m1", "m2", to=("a",))
    assert run.ack_each(*(delivery.receipt for delivery in run.consume(2, topic=A)), topic=A, ids=ids) == (
        "ok",
        [b"ok"] * 2,
    )
    assert "shared" not in run.kinds()
