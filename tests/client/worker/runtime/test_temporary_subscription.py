"""A worker whose temporary subscription ends, in an outage or by an operator's command."""

import asyncio
import re
from contextlib import asynccontextmanager
from urllib.parse import urlsplit

import pytest
from simpul import AsyncSimpul
from simpul.common.clock import steady_s
from simpul.errors import SubscriptionUnknown
from simpul.worker.worker import running

from tests.client.worker.running import until, workers_of
from tests.harness.network.proxy import Proxy, ProxyThread
from tests.harness.support import DEADLINE_S

pytestmark = pytest.mark.slow


@pytest.fixture
def proxy(urls):
    thread = ProxyThread()
    yield Proxy(thread, urlsplit(urls[0]).port)
    thread.stop()


async def subscribed(proxy, topic, idle):
    client = AsyncSimpul(f"http://127.0.0.1:{proxy.port}", timeout=DEADLINE_S)
    subscription = await client.topic(topic.name).subscribe("live", idle=idle)
    await subscription.configure(max_deliveries=7)
    received = []

    @subscription.worker
    async def receive(message):
        received.append(message.data)

    topic.publish("before")
    return client, subscription, received


async def until_acknowledged(sp, topic, received):
    await until(lambda: received and not sp.topic(topic.name, subscription="live").status().inflight, "the ack")


async def test_worker_subscribes_again_with_its_settings_after_an_outage_outlasts_idle(sp, name, proxy, caplog):
    topic = sp.topic(name())
    client, subscription, received = await subscribed(proxy, topic, idle=3)
    async with workers_of(client):
        await until_acknowledged(sp, topic, received)
        proxy.refuse()
        await until(lambda: not topic.status().subscriptions, "the subscription to expire")
        proxy.heal()
        await until(lambda: "has subscribed again" in caplog.text, "the new subscription")
        topic.publish("after")
        await until(lambda: received == ["before", "after"], "the message")
        assert (await subscription.status()).settings["max_deliveries"] == 7
    await until(lambda: not topic.status().subscriptions, "the new subscription to expire, too")
    async with client:
        with pytest.raises(SubscriptionUnknown):
            await subscription.consume()


async def test_unsubscribe_in_a_short_outage_is_never_undone(sp, name, proxy, monkeypatch):
    monkeypatch.setattr("simpul.worker.pipeline.fetcher.RETRY_PAUSE_S", 0.01)
    topic = sp.topic(name())
    client, _, received = await subscribed(proxy, topic, idle=600)
    async with workers_of(client):
        await until_acknowledged(sp, topic, received)
        (fetcher,) = (worker.fetcher for worker in running if worker.deliveries.client is client)
        proxy.refuse()
        topic.unsubscribe("live")
        proxy.heal()
        await until(lambda: isinstance(fetcher.error, SubscriptionUnknown), "the refusal")
        monkeypatch.setattr("simpul.worker.pipeline.temporary_subscription.steady_s", lambda: steady_s() + 6000)
        for _ in range(3):
            await until(lambda last=fetcher.error: fetcher.error is not last, "another fetch")
        assert not topic.status().subscriptions


async def test_retry_after_a_short_outage_does_not_restart_the_wait(sp, name, proxy, monkeypatch):
    """Otherwise a served fetch could last for `idle`, and an unsubscribe would look like an expiry."""
    waits_ms = []

    async def record_wait(chunk, rest):
        if b'"visibility_ms"' in chunk:
            waits_ms.extend(map(int, re.findall(rb'"wait_ms":(\d+)', chunk)))
        return chunk

    monkeypatch.setattr(proxy, "edit_request", record_wait)
    monkeypatch.setattr("simpul.worker.pipeline.fetcher.WAIT_S", 60)
    client, _, _ = await subscribed(proxy, sp.topic(name()), idle=120)
    async with workers_of(client):
        await until(lambda: max(waits_ms, default=0) > 1000, "a long wait")
        waits_ms.clear()
        monkeypatch.setattr("simpul.worker.pipeline.temporary_subscription.steady_s", lambda: steady_s() + 30)
        proxy.drop()
        await until(lambda: waits_ms, "the retry")
    assert waits_ms[0] <= 30_000


