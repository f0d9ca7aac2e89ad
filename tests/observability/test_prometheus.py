"""The alerts and the dashboard in `docker/observability`, in a real Prometheus that scrapes a cluster."""

import http.client
import json
import re
import shutil
import signal
import subprocess
import sys
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor, as_completed
from contextlib import closing
from functools import partial
from pathlib import Path

import pytest
import yaml

from tests.harness.clients.task_stats import heartbeat
from tests.harness.manual_pages import page
from tests.harness.support import (
    ROOT,
    Answer,
    NodeProcess,
    RedisServer,
    wait_until,
)
from tests.observability.alert_rules import ALERTS, FOLDER
from tests.observability.prometheus_server import SOON_S, Watched, watched_cluster

PANELS = json.loads((FOLDER / "dashboard.json").read_text())["panels"]
QUERIES = [target["expr"] for panel in PANELS for target in panel.get("targets", ())]
IMPATIENT_NODE = (
    *(sys.executable, "-P", "-W", "error", "-c"),
    "from simpul_server import cli; from simpul_server.lock.deadlock import blocked_locks; "
    "blocked_locks.SHOWN_FROM_S = 2; cli.main()",
    "node",
)
"""A node that shows a blocked lock after two seconds. test_operators.py checks the real time."""


def impatient(rules: str) -> str:
    """The same alerts, without the time for which something must last, and with short windows over gaps."""
    rules = re.sub(r"(_over_time\([^()]+)\[(?:45s|1m|2m)\]", r"\1[3s]", rules)
    rules = rules.replace("[125m:5m]) >= 25", "[5s:1s]) >= 3")
    return re.sub(r"> (300|900|1800)\b", "> 2", re.sub(r"\n +for: .*", "", rules))


@pytest.fixture
def watched(request: pytest.FixtureRequest, tmp_path: Path, server: RedisServer) -> Iterator[Watched]:
    """Its parameter is the command of the nodes."""
    rules = impatient((FOLDER / "alerts.yml").read_text())
    with watched_cluster(tmp_path, server, rules, getattr(request, "param", None)) as cluster:
        yield cluster


def use_everything(node: NodeProcess) -> None:
    node.post("/lock/acquire", {"resource": "r", "owner": "alice", "ttl_ms": 60_000})
    node.post("/lock/release", {"resource": "r", "owner": "nobody"})
    node.post("/queue/publish", {"topic": "t", "data": 1})
    node.post("/queue/heartbeat", heartbeat({"task": "ship", "done": 1, "run_times": [{"mean_ms": 5, "count": 1}]}))
    node.post("/cache/put", {"key": "k", "value": 1})
    node.post("/cache/get", {"key": "k"})


def bury(node: NodeProcess) -> None:
    node.post("/queue/publish", {"topic": "failed", "data": 1})
    receipt = node.post("/queue/consume", {"topic": "failed"}).json["receipt"]
    node.post("/queue/bury", {"topic": "failed", "receipt": receipt, "reason": "no paper"})


def stage_incidents_of_topics(node: NodeProcess) -> None:
    node.ok("/queue/settings", topic="drops", max_length=1, overflow="drop_oldest")
    node.ok("/queue/pause", topic="{a}billing", publish=True)
    node.ok("/queue/pause", topic="letters", consume=True)
    node.ok("/queue/settings", topic="failed", dead_letter_topic="letters")
    bury(node)
    node.ok("/queue/publish", topic="poison", messages=[{"key": "k", "data": 1}] * 2)
    for delay_ms in (0, 0, 3_600_000):
        receipt = node.ok("/queue/consume", topic="poison")["receipt"]
        node.ok("/queue/nack", topic="poison", receipt=receipt, error="boom", delay_ms=delay_ms)


