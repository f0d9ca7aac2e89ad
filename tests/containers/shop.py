"""The user's program in `make pods-test`: the module of the worker, and a load that runs until /tmp/stop exists."""

import itertools
import json
import time
from pathlib import Path

from simpul import LockLost, NoAnswer, Simpul, SimpulError

sp = Simpul()


@sp.task("shop/orders", keep=3600)
def double(number: int) -> int:
    return 2 * number


def run_load(lease_s: float, *, sends_requests: bool) -> None:
    """Holds a lock throughout. Its loss, a failed request or a wrong result ends the program."""
    stop, counter, rounds = Path("/tmp/stop"), f"shop/{time.time_ns()}", 0
    stop.unlink(missing_ok=True)
    with sp.lock("shop/held", ttl=lease_s) as held:
        print("started", flush=True)
        while not stop.exists():
            rounds += 1
            held.check()
            if sends_requests:
                with sp.lock("shop/counter"):
                    assert sp.increment(counter) == rounds
                assert double.enqueue(rounds).result(wait=120) == 2 * rounds
            time.sleep(0.1)
    print(rounds)


def run_ledger(lease_s: float) -> None:
    """Publishes numbers and holds a lock, whatever fails. Then consumes the numbers, and prints what was lost."""
    stop, name = Path("/tmp/stop"), f"shop/{time.time_ns()}"
    stop.unlink(missing_ok=True)
    topic, acknowledged, failures = sp.topic(name), set(), 0
    held = sp.lock(name, ttl=lease_s, wait=120).acquire()
    print("started", flush=True)
    last_write_s, pause_s = time.monotonic(), 0.0
    for number in itertools.count():
        try:
            topic.publish(number)
        except SimpulError:
            failures += 1
        else:
            acknowledged.add(number)
            pause_s, last_write_s = max(pause_s, time.monotonic() - last_write_s), time.monotonic()
            if stop.exists():
                break
        time.sleep(0.05)
    try:
        held.check()
        held.release()
        has_lock = True
    except LockLost:
        has_lock = False
    lost = set(acknowledged)
    while messages := topic.consume(max=100, visibility=3600):
        lost -= {message.data for message in messages}
    counts = {"acknowledged": len(acknowledged), "lost": len(lost), "failed": failures}
    print(json.dumps({**counts, "has_lock": has_lock, "pause_s": round(pause_s, 1)}))


def call_until_no_node_responds() -> None:
    print(sp.increment("shop/calls"))
    while True:
        try:
            sp.increment("shop/calls")
        except SimpulError as error:
            if isinstance(error, NoAnswer):
                print(error)
                return
        time.sleep(0.1)
