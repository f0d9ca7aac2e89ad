"""The user's program in `make pods-test`: the module of the worker, and a load that runs until /tmp/stop exists."""

import time
from pathlib import Path

from simpul import NoAnswer, Simpul, SimpulError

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
