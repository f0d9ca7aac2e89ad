"""A replication group whose servers are above `maxmemory`, and a primary that refuses the leader's keys."""

import pytest

from tests.cluster.redis.documented_user import group_options, with_user
from tests.cluster.redis_group.status import (
    acquire,
    cut_power,
    message_ids,
    publish,
    require_held,
    wait_for_text,
    wait_until_on_disk,
)
from tests.harness.redis.redis_servers import ask
from tests.harness.redis.replication_group import PATIENT, replication_group
from tests.harness.suite.release_tier import cases
from tests.harness.support import cluster, wait_until

FLAVOURS = cases(("redis-6.2", "redis-7", "redis-8", "valkey-9"), in_ci=["redis-6.2", "redis-8"])
MAXMEMORY = 16 << 20


def wait_until_listed(group, node):
    """Waits until the readiness probe of each server would find its run id. Returns the servers, the primary first."""
    servers = group.wait_until_in_sync(node)
    run_ids = " ".join(sorted(server.info("server")["run_id"] for server in servers)).encode()
    wait_until(lambda: all(ask(server, "GET", "simpul:group-in-sync") == run_ids for server in servers), "the run ids")
    return servers


@pytest.mark.parametrize("flavour", FLAVOURS)
def test_full_group_lists_its_servers_after_a_failover_and_after_a_restart_of_everything(tmp_path, flavour):
    options = ("--maxmemory", str(MAXMEMORY), "--repl-backlog-size", "1mb", "--appendfsync", "always", *group_options())
    with (
        replication_group(tmp_path, (flavour,) * 3, *options) as group,
        cluster(tmp_path, f"{with_user(group.url)}/2", 1, **PATIENT) as (node,),
    ):
        publish(node, "kept")
        hold = acquire(node)
        primary, *_ = wait_until_listed(group, node)
        ask(primary, "SETRANGE", "padding", 2 * MAXMEMORY, "-")
        wait_until(lambda: all(ask(server, "EXISTS", "padding") for server in group.servers), "three full servers")

        primary.kill()
        require_held(node, hold)
        primary.start()
        for server in wait_until_listed(group, node):
            wait_until_on_disk(server)

        node.stop()
        cut_power(group.servers)
        for server in group.servers:
            server.start()
        node.start()
        wait_until_listed(group, node)
        require_held(node, hold)
        assert message_ids(node) == ["kept"]
        assert all(server.info("memory")["used_memory"] > MAXMEMORY for server in group.servers)


def test_status_names_a_lasting_refusal_of_the_leaders_keys_until_it_ends(group, node):
    primary, *_ = wait_until_listed(group, node)
    with primary.kept_client().pipeline() as atomically:
        atomically.delete("simpul:group-in-sync").config_set("min-replicas-to-write", 3).execute()
    wait_for_text(node, "early_warnings", "the list of servers in sync (NOREPLICAS")
    ask(primary, "CONFIG", "SET", "min-replicas-to-write", 0)
    wait_until_listed(group, node)
    wait_until(lambda: "the list of servers in sync" not in str(node.get("/cluster").json), "the warning to end")
