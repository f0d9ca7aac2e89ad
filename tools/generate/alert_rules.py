"""The alerts of docker/observability/alerts.yml as a resource of the Prometheus Operator."""

import textwrap

from tools.generate import ROOT

_HEAD = """\
# Made from alerts.yml by `make generate`. It needs the Prometheus Operator: docs/operate/install.md#kubernetes
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: simpul
spec:
"""


def _prometheus_rule() -> str:
    alerts = (ROOT / "docker/observability/alerts.yml").read_text(encoding="utf-8")
    return _HEAD + textwrap.indent(alerts[alerts.index("groups:\n") :], "  ")


FILES = {"docker/observability/prometheus-rule.yaml": _prometheus_rule}
