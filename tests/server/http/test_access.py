"""Keys over HTTP: every operation and read is refused without the scope that it declares, and done with it."""

import copy
import json
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path
from typing import Any
from urllib.parse import quote

import pytest

from simpul_server.access.credential import Credential
from simpul_server.api.operation import Operation, Variant
from simpul_server.api.read import Read
from simpul_server.api.scope import VERBS, Need, NeedOfEach, NeedOfList, Needs, Scope
from simpul_server.atomic.fields import GroupOperation
from simpul_server.catalog import OPERATIONS, READS
from tests.harness.clients.task_stats import heartbeat
from tests.harness.clients.wire import connected, get
from tests.harness.support import Answer, call, founders, redis_server, running, shared_cluster, wait_until
from tests.server.http.guarded_node import ROOT, SECRET, Guarded, bearer

INSIDE, OUTSIDE = "{a}:x", "{b}:x"
PREFIX = "{a}:"
REFUSED = (401, 403, 500)


@pytest.fixture(scope="module")
def guarded(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Guarded]:
    folder = tmp_path_factory.mktemp("access")
    settings = {"SIMPUL_ACCESS": "keys", "SIMPUL_CLUSTER_SECRET": SECRET}
    with redis_server(folder / "redis") as server, shared_cluster(folder, server.url, nodes=1, **settings) as (node,):
        yield Guarded(node)


def scope(verb: str, prefix: str) -> str:
    return verb if verb.startswith("cluster:") else f"{verb}:{prefix}"


def _named(fields: dict[str, Any], needs: Needs, name: str) -> dict[str, Any]:
    """An example whose names are all this one. What may be left out is given where it needs a scope."""
    for need in needs:
        if (
            isinstance(need, Need)
            and need.field
            and need.field not in ("tag", "prefix", "keys" if "key" in fields else "")
        ):
            is_list = isinstance(fields.get(need.field), list) or need.field in ("tags", "keys")
            fields[need.field] = [name, f"{name}2"] if is_list else name
            if is_list and "tokens" in fields:
                fields["tokens"] = dict.fromkeys(fields[need.field], 1)
            if need.when:
                fields[need.when] = 1_000 if need.when.endswith("_ms") else name
        elif isinstance(need, NeedOfEach):
            for item in fields[need.field]:
                _named(item, _needs_of(item), name)
    return fields


def _needs_of(item: dict[str, Any]) -> Needs:
    kinds = {kind.__struct_config__.tag: kind for kind in GroupOperation.__args__}
    return kinds[item["op"]].NEEDS if "op" in item else (Need("cache:write", "key"),)


def _verbs(needs: Needs, fields: dict[str, Any]) -> set[str]:
    found = set[str]()
    for need in needs:
        if isinstance(need, NeedOfEach):
            found |= _verbs(tuple(one for item in fields[need.field] for one in _needs_of(item)), {})
        elif isinstance(need, Need | NeedOfList):
            found.add(need.verb)
    return found


def _example(operation: Operation | Variant) -> dict[str, Any]:
    return copy.deepcopy(dict(operation.examples[0].request))


VARIANTS = [one.variant for one in OPERATIONS if one.variant]


@pytest.mark.slow
@pytest.mark.parametrize("operation", [*OPERATIONS, *VARIANTS], ids=lambda one: f"{one.path} {type(one).__name__}")
def test_an_operation_needs_its_scopes_for_its_names(operation: Operation | Variant, guarded: Guarded) -> None:
    def ask(key: str, name: str) -> Answer:
        return guarded.node.post(operation.path, _named(_example(operation), operation.needs, name), **bearer(key))

    needed = _verbs(operation.needs, _example(operation))
    enough = guarded.key(*sorted(scope(verb, PREFIX) for verb in needed))
    assert guarded.node.post(operation.path, _example(operation)).json["code"] == "key_missing"
    assert ask(enough, INSIDE).status not in REFUSED
    if not any(verb.startswith("cluster:") for verb in needed):
        for outside in (OUTSIDE, PREFIX[:-1], "x" + INSIDE):
            assert ask(enough, outside).json["code"] == "scope_missing"
    for verb in needed:
        assert ask(guarded.key(*_all_without(verb)), INSIDE).json["code"] == "scope_missing"


