"""Renders the Helm chart, and reads its manifests."""

import functools
import re
import shutil
import subprocess
from pathlib import Path
from typing import Any

import pytest
import yaml

from tests.harness.support import ROOT

HELM_MARKS = [pytest.mark.slow, pytest.mark.skipif(not shutil.which("helm"), reason="there is no helm: make helm")]

CHART = ROOT / "docker/helm/simpul"
MONITORING = "monitoring.podMonitor=true,monitoring.alerts=true"
OWN_SECRETS = "existingSecret=own,tls.existingSecret=own-tls"


def helm(*arguments: str, values: str, chart: Path = CHART) -> subprocess.CompletedProcess[str]:
    command = ["helm", *arguments, str(chart), "--set", "image.repository=simpul,image.tag=local", "--set", values]
    return subprocess.run(command, capture_output=True, text=True, check=False)


@functools.cache
def render(values: str = MONITORING, release: str = "shop") -> dict[str, Any]:
    return manifests_of(helm("template", "--namespace", "team", release, values=values))


def manifests_of(done: subprocess.CompletedProcess[str]) -> dict[str, Any]:
    """The manifests by `Kind/name`."""
    assert done.returncode == 0, done.stderr
    return {f"{found['kind']}/{found['metadata']['name']}": found for found in yaml.safe_load_all(done.stdout) if found}


def pods(manifests: dict[str, Any]) -> dict[str, Any]:
    workloads = {name: found for name, found in manifests.items() if re.match(r"(StatefulSet|Deployment|Pod)/", name)}
    for name, found in manifests.items():
        if found["kind"] == "CronJob":
            workloads[name] = found["spec"]["jobTemplate"]
        elif name.endswith("-volume-pod"):
            workloads[name] = yaml.safe_load(found["data"]["pod"])
    return {name: found["spec"].get("template", found) for name, found in workloads.items()}
