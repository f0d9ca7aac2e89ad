"""Operator commands in a shell that reaches one node, and not at its own URL: as with Compose or a port forward."""

import io
import json
import re
import shlex
import shutil
import socket
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import click
import pytest
from click.testing import CliRunner, Result
from simpul.cli.main import cli

from simpul_server.store.lua_build.bundle import shipped
from tests.harness.nodes.edited_releases import STEP_OF_TWO, active, release, scripts_of, upgrade
from tests.harness.redis.replication_group import PATIENT, replication_group
from tests.harness.support import (
    DEADLINE_S,
    NodeProcess,
    RedisServer,
    cluster,
    free_port,
    shared_cluster,
    wait_until,
)

_IN_COMPOSE = "docker compose -f docker/docker-compose.yml exec -T n1 simpul"
_IN_KUBERNETES = "kubectl exec simpul-0 -- simpul"
_LOCAL_COMMANDS = {"certs", "config", "init", "node", "scripts dump", "scripts show", "up", "version"}
"""These ask no running cluster."""
_HOST_COMMANDS = {
    f"host {name}"
    for name in ("backup", "convert", "restore", "rollback", "schedule-backups", "start", "stop", "upgrade")
}
"""These run on a node's own machine, and say so elsewhere."""
_CLIENT_COMMANDS = {"queue", "cache", "locks", "unlock"}
"""These leave the choice of a node to the client library."""
_COVERED: dict[str, tuple[str, ...]] = {}
"""The commands of each test."""


def covers(*commands: str) -> Callable[[Any], Any]:
    """The test fails unless it runs these commands."""

    def register(test: Any) -> Any:
        _COVERED[test.__name__] = commands
        return pytest.mark.slow(test)

    return register


class Terminal(io.BytesIO):
    """Standard input at which nobody types, as in a script that runs with `ssh -t`."""

    def isatty(self) -> bool:
        return True


class Shell:
    """Resolves only `localhost`, while the nodes' own URLs have 127.0.0.1."""

    def __init__(self) -> None:
        self.history: list[str] = []
        self.env = {"REDIS_URL": f"redis://localhost:{free_port()}/0"}

    def forward(self, *nodes: NodeProcess) -> None:
        self.env["SIMPUL_URL"] = ",".join(f"http://localhost:{node.port}" for node in nodes)

    def run(self, line: str) -> Result:
        resolve = socket.getaddrinfo

        def resolve_localhost(host: str, *rest: Any, **options: Any) -> Any:
            if host != "localhost":
                raise socket.gaierror(socket.EAI_NONAME, "Name or service not known")
            return resolve("127.0.0.1", *rest, **options)

        self.history.append(line)
        with pytest.MonkeyPatch.context() as patch:
            patch.setattr(socket, "getaddrinfo", resolve_localhost)
            return CliRunner().invoke(
                cli, shlex.split(line), Terminal(), env=self.env, catch_exceptions=False, prog_name="simpul"
            )

    def ok(self, line: str) -> str:
        """The standard output on one line."""
        result = self.run(line)
        assert result.exit_code == 0, result.output
        return " ".join(result.stdout.split())

    def fails(self, line: str) -> str:
        result = self.run(line)
        assert result.exit_code == 1, result.output
        return result.stderr


@pytest.fixture
def shell(request: pytest.FixtureRequest, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Shell]:
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path / "operator"))  # without the cluster secret
    shell = Shell()
    yield shell
    for command in _COVERED[request.node.name]:
        assert any(line.startswith(command) for line in shell.history), f"{command} did not run"


def _operator_commands(command: click.Command, *path: str) -> Iterator[str]:
    if isinstance(command, click.Group):
        context = click.Context(command)
        for name in command.list_commands(context):
            yield from _operator_commands(command.get_command(context, name), *path, name)
    elif command.callback.__module__.startswith("simpul_server."):
        yield " ".join(path)


def test_every_operator_command_is_tested_with_one_reachable_node() -> None:
    assert set(_operator_commands(cli)) | _CLIENT_COMMANDS == _LOCAL_COMMANDS.union(_HOST_COMMANDS, *_COVERED.values())


