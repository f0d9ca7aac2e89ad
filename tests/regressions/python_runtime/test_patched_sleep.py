"""A program's tests replace `asyncio.sleep` to skip its pauses. The mock never lets the event loop run."""

import pytest

from tests.client.worker.program.shop import log_at_exit
from tests.regressions.features import since

pytestmark = pytest.mark.slow

PROGRAM = """
from unittest import mock

def exit_if_polled(*args):
    if sleep.await_count > 1000:
        note("spins")
        os._exit(0)

async def main():
    async with AsyncSimpul(timeout=60) as sp:
        for round in range(3):  # the first one asks whether the node accepts combined requests
            keys = [f"{TOPIC}:{round}:{number}" for number in range(5)]
            await asyncio.gather(*(call for key in keys for call in [CALLS]))

with mock.patch("asyncio.sleep", side_effect=exit_if_polled) as sleep:
    asyncio.run(main())
note("ended")
note(sleep.await_args_list)
"""

RATE_LIMIT = "sp.rate_limit(key, limit=10, per=60)"
OWN_YIELD = since("0.17.0", "a way to yield without asyncio.sleep")


def ledger_of(shop, calls):
    log_at_exit(shop.python(PROGRAM.replace("CALLS", calls), "shop.py"))
    return shop.ledger()


@pytest.mark.parametrize(
    "calls",
    [
        pytest.param(f"{RATE_LIMIT}, sp.reset_rate_limit(key, per=60)", id="resets"),
        pytest.param(f"{RATE_LIMIT}, sp.rate_limit(key, limit=10, per=60, request_id=key)", id="lone rate limits"),
        pytest.param("sp.put(key, 1), sp.lock(key).acquire()", id="locks after puts", marks=OWN_YIELD),
    ],
)
def test_call_that_waits_for_a_group_ends_under_a_patched_sleep(shop, calls):
    assert ledger_of(shop, calls)[0] == "ended"


@OWN_YIELD
def test_concurrent_calls_and_close_leave_a_patched_sleep_uncalled(shop):
    """So a test can assert which pauses its own program has made."""
    assert ledger_of(shop, "sp.put(key, 1), sp.get(key), sp.topic(TOPIC).publish(key)") == ["ended", "[]"]
