"""A real Prometheus that scrapes a cluster of real nodes."""

import shutil
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any, NamedTuple
from urllib.parse import quote

import pytest
import yaml

from tests.harness.support import NodeProcess, RedisServer, call, founders, free_port, free_ports, running, wait_until
from tests.observability.alert_rules import FOLDER

(POD_MONITOR,) = yaml.safe_load((FOLDER / "pod-monitor.yaml").read_text())["spec"]["podMetricsEndpoints"]
SOON_S = 60.0


class Prometheus(NamedTuple):
    url: str

    def get(self, path: str) -> Any:
        answer = call(f"{self.url}/api/v1/{path}")
        assert answer.status == 200, answer
        return answer.json["data"]

    def finds(self, query: str) -> bool:
        expanded = query.replace("$__rate_interval", "1m").replace("$__range", "6h")
        return bool(self.get(f"query?query={quote(expanded)}")["result"])

    @property
    def firing(self) -> set[str]:
        return {one["labels"]["alertname"] for one in self.get("alerts")["alerts"] if one["state"] == "firing"}


class Watched(NamedTuple):
    nodes: list[NodeProcess]
    prometheus: Prometheus


@contextmanager
def watched_cluster(
    tmp_path: Path, server: RedisServer, rules: str, command: tuple[str, ...] | None = None
) -> Iterator[Watched]:
    """Run three nodes with `command`, and a Prometheus with `rules` that scrapes them every second."""
    program = shutil.which("prometheus")
    if program is None:
        pytest.skip("no prometheus on this machine (Debian: apt-get install prometheus)")
    port, ports = free_port(), free_ports(3)
    nodes = founders(tmp_path, server.url)
    for node, metrics_port in zip(nodes, ports, strict=True):
        node.env["METRICS_PORT"] = str(metrics_port)
        node.command = command or node.command
    with running(nodes):
        targets = [f"127.0.0.1:{one}" for one in ports]
        # As the Prometheus Operator configures it: its own label, then the rules of the PodMonitor.
        relabelings = [{"target_label": "endpoint", "replacement": "metrics"}, *POD_MONITOR["relabelings"]]
        job = {"job_name": "simpul", "static_configs": [{"targets": targets}], "relabel_configs": relabelings}
        settings = {
            "global": {"scrape_interval": "1s", "scrape_timeout": "1s", "evaluation_interval": "500ms"},
            "rule_files": ["alerts.yml"],
            "scrape_configs": [job],
        }
        (tmp_path / "prometheus.yml").write_text(yaml.safe_dump(settings))
        (tmp_path / "alerts.yml").write_text(rules)
        options = (
            f"--config.file={tmp_path / 'prometheus.yml'}",
            f"--storage.tsdb.path={tmp_path / 'metrics'}",
            f"--web.listen-address=127.0.0.1:{port}",
            "--log.level=error",
        )
        process = subprocess.Popen([program, *options])
        try:
            prometheus = Prometheus(f"http://127.0.0.1:{port}")
            wait_until(lambda: _scrapes(prometheus), "Prometheus to scrape all nodes", SOON_S)
            yield Watched(nodes, prometheus)
        finally:
            process.terminate()
            process.wait()


def _scrapes(prometheus: Prometheus) -> bool:
    try:
        return call(f"{prometheus.url}/-/ready").status == 200 and prometheus.finds('sum(up{job="simpul"}) == 3')
    except OSError:
        return False
