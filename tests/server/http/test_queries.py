"""A query that a page cannot answer is refused, and its field named."""

from base64 import urlsafe_b64encode

import msgspec
import pytest

from tests.harness.support import NodeProcess, call

NESTED = b"\x95" + b"".join(map(msgspec.msgpack.encode, ("a", "b", 0, []))) + b"\x91" * 3_000 + b"\x90"
"""A cursor with one field more than it has, which nobody can read to its end."""

REFUSED = [
    ("/events", "lock"),
    ("/events?lock=", "lock"),
    ("/events?lock_prefix=", "lock_prefix"),
    ("/events?lock=a&topic=t", "topic"),
    ("/events?topic=", "topic"),
    ("/events?topic=a%00b", "topic"),
    ("/events?locks=a", "locks"),
    ("/events?lock=" + "a" * 513, "lock"),
    ("/events?lock=a%00b", "lock"),
    ("/events?" + "&".join(f"lock=l{number}" for number in range(33)), "lock"),
    ("/locks?limit=0", "limit"),
    ("/locks?limit=101", "limit"),
    ("/locks?limit=x", "limit"),
    ("/locks?limit=1&limit=2", "limit"),
    ("/locks?cursor=nonsense", "cursor"),
    ("/locks?cursor=k8Sj", "cursor"),
    (f"/locks?cursor={urlsafe_b64encode(NESTED).decode()}", "cursor"),
    ("/locks?prefix=" + "a" * 513, "prefix"),
    ("/locks?page=2", "page"),
    ("/caches/audit?sample=0", "sample"),
    ("/queues?sort=size", "sort"),
    ("/lock/r?history=101", "history"),
    ("/lock/r?history=-1", "history"),
]


@pytest.mark.parametrize(("path", "field"), REFUSED)
def test_a_bad_query_is_refused_and_its_field_named(node: NodeProcess, path: str, field: str) -> None:
    answer = node.get(path)
    assert (answer.status, answer.json["field"]) == (422, field)


def test_forged_cursor_is_refused(node: NodeProcess) -> None:
    answer = call(node.url + "/events?lock=a", "GET", None, {"Last-Event-ID": "nonsense"})
    assert (answer.status, answer.json["field"]) == (422, "Last-Event-ID")
