"""Whatever is sent, the answer is a 4xx problem that names what is wrong, and nothing is changed."""

from collections.abc import Iterator
from typing import Any

import pytest
import redis

from simpul_server import limits
from simpul_server.api.operation import Operation
from simpul_server.catalog import OPERATIONS, SECTIONS
from simpul_server.http.api_document import openapi
from simpul_server.keys import PARTITIONS
from tests.harness.support import NodeProcess, RedisServer, redis_server, shared_cluster, wait_until

GOOD: dict[str, dict[str, Any]] = {one.path: dict(one.examples[0].request) for one in OPERATIONS}
GOOD["/queue/ack"]["then"] = "consume"  # some fields are about it
SCHEMAS: dict[str, Any] = openapi.document(SECTIONS)["components"]["schemas"]


@pytest.fixture(scope="module")
def quiet(tmp_path_factory: pytest.TempPathFactory) -> Iterator[tuple[NodeProcess, RedisServer]]:
    """A node whose data nothing else changes, so that "nothing was changed" can be seen in Redis."""
    folder = tmp_path_factory.mktemp("bad-input")
    with redis_server(folder / "redis") as server, shared_cluster(folder, server.url, nodes=1) as nodes:
        with server.client() as client:
            wait_until(lambda: len(client.keys("*:duty")) == PARTITIONS, "all duties to be taken up")
        yield nodes[0], server


def _keys(client: redis.Redis) -> set[Any]:
    """Without the marks that all topics of a partition are listed: a node sets them when it counts messages."""
    return {key for key in client.scan_iter("*", count=10_000) if not key.endswith(b":listed")}


def refused(quiet: tuple[NodeProcess, RedisServer], path: str, body: Any, **headers: str) -> Any:
    """Send it, and insist on a complete 4xx problem and an untouched keyspace."""
    node, server = quiet
    client = server.kept_client()
    keys_before = _keys(client)
    answer = node.post(path, body, **headers)
    assert _keys(client) == keys_before
    assert 400 <= answer.status < 500, answer
    assert answer.headers["content-type"] == "application/problem+json"
    document = answer.json
    assert {"type", "title", "status", "code", "detail", "action"} <= set(document)
    assert document["status"] == answer.status
    assert node.get(document["type"]).json["code"] == document["code"]
    return document


def refused_values(field: dict[str, Any]) -> tuple[Any, ...]:
    """What a field cannot be by the API document."""
    if "pattern" in field:
        return "a\nb", 1
    return (field["minimum"] - 1, field["maximum"] + 1, "1") if "maximum" in field else ()


@pytest.mark.slow
@pytest.mark.parametrize("operation", OPERATIONS, ids=lambda one: one.path)
def test_every_operation_names_what_is_wrong_with_a_body(
    quiet: tuple[NodeProcess, RedisServer], operation: Operation
) -> None:
    path, good = operation.path, GOOD[operation.path]
    broken = refused(quiet, path, b"{")
    assert (broken["code"], bool(broken["reason"])) == ("body_not_json", True)
    no_object = refused(quiet, path, b"[]")
    assert (no_object["status"], no_object["field"]) == (422, "body")
    unknown = refused(quiet, path, {**good, "colour": "red"})
    assert (unknown["code"], unknown["field"]) == ("field_unknown", "colour")
    schema = SCHEMAS.get(operation.request.__name__, {})
    for field in schema.get("required", ()):
        document = refused(quiet, path, {name: value for name, value in good.items() if name != field})
        assert (document["code"], document["field"]) == ("field_missing", field)
    for field, described in schema.get("properties", {}).items():
        for value in refused_values(described):
            document = refused(quiet, path, {**good, field: value})
            assert (document["code"], document["field"]) == ("field_invalid", field), value


def test_body_that_is_not_json_is_400(quiet: tuple[NodeProcess, RedisServer]) -> None:
    for body in (b"", b"   ", b"nonsense", b"{]", b"NaN", b"\xff\xfe", b"\x00", b"'single'"):
        assert refused(quiet, "/cache/put", body)["code"] == "body_not_json", body


def test_json_that_is_not_an_object_is_422(quiet: tuple[NodeProcess, RedisServer]) -> None:
    for body in (b"null", b"1", b'"text"', b"true"):
        document = refused(quiet, "/cache/put", body)
        assert (document["status"], document["field"]) == (422, "body"), body


