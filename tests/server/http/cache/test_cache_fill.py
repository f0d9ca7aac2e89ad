"""Fills, batches and tags over HTTP: one caller computes a missing value, the others wait or get the stale one."""

import threading
from collections.abc import Callable
from typing import Any

import pytest

from tests.harness.support import NewName, NodeProcess, wait_until


def get(node: NodeProcess, key: str, **more: object) -> Any:
    return node.post("/cache/get", {"key": key, **more}).json


def put(node: NodeProcess, key: str, value: object, **more: object) -> Any:
    return node.post("/cache/put", {"key": key, "value": value, **more}).json


def in_background(call: Callable[[], Any]) -> tuple[threading.Thread, list[Any]]:
    got: list[Any] = []
    thread = threading.Thread(target=lambda: got.append(call()))
    thread.start()
    return thread, got


def filling(node: NodeProcess) -> int:
    page = node.get("/metrics").body.decode()
    return int(float(page.partition("\nsimpul_cache_fill_waiters ")[2].partition("\n")[0]))


def test_one_caller_fills_and_the_others_get_what_it_made(node: NodeProcess, key: str) -> None:
    first = get(node, key, fill_ms=30_000)
    assert set(first) == {"value", "found", "fill_token"}
    waiting = [in_background(lambda: get(node, key, fill_ms=30_000)) for _ in range(5)]
    wait_until(lambda: filling(node) == 5, "five to wait")
    done = put(node, key, "made", fill_token=first["fill_token"])
    assert done["ok"] is True
    for thread, got in waiting:
        thread.join()
        assert (got[0]["value"], got[0]["version"]) == ("made", done["version"])
    assert filling(node) == 0


def test_waiter_takes_over_the_fill_when_the_lease_expires(node: NodeProcess, key: str) -> None:
    first = get(node, key, fill_ms=200)
    second = get(node, key, fill_ms=30_000)
    assert second["fill_token"] != first["fill_token"]
    assert put(node, key, 2, fill_token=second["fill_token"])["ok"] is True
    late = node.post("/cache/put", {"key": key, "value": 1, "fill_token": first["fill_token"]})
    assert (late.status, late.json["code"], late.json["ok"]) == (412, "fill_superseded", False)


def test_waiter_takes_over_the_fill_when_the_lease_is_released(node: NodeProcess, key: str) -> None:
    first = get(node, key, fill_ms=30_000)
    thread, got = in_background(lambda: get(node, key, fill_ms=30_000))
    wait_until(lambda: filling(node) == 1, "one to wait")
    given_back = {"key": key, "fill_token": first["fill_token"]}
    assert node.post("/cache/invalidate", given_back).json == {"ok": True, "invalidated": 0}
    thread.join()
    again = node.post("/cache/invalidate", given_back)
    assert (again.status, again.json["code"]) == (412, "fill_superseded"), "the lease of the other one stays"
    assert put(node, key, 2, fill_token=got[0]["fill_token"])["ok"] is True


def test_a_value_is_removed_only_in_the_version_that_was_read(node: NodeProcess, key: str) -> None:
    first, second = put(node, key, 1)["version"], put(node, key, 2)["version"]
    refused = node.post("/cache/invalidate", {"key": key, "if_version": first})
    assert (refused.status, refused.json["code"], refused.json["version"]) == (412, "version_mismatch", second)
    assert node.post("/cache/invalidate", {"key": key, "if_version": second}).json["invalidated"] == 1
    several = node.post("/cache/invalidate", {"keys": [key], "if_version": second})
    assert (several.status, several.json["field"]) == (422, "if_version")


def test_reader_that_does_not_wait_gets_filling_ms(node: NodeProcess, key: str) -> None:
    get(node, key, fill_ms=30_000)
    response = get(node, key, fill_ms=30_000, wait_ms=0)
    assert (response["found"], 0 < response["filling_ms"] <= 30_000) == (False, True)


