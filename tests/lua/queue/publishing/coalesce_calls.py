"""Publishes messages that coalesce."""

from typing import Any

from msgspec.msgpack import encode as pack

from simpul_server.queue.publishing.outgoing import pack_texts
from tests.lua.runner import Message, Reply, Runner


def coalesce(run: Runner, name: str, *, group: str = "g", max_delay_ms: int = 0, **given: Any) -> Reply:
    """Publish a message with the key `k`. Its name is its id and its payload."""
    request_id, message = given.pop("request_id", ""), Message(name, name.encode(), key="k", **given)
    batch = pack_texts([name.encode(), b"%d" % message.delay_ms, message.data])
    options = pack([(*(message.option or ()), None, group, max_delay_ms)])
    return run.call("queue.coalesce", "topic", batch=batch, options=options, request_id=request_id)
