"""The Prometheus alert rules of docker/observability."""

import yaml

from tests.harness.support import ROOT

FOLDER = ROOT / "docker/observability"
RULES = yaml.safe_load((FOLDER / "alerts.yml").read_text())
ALERTS = [rule for group in RULES["groups"] for rule in group["rules"]]
