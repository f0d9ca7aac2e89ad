"""Compares `simpul.redis_lock.Lock` with redis-py's on random calls from several threads to several objects.

The calls avoid the differences that the Django guide lists.
"""

import random
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from enum import Enum

import pytest
from redis import Redis
from redis.lock import Lock as RedisLock
from simpul.redis_lock import Lock

pytestmark = pytest.mark.slow
CALLS = {
    "acquire": lambda lock, new, known: lock.acquire(),
    "acquire with a token": lambda lock, new, known: (lock.acquire(token=new), lock.local.token == new),
    "acquire with a wait": lambda lock, new, known: lock.acquire(0.001, True, 0.002),
    "do_acquire": lambda lock, new, known: lock.do_acquire(new),
    "enter": lambda lock, new, known: lock.__enter__() is lock,
    "exit": lambda lock, new, known: lock.__exit__(None, None, None),
    "release": lambda lock, new, known: lock.release(),
    "do_release": lambda lock, new, known: lock.do_release(known),
    "take over": lambda lock, new, known: (setattr(lock.local, "token", known), lock.owned()),
    "owned": lambda lock, new, known: lock.owned(),
    "locked": lambda lock, new, known: lock.locked(),
    "extend": lambda lock, new, known: lock.extend(60),
    "extend with replace_ttl": lambda lock, new, known: lock.extend(900, replace_ttl=True),
    "reacquire": lambda lock, new, known: lock.reacquire(),
    "do_extend": lambda lock, new, known: lock.timeout and lock.local.token and lock.do_extend(60, False),
    "do_reacquire": lambda lock, new, known: lock.timeout and lock.local.token and lock.do_reacquire(),
    "attributes": lambda lock, new, known: (lock.name, lock.timeout, lock.thread_local, lock.local.token is None),
}


def history(kind, connection, name, seed):
    rng, outcomes, known = random.Random(seed), [], b"nobody"
    name = rng.choice([name, name, name.encode(), name + "\n", name * 100])
    timeout = rng.choice([None, 600, 600, 200_000])
    locks = [
        kind(connection, name, timeout, blocking=False, thread_local=is_local, raise_on_release_error=seed % 2)
        for is_local in (True, False)
    ]
    with ExitStack() as stack:
        initializer = {"initializer": setattr, "initargs": (locks[0].local, "token", None)}
        threads = [stack.enter_context(ThreadPoolExecutor(1, **initializer)) for _ in range(2)]
        for number in range(100):
            call, lock, thread = rng.choice([*CALLS]), rng.choice(locks), rng.choice(threads)
            new = rng.choice([b"job-", b"job-", b"\xff", b"\0", b"x" * 600]) + b"%d" % number
            future = thread.submit(CALLS[call], lock, new, known)
            error = future.exception()
            outcome = (type(error), getattr(error, "lock_name", None)) if error else future.result()
            outcomes.append((call, outcome))
            if call.startswith(("acquire", "do_acquire", "enter")) and outcome in (True, (True, True)):
                known = new if call == "do_acquire" else thread.submit(getattr, lock.local, "token").result()
    if locks[0].locked():
        locks[0].do_release(known)
    return outcomes


@pytest.mark.parametrize("seed", range(20))
@pytest.mark.first_cases(5)
def test_random_calls_have_the_same_outcomes_as_with_redis_py(sp, redis, name, seed):
    resource = name()
    with Redis.from_url(redis.url) as connection:
        assert history(Lock, sp, resource, seed) == history(RedisLock, connection, resource, seed)


@pytest.mark.parametrize("timeout", [None, 600])
def test_object_that_has_released_its_hold_can_release_a_later_one_by_the_same_token(sp, name, timeout):
    first = Lock(sp, name(), timeout)
    first.acquire(token="job")
    first.release()
    Lock(sp, first.name, 600).acquire(token="job")
    first.do_release("job")
    assert not first.locked()


@pytest.mark.parametrize("timeout", [None, 600])
def test_member_of_a_string_enumeration_locks_its_value(sp, name, timeout):
    names = Enum("Names", {"REPORT": name()}, type=str)
    with Lock(sp, names.REPORT, timeout):
        assert sp.lock(names.REPORT.value).locked()


def test_name_whose_text_differs_between_processes_is_refused(sp):
    with pytest.raises(TypeError, match="not a lock name"):
        Lock(sp, object()).acquire()
