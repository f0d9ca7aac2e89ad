"""Programs that are copied without Python's knowledge. Each runs alone, because a fork from C needs a lone thread."""

import asyncio
import atexit
import ctypes
import os
import sys
import threading
import time
import traceback
from contextlib import suppress

from simpul import AsyncSimpul, LockHeld, LockLost, Simpul
from simpul.transport import nodes

nodes.FIRST_REFRESH_S = 100_000  # on a slow machine, the refresh would add a thread and a connection
fork_from_c = ctypes.PyDLL(None).fork
sp = Simpul(timeout=60, local_cache=10)
asp = AsyncSimpul(timeout=60)
name = sys.argv[2]


def in_copy(function, fork=fork_from_c):
    if pid := fork():
        assert os.waitpid(pid, 0)[1] == 0
        return
    try:
        function()
    except BaseException:
        traceback.print_exc()
        os._exit(1)
    os._exit(0)


def restore_snapshot():
    """Like a fork, but the copy has the same process id and thread id."""
    pid, thread_id = os.getpid(), threading.get_native_id()
    os.getpid, threading.get_native_id = lambda: pid, lambda: thread_id
    return fork_from_c()


def wait_for_other_threads():
    while threading.active_count() > 1:
        time.sleep(0.02)


def acquire_without_threads():
    start, threading.Thread.start = threading.Thread.start, lambda _: None
    held = sp.lock(name, ttl=600).acquire()
    threading.Thread.start = start
    return held


def snapshots_after_import():
    def work():
        print(sp.increment(name))
        with suppress(LockHeld):
            sp.lock(name, ttl=600, wait=0, reentrant=True).acquire()
            print("locked")

    for _ in range(2):
        in_copy(work, restore_snapshot)


def snapshots_after_use_and_close():
    with sp.lock(name, reentrant=True):
        sp.put(name, 0)
    sp.close()
    wait_for_other_threads()
    snapshots_after_import()


def snapshots_of_async_client():
    async def warm_up():
        async with asp, asp.lock(name):
            pass

    async def work():
        print(await asp.increment(name))
        with suppress(LockHeld):
            await asp.lock(name, ttl=600, wait=0, reentrant=True).acquire()
            print("locked")

    asyncio.run(warm_up())
    for _ in range(2):
        in_copy(lambda: asyncio.run(work()), restore_snapshot)


def release_in_child(fork=fork_from_c):
    def work():
        try:
            held.check()
        except LockLost:
            print("not-held-here")
        held.release()

    held = acquire_without_threads()
    in_copy(work, fork)
    held.release()  # raises LockLost if the child has released it


def release_after_os_fork():
    release_in_child(os.fork)


def ack_in_child():
    topic = sp.topic(name)
    topic.publish(1)
    (message,) = topic.consume()
    wait_for_other_threads()
    in_copy(message.ack)
    print(topic.status().inflight)


def connects_in_child():
    def work():
        sys.addaudithook(lambda event, _: event == "socket.connect" and print("connect"))
        print(sp.get(name), loop.run_until_complete(asp.get(name)))

    loop = asyncio.new_event_loop()
    loop.run_until_complete(asp.put(name, 1))
    for _ in range(5):
        sp.get(name)
    wait_for_other_threads()
    in_copy(work)
    print(sp.get(name, strong=True))


def daemon_keeps_its_files():
    def work():
        os.closerange(3, 50)
        files = [os.open(os.devnull, os.O_RDONLY) for _ in range(20)]
        sp.get(name)
        print(all(os.path.samestat(os.fstat(file), os.stat(os.devnull)) for file in files))

    sp.get(name)
    wait_for_other_threads()
    in_copy(work, os.fork)


def lock_at_exit():
    def refuse(_thread):
        raise RuntimeError("can't create new thread at interpreter shutdown")

    def work():
        with sp.lock(name):
            print("locked")

    work()
    wait_for_other_threads()
    threading.Thread.start = refuse  # as Python 3.12 does at exit
    atexit.register(work)


globals()[sys.argv[1]]()