@pytest.mark.slow
@pytest.mark.parametrize("watched", [IMPATIENT_NODE], ids=["impatient"], indirect=True)
def test_every_query_of_the_dashboard_finds_something_and_only_incidents_raise_alerts(watched: Watched) -> None:
    node, prometheus = watched.nodes[0], watched.prometheus

    def unanswered() -> set[str]:
        use_everything(node)
        return {query for query in QUERIES if not prometheus.finds(query)}

    of_incidents = {query for query in QUERIES if re.match(r"max by .*\(\w+_(moved_letters|blocked_seconds)\)", query)}
    wait_until(lambda: unanswered() == of_incidents, f"an answer to each of {unanswered() - of_incidents}", SOON_S)
    # Nobody consumes what this test publishes, and the rules do not wait for a slow start to end.
    wait_until(lambda: prometheus.firing <= {"SimpulTopicStuck"}, "no other alert", SOON_S)

    def is_raised(alert: str, topic: str) -> bool:
        node.ok("/queue/publish", topic="drops", data=1)
        refused = node.post("/atomic", {"operations": [{"op": "queue.publish", "topic": "{a}billing", "data": 1}]})
        assert refused.json["refusal"]["code"] == "topic_paused"
        return prometheus.finds(f'ALERTS{{alertname="{alert}",topic="{topic}"}}')

    stage_incidents_of_topics(node)
    node.ok("/lock/acquire", resource="report", owner="alice", ttl_ms=600_000)
    with closing(http.client.HTTPConnection(node.url.removeprefix("http://"))) as waiting:
        waiting.request("POST", "/lock/acquire", '{"resource":"report","owner":"bob","timeout":300}')
        for alert, topic in (
            ("SimpulTopicLosesMessages", "drops"),
            ("SimpulKeyBlocked", "poison"),
            ("SimpulTopicPaused", "{a}billing"),
            ("SimpulDeadLetters", "letters"),
        ):
            wait_until(partial(is_raised, alert, topic), alert, SOON_S)
        wait_until(lambda: not unanswered(), "an answer to the queries of incidents", SOON_S)


@pytest.mark.slow
def test_alerts_are_raised_when_a_cluster_is_harmed_and_not_before(watched: Watched, server: RedisServer) -> None:
    (first, second, third), prometheus = watched

    def raised(*alerts: str) -> None:
        def is_raised() -> bool:
            first.post("/queue/publish", {"topic": "left alone", "data": 1})
            return set(alerts) <= prometheus.firing

        wait_until(is_raised, f"{alerts}, but there is {prometheus.firing}", SOON_S)

    wait_until(lambda: prometheus.firing == set(), "the alerts of the start to end", SOON_S)
    first.post("/queue/settings", {"topic": "left alone", "max_length": 1})
    bury(first)
    report = heartbeat({"task": 'sh"ip\n', "done": 25, "failed": 50})
    for node in watched.nodes:
        node.ok("/queue/heartbeat", **report)
    raised("SimpulDeadLetters", "SimpulTaskFailing")
    once = "sum(simpul_task_attempts_total) == 75 and sum(simpul_task_dead_letters) == 1"
    wait_until(partial(prometheus.finds, once), "three nodes to count the tasks once", SOON_S)
    raised("SimpulTopicStuck", "SimpulTopicFull")
    first.post("/lock/acquire", {"resource": "held", "owner": "alice", "ttl_ms": 30_000})
    assert "SimpulDataLost" not in prometheus.firing
    server.kill()
    raised("SimpulRedisAway")
    raised("SimpulRequestsFail")
    third.signal(signal.SIGKILL)
    server.start()
    raised("SimpulLocksHeldBack", "SimpulDataLost", "SimpulNodeDown", "SimpulVoterUnreachable")
    wait_until(partial(prometheus.finds, 'ALERTS{alertname="SimpulVoterUnreachable",peer="n3"}'), "its name", SOON_S)
    second.signal(signal.SIGKILL)
    raised("SimpulNoLeader")


