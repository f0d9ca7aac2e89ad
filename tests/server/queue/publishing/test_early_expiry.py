"""Messages that expire before their delay is over."""

import asyncio
import time

import pytest

from simpul_server.api.caller import Caller
from simpul_server.api.scope import Access, Scope
from simpul_server.error_registry import StoreUnavailable
from tests.harness.support import DEADLINE_S

HOUR = 3_600_000
DELAYED = {"data": 1, "delay_ms": 2 * HOUR}
COALESCING = {**DELAYED, "key": "k", "coalesce": True}
LATE = {**DELAYED, "ttl_ms": HOUR}


async def publish(node, **fields):
    return await node.ask("/queue/publish", topic="t", data=1, **fields)


@pytest.mark.parametrize(
    ("retention_ms", "ttl_ms", "limit"),
    [
        (None, HOUR, "its TTL of 3600 s"),
        (None, 2 * HOUR, "its TTL of 7200 s"),
        (HOUR, None, "the topic's retention of 3600 s"),
        (HOUR, 3 * HOUR, "the topic's retention of 3600 s"),
        (3 * HOUR, HOUR, "its TTL of 3600 s"),
    ],
)
async def test_delay_beyond_the_lifetime_is_stored_with_a_warning(direct_node, retention_ms, ttl_ms, limit):
    await direct_node.ask("/queue/settings", topic="t", retention_ms=retention_ms)
    first = await publish(direct_node, delay_ms=2 * HOUR, ttl_ms=ttl_ms, request_id="request-0123456789")
    assert limit in first["warning"]
    assert "kick" in first["warning"]
    assert await publish(direct_node, delay_ms=2 * HOUR, ttl_ms=ttl_ms, request_id="request-0123456789") == first
    assert (await direct_node.ask("/queue/find", topic="t", id=first["id"]))["state"] == "delayed"


async def test_messages_that_can_be_delivered_and_duplicates_get_no_warning(direct_node):
    await direct_node.ask("/queue/settings", topic="t", retention_ms=2 * HOUR)
    for fields in (
        {"delay_ms": HOUR, "ttl_ms": HOUR + 1, "id": "a"},
        {"delay_ms": 3 * HOUR, "id": "a"},
        {"deliver_at_ms": int(time.time() * 1000) + HOUR},
        {"deliver_at_ms": int(time.time() * 1000) - HOUR, "ttl_ms": HOUR},
    ):
        assert "warning" not in await publish(direct_node, **fields)


async def test_retention_of_each_subscription_counts_and_not_that_of_their_topic(direct_node):
    for subscription in ("audit", "mail"):
        await direct_node.ask("/queue/subscribe", topic="t", subscription=subscription)
    await direct_node.ask("/queue/settings", topic="t", retention_ms=HOUR)
    assert "warning" not in await publish(direct_node, delay_ms=2 * HOUR)
    await direct_node.ask("/queue/settings", topic="t", subscription="mail", retention_ms=HOUR)
    response = await direct_node.ask_another("/queue/publish", topic="t", data=1, delay_ms=2 * HOUR)
    assert "subscription 'mail'" in response["warning"]


@pytest.mark.parametrize(
    ("path", "fields"),
    [
        ("/queue/publish", {"topic": "t", **DELAYED}),
        ("/queue/publish", {"topic": "t", **COALESCING}),
        ("/queue/publish", {"topic": "t", "messages": [COALESCING]}),
        ("/queue/batch", {"topic": "t", "messages": [DELAYED]}),
    ],
)
async def test_retention_of_the_topic_counts_after_its_last_unsubscribe(direct_node, path, fields):
    await direct_node.ask("/queue/subscribe", topic="t", subscription="audit")
    await publish(direct_node)
    await direct_node.ask_another("/queue/unsubscribe", topic="t", subscription="audit", force=True)
    await direct_node.ask("/queue/settings", topic="t", retention_ms=HOUR)
    assert "the topic's retention" in str(await direct_node.ask(path, **fields))


async def test_undelayed_publishes_read_no_retention(direct_node):
    await publish(direct_node, ttl_ms=HOUR)
    await direct_node.ask("/queue/publish", topic="t", messages=[{"data": 1}, {"data": 2}])
    assert set(direct_node.scripts.calls) == {"queue.publish"}


async def test_publish_succeeds_and_checks_the_ttl_if_the_retention_cannot_be_read(direct_node):
    def fail():
        raise StoreUnavailable(address="redis", reason="the connection was closed")

    direct_node.scripts.before["queue.retention"] = fail
    assert "its TTL" in (await publish(direct_node, delay_ms=2 * HOUR, ttl_ms=HOUR))["warning"]


@pytest.mark.parametrize(
    ("path", "fields"),
    [
        ("/queue/publish", {"topic": "t", **LATE}),
        ("/queue/batch", {"topic": "t", "messages": [LATE]}),
    ],
)
async def test_response_does_not_wait_for_a_retention_read_that_hangs(direct_node, path, fields):
    released = asyncio.Event()
    direct_node.scripts.after["queue.retention"] = released.wait
    response = await asyncio.wait_for(direct_node.ask(path, **fields), DEADLINE_S)
    released.set()
    assert "its TTL" in str(response)


async def test_concurrent_delayed_publishes_share_one_retention_read(direct_node):
    await direct_node.ask("/queue/settings", topic="t", retention_ms=HOUR)
    responses = await asyncio.gather(*(publish(direct_node, delay_ms=2 * HOUR) for _ in range(20)))
    assert all("retention" in response["warning"] for response in responses)
    assert direct_node.scripts.calls.count("queue.retention") == 1


@pytest.mark.parametrize("is_batch", [False, True])
@pytest.mark.parametrize("verbs", [("publish",), ("publish", "read")], ids=str)
async def test_warning_names_a_subscription_only_for_a_key_that_may_read_it(direct_node, verbs, is_batch) -> None:
    class Publisher(Caller):
        access = Access("publisher", [Scope(f"queue:{verb}", "t") for verb in verbs])

    await direct_node.ask("/queue/subscribe", topic="t", subscription="payroll")
    await direct_node.ask("/queue/settings", topic="t", subscription="payroll", retention_ms=HOUR)
    message = {"data": 1, "delay_ms": 2 * HOUR}
    fields = {"messages": [message]} if is_batch else message
    warning = (await direct_node.ask("/queue/publish", Publisher(), topic="t", **fields))["warning"]
    assert "the retention of 3600 s in " in warning
    assert ("payroll" in warning) == ("read" in verbs)
