"""Modes of locks over HTTP: re-entrant holds, semaphores, the longest time and metadata, as a client sees them."""

import threading
import time
from typing import Any

import pytest

from tests.harness.support import NodeProcess, wait_until
from tests.server.http.lock.lock_requests import acquire, waiters


def release(node: NodeProcess, resource: str, owner: str, **more: object) -> Any:
    return node.post("/lock/release", {"resource": resource, "owner": owner, **more}).json


def renew(node: NodeProcess, resource: str, owner: str, token: int, **more: object) -> Any:
    return node.post("/lock/renew", {"resource": resource, "owner": owner, "token": token, **more}).json


@pytest.mark.parametrize("more", [{}, {"mode": "shared"}, {"limit": 2}], ids=repr)
def test_a_reentrant_hold_is_counted_up_and_down(node: NodeProcess, resource: str, more: dict[str, Any]) -> None:
    first = acquire(node, resource, "a", reentrant=True, **more)
    again = acquire(node, resource, "a", reentrant=True, **more)
    assert (first["holds"], again["holds"]) == (1, 2)
    assert first["token"] == again["token"]
    assert node.get(f"/lock/{resource}").json["holders"][0]["holds"] == 2
    assert release(node, resource, "a", token=first["token"]) == {"released": True, "holds": 1}
    assert release(node, resource, "a", token=first["token"]) == {"released": True, "holds": 0}
    assert release(node, resource, "a", token=first["token"])["code"] == "lock_not_held"


def test_reentrant_acquire_bypasses_a_waiting_request(node: NodeProcess, resource: str) -> None:
    acquire(node, resource, "a", reentrant=True)
    got: list[Any] = []
    waiting = threading.Thread(target=lambda: got.append(acquire(node, resource, "b", timeout=30)))
    waiting.start()
    wait_until(lambda: waiters(node) == 1, "b to wait")
    assert acquire(node, resource, "a", reentrant=True)["holds"] == 2
    release(node, resource, "a", all=True)
    waiting.join()
    assert got[0]["granted"]


def test_a_semaphore_is_shared_up_to_its_limit(node: NodeProcess, resource: str) -> None:
    granted = acquire(node, resource, "a", limit=3, permits=2)
    assert (granted["mode"], granted["limit"], granted["permits"]) == ("semaphore", 3, 2)
    assert acquire(node, resource, "b", limit=3, mode="semaphore")["permits"] == 1
    refused = acquire(node, resource, "c", limit=3)
    assert (refused["code"], refused["limit"], refused["held_mode"]) == ("lock_held", 3, "semaphore")
    assert {holder["owner"]: holder["permits"] for holder in refused["holders"]} == {"a": 2, "b": 1}
    shown = node.get(f"/lock/{resource}").json
    assert (shown["mode"], shown["limit"], shown["holder_count"]) == ("semaphore", 3, 2)
    mismatch = acquire(node, resource, "c", limit=4)
    assert (mismatch["code"], mismatch["limit"], mismatch["granted"]) == ("limit_mismatch", 3, False)
    for owner in "ab":
        assert release(node, resource, owner) == {"released": True}
    assert acquire(node, resource, "c", limit=4)["granted"]


def test_a_semaphore_that_is_waited_for_keeps_its_limit(node: NodeProcess, resource: str) -> None:
    acquire(node, resource, "x")
    got: list[Any] = []
    waiting = threading.Thread(target=lambda: got.append(acquire(node, resource, "a", limit=2, timeout=30)))
    waiting.start()
    wait_until(lambda: waiters(node) == 1, "a to wait")
    mismatch = acquire(node, resource, "b", limit=3, timeout=30)
    assert (mismatch["code"], mismatch["limit"]) == ("limit_mismatch", 2)
    (waiter,) = node.get(f"/lock/{resource}").json["waiters"]
    assert (waiter["owner"], waiter["mode"], waiter["position"]) == ("a", "semaphore", 1)
    release(node, resource, "x")
    waiting.join()
    assert got[0]["permits"] == 1


