"""Loosely written requests are accepted if unambiguous; otherwise the error suggests a correction."""

import json
from typing import Any

import msgspec
import pytest

from simpul_server.catalog import OPERATIONS
from simpul_server.http.codec.body import LONG_BYTES
from simpul_server.http.codec.loose_bodies import decoders_of_whole_numbers
from tests.harness.support import NodeProcess


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16"])
@pytest.mark.parametrize("blanks", [0, LONG_BYTES])
def test_a_body_may_have_a_byte_order_mark(node: NodeProcess, key: str, encoding: str, blanks: int) -> None:
    body = f'{{"key": "{key}", "value": "Köln", "ttl_ms": 6e4, "tags": null}}\r\n' + " " * blanks
    assert node.post("/cache/put", body.encode(encoding)).status == 200
    assert node.get(f"/cache/{key}").json == "Köln"


@pytest.mark.parametrize("query", ["", "?key=k"])
@pytest.mark.parametrize("blanks", [0, LONG_BYTES])
def test_body_in_a_code_page_is_refused_with_the_line(node: NodeProcess, query: str, blanks: int) -> None:
    body = '{\n"key": "Köln"}' + " " * blanks
    refusal = node.post(f"/cache/get{query}", body.encode("cp1252")).json
    assert (refusal["code"], refusal["reason"]) == ("body_not_json", "line 2 is not UTF-8 (byte 0xF6)")


def test_integer_field_accepts_a_decimal_point_and_payloads_are_unchanged(node: NodeProcess, key: str) -> None:
    granted = node.ok("/lock/acquire", resources=[key], owner="o", ttl_ms=30000.0)
    assert (granted["resources"], node.get(f"/lock/{key}").json["holder_count"]) == ([key], 1)
    tokens = {key: float(granted["tokens"][key])}
    assert node.ok("/lock/renew", resources=[key], owner="o", tokens=tokens)["tokens"] == granted["tokens"]
    node.ok("/lock/release", resources=[key], owner="o", tokens=tokens)
    body = b'{"operations":[{"op":"cache.put","key":"%b","value":[1.0, 3e4],"ttl_ms":8.64E7}]}' % key.encode()
    assert node.post("/atomic", body).status == 200
    assert node.get(f"/cache/{key}").body == b"[1.0, 3e4]"


def test_every_example_is_the_same_request_to_the_loose_decoders() -> None:
    for operation in OPERATIONS:
        for form in filter(None, (operation, operation.variant)):
            for example in form.examples:
                body = json.dumps(example.request).encode()
                strict = msgspec.json.Decoder(form.request)
                *_, loose = (one.decode(body) for one in decoders_of_whole_numbers(strict))
                assert loose == strict.decode(body)


@pytest.mark.parametrize("more", [{"limit": 1.5}, {"limit": 0.0}, {"limit": "2"}, {"reentrant": 1}], ids=repr)
def test_decimal_point_in_one_field_does_not_relax_other_fields(node: NodeProcess, more: dict[str, Any]) -> None:
    answer = node.post("/lock/acquire", {"resource": "r", "owner": "o", "ttl_ms": 30000.0, **more}).json
    assert (answer["code"], [answer["field"]]) == ("field_invalid", list(more))


@pytest.mark.parametrize(
    ("path", "body", "meant"),
    [
        ("/lock/acquire", {"ttl": 30}, "ttl_ms"),
        ("/lock/acquire", {"wait": 5}, "timeout"),
        ("/lock/acquire", {"resouce": "r"}, "resource"),
        ("/lock/acquire", {"requestId": "r"}, "request_id"),
        ("/lock/acquire", {"colour": "red"}, None),
        ("/queue/consume", {"wait": 5}, "wait_ms"),
        ("/queue/publish", {"payload": 1}, "data"),
        ("/queue/publish", {"messages": [{"data": 1, "delay": 5}]}, "delay_ms"),
        ("/queue/schedule", {"timezone": "UTC"}, "time_zone"),
        ("/atomic", {"operations": [{"op": "cache.put", "ttl_seconds": 5}]}, "ttl_ms"),
        ("/locks?prefx=a", None, "prefix"),
    ],
)
def test_unknown_field_error_suggests_the_right_spelling(node: NodeProcess, path: str, body: Any, meant: str) -> None:
    answer = (node.post(path, body) if body else node.get(path)).json
    assert (answer["code"], answer.get("nearest")) == ("field_unknown", meant)
    assert (f"Did you mean {meant}?" in answer["detail"]) == bool(meant)


