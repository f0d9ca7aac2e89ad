"""A program of somebody who made a client with openapi-python-client. It is run by __main__.py."""

import sys

from simpul_api.api.caches import get_value, put_value
from simpul_api.api.locks import acquire_lock, release_lock
from simpul_api.api.queues import ack_messages, consume_messages, publish_messages
from simpul_api.client import Client
from simpul_api.models import (
    Acked,
    AckRequest,
    AcquireRequest,
    ConsumeRequest,
    Delivery,
    FoundValue,
    GetRequest,
    Granted,
    Problem,
    Published,
    PublishRequest,
    PutDone,
    PutRequest,
    Released,
    ReleaseRequest,
)


def main(url: str) -> None:
    with Client(base_url=url) as client:
        granted = acquire_lock.sync(client=client, body=AcquireRequest(resource="python", owner="alice"))
        assert isinstance(granted, Granted), granted
        refused = acquire_lock.sync(client=client, body=AcquireRequest(resource="python", owner="bob", timeout=0))
        assert isinstance(refused, Problem), refused
        assert (refused.status, refused.code, refused["holder_count"]) == (409, "lock_held", 1)

        published = publish_messages.sync(client=client, body=PublishRequest(topic="python", data={"id": 7}))
        assert isinstance(published, Published), published
        delivery = consume_messages.sync(client=client, body=ConsumeRequest(topic="python", wait_ms=5000))
        assert isinstance(delivery, Delivery), delivery
        assert (delivery.id, delivery.message.data) == (published.id, {"id": 7})
        acked = ack_messages.sync(client=client, body=AckRequest(topic="python", receipt=delivery.receipt))
        assert isinstance(acked, Acked), acked

        put = put_value.sync(client=client, body=PutRequest(key="python", value=[1, 2]))
        assert isinstance(put, PutDone), put
        found = get_value.sync(client=client, body=GetRequest(key="python", min_version=put.version))
        assert isinstance(found, FoundValue), found
        assert found.value == [1, 2]

        released = release_lock.sync(client=client, body=ReleaseRequest("python", "alice", token=granted.token))
        assert isinstance(released, Released), released


main(sys.argv[1])
