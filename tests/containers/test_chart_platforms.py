"""The Helm chart with the values that platforms need, as a dependency, and with the values of its first release."""

import shutil
import subprocess
from pathlib import Path
from typing import Any

import pytest
import yaml

from tests.containers.rendered_chart import CHART, HELM_MARKS, OWN_SECRETS, helm, manifests_of, pods, render
from tests.harness.nodes.releases import COMMITS
from tests.harness.support import ROOT

pytestmark = HELM_MARKS


FIRST_RELEASE = COMMITS["0.11.0"]


@pytest.fixture(scope="module")
def platform() -> dict[str, Any]:
    file = Path(__file__).with_name("platform-values.yaml")
    return manifests_of(helm("template", "-n", "team", "-f", str(file), "shop", values="nodes.learners=1"))


def test_chart_with_platform_values_is_valid(platform: dict[str, Any]) -> None:
    schemas = pytest.importorskip("kubernetes_validate")
    for manifest in platform.values():
        if not manifest["apiVersion"].startswith("monitoring."):
            schemas.validate(manifest, "1.30", strict=True)


def test_platform_values_reach_every_pod_and_add_to_its_affinity(platform: dict[str, Any]) -> None:
    assert len(pods(platform)) == 6
    for name, pod in pods(platform).items():
        spec = pod["spec"]
        assert pod["metadata"]["labels"].items() >= {"team": "payments", "sidecar.istio.io/inject": "true"}.items()
        assert pod["metadata"]["annotations"].items() >= {"owner": "a: b", "revision": "20310501"}.items()
        assert spec["priorityClassName"] == "critical"
        assert f"ServiceAccount/{spec['serviceAccountName']}" in platform
        assert set(spec["securityContext"]) == {"runAsNonRoot", "seccompProfile"}
        (terms,) = spec["affinity"]["podAntiAffinity"].values()
        own = ["kubernetes.io/hostname"] if name.startswith("StatefulSet/") else []
        assert [term["topologyKey"] for term in terms] == [*own, "rack"]


def test_labels_reach_every_object_but_no_selector_or_claim(platform: dict[str, Any]) -> None:
    for manifest in platform.values():
        assert manifest["metadata"]["labels"]["team"] == "payments"
    for name, plain in render(OWN_SECRETS).items():
        for field in {"selector", "podSelector", "volumeClaimTemplates"}.intersection(plain.get("spec", ())):
            assert platform[name]["spec"][field] == plain["spec"][field]


def test_every_port_of_a_service_declares_tls(platform: dict[str, Any]) -> None:
    ports = [port for found in platform.values() if found["kind"] == "Service" for port in found["spec"]["ports"]]
    expected = {("http", "https"), ("nodes", "tls"), ("redis", "tls")}
    assert {(port["name"], port["appProtocol"]) for port in ports} == expected


def test_nodes_get_ingress_hosts_extra_variables_and_ipv6_addresses(platform: dict[str, Any]) -> None:
    settings = platform["ConfigMap/shop-simpul"]["data"]
    assert settings["SIMPUL_HOSTS"].endswith(",one.example.org,two.example.org")
    assert settings["SIMPUL_HOST"] == "::"
    (learner,) = pods(platform)["Deployment/shop-simpul-learners"]["spec"]["containers"]
    assert {"name": "SELF_URL", "value": "https://[$(POD_IP)]:8001"} in learner["env"]
    assert {"name": "NUMBER", "value": "0"} in learner["env"]
    assert learner["envFrom"] == [{"secretRef": {"name": "tracing"}}, {"configMapRef": {"name": "shop-simpul"}}]


def test_backup_pod_passes_the_network_policy_and_is_behind_no_service(platform: dict[str, Any]) -> None:
    labels = pods(platform)["CronJob/shop-simpul-backup"]["metadata"]["labels"]
    rule = {"from": [{"podSelector": {"matchLabels": {"app": labels["app"]}}}], "ports": [{"port": 6379}]}
    assert rule in platform["NetworkPolicy/shop-simpul-redis"]["spec"]["ingress"]
    assert not platform["Service/shop-simpul"]["spec"]["selector"].items() <= labels.items()


