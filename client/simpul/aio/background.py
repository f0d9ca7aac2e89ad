"""Runs a flow that no caller waits for, in a task."""

import asyncio
from collections.abc import Callable
from contextvars import Context

from simpul.aio.base_client import AsyncBaseClient
from simpul.transport.call import Flow


def run_later(client: AsyncBaseClient, delay_s: float, flow: Callable[[], Flow[None]]) -> Callable[[], None]:
    """Returns a function that cancels the flow, unless it has started."""

    def start() -> None:
        client._loop_state().start(client._run(flow()), "simpul background")

    return asyncio.get_running_loop().call_later(delay_s, start, context=Context()).cancel