def test_a_bad_name_is_refused_and_its_field_named(quiet: tuple[NodeProcess, RedisServer]) -> None:
    bad: tuple[Any, ...] = ("", "a\x00b", "\x7f", "\x85", "x" * 513, "ö" * 257, True, [], {}, 1.5)
    for value in bad:
        document = refused(quiet, "/lock/acquire", {**GOOD["/lock/acquire"], "resource": value})
        assert (document["code"], document["field"]) == ("field_invalid", "resource"), value
    assert refused(quiet, "/lock/acquire", b'{"resource":"\\ud800","owner":"o"}')["status"] == 400, "half a pair"


def test_non_numeric_value_is_refused_and_its_field_named(quiet: tuple[NodeProcess, RedisServer]) -> None:
    wrong: tuple[Any, ...] = (-(2**63), 2**64, 10**400, "", [], {})
    for value in wrong:
        document = refused(quiet, "/lock/acquire", {**GOOD["/lock/acquire"], "ttl_ms": value})
        assert (document["code"], document["field"]) == ("field_invalid", "ttl_ms"), value


@pytest.mark.parametrize("text", [b"1e999", b"-1e999", b"-5", b"-0.5"])
def test_an_infinite_or_negative_time_is_refused(quiet: tuple[NodeProcess, RedisServer], text: bytes) -> None:
    document = refused(quiet, "/lock/acquire", b'{"resource":"r","owner":"o","timeout":%s}' % text)
    assert (document["code"], document["field"]) == ("field_invalid", "timeout")


PAYLOADS = [("/queue/publish", b'{"topic":"t","data":%s}', "data"), ("/cache/put", b'{"key":"k","value":%s}', "value")]


@pytest.mark.parametrize(("path", "body", "field"), PAYLOADS)
def test_a_huge_payload_is_413_and_named(
    quiet: tuple[NodeProcess, RedisServer], path: str, body: bytes, field: str
) -> None:
    payload = b'"' + b"x" * limits.PAYLOAD_BYTES_MAX + b'"'
    document = refused(quiet, path, body % payload)
    assert (document["status"], document["field"]) == (413, field)
    assert document["limit_bytes"] == limits.PAYLOAD_BYTES_MAX


@pytest.mark.parametrize(("path", "body", "field"), PAYLOADS)
@pytest.mark.parametrize("depth", [limits.PAYLOAD_DEPTH_MAX + 1, 1_000, 100_000])
def test_deep_nesting_is_refused_and_named(
    quiet: tuple[NodeProcess, RedisServer], path: str, body: bytes, field: str, depth: int
) -> None:
    document = refused(quiet, path, body % (b"[" * depth + b"]" * depth))
    assert (document["status"], document["field"]) == (422, field)


@pytest.mark.parametrize(
    ("more", "field"),
    [
        ({"mode": "upgrade"}, "mode"),
        ({"reentrant": 1}, "reentrant"),
        ({"reentrant": "true"}, "reentrant"),
        ({"limit": True}, "limit"),
        ({"metadata": "x" * limits.LOCK_METADATA_BYTES_MAX}, "metadata"),
    ],
    ids=repr,
)
def test_invalid_lock_options_are_refused_and_the_field_named(
    quiet: tuple[NodeProcess, RedisServer], more: dict[str, Any], field: str
) -> None:
    document = refused(quiet, "/lock/acquire", {**GOOD["/lock/acquire"], **more})
    assert document["field"] == field
    assert document["status"] == (413 if field == "metadata" else 422)


@pytest.mark.parametrize("payload", [b'"\xff"', b'"\\ud800"', b"01", b"[1,]", b"[" * 200 + b"]" * 200], ids=repr)
def test_metadata_that_some_reader_cannot_read_is_refused(
    quiet: tuple[NodeProcess, RedisServer], payload: bytes
) -> None:
    document = refused(quiet, "/lock/acquire", b'{"resource":"r","owner":"o","metadata":%s}' % payload)
    assert document["status"] in (400, 422)
    assert document.get("field", "metadata") == "metadata"


def test_all_must_be_a_boolean(quiet: tuple[NodeProcess, RedisServer]) -> None:
    assert refused(quiet, "/lock/release", {**GOOD["/lock/release"], "all": 1})["field"] == "all"


def test_a_body_over_the_limit_is_413(quiet: tuple[NodeProcess, RedisServer]) -> None:
    document = refused(quiet, "/cache/put", b" " * (limits.BODY_BYTES_MAX + 1))
    assert document["limit_bytes"] == limits.BODY_BYTES_MAX