def _all_without(verb: str) -> list[str]:
    return sorted(scope(one, "") for one in VERBS if verb not in Scope(one).verbs)


_NAMED_IN_QUERY = {
    "/cache-keys": ("prefix",),
    "/events": ("lock", "lock_prefix", "topic"),
    "/schedules": ("topic",),
    "/tasks": ("topic",),
    "/queues/history": ("topic",),
}


@pytest.mark.parametrize(
    ("read", "parameter"),
    [(one, name) for one in READS if one.needs for name in _NAMED_IN_QUERY.get(one.path, ("",))],
    ids=lambda one: one if isinstance(one, str) else one.path,
)
def test_a_read_needs_its_scopes_for_its_name(read: Read, parameter: str, guarded: Guarded) -> None:
    def ask(key: str | None, name: str, method: str = "GET") -> Answer:
        path = read.before_name + (quote(name) if read.name_field else "")
        if parameter:
            path += f"?{parameter}={quote(name)}"
        if read.path == "/events":
            method = "HEAD"
        return call(guarded.node.url + path, method, None, bearer(key) if key else {})

    needs = tuple(one for one in read.needs if not parameter or (isinstance(one, Need) and one.field == parameter))
    needed = _verbs(needs, {})
    enough = guarded.key(*sorted(scope(verb, PREFIX) for verb in needed))
    assert ask(None, INSIDE).status == 401
    assert ask(enough, INSIDE).status not in REFUSED
    if any(isinstance(need, Need) and need.field for need in read.needs):
        assert ask(enough, OUTSIDE).status == 403
        assert ask(enough, OUTSIDE, "HEAD").status == 403
    (verb,) = needed
    assert ask(guarded.key(*_all_without(verb)), INSIDE).status == 403


@pytest.mark.parametrize("path", [one.before_name for one in READS if not one.needs])
def test_health_and_explanations_are_for_everybody(path: str, guarded: Guarded) -> None:
    assert guarded.node.get(path + ("key_missing" if path == "/problems/" else "")).status == 200


def test_lists_show_what_the_key_may_see(guarded: Guarded) -> None:
    root, some = bearer(ROOT), bearer(guarded.key("lock:read:mine/", "queue:read:mine/"))
    for name in ("mine/1", "theirs/1"):
        assert guarded.node.post("/lock/acquire", {"resource": name, "owner": "o"}, **root).status == 200
        assert guarded.node.post("/queue/publish", {"topic": name, "data": 1}, **root).status == 200
        schedule = {"topic": name, "name": "daily", "cron": "0 3 * * *", "data": 1}
        assert guarded.node.post("/queue/schedule", schedule, **root).status == 200
        report = heartbeat({"task": "ship", "failed": 5}, topic=name)
        assert guarded.node.post("/queue/heartbeat", report, **root).status == 200
    failing = call(guarded.node.url + "/tasks/failing", headers=some).json["tasks"]
    assert [task["topic"] for task in failing] == ["mine/1"]
    schedules = call(guarded.node.url + "/schedules/next", headers=some).json["schedules"]
    assert [(one["topic"], one["schedule"]["name"]) for one in schedules] == [("mine/1", "daily")]
    locks = call(guarded.node.url + "/locks", headers=some).json["locks"]
    assert [one["resource"] for one in locks] == ["mine/1"]
    topics = call(guarded.node.url + "/queues", headers=some).json["topics"]
    assert [one["topic"] for one in topics] == ["mine/1"]


