"""Programs in surroundings of their own: gunicorn with gevent, multiprocessing, and an imitated Windows."""

import json
import os
import signal
import socket
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from urllib.request import urlopen

import pytest
from simpul import Simpul

from tests.harness.network.certificates import make_certificates, settings_of, trusting
from tests.harness.support import START_MOST_S, NodeProcess, free_port, redis_server, running

APPLICATION = """
import json, os
from simpul import LockHeld, Simpul
from simpul.common import clock

sp = Simpul(tls=os.environ["AUTHORITY"])
sp.put("begun", True)
is_held = []


def hold():
    import gevent

    with sp.lock("a", reentrant=True, ttl=600) as held, sp.lock("a", reentrant=True, ttl=600):
        is_held.append(True)
        first_end_at = held._ends_at
        while len(is_held) < 2:
            gevent.sleep(0.01)
        clock.moved_s += 200
        while held._ends_at == first_end_at:
            held.check()
            gevent.sleep(0.01)
        return "renewed"


def intrude():
    import gevent

    while not is_held:
        gevent.sleep(0.01)
    try:
        with sp.lock("a", reentrant=True, wait=0):
            return "inside"
    except LockHeld:
        jobs = [gevent.spawn(sp.topic("mails", max_deliveries=3).publish, number) for number in range(5)]
        return f"refused, published {len({job.get().id for job in jobs})}"
    finally:
        is_held.append(True)


def application(environ, start_response):
    said = {"/hold": hold, "/intrude": intrude}[environ["PATH_INFO"]]()
    start_response("200 OK", [])
    return [json.dumps(said).encode()]
"""

WORKER = """
import multiprocessing, signal, sys, time
from simpul import AsyncSimpul, Simpul

forks = multiprocessing.get_context("fork")


def work(message):
    with forks.Pool(2) as pool:
        squares = pool.map(abs, [-message.data])
    child = forks.Process(target=time.sleep, args=(60,))
    child.start()
    child.terminate()
    child.join()
    print(*squares, child.exitcode, flush=True)


async def work_async(message):
    work(message)


if sys.argv[2] == "blocking":
    sp = Simpul()
    sp.topic(sys.argv[1]).worker(work)
    sp.run_workers()
else:
    import asyncio

    sp = AsyncSimpul()
    sp.topic(sys.argv[1]).worker(work_async)
    asyncio.run(sp.run_workers())
"""

AS_ON_WINDOWS = """
import asyncio, os, select, signal, ssl, sys, time

for module, names in ((select, "poll epoll"), (os, "fork register_at_fork getuid"), (signal, "pthread_sigmask")):
    for name in names.split():
        delattr(module, name)
del time.clock_gettime, time.CLOCK_MONOTONIC, time.CLOCK_BOOTTIME
sys.modules["termios"] = sys.modules["fcntl"] = None
asyncio.SelectorEventLoop.add_signal_handler = asyncio.AbstractEventLoop.add_signal_handler
from simpul import Simpul

sp = Simpul()
topic = sp.topic(sys.argv[1])


@topic.worker
def work(message):
    os.kill(os.getpid(), signal.SIGINT)
    with sp.lock(topic.name):
        print(message.data)


topic.publish("handled")
sp.run_workers()
print(topic.status().inflight)
"""


@pytest.mark.slow
def test_each_greenlet_is_an_owner_in_a_gunicorn_that_imports_before_it_patches(tmp_path) -> None:
    make_certificates(tmp_path, "127.0.0.1")
    (tmp_path / "shop.py").write_text(APPLICATION)
    port = free_port()
    url = f"https://127.0.0.1:{port}"
    with redis_server(tmp_path / "redis") as redis, socket.create_server(("127.0.0.1", 0)) as listener:
        node = NodeProcess(
            tmp_path,
            redis.url,
            HTTP_PORT=str(port),
            SELF_URL=url,
            METRICS_PORT="0",
            **settings_of(tmp_path, "127.0.0.1"),
        )
        node.tls = trusting(tmp_path)
        command = [sys.executable, "-m", "gunicorn", "-k", "gevent", "--preload", "-b", f"fd://{listener.fileno()}"]
        env = {**os.environ, "SIMPUL_URL": url, "AUTHORITY": str(tmp_path / "ca.pem"), "HOME": str(tmp_path)}
        with (
            running([node]),
            subprocess.Popen([*command, "shop"], cwd=tmp_path, env=env, pass_fds=[listener.fileno()]) as gunicorn,
            ThreadPoolExecutor(2) as browsers,
        ):
            try:
                shop = f"http://127.0.0.1:{listener.getsockname()[1]}"
                said = list(browsers.map(read, [f"{shop}/hold", f"{shop}/intrude"]))
            finally:
                gunicorn.send_signal(signal.SIGINT)
    assert said == ["renewed", "refused, published 5"]


def read(url: str) -> object:
    with urlopen(url, timeout=START_MOST_S) as answer:  # noqa: S310
        return json.load(answer)


@pytest.mark.slow
@pytest.mark.parametrize("kind", ["blocking", "async"])
def test_the_signals_of_a_handlers_children_are_their_own(sp: Simpul, urls, name, kind: str) -> None:
    topic = sp.topic(name())
    command, env = [sys.executable, "-c", WORKER, topic.name, kind], {**os.environ, "SIMPUL_URL": urls[0]}
    with subprocess.Popen(command, env=env, stdout=subprocess.PIPE, text=True) as worker:
        try:
            for number in range(3):
                topic.publish(number)
                assert worker.stdout.readline() == f"{number} {-signal.SIGTERM}\n"
            worker.terminate()
            assert worker.wait(START_MOST_S) == 0
        finally:
            worker.kill()


def test_a_worker_runs_and_stops_without_what_windows_lacks(urls, name) -> None:
    command, env = [sys.executable, "-c", AS_ON_WINDOWS, name()], {**os.environ, "SIMPUL_URL": urls[0]}
    done = subprocess.run(command, env=env, capture_output=True, text=True, timeout=START_MOST_S, check=False)
    assert (done.stdout, done.returncode) == ("handled\n0\n", 0), done.stderr
