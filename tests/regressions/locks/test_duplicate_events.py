"""A consumer that drops the concurrent duplicates of an event with `lock(wait=0)`, and has a synchronous block."""

from tests.client.worker.program.shop import log_at_exit

PROGRAM = """
from simpul import LockHeld

sp = AsyncSimpul(timeout=60)
blocking = Simpul(timeout=60)

async def warm_up(number):
    async with sp.lock(f"{TOPIC}:warm-up:{number}", ttl=60):
        pass

async def handle(event):
    try:
        async with sp.lock(f"{TOPIC}:{event}", ttl=60, wait=0):
            note(event)
            blocking.put(f"{TOPIC}:{event}", "handled")  # reaches Redis behind the acquires that were sent
    except LockHeld:
        pass

async def main():
    # A running consumer has idle connections, and knows what its node offers.
    for _ in range(4):
        await asyncio.gather(*map(warm_up, range(30)))
    for first in range(0, 100, 10):
        events = [*range(first, first + 10)]
        await asyncio.gather(*map(handle, events + events))

asyncio.run(main())
"""


def test_gathered_duplicates_of_100_events_are_each_handled_once(shop):
    log_at_exit(shop.python(PROGRAM, "shop.py"))
    assert sorted(map(int, shop.ledger())) == [*range(100)]
