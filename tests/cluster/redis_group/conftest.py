import pytest

from tests.harness.redis.replication_group import PATIENT, replication_group
from tests.harness.support import cluster


@pytest.fixture
def group(tmp_path):
    with replication_group(tmp_path) as group:
        yield group


@pytest.fixture
def node(tmp_path, group):
    """The only node of a cluster on `group`."""
    with cluster(tmp_path, group.url, 1, **PATIENT) as (node,):
        yield node
