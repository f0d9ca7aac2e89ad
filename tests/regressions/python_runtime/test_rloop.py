"""The async client reads large responses on each event loop that Granian can choose."""

import pytest

from tests.client.worker.program.shop import log_at_exit

pytestmark = pytest.mark.slow

PROGRAM = """
from LOOP import new_event_loop

async def main():
    value = "x" * 200_000
    async with AsyncSimpul(timeout=20) as sp:
        await sp.put(TOPIC, value, ttl=600)
        note(await asyncio.gather(*(sp.get(TOPIC) for _ in range(3))) == [value] * 3)
        await sp.topic(TOPIC).publish(value)
        note([message.data for message in await sp.topic(TOPIC).consume()] == [value])

with asyncio.Runner(loop_factory=new_event_loop) as runner:
    runner.run(main())
"""


@pytest.mark.parametrize("loop", ["rloop", "uvloop", "asyncio"])
def test_async_client_reads_200_kb(shop, loop):
    log = log_at_exit(shop.python(PROGRAM.replace("LOOP", loop), "shop.py"))
    assert (shop.ledger(), log) == (["True", "True"], "")