def test_metadata_comes_back_byte_for_byte(node: NodeProcess, resource: str) -> None:
    raw = b'{"b": 1.0, "a":[ ], "n": 12345678901234567890}'
    body = b'{"resource":"%s","owner":"a","timeout":0,"metadata":%s}' % (resource.encode(), raw)
    assert node.post("/lock/acquire", body).status == 200
    assert b'"metadata":' + raw in node.get(f"/lock/{resource}").body
    refused = node.post("/lock/acquire", {"resource": resource, "owner": "b", "timeout": 0})
    assert b'"metadata":' + raw in refused.body


def test_plain_lock_response_has_no_fields_of_other_modes(node: NodeProcess, resource: str) -> None:
    granted = acquire(node, resource, "a")
    assert set(granted) == {"granted", "resource", "owner", "mode", "token", "ttl_ms", "waited_ms"}
    (holder,) = node.get(f"/lock/{resource}").json["holders"]
    assert set(holder) == {"owner", "mode", "token", "expires_in_ms", "held_ms"}
    assert set(renew(node, resource, "a", granted["token"])) == {"renewed", "ttl_ms", "token"}
    assert release(node, resource, "a") == {"released": True}


def test_renewal_is_capped_at_max_hold(node: NodeProcess, resource: str) -> None:
    token = acquire(node, resource, "a", ttl_ms=20_000, max_hold_ms=30_000)["token"]
    renewed = renew(node, resource, "a", token, ttl_ms=60_000)
    assert renewed["renewed"]
    assert 20_000 < renewed["ttl_ms"] <= 30_000
    assert node.get(f"/lock/{resource}").json["holders"][0]["hold_left_ms"] <= 30_000


def test_continually_renewed_lock_ends_at_max_hold(node: NodeProcess, resource: str) -> None:
    started = time.monotonic()
    token = acquire(node, resource, "a", ttl_ms=400, max_hold_ms=400)["token"]

    def is_over() -> bool:
        answer = renew(node, resource, "a", token)
        elapsed_ms = (time.monotonic() - started) * 1000
        assert answer.get("left_ms", 400) >= max(399 - elapsed_ms, 0), "it may finish until then"
        return bool(answer.get("code") in ("lock_hold_exceeded", "lock_lost"))

    wait_until(is_over, "the longest time to be over")
    assert acquire(node, resource, "b", timeout=50)["granted"]
    assert time.monotonic() - started > 0.4


# -- upgrade and downgrade


def change(node: NodeProcess, kind: str, resource: str, owner: str, token: int, **more: object) -> Any:
    return node.post(f"/lock/{kind}", {"resource": resource, "owner": owner, "token": token, **more}).json


def test_the_only_reader_becomes_the_writer_and_a_reader_again(node: NodeProcess, resource: str) -> None:
    token = acquire(node, resource, "a", mode="shared")["token"]
    upgraded = change(node, "upgrade", resource, "a", token, timeout=0)
    new = upgraded.pop("token")
    assert new > token
    assert 0 < upgraded.pop("ttl_ms") <= 30_000
    assert upgraded == {"upgraded": True, "resource": resource, "owner": "a", "mode": "exclusive", "waited_ms": 0}
    assert acquire(node, resource, "b", mode="shared")["code"] == "lock_held"
    assert renew(node, resource, "a", token)["token"] == new, "it is the same hold"
    downgraded = change(node, "downgrade", resource, "a", new)
    assert (downgraded["downgraded"], downgraded["mode"], downgraded["token"]) == (True, "shared", new)
    assert 0 < downgraded["ttl_ms"] <= 30_000
    assert acquire(node, resource, "b", mode="shared")["granted"]
    assert renew(node, resource, "a", new)["renewed"]


def waits(node: NodeProcess, answers: list[Any], kind: str, *about: Any) -> threading.Thread:
    before = waiters(node)
    thread = threading.Thread(target=lambda: answers.append(change(node, kind, *about, timeout=30)))
    thread.start()
    wait_until(lambda: waiters(node) == before + 1, f"the {kind} to wait")
    return thread


