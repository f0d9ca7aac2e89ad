"""The alerts of docker/observability/alerts.yml as a resource of the Prometheus Operator, and for the Helm chart."""

import re
import textwrap

from tools.generate import ROOT

_HEAD = """\
# Made from alerts.yml by `make generate`. It needs the Prometheus Operator: docs/operate/kubernetes.md#operate-it
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: simpul
spec:
"""


def _groups() -> str:
    alerts = (ROOT / "docker/observability/alerts.yml").read_text(encoding="utf-8")
    return alerts[alerts.index("groups:\n") :]


def _prometheus_rule() -> str:
    return _HEAD + textwrap.indent(_groups(), "  ")


def _chart_alerts() -> str:
    """Each selector and each alert gets the label of one release, so that two releases do not mix their metrics."""

    def with_release(metric: re.Match[str]) -> str:
        matchers = ",".join(filter(None, ('simpul_release="RELEASE"', metric[2])))
        return f"{metric[1]}{{{matchers}}}"

    groups = re.sub(r"\b(simpul_\w+|up(?=\{))(?:\{([^}]*)\})?", with_release, _groups())
    groups = groups.replace("labels: { ", 'labels: { simpul_release: "RELEASE", ')
    return (
        "# Made from docker/observability/alerts.yml by `make generate`. The chart replaces the label's value.\n"
        + groups
    )


FILES = {
    "docker/observability/prometheus-rule.yaml": _prometheus_rule,
    "docker/helm/simpul/files/alerts.yaml": _chart_alerts,
}
