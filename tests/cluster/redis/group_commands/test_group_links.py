"""What the status and `simpul check` say about a replica of a group that has no link to its primary."""

from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path

import pytest

from simpul_server.tls import private_authority
from tests.cluster.redis.check_command import checked
from tests.cluster.redis.group_commands.group_operator import publish
from tests.harness.redis.redis_servers import ask
from tests.harness.redis.replication_group import PATIENT, GroupMember, ReplicationGroup
from tests.harness.suite.release_tier import cases
from tests.harness.support import HttpNode, cluster, require, wait_until

pytestmark = pytest.mark.slow

FLAVOURS = cases(("redis-6.2", "redis-7", "redis-8", "valkey-9"), in_ci=["valkey-9"])
USERS = (
    *("--user", "default", "on", "nopass", "~*", "&*", "+@all", "-psync", "-sync"),
    *("--user", "replica", "on", ">secret", "~*", "&*", "+@all"),
)
"""A replica that does not log in is refused in the same step as with `requirepass`."""
LOGIN = ("--masteruser", "replica", "--masterauth", "secret")
SAMPLES = 20
"""A refused replica of Redis retries at once, and claims in some of its attempts that a copy is in progress."""


@contextmanager
def running_group(folder: Path, flavour: str) -> Iterator[tuple[ReplicationGroup, HttpNode]]:
    """The third server never becomes the primary."""
    servers = [GroupMember(folder / name, flavour, *USERS, *LOGIN) for name in "ab"]
    servers.append(GroupMember(folder / "c", flavour, *USERS, *LOGIN, "--replica-priority", "0"))
    with ExitStack() as stack:
        for server in servers:
            stack.callback(server.kill)
            server.start()
        group = ReplicationGroup(servers)
        (node,) = stack.enter_context(cluster(folder, group.url, 1, **PATIENT))
        group.wait_until_in_sync(node)
        yield group, node


def restart(server: GroupMember, primary: GroupMember, *options: str) -> None:
    server.kill()
    server.start(*options)
    wait_until(lambda: server.info().get("master_port") == primary.port, "the leader to give it its role")


def detail_of(server: GroupMember, node: HttpNode) -> str:
    rows = node.get("/cluster").json["redis_group"]
    return next(row["detail"] for row in rows if row["address"] == server.address)


def check_warns_about(server: GroupMember, group: ReplicationGroup) -> bool:
    return f"{server.address} has no link" in " ".join(checked(group.url, "--json")[1]["warnings"])


def tls_options(folder: Path) -> tuple[str, ...]:
    folder.mkdir()
    private_authority.make_for(["127.0.0.1"], folder, *private_authority.authority_in(folder), "redis")
    files = {"--tls-cert-file": "redis.pem", "--tls-key-file": "redis-key.pem", "--tls-ca-cert-file": "ca.pem"}
    return tuple(word for option, name in files.items() for word in (option, str(folder / name)))


@pytest.mark.parametrize("flavour", FLAVOURS)
def test_replica_that_cannot_link_is_not_shown_as_receiving_a_copy(tmp_path, flavour):
    faults = {
        "no password": ("--masteruser", "", "--masterauth", ""),
        "wrong password": ("--masterauth", "wrong"),
        "TLS to a plain port": ("--tls-replication", "yes", *tls_options(tmp_path / "tls")),
    }
    with running_group(tmp_path, flavour) as (group, node):
        primary, *_ = group.wait_until_in_sync(node)
        refused = group.servers[2]
        for fault, options in faults.items():
            restart(refused, primary, *options)
            wait_until(lambda: "check masterauth" in detail_of(refused, node), f"the cause in its row, with {fault}")
            assert all("check masterauth" in detail_of(refused, node) for _ in range(SAMPLES)), fault
            assert check_warns_about(refused, group), fault
        exit_code, output = checked(group.url)
        assert (exit_code, "Set tls-replication no" in output) == (1, True)


@pytest.mark.needs_server("redis-6.2", "redis-8")
def test_older_replica_without_a_link_is_shown_with_both_possible_causes(tmp_path):
    with running_group(tmp_path, "redis-8") as (group, node):
        primary, *_ = group.wait_until_in_sync(node)
        older = group.servers[2]
        older.binary = require("redis-6.2")
        restart(older, primary, "--masterauth", "wrong")
        wait_until(lambda: "check masterauth" in detail_of(older, node), "the cause in its row")
        assert "unable to load a full copy from redis 8" in detail_of(older, node)


@pytest.mark.parametrize("announced", [(), ("--replica-announce-port", "1")], ids=["own address", "other address"])
@pytest.mark.parametrize("flavour", FLAVOURS)
def test_replica_is_shown_as_receiving_a_copy_while_the_primary_writes_it(tmp_path, flavour, announced):
    with running_group(tmp_path, flavour) as (group, node):
        primary, *_ = group.wait_until_in_sync(node)
        publish(node, "copied")
        ask(primary, "CONFIG", "SET", "rdb-key-save-delay", 60_000_000)
        copying = group.servers[2]
        restart(copying, primary, *announced)
        wait_until(lambda: detail_of(copying, node) == "it is receiving a full copy", "the copy in its row")
        assert not check_warns_about(copying, group)
        ask(primary, "CONFIG", "SET", "rdb-key-save-delay", 0)