@pytest.mark.release
@pytest.mark.parametrize("watched", [IMPATIENT_NODE], ids=["impatient"], indirect=True)
def test_alerts_are_raised_by_a_worker_and_by_a_holder_that_hang(watched: Watched) -> None:
    """Their programs go on to extend the delivery, and to renew the lock."""
    (first, second, _), prometheus = watched
    first.post("/lock/acquire", {"resource": "report", "owner": "alice", "ttl_ms": 600_000})
    first.post("/queue/publish", {"topic": "orders", "data": 1})
    receipt = first.post("/queue/consume", {"topic": "orders", "visibility_ms": 600_000}).json["receipt"]

    def firing() -> set[str]:
        extended = first.post("/queue/extend", {"topic": "orders", "receipt": receipt, "visibility_ms": 600_000})
        assert extended.status == 200, extended
        return prometheus.firing

    wait_until(lambda: firing() == {"SimpulDeliveryLasts"}, "the alert of the delivery alone", SOON_S)
    waiting = http.client.HTTPConnection(second.url.removeprefix("http://"))
    waiting.request("POST", "/lock/acquire", '{"resource":"report","owner":"bob","timeout":300}')
    wait_until(lambda: "SimpulLockBlocked" in firing(), "the alert of the lock", SOON_S)
    assert prometheus.finds('ALERTS{alertname="SimpulLockBlocked",lock="report"}')
    waiting.close()


def run_into_a_deadlock(node: NodeProcess) -> None:
    """Two clients have one lock each and want the other's."""

    def take(resource: str, owner: str, timeout: float) -> Answer:
        return node.post("/lock/acquire", {"resource": resource, "owner": owner, "timeout": timeout, "ttl_ms": 60_000})

    take("a", "alice", 0)
    take("b", "bob", 0)
    with ThreadPoolExecutor(2) as pool:
        answers = {pool.submit(take, "b", "alice", 60): "alice", pool.submit(take, "a", "bob", 60): "bob"}
        refused = next(as_completed(answers))
        assert refused.result().json["code"] == "lock_deadlock"
        owner = answers[refused]
        node.post("/lock/release", {"resource": "a" if owner == "alice" else "b", "owner": owner})


@pytest.mark.release
def test_alerts_are_raised_by_deadlocks_by_lost_data_and_by_copies_that_are_out_of_date(
    watched: Watched, server: RedisServer
) -> None:
    node, prometheus = watched.nodes[0], watched.prometheus
    wait_until(lambda: prometheus.firing == set(), "the alerts of the start to end", SOON_S)
    run_into_a_deadlock(node)
    wait_until(lambda: prometheus.firing == {"SimpulDeadlocks"}, "the alert of the deadlock alone", SOON_S)

    redis = server.kept_client()

    def is_stale_copy_reported() -> bool:
        """A node that stalls drops the copy before its audit sees it. Then another one is made."""
        if not node.ok("/cache/get", key="evicted")["found"]:
            node.ok("/cache/put", key="evicted", value=1)
            wait_until(lambda: node.ok("/cache/get", key="evicted")["source"] == "local", "a copy for readers")
            redis.delete(*redis.scan_iter("*evicted*"))
        return prometheus.finds('ALERTS{alertname="SimpulNearCacheStale"}')

    wait_until(is_stale_copy_reported, "the alert of the copy", SOON_S)

    (found,) = prometheus.get("query?query=max(simpul_generation)")["result"]
    generation = int(found["value"][1])
    for lost in range(1, 4):
        assert "SimpulGenerationsRise" not in prometheus.firing, lost
        redis.flushall()
        begun = f"min(simpul_generation)=={generation + lost}"
        wait_until(partial(prometheus.finds, begun), f"generation {generation + lost} on all nodes", SOON_S)
    wait_until(lambda: "SimpulGenerationsRise" in prometheus.firing, "the alert of the generations", SOON_S)


def difference(tmp_path: Path, alert: str, series: dict[str, str], time: str, expected: list[dict[str, str]]) -> str:
    """How the alerts at this time differ from the expected labels. `series` has a value for every 15 seconds."""
    program = shutil.which("promtool")
    if program is None:
        pytest.skip("no promtool on this machine (Debian: apt-get install prometheus)")
    rule = next(rule for rule in ALERTS if rule["alert"] == alert)
    found = [{"exp_labels": {**rule["labels"], **labels}} for labels in expected]
    rules = {"groups": [{"name": "one", "rules": [{**rule, "annotations": {}}]}]}
    (tmp_path / "rules.yml").write_text(yaml.safe_dump(rules))
    test = {
        "interval": "15s",
        "input_series": [{"series": name, "values": values} for name, values in series.items()],
        "alert_rule_test": [{"eval_time": time, "alertname": alert, "exp_alerts": found}],
    }
    (tmp_path / "test.yml").write_text(yaml.safe_dump({"rule_files": ["rules.yml"], "tests": [test]}))
    command = [program, "test", "rules", str(tmp_path / "test.yml")]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    return "" if done.returncode == 0 else done.stdout + done.stderr


