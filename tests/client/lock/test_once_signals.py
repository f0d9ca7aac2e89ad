"""Whether a `once` block that ends with exit code 0 has done its work."""

import signal
import subprocess
import sys
from functools import partial

import pytest
from simpul import AlreadyDone


@pytest.fixture(autouse=True)
def _restore_handlers():
    handlers = {number: signal.getsignal(number) for number in (signal.SIGTERM, signal.SIGINT, signal.SIGHUP)}
    yield
    for number, handler in handlers.items():
        signal.signal(number, handler)


def shut_down(number=None, frame=None, *, code=0):
    sys.exit(code)


def unregisters_itself(number, frame):
    signal.signal(number, signal.SIG_IGN)
    shut_down()


def deletes_arguments(number, frame):
    del number, frame
    sys.exit()


HANDLERS = [
    (signal.SIGTERM, lambda *_: sys.exit()),
    (signal.SIGHUP, partial(shut_down, code=None)),
    (signal.SIGTERM, unregisters_itself),
    (signal.SIGTERM, deletes_arguments),
    (signal.SIGINT, signal.default_int_handler),
]


def interrupted_work(number):
    try:
        signal.raise_signal(number)
    except KeyboardInterrupt:
        sys.exit()


@pytest.mark.parametrize(("number", "handler"), HANDLERS)
def test_once_is_unfinished_after_an_exit_by_a_stop_signal(sp, name, number, handler):
    lock = sp.lock(name(), once="2031")
    signal.signal(number, handler)
    with pytest.raises(SystemExit), lock:
        interrupted_work(number)
    with lock as held:
        assert held.token


async def test_async_once_is_unfinished_after_an_exit_by_a_stop_signal(asp, name):
    lock = asp.lock(name(), once="2031")
    signal.signal(signal.SIGTERM, shut_down)
    with pytest.raises(SystemExit):
        async with lock:
            interrupted_work(signal.SIGTERM)
    async with lock as held:
        assert held.token


def test_once_is_done_when_the_block_calls_the_signal_handler_itself(sp, name):
    lock = sp.lock(name(), once="2031")
    signal.signal(signal.SIGTERM, shut_down)
    with pytest.raises(SystemExit), lock:
        shut_down()
    with pytest.raises(AlreadyDone), lock:
        pytest.fail("it runs again")


@pytest.mark.slow
def test_once_is_unfinished_after_an_exit_by_a_signal_handler_of_gevent(sp, urls, name):
    lock = name()
    program = f"""
import gevent, signal, simpul, sys
handler = gevent.signal_handler(signal.SIGTERM, sys.exit)
with simpul.Simpul({urls[0]!r}).lock({lock!r}, once="2031"):
    signal.raise_signal(signal.SIGTERM)
    gevent.sleep(600)
"""
    subprocess.run([sys.executable, "-c", program], check=True)
    with sp.lock(lock, once="2031") as held:
        assert held.token
