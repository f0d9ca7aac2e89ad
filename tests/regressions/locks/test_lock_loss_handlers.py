"""Programs that handle the loss of a lock themselves, and that its notification must not disturb."""

from tests.client.worker.program.shop import log_at_exit

CHECK_UNDER_A_MUTEX = """
import atexit, threading
from simpul import LockLost
from simpul.common import clock

def refuse(_):
    raise RuntimeError("can't create new thread at interpreter shutdown")

threading.Thread.start = refuse  # as in an exit handler on Python 3.12
mutex = threading.Lock()

def stop_work(_):
    note("stopped" if mutex.acquire(blocking=False) else "deadlock")

@atexit.register
def flush():
    held = Simpul(timeout=60).lock(TOPIC, ttl=60, on_lost=stop_work).acquire()
    clock.moved_s += 60
    with mutex:
        try:
            held.check()
        except LockLost:
            note("raised")
    note(held.lost.is_set())
"""

CLEANUP_AFTER_A_REFUSED_UPGRADE = """
from simpul import LockLost
from simpul.lock.lock_admin import force_release

async def main():
    sp = AsyncSimpul(timeout=60)
    try:
        async with sp.lock(TOPIC, ttl=60, shared=True) as held:
            await sp._call(force_release(TOPIC, "stuck"))
            try:
                await held.upgrade()
            except LockLost:
                await asyncio.sleep(0)
                note("cleaned up")
    except LockLost as loss:
        note(loss.fields["reason"])

asyncio.run(main())
"""


def test_check_does_not_run_on_lost_under_the_callers_mutex_when_no_thread_can_start(shop):
    log_at_exit(shop.python(CHECK_UNDER_A_MUTEX, "shop.py"))
    assert shop.ledger() == ["raised", "stopped", "True"]


def test_async_block_can_clean_up_after_a_refused_upgrade_and_gets_the_operators_reason(shop):
    log_at_exit(shop.python(CLEANUP_AFTER_A_REFUSED_UPGRADE, "shop.py"))
    assert shop.ledger() == ["cleaned up", "stuck"]