def test_the_blocked_lock_alert_fires_even_if_waiters_pause_between_requests(tmp_path: Path) -> None:
    values = "240 stale _ _ 300 stale _ _ 360 stale _ _ 420 stale" + " _" * 40
    series, blocked = {'simpul_lock_blocked_seconds{lock="report"}': values}, [{"lock": "report"}]
    for time, expected in (("1m", []), ("2m45s", blocked), ("3m30s", blocked), ("10m", [])):
        assert not difference(tmp_path, "SimpulLockBlocked", series, time, expected), time


@pytest.mark.parametrize(
    ("losses", "generations", "raised"),
    [
        (0, 0, ""),
        (0, 1, "SimpulRedisRestarted"),
        (1, 1, "SimpulDataLost"),
        (1, 2, "SimpulDataLost SimpulRedisRestarted"),
    ],
)
@pytest.mark.slow
def test_a_restart_that_may_have_lost_nothing_has_an_alert_of_its_own(
    tmp_path: Path, losses: int, generations: int, raised: str
) -> None:
    series = {"simpul_recent_data_losses": f"{losses}x9", "simpul_recent_generations": f"{generations}x9"}
    for alert in ("SimpulDataLost", "SimpulRedisRestarted"):
        assert not difference(tmp_path, alert, series, "1m", [{}] if alert in raised else []), alert


@pytest.mark.parametrize(
    ("alert", "series", "labels"),
    [
        ("SimpulRedisMemoryHigh", 'simpul_store_warning{kind="memory"}', {}),
        ("SimpulNoFailover", 'simpul_store_warning{kind="no_failover"}', {}),
        ("SimpulFailoverBlocked", "simpul_failover_blocked", {}),
        ("SimpulReplicaSlow", 'simpul_store_warning{kind="slow_replica"}', {}),
        (
            "SimpulRedisDiskFault",
            'simpul_redis_disk_fault{server="a:6379",fault="slow"}',
            {"server": "a:6379", "fault": "slow"},
        ),
        ("SimpulTopicWithoutWorker", 'simpul_topic_without_worker{topic="orders"}', {"topic": "orders"}),
        ("SimpulVoterUnreachable", 'simpul_voter_unreachable{peer="n3"}', {"peer": "n3"}),
        ("SimpulLeaseFileUnwritable", 'simpul_node_warning{kind="lease_file"}', {"kind": "lease_file"}),
        ("SimpulBackupFailed", 'simpul_node_warning{kind="backup"}', {"kind": "backup"}),
    ],
)
def test_early_warning_alerts_only_when_it_lasts(
    tmp_path: Path, alert: str, series: str, labels: dict[str, str]
) -> None:
    assert not difference(tmp_path, alert, {series: "0x38 1 1"}, "10m", [])
    assert not difference(tmp_path, alert, {series: "0x8 1x32"}, "10m", [labels])


@pytest.mark.parametrize(("alert", "days"), [("SimpulCertificateExpiring", 30), ("SimpulCertificateExpiryImminent", 3)])
def test_certificate_alert_fires_its_days_ahead(tmp_path: Path, alert: str, days: int) -> None:
    series = {'simpul_certificate_left_seconds{certificate="ca"}': f"{days * 86_400 + 60}-15x40"}
    assert not difference(tmp_path, alert, series, "0m", [])
    assert not difference(tmp_path, alert, series, "5m", [{"certificate": "ca"}])