def test_waits_and_deadlock_errors_name_only_locks_that_the_key_may_see(guarded: Guarded) -> None:
    """Also to the one whose wait is ended as a deadlock."""
    root, some = bearer(ROOT), bearer(guarded.key("lock:read:ours/"))
    one, other = (bearer(guarded.key(f"lock:use:{name}/", "lock:use:ours/", name=name)) for name in ("one", "other"))

    def take(key: dict[str, str], resource: str, owner: str, timeout: int = 0) -> Answer:
        return guarded.node.post("/lock/acquire", {"resource": resource, "owner": owner, "timeout": timeout}, **key)

    def shown(key: dict[str, str]) -> set[str]:
        answer = call(guarded.node.url + "/locks/waits", headers=key).json
        assert answer["told"] == len(answer["waits"])
        return {wait["waits_for"] for wait in answer["waits"]}

    # x holds ours/1 and waits for one/1, which y holds, who waits for ours/2 of z, who waits for ours/1.
    for key, resource, owner in ((one, "ours/1", "x"), (one, "one/1", "y"), (other, "ours/2", "z")):
        assert take(key, resource, owner).status == 200
    with ThreadPoolExecutor(2) as pool:
        waiting = [pool.submit(take, one, "one/1", "x", 20), pool.submit(take, one, "ours/2", "y", 20)]
        wait_until(lambda: shown(root) == {"one/1", "ours/2"}, "both to be reported")
        assert shown(some) == {"ours/2"}
        refused = take(other, "ours/1", "z", 20).json
        assert (refused["code"], refused["length"]) == ("lock_deadlock", 3)
        assert {step["waits_for"] for step in refused["cycle"]} == {"ours/1", "ours/2"}
        guarded.node.post("/lock/release", {"resource": "ours/2", "owner": "z"}, **other)
        assert waiting[1].result().status == 200
        guarded.node.post("/lock/release", {"resource": "one/1", "owner": "y"}, **one)
        assert waiting[0].result().status == 200


def test_a_stream_of_events_ends_with_its_key(guarded: Guarded) -> None:
    key = guarded.key("lock:read:streamed/", expires_at_ms=0)
    with connected(guarded.node.port) as wire:
        wire.send(get("/events?lock=streamed/a", b"Authorization: Bearer " + key.encode(), b"Connection: close"))
        assert wire.line().split()[1] == b"200"
        assert guarded.node.post("/access/revoke-key", {"key_id": key.split("_")[1]}, **bearer(ROOT)).status == 200
        assert wire.rest().endswith(b"0\r\n\r\n")


def test_no_cursor_names_what_the_key_may_not_see(guarded: Guarded) -> None:
    root, some = bearer(ROOT), bearer(guarded.key("queue:read:seen/"))
    for name in ("hidden-1", "seen/1", "seen/2", "t-hidden-2"):
        assert guarded.node.post("/queue/publish", {"topic": name, "data": 1}, **root).status == 200
    page = call(guarded.node.url + "/queues?limit=1", headers=some).json
    assert [one["topic"] for one in page["topics"]] == ["seen/1"]
    page = call(f"{guarded.node.url}/queues?limit=1&cursor={page['cursor']}", headers=some).json
    assert [one["topic"] for one in page["topics"]] == ["seen/2"]
    assert page["cursor"] is None


def test_a_key_that_is_revoked_gets_nothing_for_a_request_that_waits(guarded: Guarded) -> None:
    root, key = bearer(ROOT), guarded.key("queue:consume:revoked/", "queue:read:revoked/", expires_at_ms=0)
    with ThreadPoolExecutor(1) as pool:
        waiting = pool.submit(
            guarded.node.post, "/queue/consume", {"topic": "revoked/a", "wait_ms": 20_000}, **bearer(key)
        )
        wait_until(
            lambda: call(guarded.node.url + "/queue/revoked%2Fa", headers=root).json["consumers"] == 1,
            "a parked consume",
        )
        assert guarded.node.post("/access/revoke-key", {"key_id": key.split("_")[1]}, **root).status == 200
        assert waiting.result().json["code"] == "key_unknown"


