"""How a channel settles its messages."""

from collections.abc import Callable
from unittest.mock import Mock, patch

import pytest
from msgspec import Raw
from simpul import Simpul
from simpul.celery.deliveries import Deliveries, Delivery


def test_messages_of_separate_fetches_share_one_ack_request(sp: Simpul, name: Callable[[], str]) -> None:
    topics, deliveries = [name(), name()], Deliveries(30)
    for tag, topic in enumerate(topics * 3):
        source = sp.topic(topic, Raw)  # a new object for each fetch, as in a channel
        source.publish(Raw(b"1"))
        deliveries.hold(str(tag), Delivery(source, source.consume()[0]))
    with patch.object(sp._connections, "send", wraps=sp._connections.send) as send:
        with deliveries._lock:  # all end before the next round
            for tag in range(6):
                deliveries.end(str(tag), "ack")
        deliveries.close()
    assert [call.args[1].path for call in send.call_args_list].count("/queue/ack") == len(topics)
    assert [(status.ready, status.inflight) for status in (sp.topic(topic).status() for topic in topics)] == [
        (0, 0)
    ] * 2


@pytest.mark.parametrize(("visibility_s", "interval_s"), [(6, 2), (3600, 10)])
def test_delivery_is_extended_after_a_third_of_its_visibility_or_10_s(visibility_s: int, interval_s: int) -> None:
    """A longer pause would let the connection expire, and a new one needs DNS."""
    deliveries, message = Deliveries(visibility_s), Mock()
    with patch("simpul.celery.deliveries.time") as clock, patch.object(deliveries, "_start"):
        clock.monotonic.return_value = 0
        assert deliveries._extension_in_s() == interval_s
        deliveries.hold("tag", Delivery(Mock(), message))
        for _ in range(4):
            assert deliveries._extension_in_s() == interval_s
            clock.monotonic.return_value += interval_s
            assert deliveries._extend()
    assert [call.args for call in message.extend.call_args_list] == [(visibility_s,)] * 4
