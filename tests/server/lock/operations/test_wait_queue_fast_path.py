"""The fast paths for the wait queue of a plain lock do exactly what the general code does."""

from collections import Counter
from random import Random
from typing import Any

import hiredis
import pytest

from simpul_server.api.names import NOT_REPEATED, RequestIdentity
from simpul_server.lock.lock_keys import lock_keys
from simpul_server.store.lua_build.bundle import shipped
from simpul_server.store.scripts.script_call import ClusterValues
from tests.harness.in_process.script_replies import kept_commands_of, read_reply
from tests.server.lock.operations.nodes import Redis

STEPS = 400
BEGINS_AT_MS = 1_800_000_000_000
SESSIONS = (b"aa", b"bb")
_READ = {b"string": "GET {}", b"hash": "HGETALL {}", b"zset": "ZRANGE {} 0 -1 WITHSCORES"}


class Scenario:
    """Random calls for one lock, with a trace of what they return, publish and store in Redis."""

    def __init__(self, redis: Redis, *, is_general: bool) -> None:
        self._redis, self._lock = redis, lock_keys(redis.keys, "r")
        self._now_ms = BEGINS_AT_MS
        self.trace: list[Any] = []
        self.paths: Counter[str] = Counter()
        redis.valkey.command("FLUSHALL SYNC")
        redis.valkey.command("MSET", self._lock.partition.fence, b"1.set", self._lock.partition.tokens, b"68719476737")
        if is_general:  # no fast path is taken where another lock is guarded
            redis.valkey.command("ZADD", self._lock.partition.ended_holds, b"inf", b"another lock")
        redis.valkey.open_connection(self)
        redis.valkey.open_connection((self, "ear"))
        channels = [redis.keys.wake_channel + end for end in (b"", *(b":" + one for one in SESSIONS))]
        redis.valkey.exchange((self, "ear"), hiredis.pack_command((b"SUBSCRIBE", *channels)))

    def play(self, rng: Random) -> None:
        for _ in range(STEPS):
            self._now_ms += rng.choice((0, 1, 1, 1, 1, 30, 30, 700, 2_100))
            self._redis.valkey.set_time_ms(self._now_ms)
            if rng.random() < 0.03:
                tokens = self._lock.partition.tokens
                counter = self._redis.valkey.command("GET", tokens).split()[-1]
                self._redis.valkey.command("SET", tokens, b"%d %b" % (self._now_ms + 100, counter))  # a quarantine
            seen = self._call("lock.inspect")
            first = [one.owner for one in (*seen.holders, *seen.waiters)[:1]]
            owner = rng.choice(first if first and rng.random() < 0.5 else "abcde")
            if seen.holders and seen.holders[0].owner == owner:
                self._call("lock.release", owner=owner)
            else:
                self._wait(owner, rng)
            self.trace.append(self._stored())
        self._redis.valkey.close_connection(self)
        self._redis.valkey.close_connection((self, "ear"))

    def _wait(self, owner: str, rng: Random) -> None:
        mode = "shared" if owner == "e" else ""
        place = {"waiter": owner, "session": SESSIONS[owner > "b"], "session_ms": 3_000, "wait_ms": 5_000}
        ttl_ms = rng.choice((1_000, 9_000))
        identity = RequestIdentity(b"%d" % len(self.trace), b"usual" if rng.random() < 0.9 else b"other")
        reply = self._call("lock.wait", identity, owner=owner, mode=mode, ttl_ms=ttl_ms, highest_token=1 << 36, **place)
        self.paths[reply.code] += 1

    def _call(self, name: str, identity: RequestIdentity = NOT_REPEATED, **arguments: Any) -> Any:
        script, redis = shipped().scripts[name], self._redis
        known = self._lock.partition, b"r", identity, ClusterValues(redis.keys, 1_000), b"1.set", (), ()
        command = kept_commands_of(script, script).make(*known, **arguments)
        (_, answer), *published = redis.valkey.exchange(self, hiredis.pack_command(command))
        reader = hiredis.Reader()
        reader.feed(answer)
        sent = reader.gets()
        if name == "lock.release":  # the token alone says that one plain hold has ended
            sent = [b"ok", sent] if isinstance(sent, int) else sent[:2]
        self.trace.append((name, arguments, sent, [data for to, data in published if to == (self, "ear")]))
        return read_reply(name, sent)

    def _stored(self) -> dict[bytes, Any]:
        ask = self._redis.valkey.command
        keys = set(ask("KEYS *")) - {self._lock.partition.ended_holds}
        return {key: (ask(_READ[ask("TYPE", key)].format(key.decode())), ask("PTTL", key)) for key in keys}


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(2))
@pytest.mark.first_cases(1)
async def test_fast_paths_reply_publish_and_store_the_same_as_the_general_code(redis: Redis, seed: int) -> None:
    scenarios = []
    for is_general in (False, True):
        scenarios.append(Scenario(redis, is_general=is_general))
        scenarios[-1].play(Random(seed))
    for fast, general in zip(*(one.trace for one in scenarios), strict=True):
        assert fast == general
    assert min(scenarios[0].paths[code] for code in ("ok", "lock_held")) > STEPS / 10
