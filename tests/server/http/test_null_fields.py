"""A null is a field that is left out, and an empty list means none: many clients send them for what nobody gave."""

from collections.abc import Callable
from typing import Any

import pytest

from simpul_server.api.operation import Operation
from simpul_server.catalog import OPERATIONS
from tests.harness.support import NodeProcess

ABOUT_FIELDS = ("field_invalid", "field_missing", "field_unknown")
RESETTING = "/queue/settings"


@pytest.mark.slow
@pytest.mark.parametrize("operation", OPERATIONS, ids=lambda one: one.path)
def test_nulls_beside_a_request_change_nothing_about_it(node: NodeProcess, operation: Operation) -> None:
    if operation.path == RESETTING:
        pytest.skip("a null takes a setting back there")
    nulls = {name: None for form in operation.requests for name in form.__struct_fields__}
    examples = (*operation.examples, *(operation.variant.examples if operation.variant else ()))
    for example in (one.request for one in examples):
        request = {**example, "timeout": 0} if "timeout" in example else dict(example)
        plain, padded = node.post(operation.path, request), node.post(operation.path, {**nulls, **request})
        if plain.json.get("code") not in ABOUT_FIELDS:
            assert padded.json.get("code") not in ABOUT_FIELDS, (request, padded.json)


def test_nulls_within_a_list_change_nothing(node: NodeProcess, name: Callable[[], str]) -> None:
    topic = name()
    nulls = dict.fromkeys(("id", "delay_ms", "priority", "ttl_ms", "key", "headers"))
    assert node.post("/queue/publish", {"topic": topic, "messages": [{"data": 1, **nulls}]}).status == 200
    put = {"op": "cache.put", "key": topic, "value": 1, "ttl_ms": None, "if_version": None, "tags": None}
    publish = {"op": "queue.publish", "topic": topic, "data": 1, **nulls}
    assert node.post("/atomic", {"operations": [put, publish]}).status == 200


def test_null_resets_a_setting(node: NodeProcess, name: Callable[[], str]) -> None:
    topic = name()
    node.post(RESETTING, {"topic": topic, "max_deliveries": 3, "backoff_ms": 7})
    settings = node.post(RESETTING, {"topic": topic, "max_deliveries": None, "request_id": None}).json["settings"]
    assert (settings["max_deliveries"], settings["backoff_ms"]) == (5, 7)


def test_a_required_field_is_missing_when_it_is_null(node: NodeProcess) -> None:
    answer = node.post("/lock/acquire", {"resource": None, "owner": "a", "limit": None}).json
    assert (answer["code"], answer["field"]) == ("field_missing", "resource")


def test_an_unknown_field_is_named_beside_nulls(node: NodeProcess) -> None:
    answer = node.post("/lock/acquire", {"resource": "r", "owner": "a", "limit": None, "tll_ms": None}).json
    assert (answer["code"], answer["field"]) == ("field_unknown", "tll_ms")


EMPTY: list[tuple[str, dict[str, Any], dict[str, Any]]] = [
    ("/queue/publish", {"messages": []}, {"ok": True, "ids": [], "duplicates": []}),
    ("/queue/ack", {"receipts": []}, {"ack": True, "acked": 0, "refused": []}),
    ("/queue/redrive", {"ids": []}, {"redriven": 0, "left": 1}),
    ("/queue/redrive", {"ids": [], "to": "elsewhere"}, {"redriven": 0, "left": 1}),
    ("/queue/kick", {"ids": []}, {"kicked": 0, "left": 1}),
    ("/queue/purge", {"ids": []}, {"purged": 0, "more": False}),
    ("/cache/mput", {"items": []}, {"ok": True, "results": []}),
    ("/cache/mget", {"keys": []}, {"entries": []}),
    ("/cache/invalidate", {"keys": []}, {"ok": True, "invalidated": 0}),
    ("/atomic", {"operations": []}, {"results": [], "ok": True}),
]


def test_an_empty_list_means_none(node: NodeProcess, name: Callable[[], str]) -> None:
    topic = name()
    node.post("/queue/publish", {"topic": topic, "data": 1, "id": "dead"})
    receipt = node.post("/queue/consume", {"topic": topic}).json["receipt"]
    node.post("/queue/bury", {"topic": topic, "receipt": receipt})
    node.post("/queue/publish", {"topic": topic, "data": 1, "id": "delayed", "delay_ms": 600_000})
    for path, request, expected in EMPTY:
        about = {"topic": topic} if path.startswith("/queue/") else {}
        answer = node.post(path, {**about, **request})
        assert (answer.status, answer.json) == (200, expected), (path, request)
    state = node.get(f"/queue/{topic}").json
    assert (state["dead"], state["delayed"], state["ready"]) == (1, 1, 0)


def test_no_receipts_acknowledge_nothing_and_take_the_next_message(node: NodeProcess, name: Callable[[], str]) -> None:
    topic = name()
    node.post("/queue/publish", {"topic": topic, "data": 1, "id": "m"})
    answer = node.post("/queue/ack", {"topic": topic, "receipts": [], "then": "consume"}).json
    assert [one["id"] for one in answer["next"]["messages"]] == ["m"]


def test_a_value_without_tags_is_put_with_an_empty_list(node: NodeProcess, name: Callable[[], str]) -> None:
    key = name()
    assert node.post("/cache/put", {"key": key, "value": 1, "tags": []}).status == 200
    assert node.post("/cache/put", {"key": key, "negative_ttl_ms": 1000, "tags": [], "value": None}).status == 200
    put = {"op": "cache.put", "key": key, "value": 1, "tags": []}
    assert node.post("/atomic", {"operations": [put]}).status == 200
