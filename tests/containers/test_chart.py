"""The Helm chart passes `helm lint`, and what it renders is valid and agrees with the kustomize files."""

import json
import re

import pytest
import yaml

from simpul_server.settings import redis_url
from simpul_server.settings.definitions import SETTINGS
from tests.containers.rendered_chart import HELM_MARKS, MONITORING, OWN_SECRETS, helm, pods, render
from tests.harness.support import ROOT

pytestmark = HELM_MARKS


GROUP = f"{OWN_SECRETS},backup.claim=backups"
OWN_REDIS = f"{OWN_SECRETS},redis.urlSecret=own-redis,backup.claim=backups"
PLACEMENT = (
    f"{OWN_SECRETS},imagePullSecrets[0].name=login,tolerations[0].key=dedicated,nodeSelector.disk=ssd,"
    "nodes.storage.className=slow,redis.storage.className=fast,redis.image=pinned:1"
)


def test_chart_passes_helm_lint() -> None:
    done = helm("lint", "--strict", values=MONITORING)
    assert done.returncode == 0, done.stdout


@pytest.mark.parametrize("values", [MONITORING, PLACEMENT, GROUP, OWN_REDIS, f"{OWN_SECRETS},small=true"])
def test_rendered_chart_is_valid_and_restricted(values: str) -> None:
    schemas = pytest.importorskip("kubernetes_validate")
    for manifest in render(values).values():
        if not manifest["apiVersion"].startswith("monitoring."):
            schemas.validate(manifest, "1.30", strict=True)
    for pod in pods(render(values)).values():
        for container in pod["spec"]["containers"]:
            context = pod["spec"]["securityContext"] | container["securityContext"]
            assert (context["runAsNonRoot"], context["allowPrivilegeEscalation"]) == (True, False)
            assert (context["seccompProfile"], context["capabilities"]) == (
                {"type": "RuntimeDefault"},
                {"drop": ["ALL"]},
            )


@pytest.mark.parametrize(
    ("values", "named"),
    [
        ("smal=true", "smal"),
        ("redis.storage.class=fast", "class"),
        ("nodes.resources.request.cpu=1", "request"),
        ("redis.settings.replicaof=other", "replicaof"),
        ("redis.failover=raft", "failover"),
        ("redis.failover=sentinel", "docker/helm/stop-in-sync shop-simpul simpul:local"),
        ("redis.settings.appendonly=no", "add `crash` to nodes.settings.SIMPUL_ACCEPT_RISKS"),
        ("redis.settings.no-appendfsync-on-rewrite=yes", "add `crash`"),
        ("small=true,redis.settings.maxmemory-policy=allkeys-lru", "add `eviction`"),
        ("nodes.extraEnv[0].name=SIMPUL_ACCEPT_RISKS", "to nodes.settings"),
        ("redis.settings.replica-announce-ip=other", "replica-announce-ip"),
        ("nodes.settings.SIMPUL_DURABILITY=primary", "SIMPUL_DURABILITY"),
        ("nodes.settings.SIMPUL_DURABILITY= primary\n", "SIMPUL_DURABILITY"),
        ("nodes.settings.SIMPUL_DURABILITY='primary'", "SIMPUL_DURABILITY"),
        ('nodes.settings.SIMPUL_DURABILITY=" Primary"', "SIMPUL_DURABILITY"),
        (
            "nodes.extraEnv[0].name=SIMPUL_DURABILITY,nodes.extraEnv[0].value=Primary",
            "SIMPUL_DURABILITY",
        ),
        ("nodes.settings.PEERS=other", "PEERS"),
        ("nodes.extraEnv[0].name=REDIS_URL", "REDIS_URL"),
        ("commonLabels.app=shop", "`app`"),
        ("ingress.enabled=true", "ingress.hosts"),
        ("image.repository=", "image.repository"),
        ("monitoring.alerts=true", "monitoring.podMonitor"),
    ],
)
def test_wrong_value_is_refused_by_name(values: str, named: str) -> None:
    done = helm("template", "shop", values=f"{OWN_SECRETS},{values}")
    assert done.returncode != 0
    assert named in done.stderr


