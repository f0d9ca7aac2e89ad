"""What the worker runtime needs of a client."""

from __future__ import annotations

from typing import Protocol

from simpul.queue.declarations import Declarations
from simpul.queue.message import Source
from simpul.transport.call import Flow, Result
from simpul.transport.flow_driver import AsyncCaller
from simpul.transport.nodes import Nodes


class Sender(AsyncCaller, Protocol):
    """The async client that sends a worker's requests. A blocking client has an async twin for this."""

    _declared: Declarations
    _nodes: Nodes

    async def _run(self, flow: Flow[Result]) -> Result: ...

    async def _send_settings(self, source: Source) -> None: ...
