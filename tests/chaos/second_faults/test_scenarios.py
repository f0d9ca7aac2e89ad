"""Three scenarios in which earlier releases lost acknowledged writes.

`python -m tests.chaos.second_faults --seeds 0` runs all named scenarios, and `--release` shows those losses.
"""

import pytest

from tests.chaos.second_faults import haproxy, trial

pytestmark = [pytest.mark.slow, pytest.mark.timeout(900)]  # each stage has a deadline with a better message


def assert_no_violations(name, folder):
    if reason := trial.why_unavailable():
        pytest.skip(reason)
    result = trial.run(name, folder)
    assert not result.violations, "\n".join([*result.violations, f"logs: {folder}"])


@pytest.mark.skipif(not haproxy.program(), reason="HAProxy is not installed (Debian: apt-get install haproxy)")
def test_failover_behind_haproxy_loses_no_write_or_lock_when_the_old_primary_restarts(tmp_path):
    """0.11.0 accepted the restarted primary."""
    assert_no_violations("haproxy-roundrobin-by-hand-primary-returns", tmp_path)


def test_sentinel_failover_loses_no_write_when_the_promoted_replica_stalls(tmp_path):
    """0.8.0 removed the replica from the in-sync set."""
    assert_no_violations("stalled", tmp_path)


@pytest.mark.release
def test_sentinel_failover_loses_no_write_when_the_old_primary_keeps_a_replica_in_a_network_partition(tmp_path):
    """0.8.0 kept acknowledging writes on the side of the minority."""
    assert_no_violations("split-of-redis", tmp_path)
