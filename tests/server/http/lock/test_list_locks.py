"""GET /locks: what is held or waited for, page by page."""

from collections.abc import Callable, Iterator
from typing import Any, cast
from urllib.parse import quote

import pytest

from simpul_server.lock import list_locks
from tests.harness.in_process.loop_node import LoopNode
from tests.harness.support import NodeProcess

PAGE = 2


def pages(node: NodeProcess, prefix: str) -> Iterator[list[dict[str, Any]]]:
    cursor = ""
    while cursor is not None:
        page = node.get(f"/locks?prefix={quote(prefix)}&limit={PAGE}&cursor={quote(cursor)}").json
        yield page["locks"]
        cursor = page["cursor"]


def test_each_lock_is_listed_on_one_page_with_its_first_holder(node: NodeProcess, name: Callable[[], str]) -> None:
    prefix, tokens = f"{name()}/", {}
    for number in range(5):
        body = {"resource": f"{prefix}{number}", "owner": f"owner-{number}"}
        tokens[body["resource"]] = node.post("/lock/acquire", body).json["token"]
    node.post("/lock/acquire", {"resource": f"{name()}/other", "owner": "somebody"})
    node.post("/lock/acquire", {"resource": f"{prefix}free", "owner": "somebody"})
    node.post("/lock/release", {"resource": f"{prefix}free", "owner": "somebody"})
    listed = [*pages(node, prefix)]
    assert all(len(page) <= PAGE for page in listed)
    locks = [lock for page in listed for lock in page]
    assert sorted((lock["resource"], lock["owner"], lock["token"]) for lock in locks) == [
        (resource, f"owner-{number}", token) for number, (resource, token) in enumerate(tokens.items())
    ]
    assert {(lock["mode"], lock["holder_count"], lock["waiter_count"]) for lock in locks} == {("exclusive", 1, 0)}
    assert all(lock["expires_in_ms"] > lock["held_ms"] >= 0 for lock in locks)


@pytest.mark.slow
def test_a_page_ends_after_so_many_keys_and_the_next_one_goes_on(
    loop_node: LoopNode, name: Callable[[], str], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(list_locks, "KEYS_SCANNED_MAX", 1)
    prefix = f"{name()}/"
    loop_node.post("/lock/acquire", {"resource": f"{prefix}a", "owner": "o"})
    first, *others = pages(cast("NodeProcess", loop_node), prefix)
    assert len(others) > 1, "there are hundreds of other keys"
    assert [lock["resource"] for page in (first, *others) for lock in page] == [f"{prefix}a"]
