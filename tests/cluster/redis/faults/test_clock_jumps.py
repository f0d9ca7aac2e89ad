"""Nodes report a jump of the clock of Redis, and nothing else as one."""

import pytest

from tests.simulator.timed import TimedCluster, on_virtual_time

pytestmark = pytest.mark.slow


@pytest.mark.parametrize(("by_s", "words", "reconnects"), [(10, "s forwards", False), (-10, "s backwards", True)])
@on_virtual_time
def test_clock_jump_of_redis_is_logged_once_and_shown_in_the_status(
    cluster: TimedCluster, by_s: int, words: str, reconnects: bool
) -> None:
    cluster.redis_server.machine.clocks.set_wall(by_s)
    if reconnects:
        cluster.lose_connections()
    cluster.pass_time(4)
    for node in cluster.nodes:
        (warning,) = node.get("/cluster").json["early_warnings"]
        assert warning["kind"] == "clock_jump"
        assert words in warning["detail"]
        assert node.logged(words) == 1


@on_virtual_time
def test_slow_replies_pauses_drift_and_a_failover_are_no_clock_jump(cluster: TimedCluster) -> None:
    leader, slow, paused = cluster.leader_and_followers()
    cluster.redis_server.machine.clocks.run_at(1.01)
    leader.node.machine.clocks.set_wall(3600)
    slow.delay_redis_replies(900)
    paused.hang()
    cluster.pass_time(60)
    paused.go_on()
    slow.delay_redis_replies(0)
    cluster.pass_time(3)
    cluster.fail_over(cluster.redis.copy())
    cluster.redis_server.machine.clocks.set_wall(10)
    cluster.pass_time(3)
    assert not cluster.logged("jumped")
