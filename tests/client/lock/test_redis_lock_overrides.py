"""Subclasses of `simpul.redis_lock.Lock` whose overrides call the lock's other methods."""

from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from functools import partialmethod
from itertools import product
from unittest.mock import patch

import pytest
from simpul.redis_lock import Lock, LockError

ARGUMENTS = {
    "acquire": (None, False, None, b"job"),
    "do_acquire": (b"job",),
    "locked": (),
    "owned": (),
    "release": (),
    "do_release": (b"job",),
    "extend": (60,),
    "do_extend": (60, False),
    "reacquire": (),
    "do_reacquire": (),
    "__enter__": (),
    "__exit__": (None, None, None),
}
CALLERS = [
    ("acquire", "__enter__"),
    ("release", "__exit__"),
    ("do_release", "release"),
    ("do_extend", "extend"),
    ("do_extend", "reacquire"),
    ("do_reacquire", "reacquire"),
    ("extend", "reacquire"),
    ("owned", "extend"),
]
"""A method, and another one that calls its override."""
FIXED_S, RENEWED_S = 600, 200_000


def count_override_calls(sp, resource, timeout, *, overridden, calls_back, entry):
    calls = []

    def override(self, *args, **kwargs):
        calls.append(args)
        if len(calls) < 3:  # instead of a RecursionError
            getattr(self, calls_back)(*ARGUMENTS[calls_back])
        return getattr(Lock, overridden)(self, *args, **kwargs)

    lock = type("Subclass", (Lock,), {overridden: override})(sp, resource, timeout, blocking=False)
    Lock.acquire(lock, token=b"job")
    with suppress(LockError):  # such as of a second release
        getattr(lock, entry)(*ARGUMENTS[entry])
    with suppress(LockError):
        Lock.do_release(lock, lock.local.token or b"job")
    return len(calls)


def test_table_has_every_public_method():
    assert {name for name in vars(Lock) if not name.startswith("_")} == ARGUMENTS.keys() - {"__enter__", "__exit__"}


@pytest.mark.slow
@pytest.mark.parametrize("overridden", ARGUMENTS)
def test_override_that_calls_any_other_method_runs_once(sp, name, overridden):
    repeated = {
        other
        for other, timeout in product(ARGUMENTS.keys() - {overridden}, (FIXED_S, RENEWED_S))
        if count_override_calls(sp, name(), timeout, overridden=overridden, calls_back=other, entry=overridden) != 1
    }
    assert not repeated


@pytest.mark.parametrize(("overridden", "caller"), CALLERS)
def test_override_that_calls_its_caller_is_called_once(sp, name, overridden, caller):
    assert count_override_calls(sp, name(), RENEWED_S, overridden=overridden, calls_back=caller, entry=caller) == 1


def test_call_back_extends_the_lock_once_and_other_threads_and_locks_still_get_the_override(sp, name):
    calls = []

    class InHours(Lock):
        def do_extend(self, additional_time, replace_ttl):
            calls.append(additional_time)
            if additional_time == 1:
                other.extend(2)
                pool.submit(self.extend, 3).result()
            return self.extend(additional_time * 3600, replace_ttl)

    with (
        ThreadPoolExecutor(1) as pool,
        InHours(sp, name(), FIXED_S) as other,
        InHours(sp, name(), FIXED_S, thread_local=False) as lock,
    ):
        assert lock.extend(1)
        assert (calls, lock._holder(lock.local.token).expires_in_ms // 3_600_000) == ([1, 2, 3], 4)


def test_alias_and_mock_may_call_back(sp, name):
    class WithAliases(Lock):
        do_extend = partialmethod(Lock.extend)
        do_reacquire = Lock.reacquire

    with WithAliases(sp, name(), FIXED_S) as lock:
        assert lock.reacquire()
        with patch.object(lock, "do_extend", side_effect=lock.extend) as do_extend:
            assert lock.extend(60)
        do_extend.assert_called_once_with(60, False)


def test_overrides_that_share_the_wrapper_of_a_decorator_are_all_called(sp, name):
    calls = []

    def logged(method):
        def wrapper(self, *args):
            calls.append(method.__name__)
            return method(self, *args)

        return wrapper

    class Logged(Lock):
        release, do_release, extend = logged(Lock.release), logged(Lock.do_release), logged(Lock.extend)

        @logged
        def do_extend(self, additional_time, replace_ttl):
            return Lock.extend(self, additional_time, replace_ttl)

    with Logged(sp, name(), FIXED_S) as lock:
        assert lock.extend(60)
        assert lock.do_extend(60, False)
    assert calls == ["extend", "do_extend", "do_extend", "release", "do_release"]