@pytest.mark.slow
@pytest.mark.parametrize(
    ("failed", "done", "fires"),
    [
        pytest.param("0+2x160", "0+1x160", True, id="steady"),
        pytest.param("_x130 50x30", "_x130 25x30", True, id="one burst in a new series"),
        pytest.param("0x100 0+2x60", "9000+1x160", True, id="after a good past"),
        pytest.param("0+1x160", "0+2x160", False, id="mostly done on another node"),
        pytest.param("_x130 4x30", "_x130 0x30", False, id="few attempts"),
        pytest.param("9000x160", "0+1x160", False, id="recovered"),
    ],
)
def test_failing_task_alert_follows_the_recent_share(tmp_path: Path, failed: str, done: str, fires: bool) -> None:
    name = 'simpul_task_attempts_total{{topic="t",task="ship",outcome="{}",instance="{}"}}'.format
    series = {name("failed", "n1"): failed, name("done", "n2"): done}
    assert not difference(tmp_path, "SimpulTaskFailing", series, "40m", [{"topic": "t", "task": "ship"}] * fires)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("failed", "runs", "fires"),
    [
        pytest.param("_x130 27x30", "_x130 159x30", False, id="durable task in a new series"),
        pytest.param("0+1x160", "0+2x160", False, id="half of the runs"),
        pytest.param("0+2x160", "0+3x160", True, id="most runs"),
        pytest.param("0+2x160", "0x160", True, id="no run times"),
        pytest.param("0x70 0+2x90", "0+90x70 6300+2x90", True, id="after many suspended runs"),
    ],
)
def test_failing_task_alert_counts_suspended_runs(tmp_path: Path, failed: str, runs: str, fires: bool) -> None:
    series = {
        'simpul_task_attempts_total{topic="t",task="ship",outcome="failed"}': failed,
        'simpul_task_run_seconds_count{topic="t",task="ship"}': runs,
        'simpul_task_run_seconds_count{topic="t",task="other"}': "0+100x160",
    }
    assert not difference(tmp_path, "SimpulTaskFailing", series, "40m", [{"topic": "t", "task": "ship"}] * fires)


def test_blocked_lock_alert_leaves_out_leaders_and_the_locks_that_the_runbook_adds(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    alert = "SimpulLockBlocked"
    guide = (ROOT / "docs/guide/locks.md").read_text()
    leaders = re.findall(r'lock\("([^"]*leader[^"]*)"', guide)
    run_once = re.findall(r'lock[ (]"?([\w-]+)(?:", | --)once', guide)
    assert leaders
    assert len(run_once) > 1
    blocked = [{"lock": name} for name in ("leaderboard", "team-leader-report", "backup")]
    names = [*leaders, *run_once, "billing-leader", *(labels["lock"] for labels in blocked)]
    series = {f'simpul_lock_blocked_seconds{{lock="{name}"}}': "301+15x9" for name in names}
    assert not difference(tmp_path, alert, series, "1m", blocked)

    (matcher,) = re.findall(r"`(\{lock!~.*?\})`", page("docs/operate/runbook.md").section(alert))
    (rule,) = (rule for rule in ALERTS if rule["alert"] == alert)
    monkeypatch.setitem(rule, "expr", re.sub(r"\{lock!~.*?\}", matcher, rule["expr"]))
    assert not difference(tmp_path, alert, series, "1m", blocked[:-1])


def test_example_configuration_scrapes_at_least_once_a_minute() -> None:
    """test_alert_gaps.py runs the alerts at that interval. At a longer one, `rate(…[2m])` can lack its two samples."""
    section = page("docs/operate/prometheus.md").text
    (interval_s,) = re.findall(r"^ +scrape_interval: (\d+)s$", section, re.MULTILINE)
    assert int(interval_s) <= 60


def test_every_alert_leads_to_its_chapter() -> None:
    chapters = re.findall(r"^### (Simpul\w+)$", (ROOT / "docs/operate/runbook.md").read_text(), re.MULTILINE)
    assert chapters == [rule["alert"] for rule in ALERTS]
    for rule in ALERTS:
        assert rule["annotations"]["page"] == f"docs/operate/runbook.md#{rule['alert'].lower()}"
