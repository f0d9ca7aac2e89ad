"""Redis refuses writes for a while, and keeps its data."""

import random
import time

from tests.chaos.nemeses.commands import command
from tests.chaos.nemeses.registry import FAULT_S, nemesis
from tests.chaos.world import Setup, World


@nemesis("redis refuses")
def too_few_replicas(world: World, _: random.Random) -> None:
    """`min-replicas-to-write` asks for a replica that is away."""
    _set_for_a_while(world, "min-replicas-to-write", "1", "0")


@nemesis("redis refuses")
def memory_is_full(world: World, _: random.Random) -> None:
    _set_for_a_while(world, "maxmemory", "1", "0")


@nemesis("redis refuses")
def memory_is_nearly_full(world: World, _: random.Random) -> None:
    """Nodes refuse publishes, and consumers go on without the optional parts of acks and nacks."""
    with world.primary.client() as client:
        used = client.info("memory")["used_memory"]
    _set_for_a_while(world, "maxmemory", str(used * 100 // 93), "0")


@nemesis("redis refuses", setup=Setup(fsync="everysec"))
def disk_is_full(world: World, _: random.Random) -> None:
    """With `appendfsync always` Redis would end itself."""
    world.redis.fill_disk()
    time.sleep(FAULT_S)
    world.redis.free_disk()


@nemesis("redis refuses")
def user_may_not_write(world: World, _: random.Random) -> None:
    """An operator takes the commands that write from the nodes' Redis user, and gives them back."""
    command(world.primary, "ACL", "SETUSER", "default", "-@write")
    time.sleep(FAULT_S)
    command(world.primary, "ACL", "SETUSER", "default", "+@all")


@nemesis("redis refuses")
def user_has_no_channels(world: World, _: random.Random) -> None:
    """The Redis user is set up anew as `~* +@all`, which gives no channels since Redis 7: every PUBLISH is refused."""
    command(world.primary, "ACL", "SETUSER", "default", "resetchannels")
    time.sleep(FAULT_S)
    command(world.primary, "ACL", "SETUSER", "default", "allchannels")


@nemesis("redis refuses", loses=True, setup=Setup(replica=True))
def promoted_without_a_replica(world: World, _: random.Random) -> None:
    """The primary dies. The replica takes over, and refuses writes until it has a replica of its own."""
    assert world.replica
    command(world.replica, "CONFIG", "SET", "min-replicas-to-write", "1")
    world.primary.kill()
    command(world.replica, "REPLICAOF", "NO", "ONE")
    world.move_to(world.replica)
    time.sleep(2 * FAULT_S)
    command(world.replica, "CONFIG", "SET", "min-replicas-to-write", "0")


def _set_for_a_while(world: World, name: str, value: str, usual: str) -> None:
    command(world.primary, "CONFIG", "SET", name, value)
    time.sleep(FAULT_S)
    command(world.primary, "CONFIG", "SET", name, usual)
