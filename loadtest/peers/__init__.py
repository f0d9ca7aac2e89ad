"""The sides of the measurement `peers`. Each module's `start(stage)` starts its servers, or raises Missing."""

from collections.abc import Callable, Sequence
from concurrent.futures import ThreadPoolExecutor
from itertools import pairwise
from time import perf_counter, sleep

Works = dict[str, Callable[[int], float]]
"""By name of the work: a function that does it so many times and returns the figure."""
Lock = tuple[Callable[[], object], Callable[[], object]]
"""How one client acquires the lock, and how it releases it."""
PAUSE_S = 0.003
"""Long enough for a client to begin to wait."""


def hand_offs_per_s(locks: Sequence[Lock], grants: int) -> float:
    """Each client is a thread that releases the lock as soon as it has it, and asks again.

    They begin to wait in the order given. A grant to the client that has just released the lock is no hand-off.
    """
    holders: list[tuple[int, float]] = []

    def client(number: int) -> None:
        acquire, release = locks[number]
        while len(holders) < grants:
            acquire()
            holders.append((number, perf_counter()))
            release()

    with ThreadPoolExecutor(len(locks)) as pool:
        hold, let_go = locks[0]
        hold()
        clients = []
        for number in range(1, len(locks)):
            clients.append(pool.submit(client, number))
            sleep(PAUSE_S)
        let_go()
        client(0)
        for one in clients:
            one.result()
    hand_offs = sum(one[0] != following[0] for one, following in pairwise(holders))
    return hand_offs / (holders[-1][1] - holders[0][1])
