"""python-redis-lock, whose waiters block in Redis. It has no service between them and Redis, and no fencing token."""

from importlib import import_module

from loadtest.load import CONNECTIONS
from loadtest.peers import Works, hand_offs_per_s
from loadtest.stage import Stage, new_name, require_library


def start(stage: Stage) -> Works:
    require_library("redis_lock", "python-redis-lock")
    library, redis = import_module("redis_lock"), stage.redis()
    clients = [stage.enter_context(redis.client(socket_timeout=60)) for _ in range(CONNECTIONS)]

    def hand_offs(grants: int) -> float:
        name = new_name()
        locks = [library.Lock(client, name, expire=30) for client in clients]
        return hand_offs_per_s([(lock.acquire, lock.release) for lock in locks], grants)

    return {"hand_offs": hand_offs, "hand_offs_apart": hand_offs}
