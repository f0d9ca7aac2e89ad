"""What the operations of a node cost the disks of its group, and what those disks hold at each acknowledgement."""

import itertools
from concurrent.futures import ThreadPoolExecutor

import pytest

from tests.cluster.redis.documented_user import DISPENSABLE, group_options, with_user
from tests.cluster.redis_group.status import publish, wait_until_on_disk
from tests.harness.nodes.releases import COMMITS, Release
from tests.harness.redis.replication_group import PATIENT
from tests.harness.redis.simulated_disk import disk_group
from tests.harness.support import (
    DEFAULT_FLAVOUR,
    ROOT,
    NodeProcess,
    cluster,
    founders,
    running,
    wait_until,
    wait_until_serving,
)

ONE_EACH, NONE = [1, 1, 1], [0, 0, 0]


def wait_until_writable(group, node):
    servers = group.wait_until_in_sync(node)
    for server in servers:
        wait_until_on_disk(server)
    publish(node, "first")
    return servers


def test_each_write_costs_one_fsync_on_each_server_and_reads_cost_none(tmp_path):
    """The node's background work also writes, so each operation is repeated until it runs alone."""
    with (
        disk_group(tmp_path, [DEFAULT_FLAVOUR] * 3, *group_options()) as group,
        cluster(tmp_path, with_user(group.url), 1, **PATIENT) as (node,),
    ):
        primary, *_ = wait_until_writable(group, node)
        costs, numbers = {}, itertools.count()

        def measure(name, path, /, **body):
            before = [server.disk.fsyncs for server in group.servers]
            response = node.ok(path, **body)
            cost = [server.disk.fsyncs - count for server, count in zip(group.servers, before, strict=True)]
            costs[name] = min(cost, costs.get(name, cost), key=sum)
            return response

        def measure_all():
            measure("publish", "/queue/publish", topic="jobs", data=1)
            message = measure("consume", "/queue/consume", topic="jobs")
            delivery = {"topic": "jobs", "receipt": message["receipt"]}
            measure("step", "/queue/step", **delivery, name="charge", result=1)
            measure("ack", "/queue/ack", **delivery)
            measure("empty poll", "/queue/consume", topic="jobs")
            hold = {"resource": "r", "owner": "alice"}
            token = measure("acquire", "/lock/acquire", **hold, ttl_ms=60_000)["token"]
            measure("release", "/lock/release", **hold, token=token)
            measure("put", "/cache/put", key="k", value=next(numbers))
            measure("strong read", "/cache/get", key="k", consistency="strong")
            return costs["strong read"] == NONE

        wait_until(measure_all, "a read without an fsync")
        for _ in range(10):
            measure_all()
        writes = ("publish", "consume", "step", "ack", "acquire", "release", "put")
        assert costs == dict.fromkeys(writes, ONE_EACH) | {"empty poll": NONE, "strong read": NONE}
        assert {entry["object"] for entry in primary.kept_client().acl_log()} <= DISPENSABLE


def require_on_every_disk_when_acknowledged(group, nodes, folder):
    def publish_and_check(number):
        text = f"message-{number}-end"
        nodes[number % len(nodes)].ok("/queue/publish", topic="t", data=text)
        for server in reversed(group.servers):  # the slowest disk first
            copy = server.disk.copy_durable_files(folder / f"{number}-{server.port}")
            assert any(text.encode() in path.read_bytes() for path in copy.rglob("*.aof")), server.address

    for server, fsync_ms in zip(group.servers, (1, 10, 40), strict=True):
        server.disk.set_fsync_ms(fsync_ms)
    with ThreadPoolExecutor(8) as callers:
        list(callers.map(publish_and_check, range(64)))


@pytest.mark.parametrize("durability", ["replicas", pytest.param("fsync", marks=pytest.mark.release)])
def test_all_three_disks_have_a_write_when_it_is_acknowledged(tmp_path, durability):
    with (
        disk_group(tmp_path) as group,
        cluster(tmp_path, group.url, 1, SIMPUL_DURABILITY=durability, **PATIENT) as nodes,
    ):
        wait_until_writable(group, nodes[0])
        require_on_every_disk_when_acknowledged(group, nodes, tmp_path / "copies")


@pytest.mark.release
def test_all_three_disks_have_a_write_that_nodes_of_two_releases_acknowledge(tmp_path):
    with disk_group(tmp_path) as group:
        earlier = Release(COMMITS["0.18.0"], tmp_path)
        # A founder of this release could activate its own scripts, whose layout the earlier nodes cannot read.
        with running([earlier.install(node) for node in founders(tmp_path, group.url, **PATIENT)]) as nodes:
            upgraded = nodes[-1]
            assert upgraded.stop() == 0
            upgraded.command = NodeProcess.command
            upgraded.install(ROOT)
            wait_until_serving(upgraded.start(), *nodes[:-1])
            for node in nodes:
                wait_until_writable(group, node)
            require_on_every_disk_when_acknowledged(group, nodes, tmp_path / "copies")
