"""A worker whose temporary subscription ends, in an outage or by an operator's command."""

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
    monkeypatch.setattr("simpul.worker.fetcher.RETRY_PAUSE_S", 0.01)
    topic = sp.topic(name())
    client, _, received = await subscribed(proxy, topic, idle=600)
    async with workers_of(client):
        await until_acknowledged(sp, topic, received)
        (fetcher,) = (worker.fetcher for worker in running if worker.deliveries.client is client)
        proxy.refuse()
        topic.unsubscribe("live")
        proxy.heal()
        await until(lambda: isinstance(fetcher.error, SubscriptionUnknown), "the refusal")
        monkeypatch.setattr("simpul.worker.temporary_subscription.steady_s", lambda: steady_s() + 6000)
        for _ in range(3):
            await until(lambda last=fetcher.error: fetcher.error is not last, "another fetch")
        assert not topic.status().subscriptions
