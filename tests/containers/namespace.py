"""A namespace in a real Kubernetes cluster, with the edits that the manual asks its reader to make."""

import json
import re
import secrets
import shlex
import time
from collections.abc import Iterator
from contextlib import AbstractContextManager, contextmanager
from pathlib import Path
from typing import Any

import yaml

from tests.containers.checkout import HANG_S, Checkout, example
from tests.containers.ledger import SHOP, ledger

MANUAL = "docs/operate/kubernetes.md"
UPGRADE_MANUAL = "docs/operate/kubernetes-upgrade.md"
RISKS = "crash failover"
"""Those of the stand-in for a managed Redis. It has no append-only file, so that it starts on a snapshot."""


class Namespace(Checkout):
    def __init__(self, folder: Path, context: str) -> None:
        super().__init__(folder, KUBECACHEDIR=str(folder / "cache"), NAME="simpul")
        self.name = f"simpul-test-{secrets.token_hex(4)}"
        self._redis_password = secrets.token_hex()
        # A copy, so that the user's current context and namespace stay as they are.
        self.run(f"umask 077; kubectl config view --minify --flatten --context {shlex.quote(context)} > kubeconfig")
        self.env["KUBECONFIG"] = str(folder / "kubeconfig")
        self.run(f"""
            kubectl config set-context --current --namespace {self.name}
            kubectl create namespace {self.name}
            kubectl label namespace {self.name} pod-security.kubernetes.io/enforce=restricted
        """)
        self.ip_family = self.run("kubectl get service kubernetes -n default -o 'jsonpath={.spec.ipFamilies[0]}'")

    def delete(self) -> None:
        try:
            self.run(
                "kubectl describe pods > pods.txt\n"
                "kubectl logs -l app --all-containers --prefix --tail=-1 --ignore-errors > pods.log"
            )
        finally:
            self.run(f"kubectl delete namespace {self.name} --wait=false; rm kubeconfig")

    def manual(self, containing: str, page: str = MANUAL) -> str:
        return example(page, containing).replace(".default", f".{self.name}")

    def follow(self, containing: str, page: str = MANUAL, **variables: str) -> str:
        assignments = "".join(f"{name}={shlex.quote(value)}\n" for name, value in variables.items())
        return self.run(assignments + self.manual(containing, page))

    def fail(self, script: str) -> str:
        """The output and the errors of a script that must fail without `set -e`, as in an operator's shell."""
        return self.run(f"! bash -c {shlex.quote(script)} 2>&1")

    def wait_for(self, script: str, pattern: str) -> str:
        """Repeats a script until its output or its errors match, and returns the match."""
        deadline = time.monotonic() + HANG_S / 3
        while True:
            output = " ".join(self.run(f"({script}) 2>&1 || true").split())
            if found := re.search(pattern, output):
                return found[0]
            assert time.monotonic() < deadline, f"{script} never showed {pattern}: {output}"
            time.sleep(3)

    def wait_for_voters(self) -> None:
        self.wait_for("kubectl get pods -l part=voter", r"(1/1 Running.*){3}")

    def wait_for_status(self, pattern: str, pod: str = "$NAME-0") -> str:
        return self.wait_for(f"kubectl exec {pod} -- simpul status", pattern)

    def configure(self, tree: Path, overlay: str, image: str, learners: int = 0) -> None:
        settings = tree / "docker/kubernetes/settings.yaml"
        settings.write_text(settings.read_text().replace(".default", f".{self.name}"))
        file = tree / "docker/kubernetes-overlays" / overlay / "kustomization.yaml"
        kustomization = yaml.safe_load(file.read_text())
        name, _, tag = image.rpartition(":")
        kustomization["images"][0].update(newName=name, newTag=tag)
        kustomization["replicas"][0]["count"] = learners
        file.write_text(yaml.safe_dump(kustomization))

    def start_worker(self, image: str) -> None:
        """Runs one worker as the manual says. Simpul's image and a mounted module stand in for the user's image."""
        file = self.folder / "docker/kubernetes/worker.yaml"
        worker = yaml.safe_load(file.read_text())
        if self.ip_family == "IPv6":
            worker = json.loads(json.dumps(worker).replace("0.0.0.0:", "[::]:"))
        worker["spec"]["replicas"] = 1
        pod = worker["spec"]["template"]["spec"]
        pod.setdefault("volumes", []).append({"name": "shop", "configMap": {"name": "shop"}})
        (container,) = pod["containers"]
        container.update(image=image, workingDir="/shop", resources={})
        container.setdefault("volumeMounts", []).append({"name": "shop", "mountPath": "/shop"})
        file.write_text(yaml.safe_dump(worker))
        scopes = ("queue:publish", "queue:consume", "queue:read", "queue:manage")
        scopes += ("lock:use", "cache:read", "cache:write")
        allowed = " ".join(f"--allow {scope}:shop/" for scope in scopes)
        self.run(f"""
            kubectl create configmap shop --from-file={SHOP}
            WORKER_KEY=$(kubectl exec $NAME-0 -- simpul keys create shop {allowed})
            {self.manual("secret generic shop-worker")}
            kubectl rollout status deployment/shop-worker
        """)

    def in_worker(self, code: str) -> str:
        """The command that runs Python code in the worker's pod."""
        return f"kubectl exec deployment/shop-worker -- python3 -uc {shlex.quote(f'from shop import *; {code}')}"

    @contextmanager
    def load(self, lease_s: int = 30, *, sends_requests: bool = True) -> Iterator[None]:
        """Fails if a lock is lost or a request fails during the block."""
        with self.start(self.in_worker(f"run_load({lease_s}, sends_requests={sends_requests})")) as process:
            assert process.stdout.readline() == "started\n", process.communicate()
            try:
                yield
            finally:
                self.run("kubectl exec deployment/shop-worker -- touch /tmp/stop")
            rounds, errors = process.communicate(timeout=HANG_S)
        assert process.returncode == 0, errors
        assert int(rounds) > 0
        print(f"{int(rounds)} rounds of load\n{errors}")

    def ledger(self, event: str, **options: Any) -> AbstractContextManager[None]:
        return ledger(self, "kubectl exec deployment/shop-worker --", event, **options)

    def start_redis(self, name: str, image: str = "redis:7") -> str:
        """Starts a pod and a Service that stand in for a managed Redis, and returns the URL. It has RISKS."""
        password = self._redis_password
        container = {
            "name": "redis",
            "image": image,
            "command": ["redis-server"],
            "args": ["--dir", "/data", "--maxmemory", "256mb", "--requirepass", password, "--masterauth", password],
            "env": [{"name": "REDISCLI_AUTH", "value": password}],
            "ports": [{"containerPort": 6379}],
            "readinessProbe": {"exec": {"command": ["redis-cli", "ping"]}},
            "securityContext": {"allowPrivilegeEscalation": False, "capabilities": {"drop": ["ALL"]}},
            "volumeMounts": [{"name": "data", "mountPath": "/data"}],
        }
        user = {"runAsNonRoot": True, "runAsUser": 999, "fsGroup": 999, "seccompProfile": {"type": "RuntimeDefault"}}
        spec = {"securityContext": user, "containers": [container], "volumes": [{"name": "data", "emptyDir": {}}]}
        pod = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name, "labels": {"app": name}}, "spec": spec}
        self.run(f"""
            kubectl wait serviceaccount/default --for=create --timeout=5m
            echo {shlex.quote(json.dumps(pod))} | kubectl create -f -
            kubectl expose pod {name}
            kubectl wait pod/{name} --for=condition=Ready --timeout=5m
        """)
        return f"redis://:{password}@{name}:6379/0"
