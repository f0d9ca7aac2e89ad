"""Calls of the blocking client in Python's last cleanup, when a daemon thread has stopped with a mutex in its hands."""

import os
import subprocess
import sys
from textwrap import dedent

import pytest

from tests.harness.support import DEADLINE_S

pytestmark = pytest.mark.slow

PROGRAM = """
import gc, sys, threading
from simpul import Simpul
from simpul.common import clock
from simpul.errors import LockLost
from simpul.outbox.clock import row_clock

NAME = sys.argv[1]
sp = Simpul(timeout=60, local_cache=10)
sp.put(NAME, 1, ttl=600)
{prepare}

class Service:
    def __del__(self):
        assert sys.is_finalizing()
        print({call})

# The thread runs no function of this module, which would keep the service alive.
thread = threading.Thread(target=({mutex}).acquire, daemon=True)
thread.start()
thread.join()
gc.set_threshold(10**9)
service = Service()
service.cycle = service
del service
"""
CASES = {
    "release": ("held = sp.lock(NAME).acquire()", "sp._timers._mutex", "held.release(), sp.lock(NAME).locked()"),
    "acquire": ("sp.lock(NAME + 'a').acquire()", "sp._timers._mutex", "sp.lock(NAME).acquire().release(), False"),
    "publish while a thread sends": (
        "topic = sp.topic(NAME)",
        "sp._publisher(NAME)._sending",
        "None, topic.publish(1).duplicate",
    ),
    "publish while a caller sends": (
        "topic = sp.topic(NAME); sp._publisher(NAME)._alone.acquire()",
        "sp._state.senders._changed",
        "None, topic.publish(1).duplicate",
    ),
    "publish with unsent settings": (
        """
        topic = sp.topic(NAME, visibility=600)
        topic.publish(0)
        topic = sp.topic(NAME, visibility=700)
        (gate,) = sp._state.settings_gates.values()
        """,
        "gate.lock",
        "None, topic.publish(1).duplicate",
    ),
    "first call after a declaration": (
        "topic = sp.topic(NAME, visibility=600); topic.publish(0); sp.close()",
        "sp._state.starting",
        "None, topic.publish(1).duplicate",
    ),
    "long poll": (
        "topic = sp.topic(NAME); topic.publish(1)",
        "sp._connections._silent_nodes._changing",
        "None, not topic.consume(wait=20)",
    ),
    "local cache": ("", "sp._local_cache._store.get().lock", "sp.close(), sp.put(NAME, 2) and sp.get(NAME) != 2"),
    "close": (
        "sp.topic(NAME, visibility=600).publish(0)",
        "sp._state.watching._cond",
        "sp.close(), False",
    ),
    "check of a lost lock": (
        """
        held = sp.lock(NAME).acquire()
        clock.moved_s += 3600
        assert held.lost.wait(60)
        def is_held():
            try:
                held.check()
            except LockLost:
                return False
        """,
        "held.lost._cond",
        "None, is_held()",
    ),
    "first call of a cached function": (
        """
        cached = sp.cached(NAME + "cached", ttl=600)(lambda: False)
        # On Python 3.11, a property of functools has one mutex for all objects of a class.
        mutex = getattr(type(cached._rules)._kind, "lock", threading.Lock())
        """,
        "mutex",
        "None, cached()",
    ),
    "time of an outbox row": ("", "row_clock()._mutex", "None, not row_clock().next_time()"),
}
"""The preparation, the mutex that a stopped thread holds, and calls that print "None False"."""


def output_of(program: str, url: str, name: str) -> str:
    command = [sys.executable, "-c", program, name]
    env = os.environ | {"SIMPUL_URL": url}
    done = subprocess.run(command, env=env, capture_output=True, text=True, timeout=DEADLINE_S, check=False)
    assert (done.returncode, "Traceback" in done.stderr) == (0, False), done.stderr
    return done.stdout


@pytest.mark.parametrize("case", CASES)
def test_call_in_a_finalizer_does_not_wait_for_a_stopped_thread(urls, name, case):
    prepare, mutex, call = CASES[case]
    program = PROGRAM.format(prepare=dedent(prepare), mutex=mutex, call=call)
    assert output_of(program, urls[0], name()) == "None False\n"
