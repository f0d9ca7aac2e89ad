"""The client leaves the functions of the module `random` to the program's tests."""

import pytest

from tests.client.worker.program.shop import log_at_exit

pytestmark = pytest.mark.slow

PROGRAM = """
import random
from unittest import mock

sp, asp = Simpul(timeout=60), AsyncSimpul(timeout=60)

async def draw():
    async with asp, asp.lock(TOPIC, wait=0):
        note(random.FUNCTION())

with mock.patch("random.FUNCTION", side_effect=[0.25, 0.75]):
    with sp.lock(TOPIC, wait=0):
        note(random.FUNCTION())
    asyncio.run(draw())
"""

SEEDED = """
import contextlib, random, socket
from simpul import NoAnswer

random.seed(1)
before = random.getstate()
with socket.socket() as not_listening, contextlib.suppress(NoAnswer):
    not_listening.bind(("127.0.0.1", 0))
    Simpul(f"http://127.0.0.1:{not_listening.getsockname()[1]}", timeout=0.5).lock(TOPIC, wait=0).acquire()
with Simpul([os.environ["SIMPUL_URL"]], timeout=60).lock(TOPIC):
    note(random.getstate() == before)
"""


@pytest.mark.parametrize("function", ["random", "uniform"])
def test_lock_takes_no_value_from_a_patched_function(shop, function):
    """0.13.0 called `random`, and 0.12.0 `uniform`."""
    log_at_exit(shop.python(PROGRAM.replace("FUNCTION", function), "shop.py"))
    assert shop.ledger() == ["0.25", "0.75"]


def test_client_retries_and_lock_leave_a_seeded_sequence_unchanged(shop):
    """Since 0.14.0."""
    log_at_exit(shop.python(SEEDED, "shop.py"))
    assert shop.ledger() == ["True"]