def test_a_bad_item_of_a_batch_is_named_by_its_place_and_nothing_is_published(
    quiet: tuple[NodeProcess, RedisServer],
) -> None:
    document = refused(quiet, "/queue/publish", {"messages": [{"data": 1}, {"data": 2, "id": "a\nb"}]})
    assert document["field"] == "messages[1].id"
    assert refused(quiet, "/queue/publish", {"messages": [{"data": 1}] * 1001})["field"] == "messages"
    assert refused(quiet, "/queue/publish", {"messages": [{"data": 1}], "data": 2})["field"] == "messages"


def test_one_id_twice_in_a_batch_is_refused_and_nothing_is_published(quiet: tuple[NodeProcess, RedisServer]) -> None:
    body = {"messages": [{"data": 1, "id": "a"}, {"data": 2}, {"data": 3, "id": "a"}]}
    assert refused(quiet, "/queue/publish", body)["field"] == "messages[2].id"


@pytest.mark.parametrize(
    ("headers", "status"),
    [
        ({"a": 1}, 422),
        (["a"], 422),
        ({f"h{number}": "" for number in range(limits.HEADERS_MAX + 1)}, 422),
        ({"a": "x" * limits.HEADERS_BYTES_MAX}, 413),
        ({"a": "\ud800"}, 400),
    ],
    ids=["number", "list", "many", "long", "half a pair"],
)
def test_headers_that_cannot_be_kept_are_refused(
    quiet: tuple[NodeProcess, RedisServer], headers: object, status: int
) -> None:
    document = refused(quiet, "/queue/publish", {"topic": "t", "data": 1, "headers": headers})
    assert document["status"] == status
    assert str(document.get("field", "headers")).startswith("headers")


def test_unknown_enum_value_is_refused(quiet: tuple[NodeProcess, RedisServer]) -> None:
    for path, body, field in (
        ("/queue/ack", {"receipt": "1.1.5.m", "then": "sleep"}, "then"),
        ("/queue/settings", {"topic": "t", "overflow": "explode"}, "overflow"),
        ("/queue/peek", {"topic": "t", "state": "asleep"}, "state"),
    ):
        assert refused(quiet, path, body)["field"] == field, body


@pytest.mark.parametrize("receipt", ["x", "1.1.5", "0.1.5.m", "1.0.5.m", "1.x.5.m", "." * 40, "1.1.5." + "m" * 600])
def test_malformed_receipt_is_refused(quiet: tuple[NodeProcess, RedisServer], receipt: str) -> None:
    for path in ("/queue/ack", "/queue/nack", "/queue/extend", "/queue/bury", "/queue/left"):
        assert refused(quiet, path, {**GOOD[path], "receipt": receipt})["field"] == "receipt"


@pytest.mark.parametrize(
    ("path", "body", "field"),
    [
        ("/cache/put", {"key": "k", "value": 1, "tags": ["t"] * (limits.TAGS_MAX + 1)}, "tags"),
        ("/cache/put", {"key": "k", "value": 1, "fill_token": ""}, "fill_token"),
        ("/cache/put", {"key": "k", "value": 1, "fill_token": "x" * 65}, "fill_token"),
        ("/cache/mget", {"keys": ["k"] * (limits.MGET_MAX + 1)}, "keys"),
        ("/cache/mget", {"keys": ["k", "a\nb"]}, "keys[1]"),
        ("/cache/mput", {"items": [{"key": "k"}]}, "items[0].value"),
    ],
)
def test_invalid_cache_request_is_refused_and_the_field_named(
    quiet: tuple[NodeProcess, RedisServer], path: str, body: Any, field: str
) -> None:
    assert refused(quiet, path, body)["field"].replace("[...]", "[0]") == field


SEVERAL: dict[str, dict[str, Any]] = {
    "/lock/acquire": {"resources": ["{b}1", "{b}2"], "owner": "o", "timeout": 0},
    "/lock/release": {"resources": ["{b}1", "{b}2"], "owner": "o"},
    "/lock/renew": {"resources": ["{b}1", "{b}2"], "owner": "o", "tokens": {"{b}1": 1, "{b}2": 2}},
}
each_several = pytest.mark.parametrize("path", SEVERAL)


@each_several
@pytest.mark.parametrize(
    ("value", "field"),
    [
        ("a", "resources"),
        ({}, "resources"),
        ([], "resources"),
        ([f"{{b}}{number}" for number in range(limits.LOCK_RESOURCES_MAX + 1)], "resources"),
        ([f"n{number}" for number in range(limits.LOCK_RESOURCES_MAX)], "resources"),
        (["a", "b", "a"], "resources[2]"),
        (["a", 1], "resources[1]"),
        (["a", ""], "resources[1]"),
        (["a", "b\n"], "resources[1]"),
        (["a", "ö" * 257], "resources[1]"),
    ],
    ids=lambda value: repr(value)[:20],
)
def test_bad_lists_of_locks_are_refused_and_named(
    quiet: tuple[NodeProcess, RedisServer], path: str, value: Any, field: str
) -> None:
    document = refused(quiet, path, {**SEVERAL[path], "resources": value})
    assert (document["code"], document["field"]) == ("field_invalid", field)