def test_an_upgrade_waits_for_the_other_readers_before_the_writer(node: NodeProcess, resource: str) -> None:
    token = acquire(node, resource, "a", mode="shared")["token"]
    acquire(node, resource, "b", mode="shared")
    wrote: list[Any] = []
    writer = threading.Thread(target=lambda: wrote.append(acquire(node, resource, "w", timeout=30)))
    writer.start()
    wait_until(lambda: waiters(node) == 1, "the writer to wait")
    upgraded: list[Any] = []
    upgrade = waits(node, upgraded, "upgrade", resource, "a", token)
    wait_until(lambda: len(node.get(f"/lock/{resource}").json["waiters"]) == 2, "both to stand in line")
    first = node.get(f"/lock/{resource}").json["waiters"][0]
    assert (first["owner"], first["mode"], first["position"]) == ("a", "upgrade", 1)
    release(node, resource, "b")
    upgrade.join()
    assert upgraded[0]["upgraded"]
    assert not wrote
    assert release(node, resource, "a", token=upgraded[0]["token"]) == {"released": True}
    writer.join()
    assert wrote[0]["token"] > upgraded[0]["token"]


def test_a_second_upgrade_is_a_deadlock_at_once(node: NodeProcess, resource: str) -> None:
    tokens = {owner: acquire(node, resource, owner, mode="shared")["token"] for owner in "ab"}
    answers: list[Any] = []
    first = waits(node, answers, "upgrade", resource, "a", tokens["a"])
    wait_until(lambda: node.get(f"/lock/{resource}").json["waiters"] != [], "a to stand in line")
    refused = change(node, "upgrade", resource, "b", tokens["b"], timeout=30)
    assert (refused["upgraded"], refused["code"], refused["length"]) == (False, "lock_deadlock", 2)
    assert [(step["owner"], step["held_by"]) for step in refused["cycle"]] == [("b", "a"), ("a", "b")]
    assert renew(node, resource, "b", tokens["b"])["renewed"], "it keeps what it has"
    release(node, resource, "b")
    first.join()
    assert answers[0]["upgraded"]


def test_failed_upgrade_keeps_the_shared_hold(node: NodeProcess, resource: str) -> None:
    token = acquire(node, resource, "a", mode="shared")["token"]
    acquire(node, resource, "b", mode="shared")
    for timeout in (0, 0.2):
        refused = change(node, "upgrade", resource, "a", token, timeout=timeout)
        assert (refused["upgraded"], refused["code"], refused["holder_count"]) == (False, "lock_held", 2)
    assert node.get(f"/lock/{resource}").json["waiters"] == []
    assert renew(node, resource, "a", token)["renewed"]
    assert acquire(node, resource, "c", mode="shared")["granted"], "nobody is kept out any longer"


def test_a_downgrade_lets_the_readers_in_that_wait(node: NodeProcess, resource: str) -> None:
    token = acquire(node, resource, "a")["token"]
    read: list[Any] = []
    reader = threading.Thread(target=lambda: read.append(acquire(node, resource, "r", mode="shared", timeout=30)))
    reader.start()
    wait_until(lambda: node.get(f"/lock/{resource}").json["waiters"] != [], "the reader to stand in line")
    assert change(node, "downgrade", resource, "a", token)["downgraded"]
    reader.join()
    assert read[0]["granted"]


@pytest.mark.parametrize(("kind", "mode"), [("upgrade", "exclusive"), ("downgrade", "shared")])
def test_invalid_upgrade_or_downgrade_is_refused(node: NodeProcess, resource: str, kind: str, mode: str) -> None:
    token = acquire(node, resource, "b", mode=mode)["token"]
    assert change(node, kind, resource, "a", token)["code"] == "lock_not_held"
    assert node.post("/lock/release", {"resource": resource, "owner": "b"}).status == 200
    token = acquire(node, resource, "a", mode=mode)["token"]
    refused = change(node, kind, resource, "a", token)
    assert (refused["code"], refused["held_mode"], refused[f"{kind}d"]) == ("lock_mode_mismatch", mode, False)
    assert change(node, kind, resource, "a", token - 1)["code"] == "token_stale"
    assert change(node, kind, resource, "stranger", token)["code"] == "lock_not_held"
    assert node.get(f"/lock/{resource}").json["holders"][0]["token"] == token
