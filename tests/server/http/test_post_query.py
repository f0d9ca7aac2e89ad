"""A POST ignores its query, and says so. It removes nothing but what its query names."""

import gzip
import json
import re
from typing import Any

import pytest

from simpul_server.catalog import OPERATIONS
from tests.harness.support import ROOT, NodeProcess, call


@pytest.mark.parametrize("query", ["topic=a", "queue=a", "Topic=a", "topics=a", "topic=default&topic=a"])
def test_purge_with_topic_in_query_leaves_default_topic(node: NodeProcess, key: str, query: str) -> None:
    node.ok("/queue/publish", id=key, data=1)
    refusal = node.post(f"/queue/purge?{query}", {"state": "ready"}).json
    assert (refusal.get("code"), refusal.get("field")) == ("field_invalid", "topic")
    assert node.ok("/queue/purge", ids=[key])["purged"] == 1


@pytest.mark.parametrize(("query", "field"), [("id=a", "ids"), ("id[]=7", "ids"), ("Subscription=a", "subscription")])
def test_purge_of_more_than_its_query_names_is_refused(node: NodeProcess, key: str, query: str, field: str) -> None:
    assert node.post(f"/queue/purge?{query}", {"topic": key, "state": "ready"}).json.get("field") == field


@pytest.mark.parametrize("query", ["key=s3cret", "name=app"])
def test_invalidate_works_behind_a_gateway_that_appends_a_query(node: NodeProcess, key: str, query: str) -> None:
    for body in ({"key": key}, {"keys": [key]}, {"tag": key}):
        node.ok("/cache/put", key=key, value=1, tags=[key])
        response = node.post(f"/cache/invalidate?{query}", body)
        assert response.json.get("invalidated") == 1
        assert b"s3cret" not in response.body


@pytest.mark.parametrize("index", ["", "[]", "[0]", "%5B12%5D", ".0"])
def test_each_removal_refuses_another_target_in_its_query(node: NodeProcess, index: str) -> None:
    removals = [operation for operation in OPERATIONS if operation.removal_targets]
    listed = (ROOT / "docs/reference/api.md").read_text().partition("The removals are ")[2].partition(".")[0]
    assert {operation.path.rpartition("/")[2] for operation in removals} == set(re.findall("`(.+?)`", listed))
    for operation in removals:
        for field in operation.removal_targets:
            response = node.post(f"{operation.path}?{field}{index}=s3cret", operation.examples[0].request)
            assert (response.status, response.json.get("field")) == (422, field), operation.path
            assert b"s3cret" not in response.body


@pytest.mark.parametrize(
    ("target", "body", "ignored"),
    [
        ("/cache/put?ttl_ms=987654", {"key": "query", "value": 1}, "ttl_ms"),
        ("/cache/put/?ttl=987654&tag=a", {"key": "query", "value": 1}, "tags, ttl_ms"),
        ("/cache/put?ttl_ms=987654", {"key": "query", "value": 1, "ttl_ms": None}, "ttl_ms"),
        ("/cache/put?ttl_ms=987654", {"key": "query", "value": 1, "ttl_ms": 5000}, "ttl_ms"),
        ("/cache/put?ttl_ms=5000&value=a", {"key": "query", "value": "a", "ttl_ms": 5000}, None),
        ("/cache/put?_=1&trace=%ff&&=", {"key": "query", "value": 1}, None),
        ("/cache/mput?ttl_ms=987654", {"items": [{"key": "query", "value": 1}]}, "ttl_ms"),
        ("/cache/invalidate?key=query", {"keys": ["query"]}, "key"),
        ("/cache/invalidate?key=s3cret", {"key": "query"}, "key"),
        ("/queue/consume?max=987654", {"topic": "query", "wait_ms": 1}, "max"),
        ("/queue/purge?topic=default&subscription=", {"ids": ["query"]}, "subscription, topic"),
        ("/queue/purge?topic=%C3%B6+b&ids=a,b&channel=web", {"topic": "ö+b", "ids": ["b", "a"]}, None),
        ("/queue/purge?ids[0]=a&ids[1]=b", {"ids": ["b", "a"]}, None),
        ("/queue/purge?ids=a&ids[]=b&state[ui]=open", {"ids": ["b", "a"]}, None),
        ("/cache/put?tags[]=a", {"key": "query", "value": 1}, "tags"),
    ],
)
def test_warning_names_only_ignored_fields(node: NodeProcess, target: str, body: Any, ignored: str | None) -> None:
    expected = ignored and f"The query of a POST is ignored: only the JSON body can set {ignored}."
    assert node.ok(target, **body).get("warning") == expected


@pytest.mark.parametrize("query", ["dry_run=true", "dry_run", "dryRun=1", "dry-run=yes", "dry_run=0&dry_run=True"])
def test_rerun_is_refused_if_only_its_query_asks_for_a_dry_run(node: NodeProcess, query: str) -> None:
    body = {"ids": ["j"], "step": "price"}
    for refused in (body, {**body, "dry_run": False}):
        response = node.post(f"/queue/rerun?{query}", refused)
        assert (response.status, response.json.get("field")) == (422, "dry_run")
    assert node.ok(f"/queue/rerun?{query}", **body, dry_run=True)["jobs"]


@pytest.mark.parametrize("query", ["key=s3cret", "name=app", "dry_run=false", "id=j&step=price"])
def test_rerun_and_search_accept_a_query_that_contradicts_nothing(node: NodeProcess, query: str) -> None:
    assert node.ok(f"/queue/rerun?{query}", ids=["j"], step="price")["jobs"]
    assert node.ok(f"/queue/search?{query}", topic="query", key="k")["messages"] == []


def test_worker_with_topic_only_in_query_keeps_working(node: NodeProcess) -> None:
    node.ok("/queue/publish?topic=mails", data=1)
    delivery = node.ok("/queue/consume?topic=mails")
    assert node.ok("/queue/ack?topic=mails", id=delivery["id"])["ack"]


def test_refusal_of_empty_body_warns_of_query_for_every_operation(node: NodeProcess) -> None:
    for operation in OPERATIONS:
        field = operation.request.__struct_fields__[0]
        refusal = node.post(f"{operation.path}?{field}=1", b"").json
        assert refusal["code"] == "body_not_json"
        assert field in refusal["warning"]


def test_compressed_response_has_warning_and_exact_payload(node: NodeProcess, key: str) -> None:
    value = b'[1.50, "%b"]' % (b"a" * 20_000)
    node.post("/cache/put", b'{"key":"%b","value":%b}' % (key.encode(), value))
    url = f"{node.url}/cache/get?consistency=strong"
    body = gzip.decompress(
        call(url, "POST", json.dumps({"key": key}).encode(), headers={"Accept-Encoding": "gzip"}).body
    )
    assert value in body
    assert "consistency" in json.loads(body)["warning"]
