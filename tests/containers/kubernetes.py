"""`make kubernetes-test`: a real kube-apiserver admits the manifests under the Pod Security level "restricted".

There is no scheduler and no kubelet, so no pod runs.
"""

import base64
import json
import re
import secrets
import shlex
from collections.abc import Iterator
from typing import Any

import pytest

from simpul_server.settings import config
from tests.containers.checkout import HANG_S, Checkout, example
from tests.harness.support import free_ports, wait_until

pytestmark = [pytest.mark.slow, pytest.mark.timeout(HANG_S)]

MANUAL = "docs/operate/kubernetes.md"
HELM_INSTALL = "helm install shop docker/helm/simpul --set image.repository=simpul,image.tag=1"


@pytest.fixture(scope="module")
def api_server(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Checkout]:
    folder, token = tmp_path_factory.mktemp("kubernetes"), secrets.token_hex()
    checkout = Checkout(
        folder, KUBECONFIG=str(folder / "kubeconfig"), KUBECACHEDIR=str(folder / "cache"), NAME="simpul"
    )
    port, *etcd_ports = free_ports(3)
    etcd, peer = (f"http://127.0.0.1:{number}" for number in etcd_ports)
    checkout.run(f"""
        openssl genrsa -out accounts.pem
        echo {token},admin,1,system:masters > tokens.csv
        kubectl config set-cluster test --server https://127.0.0.1:{port} --certificate-authority api/apiserver.crt
        kubectl config set-credentials test --token {token}
        kubectl config set-context test --cluster test --user test
        kubectl config use-context test
    """)
    servers = f"""
        etcd --listen-client-urls {etcd} --advertise-client-urls {etcd} --listen-peer-urls {peer} \
            --initial-advertise-peer-urls {peer} --initial-cluster default={peer} &
        kube-apiserver --etcd-servers {etcd} --bind-address 127.0.0.1 --advertise-address 127.0.0.1 \
            --secure-port {port} --cert-dir api --endpoint-reconciler-type none --service-cluster-ip-range 10.0.0.0/24 \
            --token-auth-file tokens.csv --authorization-mode RBAC --service-account-issuer test \
            --service-account-key-file accounts.pem --service-account-signing-key-file accounts.pem
    """
    with (folder / "servers.log").open("w") as log, checkout.start(servers, log) as process:
        wait_until(lambda: process.poll() or checkout.run("kubectl get --raw /readyz || true"), "the server", HANG_S)
        assert process.poll() is None, f"see {log.name}"
        yield checkout


@pytest.fixture
def checkout(api_server: Checkout) -> Checkout:
    """Its kubectl uses a new, restricted namespace."""
    name = f"test-{secrets.token_hex(4)}"
    api_server.run(f"""
        kubectl create namespace {name}
        kubectl label namespace {name} pod-security.kubernetes.io/enforce=restricted
        kubectl config set-context --current --namespace {name}
        kubectl create serviceaccount default
    """)
    return api_server


def get(checkout: Checkout, kinds: str) -> dict[str, Any]:
    return {
        item["metadata"]["name"]: item for item in json.loads(checkout.run(f"kubectl get {kinds} -o json"))["items"]
    }


def create_pods(checkout: Checkout) -> dict[str, Any]:
    """Creates a pod of each workload, as its controller would: the level is enforced only on pods."""
    for name, workload in get(checkout, "statefulsets,deployments").items():
        pod = {"apiVersion": "v1", "kind": "Pod", **workload["spec"]["template"]}
        pod["metadata"]["name"] = f"{name}-0"
        for claim in workload["spec"].get("volumeClaimTemplates", ()):
            volume = {"name": claim["metadata"]["name"], "persistentVolumeClaim": {"claimName": name}}
            pod["spec"].setdefault("volumes", []).append(volume)
        checkout.run(f"echo {shlex.quote(json.dumps(pod))} | kubectl create -f -")
    return get(checkout, "pods")


