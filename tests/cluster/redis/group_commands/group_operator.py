"""Runs an operator's commands against a replication group, and brings a group into states that need an operator."""

import io
from pathlib import Path
from typing import IO

from click.testing import CliRunner, Result
from simpul.cli.main import cli

from tests.harness.redis.replication_group import GroupMember, ReplicationGroup
from tests.harness.support import HttpNode, wait_until


class Terminal(io.BytesIO):
    def isatty(self) -> bool:
        return True


def simpul(url: str, *words: str | Path, stdin: IO[bytes] | None = None) -> Result:
    return CliRunner().invoke(cli, [*map(str, words), "--url", url], stdin, catch_exceptions=False, prog_name="simpul")


def one_line(text: str) -> str:
    return " ".join(text.split())


def publish(node: HttpNode, message_id: str) -> None:
    """Retries until the message is acknowledged."""
    message = {"topic": "t", "data": 1, "id": message_id}
    wait_until(lambda: node.post("/queue/publish", message).status == 200, f"the message {message_id} to be stored")


def message_ids(node: HttpNode) -> list[str]:
    return [message["id"] for message in node.ok("/queue/peek", topic="t")["messages"]]


def leave_only_stale_servers(group: ReplicationGroup, node: HttpNode) -> list[GroupMember]:
    """Returns the former primary, which is stopped, and the two others, which have restarted from snapshots."""
    servers = group.wait_until_in_sync(node)
    for server in servers[1:]:
        server.kept_client().save()
    for server in servers:
        server.pause()
    for server in servers:
        server.kill()
    for server in servers[1:]:
        server.start("--appendonly", "no")
    wait_until(
        lambda: "--accept-loss" in str(node.get("/cluster").json["wrong"]), "the leader to wait for the operator"
    )
    return servers
