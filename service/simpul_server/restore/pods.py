"""The Redis of a release of the Helm chart, reached through `kubectl`."""

from __future__ import annotations

import json
import tempfile
from collections.abc import Mapping, Sequence
from typing import IO, Any

from simpul_server.restore.platform import RestoreError, run

_CONTAINER = "redis"
_KEPT_FIELDS = ("name", "image", "imagePullPolicy", "resources", "securityContext", "volumeMounts")
"""What a temporary pod takes from that container."""


class Pods:
    """Commands run in the pod of a ready server, or else in a temporary one with its volume. `close` deletes those."""

    folder = "/data"
    mark = "restore-unfinished"
    outdated_files: Sequence[str] = ("group.conf", "redis.conf", "sentinel.conf", "redis.pid", "confirmed-offset")
    """With these files, a server would refuse the volume as that of another set-up. Each start rewrites its own."""
    manual = "docs/operate/kubernetes-backup.md"

    def __init__(self, name: str) -> None:
        self._name = name
        self._stateful_set = f"statefulset/{name}-redis"
        self._template = json.loads(run("kubectl", "get", self._stateful_set, "-o=json"))["spec"]["template"]
        self._container, *others = self._template["spec"]["containers"]
        if any(container["name"] == "sentinel" for container in others):
            raise RestoreError(f"{name} has Sentinel. Restore it with the script of its own release")
        variables = {variable["name"]: variable.get("value", "") for variable in self._container["env"]}
        # Not the number of replicas, which is 0 after an interrupted restore.
        self.servers: Sequence[str] = variables["REDIS_HOSTS"].split(",")
        self.is_group = len(self.servers) > 1
        settings = {"appendonly": "yes", **json.loads(variables["REDIS_SETTINGS"])}
        self.settings: Mapping[str, str] = {key: settings[key] for key in settings if key.startswith(("append", "db"))}
        self._temporary_pods: dict[str, str] = {}
        self._is_stopped = False

    def stop(self, servers: Sequence[str]) -> None:
        run("kubectl", "scale", self._stateful_set, "--replicas=0")
        for server in servers:
            run("kubectl", "wait", f"pod/{server}", "--for=delete", "--timeout=5m")
        self._is_stopped = True

    def start(self) -> None:
        self.close()
        run("kubectl", "scale", self._stateful_set, f"--replicas={len(self.servers)}")

    def close(self) -> None:
        if self._temporary_pods:
            run("kubectl", "delete", "--ignore-not-found", *self._temporary_pods.values())
            self._temporary_pods.clear()

    def run_on_volume(self, server: str, command: Sequence[str], stdin: IO[bytes]) -> str:
        return run("kubectl", "exec", "-i", self._pod_for(server), "-c", _CONTAINER, "--", *command, stdin=stdin)

    def run_beside_redis(self, server: str, command: Sequence[str]) -> str:
        return run("kubectl", "exec", self._pod_for(server), "-c", _CONTAINER, "--", *command)

    def run_simpul(self, *arguments: str) -> str:
        return run("kubectl", "exec", f"statefulset/{self._name}", "-c", "node", "--", "simpul", *arguments)

    def _pod_for(self, server: str) -> str:
        """A ready server needs no second pod, for which a quota or its machine may have no room."""
        if server not in self._temporary_pods:
            pod = json.loads(run("kubectl", "get", f"pod/{server}", "--ignore-not-found", "-o=json") or "{}")
            if _is_ready(pod) and not self._is_stopped:
                return f"pod/{server}"
            self._start_temporary_pod(server, pod.get("spec", {}).get("nodeName"))
        return self._temporary_pods[server]

    def _start_temporary_pod(self, server: str, machine: str | None) -> None:
        """Starts it on `machine`, where the server's pod is, because the volume may be unable to attach elsewhere."""
        run("kubectl", "get", f"pvc/data-{server}")
        with tempfile.TemporaryFile() as manifest:
            manifest.write(json.dumps(self._temporary_pod(server, machine)).encode())
            manifest.seek(0)
            pod = self._temporary_pods[server] = run("kubectl", "create", "-f", "-", "-o=name", stdin=manifest)
        try:
            run("kubectl", "wait", pod, "--for=condition=Ready", "--timeout=5m")
        except RestoreError as error:
            raise RestoreError(f"{error}\n{run('kubectl', 'events', '--for', pod)}") from None

    def _temporary_pod(self, server: str, machine: str | None) -> dict[str, Any]:
        """Like the server's pod, but without the label by which Services and the StatefulSet select pods."""
        metadata, spec = self._template["metadata"], self._template["spec"]
        labels = {key: value for key, value in metadata["labels"].items() if key != "app"}
        container = {field: self._container[field] for field in _KEPT_FIELDS if field in self._container}
        volume = {"name": "data", "persistentVolumeClaim": {"claimName": f"data-{server}"}}
        return {
            "apiVersion": "v1",
            "kind": "Pod",
            "metadata": {**metadata, "generateName": f"{self._name}-restore-", "labels": labels},
            "spec": {
                **spec,
                "nodeName": machine,
                "restartPolicy": "Never",
                "terminationGracePeriodSeconds": 1,
                "containers": [{**container, "command": ["sleep", "21600"]}],
                "volumes": [*spec["volumes"], volume],
            },
        }


def _is_ready(pod: Mapping[str, Any]) -> bool:
    """Running is not enough: a server that fails at each start also runs, for a moment."""
    statuses = pod.get("status", {}).get("containerStatuses", ())
    is_ready = any(status["name"] == _CONTAINER and status["ready"] for status in statuses)
    return is_ready and "deletionTimestamp" not in pod["metadata"]