def environment(checkout: Checkout, pod: Any) -> dict[str, str]:
    """The variables that a kubelet would set. A reference to something that does not exist raises KeyError."""
    (container,) = pod["spec"]["containers"]
    sources = {
        "configMapRef": {name: found["data"] for name, found in get(checkout, "configmaps").items()},
        "secretRef": {
            name: {key: base64.b64decode(value).decode() for key, value in found["data"].items()}
            for name, found in get(checkout, "secrets").items()
        },
    }
    fields = {"status.podIP": "10.1.0.1", **{f"metadata.{key}": value for key, value in pod["metadata"].items()}}
    env = {}
    for source in container.get("envFrom", ()):
        ((kind, reference),) = source.items()
        env |= sources[kind][reference["name"]]
    for variable in container["env"]:
        match variable.get("valueFrom"):
            case {"fieldRef": {"fieldPath": path}}:
                env[variable["name"]] = fields[path]
            case {"secretKeyRef": {"name": name, "key": key}}:
                env[variable["name"]] = sources["secretRef"][name][key]
            case _:
                env[variable["name"]] = re.sub(r"\$\((\w+)\)", lambda found: env[found[1]], variable["value"])
    return env


def test_namespace_refuses_an_unrestricted_pod(checkout: Checkout) -> None:
    assert "violates PodSecurity" in checkout.run("! kubectl run plain --image simpul:local 2>&1")


def test_base_folder_applies_without_kustomize(checkout: Checkout) -> None:
    checkout.run("kubectl apply --warnings-as-errors -f docker/kubernetes")
    assert set(create_pods(checkout)) == {"simpul-0", "simpul-learners-0", "shop-worker-0"}


def test_production_has_tls_separate_voters_and_no_redis(checkout: Checkout) -> None:
    checkout.run(example(MANUAL, "apply -k docker/kubernetes-overlays/production"))
    pods = create_pods(checkout)
    assert set(pods) == {"simpul-0", "simpul-learners-0"}
    assert set(get(checkout, "services")) == {"simpul", "simpul-voters"}
    for pod in pods.values():
        (container,), env = pod["spec"]["containers"], environment(checkout, pod)
        assert container["image"] in example(MANUAL, "docker push")
        assert {url.partition(":")[0] for url in config.load(env).known_urls} == {"https"}
        assert {container[probe]["httpGet"]["scheme"] for probe in ("readinessProbe", "livenessProbe")} == {"HTTPS"}
        (volume,) = (volume for volume in pod["spec"]["volumes"] if "secret" in volume)
        secret = get(checkout, "secrets")[volume["secret"]["secretName"]]
        mounted = {f"{container['volumeMounts'][-1]['mountPath']}/{name}" for name in secret["data"]}
        assert {env[f"SIMPUL_TLS_{name}"] for name in ("CERT", "KEY", "NODES_CA")} == mounted
    voter = pods["simpul-0"]
    assert voter["spec"]["affinity"]["podAntiAffinity"]["requiredDuringSchedulingIgnoredDuringExecution"] == [
        {"topologyKey": "kubernetes.io/hostname", "labelSelector": {"matchLabels": voter["metadata"]["labels"]}}
    ]


@pytest.mark.parametrize("page", ["docs/operate/workers.md", MANUAL])
def test_worker_has_tls_and_needs_no_config_map_of_the_nodes(checkout: Checkout, page: str) -> None:
    checkout.run(f"WORKER_KEY=simpul_key\n{example(page, 'secret generic shop-worker')}")
    assert environment(checkout, create_pods(checkout)["shop-worker-0"]) == {
        "SIMPUL_URL": "https://simpul:8001",
        "SSL_CERT_FILE": "/etc/simpul/ca.crt",
        "SIMPUL_KEY": "simpul_key",
        "SIMPUL_WORKER_STOP_TIMEOUT": "320",
    }


def test_example_overlay_sets_a_storage_class_a_pull_secret_and_tolerations(checkout: Checkout) -> None:
    checkout.run("kubectl apply --warnings-as-errors -k docker/kubernetes-overlays/example")
    (claim,) = get(checkout, "statefulsets")["simpul"]["spec"]["volumeClaimTemplates"]
    assert claim["spec"]["storageClassName"] == "fast-ssd"
    pods = create_pods(checkout)
    for name in ("simpul-0", "simpul-learners-0"):
        assert pods[name]["spec"]["imagePullSecrets"] == [{"name": "registry-login"}]
        assert pods[name]["spec"]["tolerations"][0]["key"] == "dedicated"


