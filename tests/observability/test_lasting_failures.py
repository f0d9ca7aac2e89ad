"""Checks and background tasks of three nodes that are slow or cannot run, on virtual time."""

from unittest.mock import patch

import pytest

from simpul_server.cluster import early_warnings
from simpul_server.runtime import failure_log
from tests.simulator.timed import TimedCluster, TimedNode, on_virtual_time

pytestmark = pytest.mark.slow


def scrape(node: TimedNode, metric: str) -> list[str]:
    return [line for line in node.get("/metrics").body.decode().splitlines() if line.startswith(metric)]


def scrape_for(cluster: TimedCluster, seconds: int) -> None:
    for _ in range(seconds // 15):
        for node in cluster.nodes:
            node.get("/metrics")
        cluster.pass_time(15)


@on_virtual_time
def test_topic_count_that_is_slower_than_a_scrape_is_served_by_the_next(cluster: TimedCluster) -> None:
    for number in range(150):
        cluster.nodes[0].ok("/queue/publish", topic=f"topic-{number}", data=1)
    for node in cluster.nodes:
        node.delay_redis_replies(50)
        assert scrape(node, "simpul_topics_counted") == ["simpul_topics_counted 0.0"]
    cluster.pass_time(15)
    assert sum(len(scrape(node, "simpul_topic_messages")) for node in cluster.nodes) == 150


@on_virtual_time
def test_background_task_that_fails_for_a_minute_warns_once_and_reports_its_recovery(cluster: TimedCluster) -> None:
    node = cluster.nodes[0]
    node.ok("/queue/settings", topic="failed", max_length=1)
    node.ok("/queue/settings", topic="orders", dead_letter_topic="failed")
    for topic in ("failed", "orders"):
        node.ok("/queue/publish", topic=topic, data=1)
    node.ok("/queue/bury", topic="orders", receipt=node.ok("/queue/consume", topic="orders")["receipt"])
    cluster.pass_time(70)
    assert cluster.logged("has been failing") == cluster.logged("'moving dead letters' has been failing") == 1
    node.ok("/queue/purge", topic="failed", state="ready")
    cluster.wait_until(lambda: cluster.logged("'moving dead letters' no longer fails"), "the recovery")


@on_virtual_time
def test_redis_outage_causes_no_warnings_of_background_tasks(cluster: TimedCluster) -> None:
    cluster.nodes[0].ok("/queue/publish", topic="orders", data=1, delay_ms=1_000)
    for node in cluster.nodes:
        node.cut_from_redis()
    scrape_for(cluster, 90)
    assert cluster.logged("is not in use")
    assert not cluster.logged("has been failing")


@on_virtual_time
def test_status_says_that_topics_are_unchecked_until_a_slow_check_has_ended(cluster: TimedCluster) -> None:
    node = cluster.nodes[0]
    node.ok("/queue/publish", topic="orders", data=1)
    node.stop()  # so that it has no earlier result
    node.start()
    node.delay_redis_replies(50)
    with patch.object(early_warnings, "TOPICS_WAIT_S", 0.01):
        assert [warning["kind"] for warning in node.get("/cluster").json["early_warnings"]] == ["topics_unchecked"]
        cluster.wait_until(lambda: not node.get("/cluster").json["early_warnings"], "the result of the check")


@on_virtual_time
def test_subscription_that_stays_refused_warns_once_on_each_node(cluster: TimedCluster) -> None:
    with patch.object(failure_log, "WARN_AFTER_S", 3):
        cluster.refuse_subscriptions()
        cluster.pass_time(8)
    assert cluster.logged("'subscribing to Redis' has been failing") == len(cluster.nodes)
    cluster.redis.command("ACL SETUSER default +subscribe")
    cluster.wait_until(lambda: cluster.logged("'subscribing to Redis' no longer fails"), "the recovery")