async def test_client_forgets_old_temporary_subscriptions_without_a_worker(sp, name, proxy, monkeypatch):
    monkeypatch.setattr("simpul.queue.declarations._TEMPORARY_MAX", 1)
    topic = sp.topic(name())
    client, _, _ = await subscribed(proxy, topic, idle=600)
    async with client:  # its worker has not started yet
        for visitor in "abc":
            await client.topic(topic.name).subscribe(visitor, idle=600)
    assert [subscription for _, subscription in client._declared._idle_s] == ["live", "c"]


@pytest.fixture
def pass_time(monkeypatch):
    """Moves the clock of the subscription's tracker. The test then ends the subscription in place of the node."""
    ahead_s = []
    monkeypatch.setattr("simpul.worker.pipeline.temporary_subscription.steady_s", lambda: steady_s() + sum(ahead_s))
    monkeypatch.setattr("simpul.worker.pipeline.fetcher.RETRY_PAUSE_S", 0.01)
    return ahead_s.append


@asynccontextmanager
async def during_handler(proxy, topic, idle, visibility=3600):
    """Yields the client of a worker that fetches nothing until the block ends, and then finds no subscription."""
    client = AsyncSimpul(f"http://127.0.0.1:{proxy.port}", timeout=DEADLINE_S)
    subscription = await client.topic(topic.name).subscribe("live", idle=idle)
    has_begun, may_end = asyncio.Event(), asyncio.Event()

    @subscription.worker(visibility=visibility)
    async def handle(message):
        has_begun.set()
        await may_end.wait()

    topic.publish("before")
    async with workers_of(client):
        await until(has_begun.is_set, "the handler")
        (fetcher,) = (worker.fetcher for worker in running if worker.deliveries.client is client)
        try:
            yield client
        finally:
            may_end.set()
        await until(lambda: isinstance(fetcher.error, SubscriptionUnknown), "the refusal")
        for _ in range(2):
            await until(lambda last=fetcher.error: last is None or fetcher.error is not last, "another fetch")


async def test_worker_subscribes_again_after_an_outage_during_its_handler(sp, name, proxy, caplog):
    topic = sp.topic(name())
    async with during_handler(proxy, topic, idle=3, visibility=3):
        proxy.refuse()
        await until(lambda: not topic.status().subscriptions, "the subscription to expire")
        proxy.heal()
    assert "has subscribed again" in caplog.text


@pytest.mark.parametrize(("handler_s", "subscriptions"), [(3000, ()), (4000, ("live",))])
async def test_removal_during_a_long_handler_is_undone_only_after_its_lease(
    sp, name, proxy, pass_time, *, handler_s, subscriptions
):
    topic = sp.topic(name())
    async with during_handler(proxy, topic, idle=600, visibility=3600):
        pass_time(handler_s)
        topic.unsubscribe("live", force=True)
    assert topic.status().subscriptions == subscriptions


async def test_unsubscribe_that_refuses_an_extension_is_not_undone_after_the_lease(sp, name, proxy, pass_time):
    topic = sp.topic(name())
    async with during_handler(proxy, topic, idle=600) as client:
        (worker,) = (worker for worker in running if worker.deliveries.client is client)
        (delivery,) = worker.deliveries.held
        topic.unsubscribe("live", force=True)
        worker.leases.extend(delivery)
        await until(lambda: delivery.lease == "lost", "the refusal")
        pass_time(6000)
    assert not topic.status().subscriptions


async def test_idle_counts_from_the_last_use_and_not_from_the_start_of_the_outage(sp, name, proxy, pass_time):
    topic = sp.topic(name())
    async with during_handler(proxy, topic, idle=600) as client:
        (worker,) = (worker for worker in running if worker.deliveries.client is client)
        (delivery,) = worker.deliveries.held
        await delivery.message.ack()
        pass_time(100)
        proxy.refuse()
        pass_time(501)
        topic.unsubscribe("live")  # in place of the node
        proxy.heal()
    assert topic.status().subscriptions == ("live",)


async def test_worker_that_starts_after_the_expiry_subscribes_again(sp, name, proxy):
    topic = sp.topic(name())
    client, _, _ = await subscribed(proxy, topic, idle=600)
    topic.unsubscribe("live")  # in place of the node
    async with workers_of(client):
        await until(lambda: topic.status().subscriptions, "the new subscription")