def test_edited_settings_change_the_pod_templates_of_nodes(checkout: Checkout) -> None:
    def apply() -> dict[str, Any]:
        checkout.run("kubectl apply -k docker/kubernetes-overlays/production")
        return {name: found["spec"]["template"] for name, found in get(checkout, "statefulsets,deployments").items()}

    before = apply()
    assert apply() == before
    settings = checkout.folder / "docker/kubernetes/settings.yaml"
    original = settings.read_text()
    settings.write_text(original.replace("\ndata:\n", "\ndata:\n  TZ: UTC\n", 1))
    after = apply()
    settings.write_text(original)
    assert {name for name in before if before[name] != after[name]} == {"simpul", "simpul-learners"}
    assert set(get(checkout, "configmaps")) == {"simpul"}


def test_own_overlay_can_patch_the_tls_volume_by_its_index(checkout: Checkout) -> None:
    rename = {"op": "replace", "path": "/spec/template/spec/volumes/1/secret/secretName", "value": "own-tls"}
    patch = {"target": {"kind": "StatefulSet"}, "patch": json.dumps([rename])}
    overlay = checkout.folder / "docker/kubernetes-overlays/own"
    overlay.mkdir()
    (overlay / "kustomization.yaml").write_text(json.dumps({"resources": ["../production"], "patches": [patch]}))
    assert "secretName: own-tls" in checkout.run(f"kubectl kustomize {overlay}")


def mark_ready(checkout: Checkout, pod: str, since: str) -> None:
    """Reports a pod as ready, as a kubelet would."""
    status = {"phase": "Running", "conditions": [{"type": "Ready", "status": "True", "lastTransitionTime": since}]}
    checkout.run(f"kubectl patch pod {pod} --subresource status -p {shlex.quote(json.dumps({'status': status}))}")


def test_wait_between_drains_ends_only_after_min_ready_seconds(checkout: Checkout) -> None:
    long_ago, too_recent = "2020-01-01T00:00:00Z", "2100-01-01T00:00:00Z"
    wait = example(MANUAL, "kubectl uncordon").strip().splitlines()[-1]
    controller = "kube-controller-manager --kubeconfig $KUBECONFIG --controllers statefulset --secure-port 0"
    checkout.run("kubectl apply -f docker/kubernetes/voters.yaml")
    with (checkout.folder / "controller.log").open("w") as log, checkout.start(controller, log):
        wait_until(lambda: len(get(checkout, "pods")) == 3, "the pods", HANG_S)
        for number, since in enumerate((long_ago, long_ago, too_recent)):
            mark_ready(checkout, f"simpul-{number}", since)
        checkout.run(wait.replace("availableReplicas", "readyReplicas"))
        checkout.run(f"! {wait} --timeout=1s")
        mark_ready(checkout, "simpul-2", long_ago)
        checkout.run(wait)


@pytest.mark.parametrize("handler", ["httpGet", "tcpSocket"])
def test_own_patch_can_add_a_startup_probe(checkout: Checkout, handler: str) -> None:
    checkout.run("kubectl apply -f docker/kubernetes")
    (container,) = get(checkout, "statefulsets")["simpul"]["spec"]["template"]["spec"]["containers"]
    with_probe = {"name": container["name"], "startupProbe": {handler: {"port": "http"}}}
    patch = {"spec": {"template": {"spec": {"containers": [with_probe]}}}}
    checkout.run(f"kubectl patch statefulset simpul --patch {shlex.quote(json.dumps(patch))}")
    assert handler in create_pods(checkout)["simpul-0"]["spec"]["containers"][0]["startupProbe"]


def test_chart_installs_and_reinstalls_without_the_permission_to_read_claims(checkout: Checkout) -> None:
    kinds = "secrets,configmaps,services,statefulsets,deployments,poddisruptionbudgets,networkpolicies"
    checkout.run(f"""
        kubectl create role deploy --verb '*' --resource {kinds}
        kubectl create rolebinding deploy --role deploy --user deployer
    """)
    for _ in range(2):
        assert "deployed" in checkout.run(f"{HELM_INSTALL} --kube-as-user deployer")
        checkout.run("helm uninstall shop")


def test_chart_refuses_three_voters_on_the_volume_of_a_small_release(checkout: Checkout) -> None:
    checkout.run(f"{HELM_INSTALL} --set small=true")
    (claim,) = get(checkout, "statefulsets")["shop-simpul"]["spec"]["volumeClaimTemplates"]
    claim["metadata"]["name"] = "data-shop-simpul-0"
    checkout.run(f"echo {shlex.quote(json.dumps(claim))} | kubectl create -f -\nhelm uninstall shop")
    assert "Only the first voter has a volume" in checkout.run(f"! {HELM_INSTALL} 2>&1")
