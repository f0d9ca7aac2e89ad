"""The manifests for Kubernetes are valid, and agree with the settings and the image."""

from typing import Any

import pytest
import yaml

from simpul_server.settings.definitions import SETTINGS
from tests.harness.support import ROOT

FOLDER = ROOT / "docker" / "kubernetes"
RELEASES = ("1.30", "1.37")


def _manifests() -> list[Any]:
    return [manifest for path in sorted(FOLDER.glob("*.yaml")) for manifest in yaml.safe_load_all(path.read_text())]


def _nodes() -> list[Any]:
    """The containers that run a node."""
    templates = [one["spec"]["template"] for one in _manifests() if "template" in one.get("spec", {})]
    return [container for pod in templates for container in pod["spec"]["containers"] if container["name"] == "node"]


@pytest.mark.parametrize("release", RELEASES)
@pytest.mark.slow
def test_each_manifest_is_valid(release: str) -> None:
    try:
        import kubernetes_validate
    except ImportError:
        print("skipped: the schemas of Kubernetes need `pip install kubernetes-validate`")
        pytest.skip("the schemas of Kubernetes need `pip install kubernetes-validate`")
    for manifest in _manifests():
        kubernetes_validate.validate(manifest, release, strict=True)


def test_the_manifests_set_only_what_exists() -> None:
    known = {setting.env for setting in SETTINGS}
    config_maps = {found["metadata"]["name"]: found["data"] for found in _manifests() if found["kind"] == "ConfigMap"}
    assert set(config_maps["simpul"]) <= known
    for node in _nodes():
        assert {one["name"] for one in node["env"]} - {"NAMESPACE", "POD_IP", "SIMPUL_URL"} <= known


def test_every_pod_meets_the_restricted_pod_security_level() -> None:
    for manifest in _manifests():
        if pod := manifest.get("spec", {}).get("template", {}).get("spec"):
            assert not {"hostNetwork", "hostPID", "hostIPC"} & set(pod)
            assert all(set(volume) <= {"name", "emptyDir", "secret"} for volume in pod.get("volumes", ()))
            for container in pod["containers"]:
                context = {**pod["securityContext"], **container["securityContext"]}
                assert (context["runAsNonRoot"], context["allowPrivilegeEscalation"]) == (True, False)
                assert context["seccompProfile"] == {"type": "RuntimeDefault"}
                assert context["capabilities"] == {"drop": ["ALL"]}


def test_no_manifest_sends_keys_in_clear_text() -> None:
    assert [manifest["metadata"]["name"] for manifest in _manifests() if "http://" in str(manifest)] == []


def test_prometheus_rule_has_the_alerts() -> None:
    folder = ROOT / "docker/observability"
    rule, alerts = (yaml.safe_load((folder / name).read_text()) for name in ("prometheus-rule.yaml", "alerts.yml"))
    assert (rule["kind"], rule["spec"]) == ("PrometheusRule", alerts)


def test_voters_and_learners_run_alike() -> None:
    learner, voter = _nodes()
    del voter["readinessProbe"]["initialDelaySeconds"]
    assert {**voter, "env": []} == {**learner, "env": []}


def test_pod_monitor_scrapes_every_node_in_the_job_of_the_alerts() -> None:
    monitor = yaml.safe_load((ROOT / "docker/observability/pod-monitor.yaml").read_text())["spec"]
    (endpoint,) = monitor["podMetricsEndpoints"]
    pods = [manifest["spec"]["template"] for manifest in _manifests() if "template" in manifest.get("spec", {})]
    selected = [pod for pod in pods if monitor["selector"]["matchLabels"].items() <= pod["metadata"]["labels"].items()]
    assert [container for pod in selected for container in pod["spec"]["containers"]] == _nodes()
    assert {pod["metadata"]["labels"][monitor["jobLabel"]] for pod in selected} == {"simpul"}
    for node in _nodes():
        assert {"name": endpoint["port"], "containerPort": 9001} in node["ports"]
