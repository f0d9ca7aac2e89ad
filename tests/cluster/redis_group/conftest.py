import pytest

from tests.harness.redis.replication_group import PATIENT, replication_group
from tests.harness.redis.simulated_disk import disk_group
from tests.harness.suite.release_tier import cases
from tests.harness.support import DEFAULT_FLAVOUR, OWN_FLAVOUR, cluster

CHART_FLAVOUR = "redis-8"
"""The image of the Helm chart has the Redis of Debian 13."""


def _and_that_of_the_chart(flavour):
    return cases(dict.fromkeys((flavour, CHART_FLAVOUR)), in_ci=[flavour])


@pytest.fixture(params=_and_that_of_the_chart(DEFAULT_FLAVOUR))
def group(tmp_path, request):
    with replication_group(tmp_path, (request.param,) * 3) as group:
        yield group


@pytest.fixture
def node(tmp_path, group):
    """The only node of a cluster on `group`."""
    with cluster(tmp_path, group.url, 1, **PATIENT) as (node,):
        yield node


@pytest.fixture(params=_and_that_of_the_chart(OWN_FLAVOUR))
def disks(tmp_path, request):
    """A group with `appendfsync always` on simulated disks. With a preamble, Valkey 9.1 would skip the rewrite."""
    with disk_group(tmp_path, (request.param,) * 3, "--aof-use-rdb-preamble", "no") as group:
        yield group


@pytest.fixture
def disk_node(tmp_path, disks):
    """The only node of a cluster on `disks`."""
    with cluster(tmp_path, disks.url, 1, **PATIENT) as (node,):
        yield node
