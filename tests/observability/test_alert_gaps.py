"""Each alert with a gap in its series, and with a single bad sample, on the virtual time of promtool."""

import json
import shutil
import subprocess
from itertools import accumulate
from pathlib import Path
from typing import Any, NamedTuple

import pytest

from tests.observability.alert_rules import ALERTS

pytestmark = pytest.mark.skipif(not shutil.which("promtool"), reason="no promtool (Debian: apt-get install prometheus)")


class Signal(NamedTuple):
    """The series that raises an alert. The values of a counter are its increments. None: the series is absent."""

    series: str
    good: int | None = 0
    bad: int = 1


SIGNALS = {
    "SimpulNodeDown": Signal('up{job="simpul"}', good=1, bad=0),
    "SimpulVoterUnreachable": Signal("simpul_voter_unreachable"),
    "SimpulRedisAway": Signal("simpul_store_up", good=1, bad=0),
    "SimpulRedisUnsafe": Signal('simpul_unaccepted_risk{risk="eviction"}'),
    "SimpulRedisMemoryHigh": Signal('simpul_store_warning{kind="memory"}'),
    "SimpulNoFailover": Signal('simpul_store_warning{kind="no_failover"}'),
    "SimpulFailoverBlocked": Signal("simpul_failover_blocked"),
    "SimpulReplicaSlow": Signal('simpul_store_warning{kind="slow_replica"}'),
    "SimpulRedisDiskFault": Signal('simpul_redis_disk_fault{server="a:6379",fault="slow"}'),
    "SimpulNoLeader": Signal("simpul_raft_has_leader", good=1, bad=0),
    "SimpulLocksHeldBack": Signal("simpul_quarantine_left_seconds"),
    "SimpulDataLost": Signal("simpul_recent_data_losses"),
    "SimpulRedisRestarted": Signal("simpul_recent_generations"),
    "SimpulRequestsFail": Signal('simpul_answers_total{status="503"}'),
    "SimpulTopicStuck": Signal("simpul_topic_ready_age_seconds", good=None, bad=301),
    "SimpulTopicWithoutWorker": Signal("simpul_topic_without_worker", good=None),
    "SimpulTopicsNotCounted": Signal("simpul_topics_counted", good=1, bad=0),
    "SimpulTopicFull": Signal('simpul_answers_total{endpoint="/queue/publish",status="429"}'),
    "SimpulDeliveryLasts": Signal("simpul_topic_longest_delivery_seconds", bad=1801),
    "SimpulDeadLetters": Signal("simpul_topic_dead_letters"),
    "SimpulTaskFailing": Signal('simpul_task_attempts_total{outcome="failed"}', bad=3),
    "SimpulLockBlocked": Signal("simpul_lock_blocked_seconds", good=None, bad=301),
    "SimpulDeadlocks": Signal("simpul_deadlocks_total"),
    "SimpulGenerationsRise": Signal("simpul_recent_generations", bad=3),
    "SimpulNearCacheStale": Signal("simpul_near_cache_audit_broken_total"),
    "SimpulCertificateExpiring": Signal("simpul_certificate_left_seconds", good=10**7),
    "SimpulCertificateExpiryImminent": Signal("simpul_certificate_left_seconds", good=10**7),
    "SimpulLeaseFileUnwritable": Signal('simpul_node_warning{kind="lease_file"}'),
    "SimpulBackupFailed": Signal('simpul_node_warning{kind="backup"}'),
}
SLOW_ALERTS = {
    "SimpulTopicLosesMessages",
    "SimpulKeyBlocked",
    "SimpulTopicPaused",
    "SimpulNamesHidden",
    "SimpulJobsAwaitDeploy",
}
"""These need several series, or longer than the scrapes below. test_topic_alerts.py tests them with gaps."""
RULES = [rule for rule in ALERTS if rule["alert"] not in SLOW_ALERTS]


def input_series(signal: Signal, scrapes: str) -> dict[str, str]:
    """`scrapes` has a character for every 15 s: `.` is good, `X` is bad, `_` lacks the series, and ` ` is no scrape.

    Each scrape comes 10 s before an evaluation, because an aligned one would pass with too short a window.
    """
    values = [signal.bad if scrape == "X" else signal.good for scrape in scrapes]
    if "_total" in signal.series:
        values = list(accumulate(value or 0 for value in values))
    gap = "_" if signal.series.startswith("up{") else "stale"  # a failed scrape has `up`, too
    samples = [
        {"_": gap, " ": "_"}.get(scrape, "stale" if value is None else value)
        for scrape, value in zip(scrapes, values, strict=True)
    ]
    return {"series": signal.series, "values": " ".join(f"_ {sample} _" for sample in samples)}


def case(alert: str, scrapes: str, condition: str) -> dict[str, Any]:
    """A test that the condition holds after the last scrape. FIRING stands for the series of the firing alert."""
    series = [input_series(SIGNALS[alert], scrapes)]
    if alert == "SimpulRedisRestarted":
        series.append(input_series(Signal("simpul_recent_data_losses", bad=0), scrapes))
    query = condition.replace("FIRING", f'ALERTS{{alertname="{alert}",alertstate="firing"}}')
    check = {"expr": f"count({query})", "eval_time": f"{15 * len(scrapes)}s", "exp_samples": [{"value": 1}]}
    return {"name": scrapes, "interval": "5s", "input_series": series, "promql_expr_test": [check]}


@pytest.mark.first_cases(6)
@pytest.mark.slow
@pytest.mark.parametrize("rule", RULES, ids=lambda rule: rule["alert"])
def test_alert_bridges_gaps_and_ignores_one_bad_sample_if_it_has_a_for(rule: dict[str, Any], tmp_path: Path) -> None:
    fires_steadily, has_fired = "count_over_time(FIRING[119s]) == 8", "count_over_time(FIRING[1h])"
    after_one_sample = f"absent({has_fired})" if "for" in rule else has_fired
    conditions = {
        "XXX_" * 10: fires_steadily,
        "X   " * 10: fires_steadily,
        "....X" + "." * 30: after_one_sample,
        "....X_" + "." * 30: after_one_sample,
        "X" * 30 + "." * 100: "absent(FIRING)",
    }
    tests = [case(rule["alert"], scrapes, condition) for scrapes, condition in conditions.items()]
    suite = {"rule_files": ["rules.yml"], "evaluation_interval": "15s", "tests": tests}
    (tmp_path / "rules.yml").write_text(json.dumps({"groups": [{"name": "simpul", "rules": [rule]}]}))
    (tmp_path / "test.yml").write_text(json.dumps(suite))
    command = ["promtool", "test", "rules", str(tmp_path / "test.yml")]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
