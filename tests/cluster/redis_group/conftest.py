import pytest

from tests.harness.redis.replication_group import PATIENT, replication_group
from tests.harness.redis.simulated_disk import disk_group
from tests.harness.support import OWN_FLAVOUR, cluster


@pytest.fixture
def group(tmp_path):
    with replication_group(tmp_path) as group:
        yield group


@pytest.fixture
def node(tmp_path, group):
    """The only node of a cluster on `group`."""
    with cluster(tmp_path, group.url, 1, **PATIENT) as (node,):
        yield node


@pytest.fixture
def disks(tmp_path):
    """A group with `appendfsync always` on simulated disks. With a preamble, Valkey 9.1 would skip the rewrite."""
    with disk_group(tmp_path, (OWN_FLAVOUR,) * 3, "--aof-use-rdb-preamble", "no") as group:
        yield group


@pytest.fixture
def disk_node(tmp_path, disks):
    """The only node of a cluster on `disks`."""
    with cluster(tmp_path, disks.url, 1, **PATIENT) as (node,):
        yield node
