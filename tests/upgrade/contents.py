"""What every fixture holds: `fill` stores it through a node of a release, and the checks find it through a later one.

`fill` may only grow, and a check of something new must pass if a fixture has no answer under that name.
"""

import hashlib
from typing import Any

from tests.harness.support import HttpNode, call, wait_until
from tests.upgrade import job_contents as jobs
from tests.upgrade import saga_contents as sagas

HOUR_MS = 3_600_000
_SECRET = "5e" * 24
Answers = dict[str, Any]
"""By name: the path and body of a request, and what the release answered."""

SETTINGS = {
    "max_deliveries": 7,
    "visibility_ms": HOUR_MS,
    "max_length": 50,
    "overflow": "drop_oldest",
    "backoff_ms": 1_000,
    "backoff_max_ms": 9_000,
    "backoff_jitter": 10,
    "dead_letter_topic": "graveyard",
    "retention_ms": 24 * HOUR_MS,
    "dead_retention_ms": 48 * HOUR_MS,
    "dedup_ms": HOUR_MS,
    "concurrency": 5,
    "key_concurrency": 2,
    "rate_per_s": 1_000,
}
_CLUSTER_SETTINGS = {"quarantine": 0, "delegation_ms": 20_000, "lock_history": 1}
"""Without a quarantine, holds can be used at once on another Redis than the one that the fixture was written on."""


class _Asking:
    def __init__(self, node: HttpNode) -> None:
        self.node = node
        self.answers: Answers = {}

    def __call__(self, path: str, note: str = "", /, **body: Any) -> Any:
        answer = self.node.ok(path, **body)
        if note:
            self.answers[note] = {"path": path, "body": body, "answer": answer}
        return answer


def fill(node: HttpNode) -> Answers:
    ask = _Asking(node)
    for part in (_fill_log, _fill_locks, _fill_queues, _fill_durable_job, jobs.fill, _fill_cache):
        part(ask)
    if "/queue/children" in node.get("/openapi.json").json["paths"]:
        sagas.fill(ask)
    return ask.answers


def _fill_log(ask: _Asking) -> None:
    for name, value in _CLUSTER_SETTINGS.items():
        ask("/cluster/settings", f"setting {name}", name=name, value=value, request_id=name)
    for name, value in (("outcomes_kept", 50_000), ("unknown", 1)):  # releases differ in what they refuse
        ask.node.post("/cluster/settings", {"name": name, "value": value})
    ask("/lock/acquire", resource="forced", owner="ann", ttl_ms=HOUR_MS)
    ask("/lock/force-release", resource="forced", reason="stuck")
    if ask.node.get("/tenants").status == 200:
        ask("/access/set-tenant", tenant="shop", prefix="shop:", requests_per_s=1_000)
        for name, secret in (("revoked", "other"), ("key", _SECRET)):
            digest = hashlib.sha256(secret.encode()).hexdigest()
            ask("/access/create-key", name, name=name, digest=digest, allow=["cache:read:shop:"], tenant="shop")
        ask("/access/revoke-key", key_id=ask.answers["revoked"]["answer"]["key_id"])


def _fill_locks(ask: _Asking) -> None:
    def acquire(note: str, resource: str, owner: str = "ann", **more: Any) -> Any:
        return ask("/lock/acquire", note, resource=resource, owner=owner, ttl_ms=HOUR_MS, **more)

    acquire("hold exclusive", "exclusive", request_id="acquire")
    ask("/lock/acquire", **ask.answers["hold exclusive"]["body"])  # a repeat changes the stored outcome
    acquire("hold detailed", "detailed", metadata={"host": "a"}, max_hold_ms=2 * HOUR_MS)
    for owner in ("ann", "bob"):
        acquire(f"hold shared by {owner}", "shared", owner, mode="shared")
        acquire(f"hold semaphore by {owner}", "semaphore", owner, limit=3, permits=1 + (owner == "bob"))
    for _ in range(3):
        acquire("hold re-entrant", "re-entrant", reentrant=True)
    ask("/lock/release", "repeat release once", resource="re-entrant", owner="ann", request_id="release once")
    token = acquire("", "upgraded", mode="shared")["token"]
    ask("/lock/upgrade", "hold upgraded", resource="upgraded", owner="ann", token=token, request_id="upgrade")
    token = acquire("", "downgraded")["token"]
    ask("/lock/downgrade", "hold downgraded", resource="downgraded", owner="ann", token=token)
    ask("/lock/acquire", "several", resources=["one", "two"], owner="ann", ttl_ms=HOUR_MS)
    acquire("released", "released")
    ask("/lock/release", "repeat release", resource="released", owner="ann", request_id="release")