@pytest.mark.release
@covers("status", "scripts list", "scripts diff", "scripts stage", "scripts activate", "scripts rollback")
def test_upgrade_is_reported_until_it_is_finished(shell: Shell, tmp_path: Path, server: RedisServer) -> None:
    newer = release(tmp_path / "newer", STEP_OF_TWO)
    old, new = shipped().version, scripts_of(newer).version

    def wait_for_status(text: str) -> None:
        wait_until(lambda: text in shell.ok("status"), f"the status to say: {text}")

    with shared_cluster(tmp_path, server.url) as (n1, n2, n3):
        shell.forward(n2)
        assert json.loads(shell.ok("status --json"))["unfinished_upgrade"] is None
        wait_until(lambda: shell.ok("scripts list").endswith("n1 n2 n3"), "all nodes to report the set as loaded")
        assert f"{old} is staged" in shell.ok("scripts stage")

        upgrade(n2, newer)
        wait_for_status(f"{old} on n1, n3; {new} on n2")
        assert f"{old} on n1, n3; {new} on n2" in shell.fails("scripts activate")

        n3.stop()
        upgrade(n1, newer)
        removal = f"members remove {n3.url}"
        wait_for_status(f"`simpul {removal}`")
        refusal = shell.fails("scripts activate")
        assert "learner n3 is unreachable from the leader" in refusal
        assert f"`simpul {removal}`" in refusal

        shell.ok(removal)
        n1.ok("/cluster/settings", name="owner_silent_ms", value=5_000)  # for which a new leader waits for n3
        wait_for_status(f"fine locks, queues and caches work upgrade Not finished. All nodes have the script set {new}")
        assert "Run `simpul scripts activate`" in shell.ok("status")
        assert f"{new} is active" in shell.ok(f"scripts activate --wait {DEADLINE_S}")
        wait_until(lambda: active(n2) == new, "the new scripts")
        assert "upgrade" not in shell.ok("status")
        assert f"--- {new}/cache.put.lua" in shell.ok("scripts diff")

        shell.ok(f"scripts rollback --wait {DEADLINE_S}")
        wait_for_status("install the release of the active set")


@covers("keys create", "keys list", "keys rotate", "keys revoke", "keys enforce", "cluster export", "cluster import")
def test_keys_are_managed_and_keyless_clients_of_all_nodes_are_listed(
    shell: Shell, tmp_path: Path, server: RedisServer
) -> None:
    with shared_cluster(tmp_path, server.url) as (n1, n2, n3):
        shell.forward(n2)
        first = json.loads(shell.ok("keys create billing --allow cache:read: --json"))["key_id"]
        shell.ok(f"keys rotate {first}")
        shell.ok(f"cluster export {tmp_path}/cluster.json")
        shell.ok(f"keys revoke {first}")
        assert first not in shell.ok("keys list")
        shell.ok(f"cluster import {tmp_path}/cluster.json")
        assert first in shell.ok("keys list")

        n1.ok("/queue/publish", topic="t", data=1)
        n3.stop()
        enforced = shell.run("keys enforce")
        assert enforced.exit_code == 0, enforced.output
        assert "n1 127.0.0.1 1 /queue/publish" in " ".join(enforced.stdout.split())
        assert re.findall(r"(\w+) does not respond", enforced.stderr) == ["n3"]


