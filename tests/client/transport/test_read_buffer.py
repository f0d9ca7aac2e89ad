"""Connections share one read buffer, and leave it when a response fills it."""

import asyncio

import pytest
import uvloop
from simpul import AsyncSimpul
from simpul.transport.call import Call

from tests.harness.network.scripted_server import ProactorLoop, ScriptedServer, response
from tests.harness.support import DEADLINE_S

ECHOES = {
    "length": lambda request: response(request.body),
    "close": lambda request: request.close_after(b"HTTP/1.1 200 OK\r\n\r\n" + request.body),
}


@pytest.mark.parametrize("loop_factory", [asyncio.new_event_loop, uvloop.new_event_loop, ProactorLoop])
@pytest.mark.parametrize("ended_by", ECHOES)
def test_concurrent_responses_below_and_above_the_buffer_size_arrive_whole(monkeypatch, loop_factory, ended_by):
    monkeypatch.setattr("simpul.aio.wire._BUFFER_BYTES", 200)
    bodies = [b'{"value":"%b"}' % (b"%d" % size * size) for size in (1, 10, 100, 1000)]

    async def echo_twice(url):
        async with AsyncSimpul(url, timeout=DEADLINE_S) as client:
            for _ in range(2):
                replies = await asyncio.gather(*(client._call(Call("/cache/get", body)) for body in bodies))
                assert [reply.body for reply in replies] == bodies

    with ScriptedServer(ECHOES[ended_by]) as server, asyncio.Runner(loop_factory=loop_factory) as runner:
        runner.run(echo_twice(server.url))