def _fill_queues(ask: _Asking) -> None:
    def deliver(note: str, topic: str, **more: Any) -> str:
        return ask("/queue/consume", note, topic=topic, consumer="cook", visibility_ms=HOUR_MS, **more)["receipt"]

    ask("/queue/publish", "repeat publish", topic="plain", data={"n": "ä"}, request_id="publish")
    ask("/queue/publish", "repeat batch", topic="plain", messages=[{"data": 2}, {"data": 3}], request_id="batch")

    for name in ("acked", "dead", "in flight", "extended", "given back", "retried", "ready"):
        ask("/queue/publish", topic="states", id=name, data=name)
    deliver("", "states")
    ask("/queue/ack", "repeat ack", topic="states", id="acked", request_id="ack")
    ask("/queue/bury", topic="states", receipt=deliver("", "states"), reason="spoilt")
    deliver("in flight", "states", request_id="consume")
    deliver("extended", "states")
    ask("/queue/nack", topic="states", receipt=deliver("", "states"), delay_ms=HOUR_MS)
    ask("/queue/nack", topic="states", receipt=deliver("stale", "states"), delay_ms=0)
    ask("/queue/publish", topic="states", id="delayed", data="delayed", delay_ms=HOUR_MS)

    for name in ("done", "next"):
        ask("/queue/publish", topic="chained", id=name, data=name)
    deliver("", "chained")
    ask(
        "/queue/ack",
        "ack and consume",
        topic="chained",
        id="done",
        then="consume",
        visibility_ms=HOUR_MS,
        request_id="chain",
    )

    for name in ("first", "second"):
        ask("/queue/publish", topic="ordered", id=name, data=name, key="k", headers={"h": "v"}, ttl_ms=HOUR_MS)
    deliver("ordered", "ordered")
    for name, priority in (("low", 0), ("purged", 0), ("high", 9)):
        ask("/queue/publish", topic="ordered", id=name, data=name, priority=priority)
    ask("/queue/purge", topic="ordered", ids=["purged"])

    ask("/queue/settings", "repeat settings", topic="configured", **SETTINGS, request_id="settings")
    ask("/queue/publish", topic="configured", id="seen", data=1)
    ask("/queue/ack", topic="configured", receipt=deliver("", "configured"))
    ask("/queue/pause", topic="paused", publish=True)

    for name in ("mail", "audit"):
        ask("/queue/subscribe", topic="news", subscription=name)
    ask("/queue/publish", topic="news", id="issue", data="for all")
    deliver("subscribed", "news", subscription="mail")

    ask(
        "/queue/schedule", topic="ticks", name="cron", data=1, cron="0 3 29 2 *", time_zone="Europe/Berlin", paused=True
    )
    ask("/queue/schedule", "schedule", topic="ticks", name="every", data=2, every_ms=366 * 24 * HOUR_MS, priority=3)


def _fill_durable_job(ask: _Asking) -> None:
    if "/queue/step" not in ask.node.get("/openapi.json").json["paths"]:
        return

    def deliver() -> dict[str, str]:
        return {"topic": "durable", "receipt": ask("/queue/consume", topic="durable")["receipt"]}

    ask("/queue/publish", topic="durable", id="j", data=1)
    ask("/queue/step", **(first := deliver()), name="charge", result={"n": "ä"})
    ask("/queue/nack", **first, error="no stock")
    ask("/queue/signal", topic="durable", id="j", name="early", data=2)
    ask("/queue/suspend", **deliver(), name="approved", kind="wait")
    ask("/queue/find", "durable job", topic="durable", id="j")


def _fill_cache(ask: _Asking) -> None:
    ask("/cache/put", "repeat put", key="plain", value={"n": "ä"}, request_id="put")
    ask("/cache/put", key="expiring", value=2, ttl_ms=HOUR_MS, stale_ms=HOUR_MS)
    ask("/cache/put", key="tagged", value=3, tags=["tag"])
    items = [{"key": f"{{p}}:{name}", "value": name} for name in "ab"]
    ask("/cache/mput", "repeat mput", items=items, request_id="mput")
    ask("/cache/invalidate", prefix="{p}:none")  # this begins the index of the partition's keys
    token = ask("/cache/get", key="absent", fill_ms=60_000)["fill_token"]
    ask("/cache/put", key="absent", fill_token=token, negative_ttl_ms=HOUR_MS)
    ask("/cache/get", "filling", key="filling", fill_ms=60_000)
    group = [{"op": "cache.put", "key": "grouped", "value": 4}, {"op": "queue.publish", "topic": "grouped", "data": 4}]
    ask("/atomic", "repeat group", operations=group, request_id="group")


