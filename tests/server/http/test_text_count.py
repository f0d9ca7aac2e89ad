"""Texts in payloads do not count towards the limit of a request, however deep in the request a payload is."""

from typing import Annotated, Any

import msgspec
import pytest

from simpul_server.catalog import OPERATIONS
from simpul_server.error_registry import FieldInvalid
from simpul_server.http.codec.body_decoder import TypeChecks
from simpul_server.http.codec.text_count import TextCount
from simpul_server.limits import TEXTS_MAX
from simpul_server.queue.admin.import_messages import ImportRequest
from simpul_server.queue.jobs.batch import BatchRequest
from simpul_server.queue.jobs.heartbeat import HeartbeatRequest

TEXTS = [""] * (TEXTS_MAX + 1)


@pytest.mark.parametrize(
    ("request_type", "body"),
    [
        (ImportRequest, {"messages": [{"data": TEXTS}]}),
        (ImportRequest, {"messages": [{"journal": {"steps": [{"result": TEXTS}]}}]}),
        (ImportRequest, {"messages": [{"journal": {"signals": [{"data": TEXTS}]}}]}),
        (BatchRequest, {"then": {"data": TEXTS}}),
    ],
)
def test_only_texts_outside_of_payloads_count(request_type: type[msgspec.Struct], body: dict[str, Any]) -> None:
    count = TextCount(request_type)
    count.check(msgspec.json.encode(body))
    with pytest.raises(FieldInvalid, match="outside of payloads"):
        count.check(msgspec.json.encode(body | {"topic": TEXTS}))


def test_large_payload_does_not_hide_the_shortest_texts_beside_it() -> None:
    body = {"then": {"data": "x" * 10 * TEXTS_MAX}, "topic": TEXTS}
    with pytest.raises(FieldInvalid, match="outside of payloads"):
        TextCount(BatchRequest).check(msgspec.json.encode(body))


def test_checks_that_are_built_on_first_use_work_for_every_operation() -> None:
    refusal = FieldInvalid(field="body", reason="is wrong")
    for operation in OPERATIONS:
        checks = TypeChecks(operation)
        checks.texts.check(b"{}")
        assert checks.loose.normalized(b"{}") == b"{}"
        assert checks.hints.explained(refusal) is refusal
        assert isinstance(checks.has_payloads, bool)


def test_list_of_objects_without_payloads_is_limited_by_its_texts_alone() -> None:
    """A type with a field for each of its items would block the node while it is built."""
    count = TextCount(HeartbeatRequest)
    with pytest.raises(FieldInvalid, match="outside of payloads"):
        count.check(msgspec.json.encode({"known": [{"topic": "t", "id": "i"}] * TEXTS_MAX}))


def test_list_of_objects_that_may_be_empty_is_refused_beyond_its_length() -> None:
    class Item(msgspec.Struct):
        name: str = ""

    class Request(msgspec.Struct):
        items: Annotated[list[Item], msgspec.Meta(max_length=2)]

    with pytest.raises(msgspec.ValidationError, match="at most length 2"):
        TextCount(Request).check(b'{"items":[{},{},{}]}')
