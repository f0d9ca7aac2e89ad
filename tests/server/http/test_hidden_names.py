"""No response shows a name that the caller's scopes do not cover, and no page looks better for that."""

import json
import re
from collections.abc import Iterator
from contextlib import ExitStack, closing
from functools import partial
from http.client import HTTPConnection
from typing import Any
from urllib.parse import quote

import pytest
from click.testing import CliRunner
from simpul.cli.main import cli

from simpul_server.api.read import EventStream, Read
from simpul_server.catalog import READS
from simpul_server.cluster import early_warnings, paused_topics
from simpul_server.lock.deadlock import blocked_locks
from simpul_server.queue.listing import unattended
from tests.harness.in_process.loop_node import LoopNode
from tests.harness.support import DEADLINE_S, Answer, call, redis_server, wait_until
from tests.server.http.guarded_node import ROOT, SECRET, Guarded, bearer

pytestmark = pytest.mark.slow

MARK = "zebra"
"""Every name, owner and reason of the other tenant contains this."""
HOUR_MS = 3_600_000
MONITOR = ("cluster:read",)
NEIGHBOUR = ("cluster:read", "lock:read:own/", "queue:read:own/", "cache:read:own/")
CONSOLE = ("cluster:read", "lock:read:", "queue:read:", "cache:read:")


def get(guarded: Guarded, path: str, key: str) -> Answer:
    return call(guarded.node.url + path, headers=bearer(key))


def plant(guarded: Guarded, name: str, waiting: ExitStack) -> None:
    """Gives a tenant one of everything that a page can list."""

    def post(path: str, **body: Any) -> Any:
        response = guarded.node.post(path, body, **bearer(ROOT))
        assert response.status == 200, response.body
        return response.json

    post("/access/set-tenant", tenant=f"tenant-{len(name)}", prefix=f"{name}/")
    key = guarded.key(f"lock:use:{name}/", tenant=f"tenant-{len(name)}")
    for path, field in (("/cache/get", "key"), ("/queue/consume", "topic")):
        assert guarded.node.post(path, {field: f"{name}/refused"}, **bearer(key)).status == 403
    post("/cache/put", key=f"{name}/value", value=1, tags=[f"{name}/tag"])
    post("/cache/invalidate", tag=f"{name}/other-tag")
    post("/cache/invalidate", prefix=f"{name}/other-prefix")

    post("/lock/acquire", resource=f"{name}/forced", owner=f"{name}-owner", ttl_ms=HOUR_MS)
    post("/lock/force-release", resource=f"{name}/forced", reason=f"{name}-reason")
    for lock in (f"{name}/held", f"{name}/cron-leader"):
        post("/lock/acquire", resource=lock, owner=f"{name}-owner", ttl_ms=HOUR_MS)
        waiter = {"resource": lock, "owner": f"{name}-waiter", "timeout": 300}
        connection = waiting.enter_context(closing(HTTPConnection(guarded.node.url.removeprefix("http://"))))
        connection.request("POST", "/lock/acquire", json.dumps(waiter), bearer(ROOT))

    post("/queue/publish", topic=f"{name}/backlog", data=1)
    post("/queue/schedule", topic=f"{name}/backlog", name=f"{name}-schedule", every_ms=HOUR_MS, data=1)
    post("/queue/subscribe", topic=f"{name}/events", subscription=f"{name}-subscription")
    post("/queue/pause", topic=f"{name}/events", subscription=f"{name}-subscription", consume=True)
    post("/queue/publish", topic=f"{name}/jobs", data={"task": f"{name}-task"})
    job = post("/queue/consume", topic=f"{name}/jobs", consumer=f"{name}-worker")
    post("/queue/bury", topic=f"{name}/jobs", receipt=job["receipt"], reason=f"{name}-reason")
    post("/queue/heartbeat", consumer=f"{name}-worker", topics=[f"{name}/jobs"])
    post("/queue/heartbeat", consumer="shared-worker", topics=["own/jobs", f"{name}/jobs"])
    post("/queue/redrive", topic="own/empty", to=f"{name}/jobs")


@pytest.fixture(scope="module")
def guarded(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Guarded]:
    folder = tmp_path_factory.mktemp("names")
    with pytest.MonkeyPatch.context() as patch, redis_server(folder / "redis") as server:
        patch.setattr(unattended, "BACKLOG_AGE_MS", 1)
        patch.setattr(blocked_locks, "SHOWN_FROM_S", 0)
        patch.setattr(early_warnings, "TOPICS_WAIT_S", DEADLINE_S)
        patch.setattr(paused_topics, "WAIT_S", DEADLINE_S)
        node = LoopNode(folder / "n1", server.url, None, SIMPUL_ACCESS="keys", SIMPUL_CLUSTER_SECRET=SECRET).start()
        with ExitStack() as waiting:
            waiting.callback(node.stop)
            guarded = Guarded(node)
            for name in (MARK, "own"):
                plant(guarded, name, waiting)
            blocked = partial(re.findall, rb"\nsimpul_lock_blocked_seconds{")
            wait_until(lambda: len(blocked(get(guarded, "/metrics", ROOT).body)) == 4, "the metrics of the locks")
            yield guarded


