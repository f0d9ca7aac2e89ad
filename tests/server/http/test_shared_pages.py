"""Pages that take long to make are made once for all who ask at the same time."""

import asyncio
import socket

from simpul_server.catalog import SECTIONS
from simpul_server.http.api_document.openapi import ApiDocument
from tests.harness.clients.wire import connected, get
from tests.harness.in_process.loop_node import LoopNode

CLIENTS = 30


def test_clients_that_ask_for_metrics_together_share_pages(loop_node: LoopNode) -> None:
    with connected(loop_node.port) as first:
        others = [socket.create_connection(("127.0.0.1", loop_node.port)) for _ in range(CLIENTS)]
        try:
            for other in others:
                other.sendall(get("/metrics"))
            # The CPU time of the process is in each page, so no two are alike.
            pages = {_answer(other) for other in others}
        finally:
            for other in others:
                other.close()
        assert 1 <= len(pages) <= CLIENTS / 3
        first.send(get("/metrics"))
        assert first.answer().status == 200


def _answer(client: socket.socket) -> bytes:
    with client.makefile("rb") as stream:
        head = dict(line.rstrip().lower().split(b": ", 1) for line in iter(stream.readline, b"\r\n") if b": " in line)
        return stream.read(int(head[b"content-length"]))


def test_clients_that_ask_for_the_api_document_together_have_it_made_once() -> None:
    """Python's own parser, which finds the descriptions, fails when two threads use it."""

    async def ask() -> set[int]:
        made = ApiDocument(SECTIONS)
        return {id(one) for one in await asyncio.gather(*(made.get() for _ in range(CLIENTS)))}

    assert len(asyncio.run(ask())) == 1