@pytest.mark.parametrize(
    ("file", "workload"), [("voters", "StatefulSet/simpul"), ("learners", "Deployment/simpul-learners")]
)
def test_node_pods_agree_with_the_kustomize_files(file: str, workload: str) -> None:
    """Removes the differences that are meant: the source of secrets, placement, and the wait for a voter."""
    *_, manifest = yaml.safe_load_all((ROOT / f"docker/kubernetes/{file}.yaml").read_text())
    manifests = render("existingSecret=own,tls.existingSecret=simpul-tls", "simpul")
    rendered = yaml.safe_load(yaml.safe_dump(manifests[workload]))
    for spec in (manifest["spec"]["template"]["spec"], rendered["spec"]["template"]["spec"]):
        (node,) = spec["containers"]
        for field in ("affinity", "topologySpreadConstraints"):
            spec.pop(field, None)
        for field in ("imagePullPolicy", "startupProbe"):
            node.pop(field, None)
        for field in ("initialDelaySeconds", "failureThreshold"):
            node["readinessProbe"].pop(field, None)
        node["envFrom"] = [source for source in node["envFrom"] if "secretRef" not in source]
        of_one_form = {"NAMESPACE", "SIMPUL_CLUSTER_SECRET", "REDIS_PASSWORD", "REDIS_URL"}
        node["env"] = {variable["name"] for variable in node["env"]} - of_one_form
    assert rendered["spec"]["template"]["spec"] == manifest["spec"]["template"]["spec"]


def test_node_settings_agree_with_the_kustomize_files() -> None:
    base = next(yaml.safe_load_all((ROOT / "docker/kubernetes/settings.yaml").read_text()))["data"]
    expected = base | {"SIMPUL_HOSTS": base["SIMPUL_HOSTS"].replace(".default", ".team")}
    assert render(OWN_SECRETS, "simpul")["ConfigMap/simpul"]["data"] == expected
    assert set(expected) <= {setting.env for setting in SETTINGS}


def test_two_releases_share_no_name_and_select_none_of_each_others_pods() -> None:
    shop, other = render(), render(OWN_SECRETS, "simpul")
    assert not set(shop) & set(other)
    selectors = re.findall(r"'(?:matchLabels|selector)': \{('(?:app|statefulset)[^}]*)\}", str(shop))
    assert len(selectors) > 10
    assert all("'shop-simpul" in selector for selector in selectors)


def test_own_secrets_and_redis_replace_those_of_the_chart() -> None:
    assert not [name for name in render(OWN_REDIS) if name.startswith("Secret/") or "redis" in name]


@pytest.mark.parametrize(
    ("values", "appendfsync", "risks"),
    [
        ("small=false", "always", None),
        ("small=true", "always", None),
        ("redis.image=pinned:1", "always", None),
        ("redis.settings.appendfsync=everysec", "everysec", "crash"),
        ("small=true,redis.settings.appendfsync=no,nodes.settings.SIMPUL_ACCEPT_RISKS=flush", "no", "flush,crash"),
        (
            "redis.settings.maxmemory-policy=volatile-lru,nodes.settings.SIMPUL_ACCEPT_RISKS=Eviction",
            "always",
            "eviction",
        ),
    ],
)
def test_redis_fsyncs_always_unless_the_nodes_accept_a_crash(values: str, appendfsync: str, risks: str | None) -> None:
    manifests = render(f"{OWN_SECRETS},{values}")
    (container,) = pods(manifests)["StatefulSet/shop-simpul-redis"]["spec"]["containers"]
    (settings,) = (variable["value"] for variable in container["env"] if variable["name"] == "REDIS_SETTINGS")
    assert json.loads(settings)["appendfsync"] == appendfsync
    assert manifests["ConfigMap/shop-simpul"]["data"].get("SIMPUL_ACCEPT_RISKS") == risks


