"""Every script runs whole or not at all while its slot of Redis Cluster is migrating."""

from collections.abc import Callable, Iterator
from dataclasses import replace
from typing import Any

import pytest
from redis.exceptions import AskError, TryAgainError

from simpul_server.store.lua_build.bundle import LuaScript, shipped
from simpul_server.store.scripts.migrating_slots import for_redis_cluster, takes_absent_key
from simpul_server.store.topology.cluster_map import slot_of
from tests.harness.redis.redis_servers import FLAVOURS, RedisCluster, ask, redis_cluster
from tests.lua import every_script as every
from tests.lua.runner import COUNTER_BITS, GENERATION, KEYS, Runner

pytestmark = pytest.mark.slow


class MigratingRunner(Runner):
    """Sends each call into the migrating slot. A call that Redis refuses is repeated in the stable slot."""

    def __init__(self, redis: RedisCluster, *, is_guarded: bool = True) -> None:
        source = redis.owner_of(KEYS.partitions[7])
        self._target = redis.id_of(next(server for server in redis.primaries if server is not source))
        self._is_guarded = is_guarded
        ask(source, "FLUSHALL")
        super().__init__(source)

    def evalsha(self, script: LuaScript, keys: list[bytes], argv: list[Any]) -> list[Any]:
        if self._is_guarded:
            (script,) = for_redis_cluster(replace(shipped(), scripts={script.name: script})).scripts.values()
        keys = [*keys, self.partition.absent] if takes_absent_key(script) else keys
        set_slot = ("CLUSTER", "SETSLOT", slot_of(self.partition))
        self.redis.execute_command(*set_slot, "MIGRATING", self._target)
        try:
            return super().evalsha(script, keys, argv)
        except AssertionError as error:
            if not isinstance(error.__cause__, AskError | TryAgainError) or "script" in str(error.__cause__):
                raise
        finally:
            self.redis.execute_command(*set_slot, "STABLE")
        return super().evalsha(script, keys, argv)


@pytest.fixture(scope="module", params=FLAVOURS)
def redis(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Iterator[RedisCluster]:
    with redis_cluster(tmp_path_factory.mktemp("redis"), request.param) as made:
        yield made


def test_no_script_is_aborted_in_a_migrating_slot(redis: RedisCluster) -> None:
    """The second call finds the keys that the first has created."""
    for name in (*every.MUTATIONS, *every.READS, *every.STATES, *every.LINES):
        run = MigratingRunner(redis)
        every.prepare(run, name)
        for _ in range(2):
            assert not every.call(run, name, "").code.startswith("fence"), name


def test_fence_scripts_keep_the_fence_in_a_migrating_slot(redis: RedisCluster) -> None:
    run = MigratingRunner(redis)
    before = run.snapshot()
    assert run.call("fence.check_writable", "").code == "ok"
    assert run.snapshot() == before
    assert run.call("fence.record_finding", "", fence=f"{GENERATION + 1}.set1", finding="f").code == "ok"
    assert run.install(GENERATION + 1).code == "ok"
    assert run.snapshot().keys() == before.keys()


def restart_the_key_index(run: Runner) -> None:
    run.begin_key_index("b1")
    run.redis.set(run.key("versions"), GENERATION << COUNTER_BITS)
    assert run.begin_key_index("b2").code == "ok"


def poll_after_the_last_topic_is_gone(run: Runner) -> None:
    run.publish("m")
    run.due_topics()
    run.redis.zremrangebyrank(run.key("due"), 0, -1)
    run.redis.zadd(run.key("due"), {"": 1})
    assert run.due_topics().code == "ok"


@pytest.mark.parametrize("calls", [restart_the_key_index, poll_after_the_last_topic_is_gone])
def test_script_that_uses_a_removed_key_is_aborted_only_without_the_absent_key(
    redis: RedisCluster, calls: Callable[[Runner], None]
) -> None:
    calls(MigratingRunner(redis))
    with pytest.raises(AssertionError, match=r"non local key|rehashing"):
        calls(MigratingRunner(redis, is_guarded=False))