@each_several
def test_one_lock_and_several_are_not_asked_for_together(quiet: tuple[NodeProcess, RedisServer], path: str) -> None:
    document = refused(quiet, path, {**SEVERAL[path], "resource": "r"})
    assert (document["status"], document["code"], document["field"]) == (422, "field_invalid", "resources")


@each_several
def test_multi_lock_fields_are_validated_like_single_lock_fields(
    quiet: tuple[NodeProcess, RedisServer], path: str
) -> None:
    body = SEVERAL[path]
    unknown = refused(quiet, path, {**body, "colour": "red"})
    assert (unknown["code"], unknown["field"]) == ("field_unknown", "colour")
    assert refused(quiet, path, {**body, "token": 1})["field"] == "token", "that of one lock"
    assert refused(quiet, path, {name: value for name, value in body.items() if name != "owner"})["field"] == "owner"
    assert refused(quiet, path, {**body, "owner": "a\nb"})["field"] == "owner"
    assert refused(quiet, path, {**body, "request_id": "a\nb"})["field"] == "request_id"
    assert refused(quiet, path, {**body, "request_id": "a"}, Idempotency_Key="b")["field"] == "request_id"


@pytest.mark.parametrize("field", ["ttl_ms", "timeout", "mode"])
@pytest.mark.parametrize("value", [-1, 10**9, "x", [], {}])
def test_multi_lock_numbers_are_bounded_like_single_lock_numbers(
    quiet: tuple[NodeProcess, RedisServer], field: str, value: Any
) -> None:
    document = refused(quiet, "/lock/acquire", {**SEVERAL["/lock/acquire"], field: value})
    assert (document["code"], document["field"]) == ("field_invalid", field)


@pytest.mark.parametrize("path", ["/lock/release", "/lock/renew"])
@pytest.mark.parametrize(
    "tokens",
    [[], 1, {"{b}1": 1}, {"{b}1": 1, "{b}2": 2, "c": 3}, {"{b}1": 1, "{b}2": 0}, {"{b}1": 1, "{b}2": 2**53}],
    ids=repr,
)
def test_tokens_that_are_not_one_for_each_lock_are_refused(
    quiet: tuple[NodeProcess, RedisServer], path: str, tokens: Any
) -> None:
    document = refused(quiet, path, {**SEVERAL[path], "tokens": tokens})
    assert document["code"] == "field_invalid"
    assert document["field"].startswith("tokens")


def test_the_idempotency_key_header_is_checked_like_a_request_id(quiet: tuple[NodeProcess, RedisServer]) -> None:
    body = GOOD["/cache/put"]
    assert refused(quiet, "/cache/put", {**body, "request_id": "a"}, Idempotency_Key="b")["field"] == "request_id"
    assert refused(quiet, "/cache/put", body, Idempotency_Key="x" * 600)["field"] == "request_id"


def test_a_wrong_path_or_method_is_a_problem_too(quiet: tuple[NodeProcess, RedisServer]) -> None:
    node, _ = quiet
    assert node.get("/nowhere").json["code"] == "not_found"
    assert node.get("/problems/nothing").json["code"] == "not_found"
    wrong = node.post("/health", {})
    assert (wrong.status, wrong.json["code"]) == (405, "method_not_allowed")
    assert "GET" in wrong.headers["allow"]
    assert node.get("/lock/").json["field"] == "resource"


@pytest.mark.parametrize(
    ("second", "field"),
    [
        ({"op": "cache.put", "key": "{two}", "value": 1}, "operations[1].key"),
        ({"op": "cache.invalidate", "key": "{one}"}, "operations[1].key"),
        ({"op": "queue.ack", "topic": "{one}", "receipt": "m"}, "operations[1].receipt"),
        ({"op": "queue.publish", "topic": "{one}", "data": 1, "colour": "red"}, "operations[1].colour"),
    ],
    ids=repr,
)
def test_one_bad_operation_keeps_the_whole_group_from_being_done(
    quiet: tuple[NodeProcess, RedisServer], second: dict[str, Any], field: str
) -> None:
    first = {"op": "cache.put", "key": "{one}", "value": 1}
    assert refused(quiet, "/atomic", {"operations": [first, second]})["field"] == field
