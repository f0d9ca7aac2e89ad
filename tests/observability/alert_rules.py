"""The Prometheus alert rules of docker/observability, and a way to run them with promtool."""

import json
import shutil
import subprocess
from pathlib import Path
from typing import Any

import pytest
import yaml

from tests.harness.support import ROOT

FOLDER = ROOT / "docker/observability"
RULES = yaml.safe_load((FOLDER / "alerts.yml").read_text())
ALERTS = [rule for group in RULES["groups"] for rule in group["rules"]]


def _labels(alert: str, topic: str) -> str:
    """An alert that is not about a topic has an empty one."""
    return f'{{alertname="{alert}",topic="{topic}"}}' if topic else f'{{alertname="{alert}"}}'


def assert_alerts(
    folder: Path,
    series: dict[str, str],
    interval_s: int,
    expected: dict[str, set[tuple[str, str]]],
    names: set[str],
    *,
    all_rules: list[dict[str, Any]] = ALERTS,
) -> None:
    """Run the rules of these `names` over `series`, which has a value for every `interval_s` seconds.

    `expected` has the alerts and topics that fire at a time such as `20m`, or that have fired up to `until 20m`.
    """
    if not shutil.which("promtool"):
        pytest.skip("no promtool on this machine (Debian: apt-get install prometheus)")
    rules = [rule for rule in all_rules if rule["alert"] in names]
    checks = []
    for time, alerts in expected.items():
        firing = 'ALERTS{alertstate="firing"}'
        selected = f"count_over_time({firing}[1d])" if time.startswith("until ") else firing
        samples = [{"labels": _labels(alert, topic), "value": 1} for alert, topic in alerts]
        query = f"group by (alertname, topic) ({selected})"
        checks.append({"expr": query, "eval_time": time.removeprefix("until "), "exp_samples": samples})
    test = {
        "interval": f"{interval_s}s",
        "input_series": [{"series": name, "values": values} for name, values in series.items()],
        "promql_expr_test": checks,
    }
    suite = {"rule_files": ["rules.yml"], "evaluation_interval": f"{interval_s}s", "tests": [test]}
    (folder / "rules.yml").write_text(json.dumps({"groups": [{"name": "simpul", "rules": rules}]}))
    (folder / "test.yml").write_text(json.dumps(suite))
    command = ["promtool", "test", "rules", str(folder / "test.yml")]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