def test_redrive_needs_the_publish_scope_of_the_original_topic(guarded: Guarded) -> None:
    def ask(path: str, key: str = ROOT, **fields: Any) -> dict[str, Any]:
        answer: dict[str, Any] = guarded.node.post(path, fields, **bearer(key)).json
        return answer

    ask("/queue/settings", topic="home/a", max_deliveries=1, dead_letter_topic="dead/a")
    ask("/queue/publish", topic="home/a", data=1)
    ask("/queue/nack", topic="home/a", receipt=ask("/queue/consume", topic="home/a")["receipt"])
    wait_until(
        lambda: call(guarded.node.url + "/queue/dead%2Fa", headers=bearer(ROOT)).json["ready"] == 1, "the dead letter"
    )
    refused = ask("/queue/redrive", guarded.key("queue:manage:dead/"), topic="dead/a")
    assert (refused["code"], refused["scope"], refused["name"]) == ("scope_missing", "queue:publish", "home/a")
    both = guarded.key("queue:manage:dead/", "queue:publish:home/")
    assert ask("/queue/redrive", both, topic="dead/a")["redriven"] == 1


def test_each_client_has_request_ids_of_its_own(guarded: Guarded) -> None:
    """Also with its next key."""
    root = bearer(ROOT)
    mine = guarded.key("queue:publish:{ids}mine", "queue:publish:{ids}both", name="me")
    next_, theirs = Credential.make(), guarded.key("queue:publish:{ids}both", name="somebody else")
    rotation = {"key_id": mine.split("_")[1], "digest": next_.digest.hex(), "old_expires_at_ms": 4_000_000_000_000}
    assert guarded.node.post("/access/rotate-key", rotation, **root).status == 200

    def publish(key: str, topic: str, data: int) -> dict[str, Any]:
        body = {"topic": topic, "data": data, "request_id": "invoice-7"}
        answer: dict[str, Any] = guarded.node.post("/queue/publish", body, **bearer(key)).json
        return answer

    lock = {"resource": "{ids}", "owner": "o", "request_id": "invoice-7"}
    assert guarded.node.post("/lock/acquire", lock, **bearer(guarded.key("lock:use:{ids}"))).status == 200
    first, of_others = publish(mine, "{ids}both", 1), publish(theirs, "{ids}both", 1)
    assert first["ok"]
    assert of_others["id"] != first["id"]
    assert publish(str(next_), "{ids}both", 1) == first
    refused = publish(str(next_), "{ids}mine", 2)
    assert (refused["code"], refused["request_id"]) == ("request_id_reused", "invoice-7")
    assert call(guarded.node.url + "/queue/%7Bids%7Dboth", headers=root).json["ready"] == 2


@pytest.mark.slow
def test_client_cannot_fake_a_deadlock_for_other_clients(guarded: Guarded) -> None:
    mine, more = (guarded.key("lock:use:my/", name="me", expires_at_ms=expires) for expires in (0, 4_000_000_000_000))
    theirs = guarded.key("lock:use:your/", name="somebody else")

    def take(key: str, resource: str, owner: str, timeout: float = 0) -> Answer:
        return guarded.node.post(
            "/lock/acquire", {"resource": resource, "owner": owner, "timeout": timeout}, **bearer(key)
        )

    def waiters(resource: str) -> int:
        path = f"/lock/{quote(resource, safe='')}"
        return int(call(guarded.node.url + path, headers=bearer(ROOT)).json["waiter_count"])

    with ThreadPoolExecutor(2) as pool:
        assert take(mine, "my/1", "bob").status == take(theirs, "your/1", "alice").status == 200
        made_up = pool.submit(take, theirs, "your/1", "bob", 3)
        wait_until(lambda: waiters("your/1"), "the one who says that he is bob")
        assert take(mine, "my/1", "alice", 1).json["code"] == "lock_held"
        # A true one is found, whichever of its keys a client uses.
        assert take(mine, "my/2", "alice").status == 200
        bob = pool.submit(take, more, "my/2", "bob", 20)
        wait_until(lambda: waiters("my/2"), "bob")
        assert take(mine, "my/1", "alice", 20).json["code"] == "lock_deadlock"
        guarded.node.post("/lock/release", {"resource": "my/2", "owner": "alice"}, **bearer(mine))
        assert bob.result().status == 200
        assert made_up.result().json["code"] == "lock_held"