@pytest.mark.parametrize(
    ("values", "threshold"), [("redis.image=pinned:1", "50"), ("redis.settings.latency-monitor-threshold=10", "10")]
)
def test_pinned_redis_of_a_group_gets_the_latency_monitor_unless_the_values_set_it(values: str, threshold: str) -> None:
    (container,) = pods(render(f"{OWN_SECRETS},{values}"))["StatefulSet/shop-simpul-redis"]["spec"]["containers"]
    (settings,) = (variable["value"] for variable in container["env"] if variable["name"] == "REDIS_SETTINGS")
    assert str(json.loads(settings)["latency-monitor-threshold"]) == threshold


def test_own_redis_has_only_the_risks_of_the_nodes_settings() -> None:
    values = rf"{OWN_REDIS},redis.settings.appendfsync=everysec,nodes.settings.SIMPUL_ACCEPT_RISKS=failover\,flush"
    assert render(values)["ConfigMap/shop-simpul"]["data"]["SIMPUL_ACCEPT_RISKS"] == "failover,flush"


@pytest.mark.parametrize("form", ["small=true", "redis.urlSecret=own"])
def test_stored_values_of_sentinel_change_nothing_in_a_release_without_it(form: str) -> None:
    stored = "redis.failover=sentinel,redis.sentinelResources.limits.memory=256Mi"
    assert render(f"{OWN_SECRETS},{form},{stored}") == render(f"{OWN_SECRETS},{form}")


def test_nothing_in_a_group_but_readiness_depends_on_a_role() -> None:
    manifests = render(GROUP)
    servers = manifests["StatefulSet/shop-simpul-redis"]["spec"]
    (container,) = servers["template"]["spec"]["containers"]
    assert not {"livenessProbe", "startupProbe", "lifecycle"} & set(container)
    assert servers["podManagementPolicy"] == "Parallel"

    (node,) = manifests["StatefulSet/shop-simpul"]["spec"]["template"]["spec"]["containers"]
    (url,) = (variable["value"] for variable in node["env"] if variable["name"] == "REDIS_URL")
    hosts = [f"shop-simpul-redis-{number}" for number in range(3)]
    assert redis_url.parse(url).seeds == tuple(f"{host}:6379" for host in hosts)
    assert all(manifests[f"Service/{host}"]["spec"]["publishNotReadyAddresses"] for host in hosts)


def test_placement_values_reach_every_pod_and_volume() -> None:
    manifests = render(PLACEMENT)
    for pod in pods(manifests).values():
        assert {"imagePullSecrets", "tolerations", "nodeSelector"} <= set(pod["spec"])
    for name, storage_class, image in (
        ("shop-simpul", "slow", "simpul:local"),
        ("shop-simpul-redis", "fast", "pinned:1"),
    ):
        spec = manifests[f"StatefulSet/{name}"]["spec"]
        assert spec["volumeClaimTemplates"][0]["spec"]["storageClassName"] == storage_class
        assert {container["image"] for container in spec["template"]["spec"]["containers"]} == {image}


def test_alerts_select_only_the_metrics_of_their_release() -> None:
    (group,) = render()["PrometheusRule/shop-simpul"]["spec"]["groups"]
    (endpoint,) = render()["PodMonitor/shop-simpul"]["spec"]["podMetricsEndpoints"]
    assert {"action": "replace", "targetLabel": "simpul_release", "replacement": "team/shop"} in endpoint["relabelings"]
    for rule in group["rules"]:
        metrics = re.findall(r"\b(?:up|simpul_(?!release)\w+)\b", rule["expr"])
        assert rule["expr"].count('{simpul_release="team/shop"') == len(metrics) > 0
        assert rule["labels"]["simpul_release"] == "team/shop"