def check(node: HttpNode, answers: Answers) -> None:
    """Everything is there and can be used. This changes the data."""
    for part in (_check_repeats, _check_log, _check_locks, _check_queues, _check_durable_job, jobs.check, _check_cache):
        part(node, answers)
    sagas.check(node, answers)


def _check_repeats(node: HttpNode, answers: Answers) -> None:
    for name, asked in answers.items():
        if name.startswith(("repeat", "setting")):
            again = node.ok(asked["path"], **asked["body"])
            assert has_all(again, asked["answer"]), (name, again, asked["answer"])
    chained = answers["ack and consume"]
    assert node.ok(chained["path"], **chained["body"])["next"]["messages"][0]["id"] == "next"
    for name, field in (("hold exclusive", "token"), ("hold upgraded", "token"), ("in flight", "id")):
        asked = answers[name]
        assert node.ok(asked["path"], **asked["body"])[field] == asked["answer"][field]


def _check_log(node: HttpNode, answers: Answers) -> None:
    if "key" in answers:
        assert [key["name"] for key in node.get("/access/keys").json["keys"]] == ["key"]
        by_key = {"authorization": f"Bearer simpul_{answers['key']['answer']['key_id']}_{_SECRET}"}
        assert call(f"{node.url}/cache/plain", headers=by_key).status == 403
        assert call(f"{node.url}/cache/get", "POST", {"key": "shop:1"}, by_key).status == 200


def _check_locks(node: HttpNode, answers: Answers) -> None:
    released = answers["released"]["answer"]["token"]
    assert node.ok("/lock/acquire", resource="released", owner="eve")["token"] > released
    assert node.ok("/lock/acquire", resource="forced", owner="eve", timeout=0)["token"]
    (holder,) = node.get("/lock/detailed").json["holders"]
    assert holder["metadata"] == {"host": "a"}
    full = node.post("/lock/acquire", {"resource": "semaphore", "owner": "eve", "limit": 3, "timeout": 0})
    assert full.json["code"] == "lock_held"
    assert node.ok("/lock/release", resource="re-entrant", owner="ann")["holds"] == 1

    holds = [(one["body"]["resource"], one["body"]["owner"], one["answer"]["token"]) for one in _named(answers, "hold")]
    holds += [(resource, "ann", token) for resource, token in answers["several"]["answer"]["tokens"].items()]
    for resource, owner, token in holds:
        assert node.post("/lock/acquire", {"resource": resource, "owner": "eve", "timeout": 0}).status == 409
        assert node.ok("/lock/renew", resource=resource, owner=owner, token=token)["renewed"]
        assert node.ok("/lock/release", resource=resource, owner=owner, token=token)["released"]
    for resource in dict.fromkeys(resource for resource, _, _ in holds):
        highest = max(token for other, _, token in holds if other == resource)
        assert node.ok("/lock/acquire", resource=resource, owner="eve", timeout=0)["token"] > highest


def _named(answers: Answers, beginning: str) -> list[Any]:
    return [asked for name, asked in answers.items() if name.startswith(beginning)]