@pytest.mark.parametrize("by", [b"4503599627370497.5", b"1.00000000000000000001", b"1e-99999999999999999999"])
def test_fraction_lost_in_a_float_is_not_accepted_as_an_integer(node: NodeProcess, key: str, by: bytes) -> None:
    fields = b'"key":"%b","by":%b' % (key.encode(), by)
    for path, body, field in (
        ("/cache/increment", b"{%b}" % fields, "by"),
        ("/atomic", b'{"operations":[{"op":"cache.increment",%b}]}' % fields, "operations[0].by"),
    ):
        answer = node.post(path, body)
        assert (answer.status, answer.json.get("field")) == (422, field)


def test_a_choice_may_have_any_letter_case(node: NodeProcess, key: str) -> None:
    node.ok("/lock/acquire", resource=key, owner="Me", mode="SHARED", ttl_ms=30000.0)
    lock = node.get(f"/lock/{key}").json
    assert (lock["mode"], lock["holders"][0]["owner"]) == ("shared", "Me")
    assert node.get("/queues?sort=DEPTH").status == 200


@pytest.mark.parametrize("zone", ["CEST", "aest", "WEST", "EAT", "GMT+1"])
def test_time_zone_abbreviation_gets_no_similar_name_suggested(node: NodeProcess, zone: str) -> None:
    refused = node.post("/queue/schedule", {"name": "s", "data": 1, "cron": "@daily", "time_zone": zone})
    assert refused.json["reason"].endswith("such as Europe/Berlin")


def test_unknown_enum_value_error_lists_the_choices(node: NodeProcess) -> None:
    answer = node.post("/lock/acquire", {"resource": "r", "owner": "o", "mode": "read"}).json
    assert answer["reason"] == "takes one of exclusive, semaphore, shared, not 'read'"


def test_a_schedule_is_read_as_people_write_it(node: NodeProcess, topic: str) -> None:
    def ticks(**times: Any) -> list[int]:
        return node.ok("/queue/schedule", topic=topic, name="s", data=1, starts_at_ms=4 * 10**12, **times)["next_ms"]

    assert ticks(cron="@daily", time_zone="utc") == ticks(cron="0 0 * * *")
    assert ticks(cron="0 9 * * SAT-SUN") == ticks(cron="0 9 * * 0,6")
    refused = node.post("/queue/schedule", {"name": "s", "data": 1, "cron": "@daily", "time_zone": "Jakarta"})
    assert refused.json["reason"].endswith("such as Asia/Jakarta")


@pytest.mark.parametrize("path", ["/queue/nack", "/queue/bury"])
@pytest.mark.parametrize(("error", "stored"), [("", None), ("é" * 5000, "é" * 2000)], ids=["empty", "long"])
def test_empty_or_long_error_is_accepted_and_cut(
    node: NodeProcess, key: str, path: str, error: str, stored: str | None
) -> None:
    topic = {"topic": key}
    node.post("/queue/publish", {**topic, "id": "a", "data": 1})
    receipt = node.post("/queue/consume", topic).json["receipt"]
    assert node.post(path, {**topic, "receipt": receipt, "error": error}).status == 200
    assert node.post("/queue/find", {**topic, "id": "a"}).json.get("error") == stored
