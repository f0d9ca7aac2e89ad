"""The checks for a frozen process must not hold back a worker that was never frozen."""

import asyncio

import pytest

from tests.client.worker.program.shop import Shop
from tests.harness.network.proxy import Proxy, ProxyThread
from tests.harness.support import NodeProcess

pytestmark = pytest.mark.slow

AFTER_A_LONG_POLL = """
from simpul.common import clock
from simpul.queue import message, settling

parse, extend = message.deliveries, settling.extend

def parse_after_a_long_poll(body):
    clock.moved_s += 3601
    return parse(body)

def noted_extend(*args):
    note("extension")
    return extend(*args)

message.deliveries, settling.extend = parse_after_a_long_poll, noted_extend
sp = Simpul(timeout=60)
sp.topic(TOPIC, visibility=3600).bulk_worker(max=50)(lambda messages: note(f"call with {len(messages)}"))
"""

LINGERING = """
sp = Simpul(timeout=60)
sp.topic(TOPIC, visibility=1).bulk_worker(max=1000, linger=1.5)(lambda messages: note("call"))
"""


class LosingResponsesToExtensions(Proxy):
    """As for a distant worker, whose extensions succeed after their short timeout."""

    async def edit_reply(self, chunk: bytes, rest: asyncio.StreamReader) -> bytes:
        return b"" if b'"extended"' in chunk else chunk


def test_many_messages_after_a_long_poll_cost_at_most_one_extension(shop: Shop) -> None:
    shop.topic.publish_many(list(range(50)))
    shop.start(AFTER_A_LONG_POLL, "")
    shop.wait_for("call with 50")
    assert shop.ledger().count("extension") <= 1


def test_lingering_messages_run_if_their_extensions_get_no_response(shop: Shop, node: NodeProcess) -> None:
    thread = ProxyThread()
    try:
        proxy = LosingResponsesToExtensions(thread, node.port)
        shop.topic.publish("order")
        shop.start(LINGERING, f"--url 127.0.0.1:{proxy.port}")
        shop.wait_for("call")
    finally:
        thread.stop()
