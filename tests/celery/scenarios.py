"""Celery under faults. These take minutes, so `make celery-test` runs them and `make test` does not."""

import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest
from celery import chord
from simpul import SimpulError

from tests.celery.workers import Project, kill, url_of
from tests.harness.nodes.encrypted_cluster import Encrypted, encrypted_cluster
from tests.harness.redis.redis_servers import watched
from tests.harness.support import DEFAULT_FLAVOUR, cluster, redis_server, wait_until

SHORT = {"broker_transport_options": {"visibility_timeout": 3}}
pytestmark = pytest.mark.timeout(300)


@pytest.fixture
def encrypted(tmp_path: Path) -> Iterator[Encrypted]:
    with encrypted_cluster(tmp_path) as started:
        yield started


@pytest.fixture
def nodes(tmp_path):
    with redis_server(tmp_path / "redis") as redis, cluster(tmp_path, redis.url) as running:
        yield running


def test_a_long_countdown_and_a_long_task_each_run_once(tmp_path, nodes):
    project = Project(tmp_path, url_of(nodes), **SHORT)
    with project.worker("-c", "2"), project.worker("-c", "2", name="w2"):
        began_at = time.monotonic()
        long = project.task("noted", "long", 25).delay()
        late = project.task("noted", "late").apply_async(countdown=25)
        assert late.get(60) == "late"
        assert time.monotonic() - began_at >= 25
        assert long.get(60) == "long"
        project.task("noted", "after").apply_async(countdown=6).get(60)  # a second delivery would have come by now
    assert project.runs() == {"long": 1, "late": 1, "after": 1}


def test_after_kill_9_of_a_worker_its_task_runs_again_within_seconds(tmp_path, nodes):
    project, gate = Project(tmp_path, url_of(nodes), **SHORT), tmp_path / "gate"
    with project.worker("-c", "1") as first:
        result = project.task("gated", "job", str(gate)).delay()
        wait_until(lambda: project.runs()["job"] == 1, "the task to begin")
        with project.worker("-c", "1", name="w2"):
            kill(first)
            killed_at = time.monotonic()
            wait_until(lambda: project.runs()["job"] == 2, "the task to begin again")
            assert time.monotonic() - killed_at < 6
            gate.touch()
            assert result.get(30) == "job"
            assert project.app.control.ping(timeout=2) == [{"w2@test": {"ok": "pong"}}]
            topic = f"/queue/{project.prefix}exchange:celery.pidbox"
            wait_until(lambda: len(nodes[0].get(topic).json["subscriptions"]) == 1, "the mailbox to expire", 200)


@contextmanager
def steady_tasks(project):
    """Sends tasks meanwhile. Afterwards each that was accepted must have its result, and so must a chord."""
    results, stop = {}, threading.Event()

    def send():
        while not stop.wait(0.02):
            name = f"t{len(results)}"
            results[name] = None
            results[name] = project.task("noted", name, 0.02).apply_async(retry_policy={"max_retries": 20})

    parts = [f"part{number}" for number in range(20)]
    header = [project.task("noted", part).set(countdown=number / 2) for number, part in enumerate(parts)]
    body = chord(header, app=project.app)(project.task("collect", "body"))
    sender = threading.Thread(target=send)
    sender.start()

    def flows():
        before = len(project.runs())
        wait_until(lambda: len(project.runs()) > before + 60, "tasks to run", 120)

    try:
        flows()
        yield flows
    finally:
        stop.set()
        sender.join()
    assert {name: result.get(90) for name, result in results.items()} == {name: name for name in results}
    assert body.get(90) == parts
    assert project.runs()["body"] == 1


@pytest.mark.parametrize("pool", ["prefork", "threads"])
def test_no_task_is_lost_when_each_node_dies_in_turn(tmp_path, nodes, pool):
    project = Project(tmp_path, url_of(nodes), **SHORT)
    with project.worker("-c", "2", "-P", pool), steady_tasks(project) as flows:
        for node in nodes:
            node.process.kill()
            node.process.wait()
            flows()
            node.start()


def test_no_task_is_lost_when_redis_fails_over(tmp_path):
    with watched(tmp_path / "redis", DEFAULT_FLAVOUR, replicas=2) as redis, cluster(tmp_path, redis.url) as nodes:
        wait_until(
            lambda: (
                "simpul_replicas_in_sync" in (text := nodes[0].get("/metrics").body.decode())
                and all(
                    line.endswith((" 2", " 2.0"))
                    for line in text.splitlines()
                    if line.startswith("simpul_replicas_in_sync")
                )
            ),
            "both replicas to be in sync",
            60,
        )
        project = Project(tmp_path, url_of(nodes), **SHORT)
        with project.worker("-c", "2"), steady_tasks(project) as flows:
            redis.primary.kill()
            flows()
            assert project.app.control.ping(timeout=5, limit=1)


def test_a_worker_goes_on_after_redis_was_emptied(tmp_path):
    with redis_server(tmp_path / "redis") as redis, cluster(tmp_path, redis.url, nodes=1) as nodes:
        project = Project(tmp_path, url_of(nodes))
        with project.worker("-c", "1"), redis.client() as client:
            client.flushall()
            assert project.task("add", 1, 2).apply_async(retry_policy={"max_retries": 20}).get(60) == 3
            wait_until(lambda: project.app.control.ping(timeout=1, limit=1), "the worker to receive commands again", 60)


def test_a_gevent_worker_runs_tasks_and_receives_commands(tmp_path, nodes):
    project = Project(tmp_path, url_of(nodes))
    with project.worker("-P", "gevent", "-c", "20"):
        header = [project.task("noted", f"n{number}", 0.5) for number in range(40)]
        assert len(chord(header, app=project.app)(project.task("collect", "body")).get(30)) == 40
        assert project.app.control.ping(timeout=5, limit=1)


def test_the_key_that_the_guide_names_is_enough_over_tls_and_is_never_shown(tmp_path, encrypted):
    rights = ("queue:publish", "queue:consume", "queue:read", "queue:manage", "cache:read", "cache:write")
    key = encrypted.make_key(*(f"{right}:celery:" for right in rights))
    hosts = ",".join(url.removeprefix("https://") for url in encrypted.urls)
    project = Project(tmp_path, f"simpul://:{key}@{hosts}?tls={encrypted.certs / 'ca.pem'}")
    with project.worker("-c", "1", "-E"):
        assert chord([project.task("add", 1, 2)], app=project.app)(project.task("collect", "body")).get(30) == [3]
        inspect = project.app.control.inspect(timeout=10, limit=1)
        shown = f"{inspect.stats()} {inspect.conf()} {inspect.report()} {(tmp_path / 'w1.log').read_text()}"
    assert hosts in shown
    assert key not in shown
    stranger = Project(tmp_path, f"simpul://:{key}@{hosts}/other?tls={encrypted.certs / 'ca.pem'}")
    with pytest.raises(SimpulError, match="other:"):
        stranger.task("add", 1, 2).delay()