@covers(*_CLIENT_COMMANDS)
def test_queues_caches_and_locks_of_other_nodes_are_managed(shell: Shell, tmp_path: Path, server: RedisServer) -> None:
    with shared_cluster(tmp_path, server.url, nodes=2) as (leader, reachable):
        shell.forward(reachable)
        shell.ok("queue publish mail 41 --id first")
        assert "mail" in shell.ok("queue list")
        for command in ("status", "peek", "dead", "workers", "schedules", "settings", "pause", "resume", "redrive"):
            shell.ok(f"queue {command} mail")
        assert "first" in shell.ok("queue search mail 41 --state ready")
        shell.ok(f"queue export mail {tmp_path}/mail")
        shell.ok("queue purge mail --state ready --yes")
        shell.ok(f"queue import mail {tmp_path}/mail")
        assert "41" in shell.ok("queue consume mail")

        shell.ok("cache put price 42")
        assert shell.ok("cache get price") == "42"
        shell.ok("cache invalidate price")

        leader.ok("/lock/acquire", resource="report", owner="alice", ttl_ms=60_000)
        assert "alice" in shell.ok("locks")
        assert "alice" in shell.ok("unlock report --reason stuck")


@covers("waits", "cache audit", "evalsha", "check")
def test_command_that_needs_redis_or_all_nodes_names_the_line_that_works(
    shell: Shell, tmp_path: Path, server: RedisServer
) -> None:
    with shared_cluster(tmp_path, server.url, nodes=2) as nodes:
        shell.forward(nodes[1])
        assert shell.ok("waits").startswith("0 waits known to the leader")
        for line in ("cache audit --sample 7", "evalsha lock.acquire 'resource=a b' owner=alice", "check"):
            message = shell.fails(line)
            assert f"{_IN_COMPOSE} {line}\n" in message
            assert f"{_IN_KUBERNETES} {line}\n" in message
        shell.forward(*nodes)
        assert all(json.loads(shell.ok("cache audit --json")).values())


@covers("members list", "members demote", "members promote", "members move", "members remove", "members replace-disk")
def test_members_are_changed_by_urls_that_the_shell_cannot_reach(
    shell: Shell, tmp_path: Path, server: RedisServer
) -> None:
    with cluster(tmp_path, server.url) as (n1, _, n3):
        n3.stop()
        shutil.rmtree(n3.env["SIMPUL_DATA"])
        n3.start(ready=False)
        wait_until(lambda: n3.get("/readyz").json.get("code") == "node_disk_changed", "the refusal of the disk")
        repair = n3.get("/readyz").json["action"].split("`")[1].removeprefix("simpul ")
        shell.forward(n3)
        assert f"{_IN_COMPOSE} {repair}\n" in shell.fails(f"{repair} --wait 0")
        shell.forward(n3, n1)
        shell.ok(repair)
        n3.wait_for("/readyz?part=locks")

        shell.forward(n1)
        shell.ok(f"members demote {n3.url}")
        wait_until(lambda: "n3 learner yes" in shell.ok("members list"), "the demotion")
        shell.ok(f"members promote {n3.url}")
        n3.stop()
        moved = f"http://127.0.0.1:{free_port()}"
        shell.ok(f"members move {n3.url} {moved}")
        shell.ok(f"members remove {moved}")
        wait_until(lambda: "n3" not in shell.ok("members list"), "the removal")


@covers("adopt")
def test_data_of_a_lost_cluster_is_adopted(
    shell: Shell, tmp_path: Path, server: RedisServer, request: pytest.FixtureRequest
) -> None:
    with cluster(tmp_path / "lost", server.url, nodes=1) as (lost,):
        cluster_id = lost.get("/cluster").json["cluster_id"]
    node = NodeProcess(tmp_path / "new", server.url, METRICS_PORT="0").start(ready=False)
    request.addfinalizer(node.stop)
    wait_until(lambda: node.get("/readyz").json.get("code") == "cluster_foreign", "the foreign data")
    shell.forward(node)
    shell.ok(f"adopt {cluster_id} --quarantine-ms 0")
    node.wait_for("/readyz")


@covers("redis failover", "redis wait")
def test_primary_of_a_group_is_changed_through_a_learner(shell: Shell, tmp_path: Path) -> None:
    with replication_group(tmp_path) as group, shared_cluster(tmp_path, group.url, 2, **PATIENT) as (_, learner):
        shell.forward(learner)
        shell.ok("redis wait")
        _, replica, _ = group.wait_until_in_sync(learner)
        assert shell.ok(f"redis failover {replica.address}") == f"{replica.address} is the primary"
