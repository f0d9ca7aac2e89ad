"""Incidents and their healthy twins with real workers, nodes and Prometheus. The rules run 30 times as fast."""

import os
import re
import subprocess
import sys
from functools import partial
from pathlib import Path
from urllib.parse import quote

import pytest
import yaml

from tests.harness.support import RedisServer, wait_until
from tests.observability.alert_rules import ALERTS
from tests.observability.prometheus_server import Prometheus, watched_cluster

pytestmark = [pytest.mark.release, pytest.mark.timeout(400)]

SPEED = 30
FAST_NODE = (
    *(sys.executable, "-P", "-W", "error", "-c"),
    "from simpul_server import cli; from simpul_server.lock.deadlock import blocked_locks; "
    "from simpul_server.queue.listing import unattended; "
    f"blocked_locks.SHOWN_FROM_S /= {SPEED}; unattended.BACKLOG_AGE_MS //= {SPEED}; cli.main()",
    "node",
)
INCIDENTS = {
    ("SimpulTopicStuck", "rate-too-low"),
    ("SimpulTopicStuck", "dead-worker"),
    ("SimpulTopicStuck", "forgotten-pause"),
    ("SimpulKeyBlocked", "key-falls-behind"),
    ("SimpulTaskFailing", "failing"),
    ("SimpulLockBlocked", "report"),
}
EVIDENCE_OF_TWINS = (
    'simpul_topic_ready_age_seconds{topic="newsletter"} > 60',
    'simpul_topic_waiting_messages{topic="one-burst"} > 100',
    'simpul_task_attempts_total{topic="key-keeps-up",outcome="done"} > 20',
    'simpul_task_attempts_total{topic="mostly-postponed",outcome="failed"} > 20',
    'simpul_lock_blocked_seconds{lock="leader"} > 60',
)


def fast_rules() -> str:
    """The rules of the incidents, with all their durations and thresholds of age divided by SPEED."""
    names = {alert for alert, _ in INCIDENTS}
    rules = [rule for rule in ALERTS if rule["alert"] in names]
    text = yaml.safe_dump({"groups": [{"name": "simpul", "rules": rules}]}, width=10_000)
    unit_s = {"m": 60, "h": 3_600}
    text = re.sub(r"\b(\d+)([mh])\b", lambda found: f"{int(found[1]) * unit_s[found[2]] // SPEED}s", text)
    return re.sub(r"(?<=[<>] )(300|900|86400)\b", lambda found: str(int(found[1]) // SPEED), text)


def have_fired(prometheus: Prometheus) -> set[tuple[str, str]]:
    query = quote('count_over_time(ALERTS{alertstate="firing"}[1h])')
    alerts = (series["metric"] for series in prometheus.get(f"query?query={query}")["result"])
    return {(labels["alertname"], labels.get("topic") or labels["lock"]) for labels in alerts}


def test_incidents_of_real_workers_raise_their_alerts_and_healthy_twins_raise_none(
    tmp_path: Path, server: RedisServer
) -> None:
    with (
        watched_cluster(tmp_path, server, fast_rules(), FAST_NODE) as (nodes, prometheus),
        (tmp_path / "programs.log").open("w") as log,
    ):
        command = [sys.executable, Path(__file__).with_name("incident_programs.py")]
        programs = subprocess.Popen(command, env=os.environ | {"SIMPUL_URL": nodes[0].url}, stderr=log)
        try:
            wait_until(lambda: have_fired(prometheus) >= INCIDENTS, "the alerts of all incidents", 240)
            for query in EVIDENCE_OF_TWINS:
                wait_until(partial(prometheus.finds, query), query, 120)
            assert have_fired(prometheus) == INCIDENTS
        finally:
            programs.kill()
            programs.wait()
