"""Tests of `on_virtual_time`: the documented example works, and a failure is reported with its traceback."""

import pytest

from tests.simulator.timed import TimedCluster, on_virtual_time


@pytest.mark.slow
@on_virtual_time
def test_a_lease_ends(cluster: TimedCluster) -> None:
    one, two, _ = cluster.nodes
    one.post("/lock/acquire", {"resource": "r", "owner": "alice", "ttl_ms": 60_000})
    cluster.pass_time(60)
    assert two.post("/lock/acquire", {"resource": "r", "owner": "bob", "timeout": 2}).json["granted"]


@on_virtual_time
def _fails(cluster: TimedCluster, name: str) -> None:
    assert cluster.nodes[0].url == name


def test_a_failure_is_reported_with_its_traceback() -> None:
    with pytest.raises(pytest.fail.Exception, match=r"in _fails\n.*\nAssertionError: assert 'http://10"):
        _fails("another name")
