"""The Redis of the Compose cluster, reached through `docker`.

Images, settings and volumes come from the containers, because the operator's shell may lack the variables and files
with which the cluster was started.
"""

from __future__ import annotations

import json
import re
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import IO, Any

from simpul_server.restore.platform import RestoreError, run

_NODES = ("n1", "n2", "n3")
_TEMPORARY = ("docker", "run", "--rm", "--no-healthcheck", "--network=none")


class Compose:
    mark = "restore-unfinished"
    outdated_files: Sequence[str] = ()
    manual = "docs/operate/backup.md"

    def __init__(self, compose_file: Path) -> None:
        config = run("docker", "compose", "-f", str(compose_file), "config", "--format=json")
        self._project = json.loads(config)["name"]
        command = " ".join(self._container("redis")["Args"])
        self.is_group = "start-in-group" in command
        self.servers: Sequence[str] = ("redis", "redis2", "redis3") if self.is_group else ("redis",)
        self.folder = "/data/group" if self.is_group else "/data"
        found = re.findall(r"--(appendonly|appenddirname|appendfilename|dbfilename) +([\w.-]+)", command)
        self.settings: Mapping[str, str] = dict(found)
        self._servers = {server: self._container(server) for server in self.servers}
        self._simpul_image = self._container(*_NODES)["Image"]
        self._last_start = ""

    def stop(self, servers: Sequence[str]) -> None:
        for server in servers:
            run("docker", "stop", self._servers[server]["Id"])
        self._last_start = self._container("redis")["State"]["StartedAt"]

    def start(self) -> None:
        # Only the servers of a group check the mark.
        if not self.is_group and self._last_start not in ("", self._container("redis")["State"]["StartedAt"]):
            raise RestoreError("Redis was started meanwhile, and may have the wrong data")
        run("docker", "start", *(container["Id"] for container in self._servers.values()))

    def run_on_volume(self, server: str, command: Sequence[str], stdin: IO[bytes]) -> str:
        volumes = f"--volumes-from={self._servers[server]['Id']}"
        return run(*_TEMPORARY, "-i", "--user=0", volumes, self._simpul_image, *command, stdin=stdin)

    def run_beside_redis(self, server: str, command: Sequence[str]) -> str:
        return run(*_TEMPORARY, f"--entrypoint={command[0]}", self._servers[server]["Image"], *command[1:])

    def run_simpul(self, *arguments: str) -> str:
        containers = self._containers()
        for node in _NODES:
            if node in containers and containers[node]["State"]["Status"] == "running":
                return run("docker", "exec", containers[node]["Id"], "simpul", *arguments)
        raise RestoreError("no node is running")

    def _container(self, *services: str) -> Any:
        """The container of the first of these services that has one. It may be stopped."""
        containers = self._containers()
        for service in services:
            if service in containers:
                return containers[service]
        raise RestoreError(
            f"the Compose project {self._project!r} has no container {services[0]}. "
            "Run `docker compose up -d`, or set COMPOSE_PROJECT_NAME"
        )

    def _containers(self) -> dict[str, Any]:
        """What `docker inspect` reports, by service."""
        labels = (f"project={self._project}", "oneoff=False")
        ids = run("docker", "ps", "-aq", *(f"--filter=label=com.docker.compose.{label}" for label in labels)).split()
        containers = json.loads(run("docker", "inspect", *ids)) if ids else []
        return {container["Config"]["Labels"]["com.docker.compose.service"]: container for container in containers}