def targets_of(read: Read) -> list[str]:
    """The route without a name, and with names that the neighbour may read."""
    if read.name_field:
        return [read.before_name + quote(f"own/{name}", safe="") for name in ("held", "jobs", "value")]
    fields = [field for field in ("topic", "prefix") if field in read.request.__struct_fields__]
    return [read.path, *(f"{read.path}?{field}=own/jobs" for field in fields)]


@pytest.mark.parametrize("read", [read for read in READS if read.reply is not EventStream], ids=lambda read: read.path)
def test_no_route_shows_the_names_of_another_tenant(guarded: Guarded, read: Read) -> None:
    for scopes in (MONITOR, NEIGHBOUR):
        for target in targets_of(read):
            response = get(guarded, target, guarded.key(*scopes))
            assert response.status < 500
            assert re.findall(rf".{{0,60}}{MARK}.{{0,20}}", response.body.decode()) == [], target


@pytest.mark.parametrize("path", ["/audit", "/cluster", "/metrics", "/access/keys", "/tenants"])
def test_names_are_shown_to_the_keys_that_cover_them(guarded: Guarded, path: str) -> None:
    assert b"own/" in get(guarded, path, guarded.key(*NEIGHBOUR)).body
    for scopes in (CONSOLE, ("cluster:operate",)):
        body = get(guarded, path, guarded.key(*scopes)).body
        assert f"{MARK}/".encode() in body
        assert b"hidden-" not in body


@pytest.mark.parametrize(("scope", "shown"), [("cache:read:own/", 2), ("queue:read:own/", 0)])
def test_invalidations_are_shown_to_keys_that_see_their_cache_keys(guarded: Guarded, scope: str, shown: int) -> None:
    entries = get(guarded, "/audit", guarded.key(*MONITOR, scope)).json["entries"]
    assert sum(entry["action"] == "/cache/invalidate" and "request" in entry["about"] for entry in entries) == shown


def test_hidden_entries_are_still_listed(guarded: Guarded) -> None:
    whole, seen = (get(guarded, "/cluster", key).json for key in (ROOT, guarded.key(*MONITOR)))
    for field in ("forced_releases", "paused_topics", "early_warnings"):
        assert len(seen[field]) == len(whole[field]) >= 2
    assert [release["holds"] for release in seen["forced_releases"]] == [[], []]

    whole, seen = (get(guarded, "/audit", key).json["entries"] for key in (ROOT, guarded.key(*MONITOR)))
    actions = [[entry["action"] for entry in entries if entry["outcome"] == "did"] for entries in (whole, seen)]
    assert actions[0] == actions[1]
    assert [entry["about"] for entry in seen if entry["action"] == "/lock/force-release"] == [{"hidden": True}] * 2

    result = CliRunner().invoke(cli, ["status", "--url", guarded.node.url], env={"SIMPUL_KEY": guarded.key(*MONITOR)})
    assert "has a backlog" in " ".join(result.stdout.split())
    assert re.search(r"^paused +subscription 'hidden-", result.stdout, re.MULTILINE)


@pytest.mark.parametrize(
    ("scopes", "value"),
    [(MONITOR, 1), (NEIGHBOUR, 1), ((*MONITOR, "queue:read:"), 1), ((*MONITOR, "queue:read:", "lock:read:"), 0)],
)
def test_metrics_say_whether_their_labels_can_have_pseudonyms(
    guarded: Guarded, scopes: tuple[str, ...], value: int
) -> None:
    assert f"\nsimpul_names_hidden {value}.0\n" in get(guarded, "/metrics", guarded.key(*scopes)).body.decode()


def test_metrics_keep_each_series_under_a_stable_pseudonym(guarded: Guarded) -> None:
    def series(key: str) -> set[str]:
        page = get(guarded, "/metrics", key).body.decode()
        return set(re.findall(r"^simpul_(?:topic_messages|topic_paused|lock_blocked_seconds){.*}", page, re.MULTILINE))

    seen = series(guarded.key(*MONITOR))
    assert len(seen) == len(series(ROOT)) > 4
    assert seen == series(guarded.key(*MONITOR, name="another"))
    assert len([line for line in seen if line.endswith('-leader"}')]) == 2, "SimpulLockBlocked leaves these out"