def test_no_topic_is_named_like_the_queue_of_a_subscription(guarded: Guarded) -> None:
    key = bearer(guarded.key("queue:consume:", "queue:publish:"))
    assert guarded.node.post("/queue/subscribe", {"topic": "t", "subscription": "s"}, **key).status == 200
    assert guarded.node.post("/queue/publish", {"topic": "t\1s", "data": 1}, **key).json["code"] == "field_invalid"


def test_tenants_have_quotas(guarded: Guarded) -> None:
    root = bearer(ROOT)
    tenant = {"tenant": "shop", "prefix": "shop/", "requests_per_s": 5, "parked_max": 0}
    assert guarded.node.post("/access/set-tenant", tenant, **root).status == 200
    key = bearer(guarded.key("lock:use:shop/", tenant="shop"))
    with ThreadPoolExecutor(20) as pool:
        ask = partial(guarded.node.post, "/lock/upgrade", {"resource": "shop/a", "owner": "o", "token": 1}, **key)
        answers = list(pool.map(lambda _: ask(), range(20)))
    refused = [one for one in answers if one.status == 429]
    assert refused
    assert refused[0].json["code"] == "quota_exceeded"
    assert refused[0].headers["retry-after"]
    assert {one.status for one in answers} == {409, 429}
    (shown,) = call(guarded.node.url + "/tenants", headers=root).json["tenants"]
    assert (shown["tenant"], shown["refused"]) == ("shop", len(refused))


def test_the_audit_log_names_keys_and_no_secrets(guarded: Guarded) -> None:
    key = guarded.key("queue:manage:audited/")
    guarded.node.post("/queue/settings", {"topic": "audited/a", "max_length": 9}, **bearer(key))
    guarded.node.post("/queue/settings", {"topic": "other", "max_length": 9}, **bearer(key))
    paths = sorted(Path(guarded.node.env["SIMPUL_DATA"]).glob("audit-*.jsonl"))
    texts = [path.read_text() for path in paths]
    assert [{json.loads(line)["outcome"] for line in text.splitlines()} for text in texts] == [{"refused"}, {"did"}]
    lines = [json.loads(line) for text in reversed(texts) for line in text.splitlines()]
    own = [one for one in lines if one["key"] == key.split("_")[1]]
    assert [(one["outcome"], one["action"]) for one in own] == [
        ("did", "/queue/settings"),
        ("refused", "/queue/settings"),
    ]
    assert own[1]["code"] == "scope_missing"
    assert "root" in {one["key"] for one in lines if one["action"] == "/access/create-key"}
    assert key.rsplit("_", 1)[1] not in "".join(texts)


def test_the_first_key_is_made_although_a_founder_never_started(tmp_path: Path) -> None:
    settings = {"SIMPUL_ACCESS": "keys", "SIMPUL_CLUSTER_SECRET": SECRET}
    with (
        redis_server(tmp_path / "redis") as server,
        running(founders(tmp_path, server.url, 3, **settings)[:2]) as nodes,
    ):
        body = {"name": "test", "digest": Credential.make().digest.hex(), "allow": ["lock:use:"]}
        created = nodes[0].post("/access/create-key", body, **bearer(ROOT))
    assert created.status == 200, created.body
