"""A program that has used freezegun. A timer that was set meanwhile is due only decades later."""

from tests.client.worker.program.shop import log_at_exit

PROGRAM = """
from freezegun import freeze_time
from simpul.common import clock

sp = AsyncSimpul(timeout=60)

async def main():
    with freeze_time("2040-01-01"):
        async with sp.lock(f"{TOPIC}:frozen", ttl=600):
            pass
    async with sp.lock(f"{TOPIC}:later", ttl=600) as held, asyncio.timeout(30):
        clock.moved_s += 300  # the renewal is due
        while held.left < 400:
            await asyncio.sleep(0.02)
        note("renewed")

asyncio.run(main())
"""


def test_lock_is_renewed_after_another_was_taken_under_freeze_time(shop):
    log_at_exit(shop.python(PROGRAM, "shop.py"))
    assert shop.ledger() == ["renewed"]