def test_stale_value_is_served_while_it_is_recomputed(node: NodeProcess, key: str) -> None:
    put(node, key, "old", ttl_ms=150, stale_ms=60_000)
    wait_until(lambda: get(node, key)["found"] is False, "its end")
    first = get(node, key, fill_ms=30_000, stale_ms=60_000)
    assert (first["value"], first["stale"], bool(first["fill_token"])) == ("old", True, True)
    other = get(node, key, fill_ms=30_000, stale_ms=60_000)
    assert (other["value"], other["stale"], "fill_token" in other) == ("old", True, False)
    assert get(node, key, stale_ms=60_000)["value"] == "old"
    assert get(node, key, stale_ms=1)["found"] is False


def test_absence_of_a_value_is_cached(node: NodeProcess, key: str) -> None:
    token = get(node, key, fill_ms=30_000)["fill_token"]
    done = node.post("/cache/put", {"key": key, "negative_ttl_ms": 60_000, "fill_token": token})
    assert done.json["ok"] is True
    absence = {"value": None, "found": False, "absent": True, "absent_version": done.json["version"]}
    for _ in range(2):
        assert get(node, key, fill_ms=30_000) == absence
    put(node, key, 1, if_version=0)
    assert get(node, key)["value"] == 1


def test_a_tag_removes_its_values_in_every_partition(node: NodeProcess, name: NewName) -> None:
    tag, keys = name(), [name() for _ in range(30)]
    for key in keys:
        put(node, key, 1, tags=[tag, "other"])
        get(node, key)
    put(node, keys[0], 2)
    assert node.post("/cache/invalidate", {"tag": tag}).json == {"ok": True, "invalidated": 29}
    assert get(node, keys[0])["value"] == 2
    assert not any(get(node, key)["found"] for key in keys[1:])


@pytest.mark.parametrize("has_old_value", [False, True])
def test_a_value_made_before_its_tag_was_removed_is_refused_and_the_next_caller_makes_it(
    node: NodeProcess, name: NewName, has_old_value: bool
) -> None:
    tag, key = name(), name()
    if has_old_value:
        put(node, key, 0, ttl_ms=1, stale_ms=60_000)
        wait_until(lambda: get(node, key)["found"] is False, "its end")
    first = get(node, key, fill_ms=30_000)
    thread, got = in_background(lambda: get(node, key, fill_ms=30_000))
    wait_until(lambda: filling(node) == 1, "one to wait")
    assert node.post("/cache/invalidate", {"tag": tag}).json == {"ok": True, "invalidated": 0}
    assert put(node, key, "old price", tags=[tag], fill_token=first["fill_token"])["code"] == "fill_superseded"
    thread.join()
    assert put(node, key, "new price", tags=[tag], fill_token=got[0]["fill_token"])["ok"] is True


def test_many_values_are_stored_and_read_in_order(node: NodeProcess, name: NewName) -> None:
    keys = [name() for _ in range(40)]
    items = [{"key": key, "value": at} for at, key in enumerate(keys)]
    done = node.post("/cache/mput", {"items": items}).json
    assert done["ok"] is True

    def read(source: str) -> Any:
        entries = node.post("/cache/mget", {"keys": [*keys, name()]}).json["entries"]
        assert [entry["value"] for entry in entries] == [*range(40), None]
        assert entries[-1] == {"value": None, "found": False}
        return {entry["source"] for entry in entries[:-1]} == {source} and entries

    assert read("redis")
    # A message of the puts that comes while they are read keeps its copy out: the next read has it.
    entries = wait_until(lambda: read("local"), "copies of all")
    assert [one["version"] for one in done["results"]] == [entry["version"] for entry in entries[:-1]]
    again = node.post("/cache/mput", {"items": [{**items[0], "if_version": 0}, items[1]]}).json
    assert (again["ok"], [one["ok"] for one in again["results"]]) == (False, [False, True])


def test_an_mput_repeated_with_its_request_id_stores_once(node: NodeProcess, name: NewName) -> None:
    body = {"items": [{"key": name(), "value": 1}, {"key": name(), "value": 2}], "request_id": name()}
    assert node.post("/cache/mput", body).json == node.post("/cache/mput", body).json