def _check_queues(node: HttpNode, answers: Answers) -> None:
    def drain(topic: str, **more: str) -> list[Any]:
        found = node.ok("/queue/consume", topic=topic, max=10, **more)["messages"]
        return [(one["message"]["data"], one["attempt"]) for one in found]

    def receipt(name: str) -> dict[str, str]:
        body = answers[name]["body"]
        return {"receipt": answers[name]["answer"]["receipt"]} | {
            k: body[k] for k in body.keys() & {"topic", "subscription"}
        }

    def listed() -> set[str]:
        return {one["topic"] for one in node.get("/queues").json["topics"]}

    wait_until(
        lambda: listed() >= {"plain", "states", "ordered", "configured", "paused", "news", "grouped"}, "all topics"
    )
    assert drain("plain") == [({"n": "ä"}, 1), (2, 1), (3, 1)]
    assert drain("grouped") == [(4, 1)]

    (flying, _) = node.ok("/queue/peek", topic="states", state="inflight")["messages"]
    assert flying["consumer"] == "cook"
    assert 0 <= flying["delivered_ms"] - flying["message"]["ts"] * 1000 < HOUR_MS
    assert node.post("/queue/ack", receipt("stale")).json["code"] == "receipt_expired"
    assert node.ok("/queue/extend", **receipt("extended"), visibility_ms=2 * HOUR_MS)
    assert node.ok("/queue/left", **receipt("extended"))["left_ms"] > HOUR_MS
    assert node.ok("/queue/ack", **receipt("in flight"))["ack"]
    assert drain("states") == [("retried", 2), ("ready", 1)]
    assert node.ok("/queue/undeliver", topic="states", receipts=[receipt("extended")["receipt"]])
    assert [one["reason"] for one in node.ok("/queue/peek", topic="states", state="dead")["messages"]] == ["spoilt"]
    node.ok("/queue/redrive", topic="states")
    node.ok("/queue/kick", topic="states")
    assert drain("states") == [("extended", 1), ("dead", 1), ("given back", 2), ("delayed", 1)]

    assert drain("ordered") == [("high", 1), ("low", 1)]
    assert node.ok("/queue/ack", **receipt("ordered"))["ack"]
    second = node.ok("/queue/consume", topic="ordered")["message"]
    assert (second["data"], second["key"], second["headers"]) == ("second", "k", {"h": "v"})

    settings = node.get("/queue/configured").json["settings"]
    assert settings | SETTINGS == settings
    assert node.ok("/queue/publish", topic="configured", id="seen", data=1)["duplicate"]
    assert node.post("/queue/publish", {"topic": "paused", "data": 1}).json["code"] == "topic_paused"

    assert node.ok("/queue/nack", **receipt("subscribed"), delay_ms=0)
    assert drain("news", subscription="mail") == [("for all", 2)]
    assert drain("news", subscription="audit") == [("for all", 1)]

    cron, every = node.get("/schedules?topic=ticks").json["schedules"]
    assert (cron["cron"], cron["time_zone"], cron["next_ms"]) == ("0 3 29 2 *", "Europe/Berlin", None)
    assert every["next_ms"] == answers["schedule"]["answer"]["next_ms"][0]
    assert (every["data"], every["priority"], every["every_ms"]) == (2, 3, answers["schedule"]["body"]["every_ms"])


def _check_durable_job(node: HttpNode, answers: Answers) -> None:
    if "durable job" not in answers:
        return
    assert has_all(
        node.ok("/queue/find", topic="durable", id="j")["journal"], answers["durable job"]["answer"]["journal"]
    )
    node.ok("/queue/signal", topic="durable", id="j", name="approved", data=3)
    delivery = {"topic": "durable", "receipt": node.ok("/queue/consume", topic="durable")["receipt"]}
    assert node.ok("/queue/step", **delivery, name="charge", result=0)["result"] == {"n": "ä"}
    assert [
        node.ok("/queue/suspend", **delivery, name=name, kind="wait")["data"] for name in ("early", "approved")
    ] == [2, 3]


def _check_cache(node: HttpNode, answers: Answers) -> None:
    def read(key: str) -> Any:
        return node.ok("/cache/get", key=key, consistency="strong")

    version = answers["repeat put"]["answer"]["version"]
    assert (read("plain")["value"], read("plain")["version"]) == ({"n": "ä"}, version)
    assert node.ok("/cache/put", key="plain", value=1, if_version=version)["version"] > version
    assert [read(key)["value"] for key in ("expiring", "tagged", "{p}:a", "grouped")] == [2, 3, "a", 4]
    assert read("absent")["absent"]
    node.ok("/cache/put", key="filling", value=5, tags=["new"], fill_token=answers["filling"]["answer"]["fill_token"])
    assert node.ok("/cache/invalidate", tag="tag")["invalidated"] == 1
    assert node.ok("/cache/invalidate", prefix="{p}:")["invalidated"] == 2


def has_all(answer: Any, earlier: Any) -> bool:
    """Whether an answer has all fields of an earlier one. A later release may add fields at any depth."""
    if isinstance(answer, dict) and isinstance(earlier, dict):
        return all(name in answer and has_all(answer[name], value) for name, value in earlier.items())
    return bool(answer == earlier)
