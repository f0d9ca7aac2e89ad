"""What a publish sends to Redis besides the payload."""

from typing import Any

import msgspec
import pytest

from simpul_server.limits import HEADERS_BYTES_MAX
from simpul_server.queue.publishing.message import OutgoingMessage
from simpul_server.queue.publishing.outgoing import PublishOptions, arguments, batch_arguments, options_of

ONE = msgspec.Raw(b"1")


async def test_messages_without_attributes_send_none() -> None:
    plain = OutgoingMessage(ONE)
    assert arguments("", plain, "a")["options"] == b""
    assert (await batch_arguments([plain, plain], ["a", "b"]))["options"] == b""


@pytest.mark.parametrize(
    ("given", "sent"),
    [
        ({"priority": 2}, (2, 0, "", "")),
        ({"ttl_ms": 5}, (0, 5, "", "")),
        ({"key": "k"}, (0, 0, "k", "")),
        ({"headers": {"a": "b"}}, (0, 0, "", '{"a":"b"}')),
        ({"headers": {"a": "b", "dead-topic": "t"}}, (0, 0, "", '{"a":"b"}')),
        ({"headers": {"a": "x" * (HEADERS_BYTES_MAX - 8)}}, (0, 0, "", '{"a":"%s"}' % ("x" * (HEADERS_BYTES_MAX - 8)))),
    ],
    ids=lambda value: repr(value)[:60],
)
def test_attributes_are_sent_together(given: dict[str, Any], sent: tuple[int, int, str, str]) -> None:
    assert options_of("", OutgoingMessage(ONE, **given)) == PublishOptions(*sent)