@pytest.mark.skipif(not shutil.which("promtool"), reason="no promtool (Debian: apt-get install prometheus)")
def test_backup_alert_fires_for_a_failed_overdue_or_unknown_backup(platform: dict[str, Any], tmp_path: Path) -> None:
    planned = {"next_schedule_time": 86_400, "status_active": 0}
    started = planned | {"status_last_schedule_time": 100}
    cases = {
        "before the first run": (planned, False),
        "running": (started | {"status_active": 1}, False),
        "succeeded": (started | {"status_last_successful_time": 110}, False),
        "the first run failed": (started, True),
        "a later run failed": (started | {"status_last_successful_time": 10}, True),
        "overdue": (planned | {"next_schedule_time": 0}, True),
        "no metrics": ({}, True),
    }
    labels, tests = '{namespace="team",cronjob="shop-simpul-backup"}', []
    for name, (metrics, fires) in cases.items():
        series = [{"series": f"kube_cronjob_{key}{labels}", "values": f"{at}+0x180"} for key, at in metrics.items()]
        samples = [{"labels": "{}", "value": 1}] if fires else []
        check = {"expr": 'count(ALERTS{alertstate="firing"})', "eval_time": "3h", "exp_samples": samples}
        tests.append({"name": name, "interval": "1m", "input_series": series, "promql_expr_test": [check]})
    (tmp_path / "rules.yml").write_text(yaml.safe_dump(platform["PrometheusRule/shop-simpul-backup"]["spec"]))
    (tmp_path / "test.yml").write_text(yaml.safe_dump({"rule_files": ["rules.yml"], "tests": tests}))
    subprocess.run(["promtool", "test", "rules", str(tmp_path / "test.yml")], check=True)


@pytest.mark.parametrize(
    ("maxmemory", "limit", "warns"),
    [
        ("4gb", "2Gi", True),
        ("1GB", "2G", True),
        ("1g", "1999999999", True),
        ("0mb", "2e9", True),
        ("768mb", "1.5Gi", False),
        ("4gb", "null", False),
    ],
)
def test_notes_and_redis_pod_warn_of_maxmemory_above_half_the_limit(maxmemory: str, limit: str, *, warns: bool) -> None:
    values = f"{OWN_SECRETS},redis.maxmemory={maxmemory},redis.resources.limits.memory={limit}"
    done = helm("install", "--dry-run=client", "shop", values=values)
    assert done.returncode == 0, done.stderr
    manifests, notes = done.stdout.split("NOTES:")
    for text in (manifests, notes):
        assert (f"maxmemory={maxmemory} " in text and f"limits.memory={limit}." in text) == warns
        assert ("WARNING" in text) == warns


@pytest.mark.parametrize("added", ["small=false", "backup.claim=b,ingress.enabled=true,ingress.hosts={a.example.org}"])
def test_reused_values_of_the_first_release_render_as_the_defaults_do(tmp_path: Path, added: str) -> None:
    chart = shutil.copytree(CHART, tmp_path / "simpul")
    old_values = subprocess.check_output(["git", "show", f"{FIRST_RELEASE}:docker/helm/simpul/values.yaml"], cwd=ROOT)
    (chart / "values.yaml").write_bytes(old_values)
    values = f"{OWN_SECRETS},{added}"
    assert manifests_of(helm("template", "-n", "team", "shop", values=values, chart=chart)) == render(values)


def test_chart_is_a_dependency_with_conditions_aliases_and_globals(tmp_path: Path) -> None:
    shutil.copytree(CHART, tmp_path / "charts/simpul")
    own = {"image": {"repository": "simpul", "tag": 1}, "enabled": True}
    values = {"jobs": own, "locks": own | {"nameOverride": "locks"}, "unused": {"enabled": False}}
    dependencies = [{"name": "simpul", "version": "*", "alias": key, "condition": f"{key}.enabled"} for key in values]
    parent = {"apiVersion": "v2", "name": "parent", "version": "1.0.0", "dependencies": dependencies}
    (tmp_path / "Chart.yaml").write_text(yaml.safe_dump(parent))
    (tmp_path / "values.yaml").write_text(yaml.safe_dump(values))
    (tmp_path / "templates").mkdir()
    (tmp_path / "templates/own.yaml").write_text(
        'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: for-{{ include "simpul.name" .Subcharts.locks }}\n'
    )
    names = set(manifests_of(helm("template", "shop", values="global.region=north", chart=tmp_path)))
    assert names >= {"StatefulSet/shop-simpul", "StatefulSet/shop-locks", "ConfigMap/for-shop-locks"}


@pytest.mark.parametrize("override", ["nameOverride", "fullnameOverride"])
def test_name_helper_ignores_the_overrides_of_a_parent_chart(tmp_path: Path, override: str) -> None:
    shutil.copytree(CHART, tmp_path / "charts/simpul")
    (tmp_path / "Chart.yaml").write_text("apiVersion: v2\nname: parent\nversion: 1.0.0\n")
    (tmp_path / "templates").mkdir()
    (tmp_path / "templates/own.yaml").write_text(
        'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: for-{{ include "simpul.name" . }}\n'
    )
    values = f"{override}=app,simpul.image.repository=simpul,simpul.image.tag=1"
    names = set(manifests_of(helm("template", "shop", values=values, chart=tmp_path)))
    assert names >= {"Service/shop-simpul", "ConfigMap/for-shop-simpul"}
