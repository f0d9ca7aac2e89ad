"""The messages of a batch or of children are split into requests that a node and a proxy accept."""

from pathlib import PurePath
from typing import Any

import msgspec
import pytest
from django.utils.safestring import mark_safe
from simpul.api_types import OutgoingMessage
from simpul.queue.publishing import in_requests

MIB = 1024 * 1024


def messages_with(headers: dict[str, Any] | None) -> list[OutgoingMessage]:
    return [OutgoingMessage(data=msgspec.Raw(b"%d" % number), headers=headers) for number in range(1000)]


def test_thousand_messages_with_baggage_and_own_headers_are_split_in_order() -> None:
    messages = messages_with({"own": "x" * 3000, "baggage": "x" * 1024})
    requests = list(in_requests(messages))
    assert max(len(msgspec.json.encode(request)) for request in requests) <= MIB
    assert [message for request in requests for message in request] == messages


def test_thousand_messages_with_small_headers_share_one_request() -> None:
    assert len(list(in_requests(messages_with({"traceparent": "x" * 55})))) == 1


@pytest.mark.parametrize("value", [mark_safe("acme"), PurePath("acme")], ids=["subclass of str", "path"])
def test_messages_may_have_any_header_that_a_request_encodes_as_a_string(value: object) -> None:
    assert len(list(in_requests(messages_with({"tenant": value})))) == 1
